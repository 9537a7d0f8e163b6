/**
 * Follows the recovery steps in docs/operating/backups.md after an injected bug makes one node
 * compute a different value than the others.
 */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { steadyFlags } from '../../helpers/timing.ts';

/**
 * A bug to inject: the first call of Math.floor(4711.5) in any thread returns a wrong result, so exactly one node
 * diverges.
 */
const plantedBug = `
const { floor } = Math;
Math.floor = (number) => {
  if (number !== 4711.5) return floor(number);
  try {
    require('node:fs').mkdirSync(__filename + '.used');
    return 4712;
  } catch {
    return 4711;
  }
};`;

for (const transport of ['message-port', 'tcp']) {
  test(`${transport}: a node whose state diverges from the majority stops with an error and can be replaced`, async (t) => {
    const program = Program.create(t);
    const preload = join(program.home, 'bug.cjs');
    writeFileSync(preload, plantedBug);
    process.env.LETO_THREAD_OPTIONS = `--require ${JSON.stringify(preload)}`;
    t.after(() => delete process.env.LETO_THREAD_OPTIONS);
    const { port, raftPort } = await clusterPorts();
    const run = async (...args: string[]) => {
      const { code, stdout, stderr } = await program.run(...args);
      assert.equal(code, 0, stderr);
      return stdout;
    };
    const ports = ['-p', `${port}`, '--raft-port', `${raftPort}`];
    await run(
      'up',
      '-d',
      ...ports,
      '--transport',
      transport,
      '--follower',
      'proxy',
      ...steadyFlags,
    );
    const client = connectTo(t, port);
    await client.connect();
    await client.set('k', 0);
    // Ignore errors, because the node that this client is connected to may be the one that diverges and stops.
    await client.eval("redis.call('set', 'k', math.floor(ARGV[1]))", 0, 4711.5).catch(() => {});

    let stopped: { id: string; state: string; error: string }[] = [];
    await until(async () => {
      const { nodes } = JSON.parse((await program.run('status', '--json')).stdout);
      stopped = nodes.filter(({ error }: { error?: string }) => error);
      return stopped.length > 0;
    });
    const [{ id, state, error } = assert.fail(), ...others] = stopped;
    assert.deepEqual([state, others], ['dead', []]);
    assert.match(
      error,
      /^its state at index \d+ differs from that of the majority .* add a new node/,
    );
    assert.ok((await run('events')).includes(error));
    assert.ok((await run('logs', id)).includes(error));

    await run('add');
    await run('remove', id);
    const { nodes } = JSON.parse(await run('status', '--json'));
    assert.equal(nodes.length, 3);
    for (const { respPort } of nodes) {
      const reader = connectTo(t, respPort);
      await reader.connect();
      assert.equal(await reader.get('k'), '4711');
    }
  });
}
