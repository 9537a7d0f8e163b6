/** Tests the `leto-cluster` subcommands that inject faults: their effect, their output and their errors. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

const program = Program.create(fileScope());

async function status(): Promise<Status> {
  const { code, stdout } = await program.run('status', '--json');
  assert.equal(code, 0);
  return JSON.parse(stdout) as Status;
}

async function succeed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await program.run(...args);
  assert.equal(code, 0, stderr);
  return stdout;
}

test('the pause, cut, partition, isolate, link and disk subcommands inject faults that can be undone', async () => {
  const readyFile = join(program.home, 'ready.json');
  const port = String(await reservePorts(5));
  const flags = ['-n', '5', '-p', port, '--ready-file', readyFile, ...steadyFlags];
  const up = program.start('up', '--headless', ...flags);
  await fileAppears(readyFile);

  await breakLinks();
  await pauseNodes();
  await breakDisks();
  await checkErrors();

  const events = (await succeed('events', '--json')).trim().split('\n');
  const names = new Set(events.map((line) => JSON.parse(line).event));
  for (const name of ['linkChanged', 'paused', 'resumed', 'diskChanged'])
    assert.ok(names.has(name), name);
  assert.match(await succeed('events'), /the link from n1 to n2 is cut\n/);
  await succeed('pause', 'n2');
  up.kill('SIGTERM');
  assert.deepEqual(await program.ended(up), 0);
});

async function breakLinks(): Promise<void> {
  const links = async () => (await status()).links.map((link) => Object.values(link).join(' '));
  assert.equal(await succeed('cut', 'n1', 'n2', '--one-way'), 'cut n1 n2 --one-way: done\n');
  assert.deepEqual(await links(), ['n1 n2 true 0 0 0']);
  await succeed('heal');
  assert.deepEqual(await links(), []);
  await succeed('cut', 'n2', 'n1');
  assert.deepEqual(await links(), ['n1 n2 true 0 0 0', 'n2 n1 true 0 0 0']);
  await succeed('heal');
  await succeed('partition', 'n1,n2', 'n3,n4,n5');
  assert.equal((await links()).length, 12);
  await succeed('partition', 'n1');
  assert.equal((await links()).length, 8);
  await succeed('heal');
  await succeed('isolate', 'n4');
  assert.equal((await links()).length, 8);
  await succeed('heal');
  const link = ['link', 'n1', 'n2', '--drop', '0.3', '--delay', '100', '--jitter', '20'];
  const printed = JSON.parse(await succeed(...link, '--one-way', '--json'));
  assert.deepEqual(printed, {
    ...{ ok: true, verb: 'link', from: 'n1', to: 'n2', oneWay: true },
    ...{ drop: 0.3, delayMs: 100, jitterMs: 20 },
  });
  assert.deepEqual(await links(), ['n1 n2 false 0.3 100 20']);
  const table = /the link from n1 to n2 drops 30% of messages and adds 100 to 120 ms of delay\n$/;
  assert.match(await succeed('status'), table);
  await succeed('link', 'n1', 'n2');
  assert.deepEqual(await links(), []);
}

async function pauseNodes(): Promise<void> {
  const stateOf = async (id: string | null) =>
    (await status()).nodes.find((node) => node.id === id)?.state;
  await succeed('isolate', 'n1');
  await succeed('pause', 'n1');
  assert.equal(await stateOf('n1'), 'paused');
  await succeed('resume', 'n1');
  assert.equal(await stateOf('n1'), 'running');
  await succeed('heal');
  assert.equal(await succeed('pause', 'n3'), 'pause n3: done\n');
  await succeed('kill', 'n3');
  await succeed('restart', 'n3');
  await succeed('pause', 'n3');
  await succeed('pause', 'n5');
  await succeed('resume', 'all');
  assert.equal(await stateOf('n5'), 'running');
}

async function breakDisks(): Promise<void> {
  assert.equal(await succeed('disk', 'n2', 'slow', '20'), 'disk n2 slow 20: done\n');
  await succeed('disk', 'n3', 'lying');
  const printed = JSON.parse(await succeed('disk', 'n2', 'ok', '--json'));
  assert.deepEqual(printed, { ok: true, verb: 'disk', target: 'n2', fault: { type: 'ok' } });
  await succeed('disk', 'n3', 'ok');
}

async function checkErrors(): Promise<void> {
  const refusals: readonly (readonly [code: number, says: RegExp, ...args: string[]])[] = [
    [1, /n1 is not paused/, 'resume', 'n1'],
    [3, /there is no node n9; the nodes are n1, n2, n3, n4, n5/, 'pause', 'n9'],
    [3, /there is no node all/, 'isolate', 'all'],
    [3, /there is no node n9/, 'cut', 'n1', 'n9'],
    [3, /there is no node n9/, 'link', 'n1', 'n9', '--delay', '5'],
    [3, /there is no node n9/, 'isolate', 'n9'],
    [3, /there is no node n9/, 'disk', 'n9', 'full'],
    [3, /there is no node x/, 'partition', 'n1,x', 'n2'],
    [2, /n1 has links to all other nodes; name the other end too/, 'heal', 'n1'],
    [2, /all nodes are in one group/, 'partition', 'n1,n2,n3,n4,n5'],
  ];
  for (const [expected, says, ...args] of refusals) {
    const { code, stderr } = await program.run(...args);
    assert.equal(code, expected, `${args.join(' ')}: ${stderr}`);
    assert.match(stderr, says);
    assert.match(stderr, /^leto-cluster: .*\n$/);
  }
  assert.deepEqual((await status()).links, []);
}
