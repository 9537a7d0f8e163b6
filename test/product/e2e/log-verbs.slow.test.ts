/** Tests the subcommands `log`, `why` and `logs` on a running cluster. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import type { EntryHistory, LogAnswer, Status } from '../../../src/core/control/index.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

const program = Program.create(fileScope());

async function succeed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await program.run(...args);
  assert.equal(code, 0, stderr);
  return stdout;
}

test("`log` prints a node's Raft entries, `why` prints the history of one entry, and `logs` prints the node's log file", async (t) => {
  const port = String(await reservePorts(3));
  const status = JSON.parse(
    await succeed('up', '-d', '-p', port, '--json', ...steadyFlags),
  ) as Status;
  const leader = status.leader ?? '';
  const client = connectTo(t, status.nodes.find(({ id }) => id === leader)?.respPort ?? 0);
  await client.connect();
  await client.set('city', 'Bern');
  client.disconnect();

  await showLog(leader);
  await showEntryHistory(leader);
  await followLines(leader);
  await checkErrors(leader);
});

async function showLog(leader: string): Promise<void> {
  const answer = JSON.parse(await succeed('log', leader, '--json')) as LogAnswer;
  assert.deepEqual([answer.node, answer.firstLogIndex], [leader, 1]);
  const last = answer.entries.at(-1);
  const { index = 0, term = 0 } = last ?? {};
  const written = { index, term, command: 'SET city Bern', committed: true, applied: true };
  assert.deepEqual(last, written);
  const table = await succeed('log', leader, '--from', String(index), '--to', String(index));
  const [head, row, end] = table.split('\n');
  assert.match(head ?? '', /^INDEX +TERM +COMMITTED +APPLIED +COMMAND$/);
  assert.match(row ?? '', new RegExp(`^${index} +${term} +yes +yes +SET city Bern$`));
  assert.equal(end, '');
  await succeed('snapshot', leader);
}

async function showEntryHistory(leader: string): Promise<void> {
  const log = JSON.parse(await succeed('log', leader, '--json')) as LogAnswer;
  const { index = 0, term = 0 } = log.entries.at(-1) ?? {};
  const history = await succeed('why', String(index));
  const time = /^ {2}\d\d:\d\d:\d\d\.\d{3} {2}/m;
  assert.match(
    history,
    new RegExp(`^entry ${index} of term ${term} is committed: SET city Bern\n`),
  );
  assert.match(history, new RegExp(`${time.source}${leader} appended it as leader of term`, 'm'));
  assert.match(history, new RegExp(`${time.source}${leader} answered OK`, 'm'));
  const own = JSON.parse(
    await succeed('why', String(index), '--node', 'leader', '--json'),
  ) as EntryHistory;
  assert.deepEqual([own.index, own.entries[0]?.heldBy], [index, [leader]]);
}

async function followLines(node: string): Promise<void> {
  const lines = (await succeed('logs', node)).trim().split('\n');
  assert.match(lines[0] ?? '', new RegExp(`^\\S+Z ${node} started$`));
  assert.ok(lines.some((line) => line.includes(`${node} won the election of term 1: `)));
  assert.ok(!lines.join().includes('Bern'), 'log lines must not contain values');
  const follower = program.start('logs', node, '-f', '--json');
  let output = '';
  const killSeen = new Promise<void>((resolve) => {
    follower.stdout?.on('data', (chunk) => {
      output += chunk;
      if (output.includes('was killed')) resolve();
    });
  });
  await once(follower.stdout ?? follower, 'data');
  await succeed('kill', node);
  await killSeen;
  const last = JSON.parse(output.trim().split('\n').at(-1) ?? '');
  assert.deepEqual(last, { at: last.at, node, line: `${node} was killed` });
  assert.ok((await succeed('logs', node)).includes('was killed'));
}

async function checkErrors(dead: string): Promise<void> {
  const refusals: readonly (readonly [code: number, says: RegExp, ...args: string[]])[] = [
    [1, /is dead; restart it/, 'log', dead],
    [2, /It must be a whole number/, 'why', '0'],
    [3, /there is no node n9/, 'why', '1', '--node', 'n9'],
    [3, /no cluster named other/, '--name', 'other', 'why', '1'],
    [3, /there is no node n9/, 'log', 'n9'],
    [3, /there is no node n9/, 'logs', 'n9'],
    [3, /there is no node n9/, 'logs', 'n9', '-f'],
    [3, /no cluster named other/, '--name', 'other', 'log', 'n1'],
    [3, /no cluster named other/, '--name', 'other', 'logs', 'n1'],
    [2, /there are no entries from 3 to 2/, 'log', 'n1', '--from', '3', '--to', '2'],
    [2, /It must be a whole number/, 'log', 'n1', '--from', '0'],
    [2, /attach needs a terminal/, 'attach'],
  ];
  for (const [expected, says, ...args] of refusals) {
    const { code, stderr } = await program.run(...args);
    assert.equal(code, expected, `${args.join(' ')}: ${stderr}`);
    assert.match(stderr, says);
    assert.match(stderr, /^leto-cluster: .*\n$/);
  }
}
