/**
 * Tests that a student who missed the moment when a log entry was dropped can find out which entry it was, which nodes
 * had it, what reply its client got, and why. One command or one key press must be enough.
 */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { type ClusterView, leaderOf } from '../../../src/core/control/index.ts';
import { ControlClient } from '../../../src/engines/cluster/index.ts';
import { connectTo, shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { blocksOfDocument } from '../docs/documents.ts';
import { Terminal } from './terminal.ts';

const file = fileScope();
const program = Program.create(file);

async function succeed(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await program.run(...args);
  assert.equal(code, 0, stderr);
  return stdout;
}

/** Resolves with the reply or the error of one write. */
async function set(port: number, value: string): Promise<string> {
  const client = connectTo(file, port);
  try {
    await client.connect();
    return await client.set('k', value);
  } catch (error) {
    return (error as Error).message;
  }
}

/**
 * Isolates the leader n1 with an uncommitted write, writes to the next leader, and heals the links.
 */
before(async () => {
  const port = await reservePorts(3);
  await succeed('up', '-d', '-p', String(port), ...steadyFlags);
  process.env.LETO_CLUSTER_HOME = program.env.LETO_CLUSTER_HOME;
  const client = await endWithTest(file, ControlClient.connect('default'));
  const seen = await client.watch();
  const until = async (holds: (view: ClusterView) => boolean) => {
    while (!holds(seen.view())) await shortPause();
  };
  // Any node may win the first election.
  if (leaderOf(seen.view())?.id !== 'n1') await client.dispatch({ type: 'transfer', target: 'n1' });
  await client.waitForReady(60_000);
  await client.dispatch({ type: 'isolate', target: 'n1' });
  assert.match(await set(port, 'v'), /^UNCERTAIN/);
  await until((view) => (leaderOf(view)?.id ?? 'n1') !== 'n1');
  assert.equal(await set(leaderOf(seen.view())?.respPort ?? 0, 'other'), 'OK');
  await client.dispatch({ type: 'heal' });
  await until(({ dropped }) => dropped.length > 0);
});

/** Replaces numbers with `#`, because times, ports, terms and indexes differ from run to run. */
const withoutNumbers = (text: string) => text.trim().replaceAll(/(?<!n)\d+/g, '#');

test('the `why` subcommand explains a dropped log entry with the text that docs/tour.md shows', async () => {
  const history = await succeed('why');
  const [block] = blocksOfDocument('docs/tour.md').filter(({ text }) =>
    text.startsWith('$ leto-cluster why\n'),
  );
  const [, ...shown] = block?.text.split('\n') ?? [];
  assert.equal(withoutNumbers(history), withoutNumbers(shown.join('\n')));
  for (const fact of [/SET k v/, /only n1 held it/, /UNCERTAIN/, /dissertation 3\.5/])
    assert.match(history, fact);
});

test('the terminal UI explains why Raft discarded a log entry, even if the UI was started afterwards', {
  skip: missing('tmux'),
  timeout: 120_000,
}, async (t) => {
  const env = { ...program.env, TERM: 'xterm-256color' };
  const terminal = new Terminal(t, 80, 24, env);
  terminal.keys(`${process.execPath} ${programFile} attach`, 'Enter');
  await terminal.shows(/press Enter to see why an entry was dropped/);
  terminal.keys('Enter');
  const screen = await terminal.shows(/was dropped: SET k v/);
  for (const fact of [/only n1 held it/, /answered UNCERTAIN/, /dissertation 3\.5/])
    assert.match(screen, fact);
  terminal.keys('Escape');
  await terminal.shows(/╭ Events /);
});
