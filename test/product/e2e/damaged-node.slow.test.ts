/** A cluster starts without a node whose data is damaged, and the suggested repair works. */

import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ownCommand } from '../../../src/programs/cli/cluster/own-command.ts';
import { until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { steadyFlags } from '../../helpers/timing.ts';

interface StatusDocument {
  readonly leader: string | null;
  readonly nodes: readonly {
    readonly id: string;
    readonly state: string;
    readonly error?: string;
  }[];
  readonly links: readonly { readonly from: string; readonly to: string }[];
}

test("starting a cluster with one node's data damaged runs the other nodes, prints working repair steps and exits with code 4", async (t) => {
  const program = Program.create(t);
  const dataDir = join(program.home, 'data');
  const start = ['up', '-d', '--port', '0', '--data-dir', dataDir, '--json', ...steadyFlags];
  assert.equal((await program.run(...start)).code, 0);
  assert.equal((await program.run('down')).code, 0);
  rmSync(join(dataDir, 'n2', 'raft-log', 'CURRENT'));
  const { code, stdout, stderr } = await program.run(...start);
  assert.equal(code, 4);
  const status = JSON.parse(stdout) as StatusDocument;
  assert.notEqual(status.leader, null);
  assert.deepEqual(
    status.nodes.map(({ state }) => state),
    ['running', 'dead', 'running'],
  );
  assert.match(status.nodes[1]?.error ?? '', /n2.* is damaged/);
  assert.match(stderr, /^leto-cluster: n2 is dead, and the other nodes continue: .*\n$/);
  const repair = /run (.+?) (remove n2), delete (\S+), and run \1 (add)/;
  const [, command, remove = '', folder = '', add = ''] = repair.exec(stderr) ?? [];
  assert.equal(command, ownCommand());
  assert.equal(folder, join(dataDir, 'n2'));
  assert.equal((await program.run(...remove.split(' '))).code, 0);
  rmSync(folder, { recursive: true });
  const added = JSON.parse((await program.run(add, '--json')).stdout);
  assert.equal(added.nodes.length, 1);
  const after = JSON.parse((await program.run('status', '--json')).stdout) as StatusDocument;
  assert.deepEqual(
    after.nodes.map(({ id, state }) => `${id} ${state}`).sort(),
    ['n1 running', 'n3 running', `${added.nodes[0]} running`].sort(),
  );
  const effects = { isolate: 'running', pause: 'paused', kill: 'dead' };
  for (const [verb, state] of Object.entries(effects)) {
    // The previous fault may have deposed the leader.
    await until(async () => JSON.parse((await program.run('status', '--json')).stdout).ready);
    const result = JSON.parse((await program.run(verb, 'leader', '--json')).stdout);
    assert.deepEqual([result.verb, result.nodes.length], [verb, 1]);
    const [id] = result.nodes;
    const { nodes, links } = JSON.parse(
      (await program.run('status', '--json')).stdout,
    ) as StatusDocument;
    assert.equal(nodes.find((node) => node.id === id)?.state, state);
    assert.equal(links.length, verb === 'isolate' ? 4 : 0);
    assert.ok(links.every(({ from, to }) => [from, to].includes(id)));
    if (verb === 'isolate') await program.run('heal');
    if (verb === 'pause') await program.run('resume', 'all');
  }
  assert.equal((await program.run('down')).code, 0);
  assert.equal((await program.run(...start)).code, 0);
});
