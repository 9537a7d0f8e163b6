/** `leto-cluster up` in a real terminal: resizing, quitting, and restoring the screen. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeStatus, Status } from '../../../src/core/control/index.ts';
import { ControlClient } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyFlags, steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { allServing, card, lastAction, noPrompt, selected } from './screen-patterns.ts';
import { Terminal } from './terminal.ts';

const skip = missing('tmux');
const options = { skip, timeout: 120_000 };

const program = Program.create(fileScope());

async function status(): Promise<Status> {
  return JSON.parse((await program.run('status', '--json')).stdout) as Status;
}

async function node(id: string): Promise<NodeStatus | undefined> {
  return (await status()).nodes.find((each) => each.id === id);
}

/** Sends a signal to the program that runs the cluster. */
function signal(name: NodeJS.Signals): void {
  const record = readFileSync(join(program.home, 'home', 'default', 'home.json'), 'utf8');
  process.kill(JSON.parse(record).pid, name);
}

async function open(t: TestContext, columns: number, rows: number): Promise<Terminal> {
  const terminal = new Terminal(t, columns, rows, {
    ...program.env,
    TERM: 'xterm-256color',
  });
  const port = await reservePorts(3);
  const flags = ['-p', port, ...steadyFlags].join(' ');
  terminal.keys(`${process.execPath} ${programFile} up ${flags}; echo ended with $?`, 'Enter');
  await terminal.shows(allServing);
  return terminal;
}

/** Resolves when more than `count` writes are acknowledged, and all of them were read back. */
async function readBackBeyond(terminal: Terminal, count: number): Promise<void> {
  for (;;) {
    const shown = acknowledgedOn(await terminal.shows(/acknowledged, all read back/));
    if (shown > count) return;
    await shortPause();
  }
}

function acknowledgedOn(screen: string): number {
  return Number(/(\d+) writes? acknowledged/.exec(screen)?.[1]);
}

test(
  'the UI handles key presses and resizing in a real terminal, and restores the terminal on exit',
  options,
  async (t) => {
    const terminal = await open(t, 80, 24);
    const leader = (await status()).leader ?? '';

    terminal.keys('w');
    await readBackBeyond(terminal, 0);
    terminal.keys('L');
    await terminal.shows(lastAction('kill leader'));
    assert.equal((await node(leader))?.state, 'dead');
    const replaced = await terminal.shows(/★ LEADER/);
    await readBackBeyond(terminal, acknowledgedOn(replaced));
    terminal.keys('w');
    await terminal.shows(/accepts writes, 2 of 3/);

    terminal.keys('r');
    await terminal.shows(lastAction(`restart ${leader}`));
    assert.match(await terminal.shows(card(leader, '● follower')), selected(leader));
    const lastIndexes = async () => (await status()).nodes.map(({ lastLogIndex }) => lastLogIndex);
    while (new Set(await lastIndexes()).size > 1);

    terminal.keys('k', 'k', 'k');
    await terminal.shows(selected('n1'));
    terminal.keys('j');
    await terminal.shows(selected('n2'));
    terminal.keys('Down');
    await terminal.shows(selected('n3'));
    terminal.keys('x');
    await terminal.shows(lastAction('kill n3'));
    assert.equal((await node('n3'))?.state, 'dead');

    terminal.keys('?');
    await terminal.shows(/in any panel:/);
    terminal.keys('Escape');
    await terminal.shows(noPrompt);

    terminal.resize(59, 14);
    await terminal.shows(/at least 60x15/);
    terminal.resize(60, 15);
    await terminal.shows(selected('n3'));

    terminal.keys('q');
    const restored = await terminal.shows(/ended with 0/);
    assert.doesNotMatch(restored, /[╭│]|q quit/);
    assert.equal((await program.run('status')).code, 3);
  },
);

test(
  'the terminal UI updates its node states and key hints when a node is killed or restarted from another terminal',
  options,
  async (t) => {
    const terminal = await open(t, 120, 40);
    const id = (await status()).leader === 'n1' ? 'n2' : 'n1';
    if (id === 'n2') terminal.keys('j');
    terminal.keys('r');
    await terminal.shows(new RegExp(`${id} is running: only a dead node`));
    assert.equal((await program.run('kill', id)).code, 0);
    const killed = await terminal.shows(
      new RegExp(`2 of 3 nodes.*kill ${id} .*press r to restart ${id}`, 's'),
    );
    assert.match(killed, /✗ DEAD/);
    assert.doesNotMatch(killed, /is running|x kill/);
    assert.equal((await program.run('restart', id)).code, 0);
    await terminal.shows(lastAction(`restart ${id}`));
    assert.doesNotMatch(await terminal.shows(allServing), /✗|DEAD|\br (to )?restart|is running/);

    assert.equal((await program.run('down')).code, 0);
    const restored = await terminal.shows(/ended with 0/);
    assert.doesNotMatch(restored, /[╭│]|q quit/);
  },
);

const shellSession = `$ leto-cluster kill leader
$ redis-cli -p 5379 set a 1
OK
xLdy
q
y
exit
`;

test(
  'pasted text triggers no shortcuts and runs no commands, even in a prompt',
  options,
  async (t) => {
    const terminal = await open(t, 80, 24);
    const before = await status();
    terminal.paste(shellSession);
    await terminal.shows(/to paste a command, press : first/);
    terminal.keys('d');
    await terminal.shows(/remove n1 from the cluster\?/);
    terminal.paste(shellSession);
    terminal.keys('n', ':');
    await terminal.shows(/n1> _/);
    terminal.paste(shellSession);
    await terminal.shows(/n1> \$ leto-cluster kill leader_/);
    terminal.keys('Escape');
    await terminal.shows(noPrompt);
    const after = await status();
    assert.deepEqual([after.leader, after.term], [before.leader, before.term]);
    assert.deepEqual(
      after.nodes.map(({ id, state, lastLogIndex }) => [id, state, lastLogIndex]),
      before.nodes.map(({ id, state, lastLogIndex }) => [id, state, lastLogIndex]),
    );
    terminal.keys('q');
    await terminal.shows(/ended with 0/);
  },
);

test(
  'the quit key (q) asks for confirmation if quitting would delete a temporary cluster that holds data',
  options,
  async (t) => {
    const terminal = await open(t, 80, 24);
    const { leader } = await status();
    terminal.keys(...Array.from({ length: Number(leader?.slice(1)) - 1 }, () => 'j'));
    terminal.keys(':', 'set a 1', 'Enter');
    await terminal.shows(/> set a 1 +│\n│ OK/);
    // Wait until a node reports the new key, because the quit prompt takes its key count from those reports.
    process.env.LETO_CLUSTER_HOME = program.env.LETO_CLUSTER_HOME;
    const client = await endWithTest(t, ControlClient.connect('default'));
    const seen = await client.watch();
    while (!seen.view().nodes.some(({ report }) => report?.keys === 1)) await shortPause();
    terminal.keys('q');
    await terminal.shows(/1 key will be lost \(y\/N\)/);
    terminal.keys('q');
    await terminal.shows(noPrompt);
    terminal.keys('q');
    await terminal.shows(/stop the cluster\?/);
    terminal.keys('y');
    await terminal.shows(/ended with 0/);
  },
);

test('Ctrl-Z and SIGTSTP suspend the terminal UI, and fg resumes it', options, async (t) => {
  const terminal = await open(t, 80, 24);
  for (const stop of [() => terminal.keys('C-z'), () => signal('SIGTSTP')]) {
    stop();
    await terminal.shows(/Stopped/);
    terminal.keys('echo shell $((6 * 7))', 'Enter');
    await terminal.shows(/shell 42/);
    terminal.keys('fg', 'Enter');
    await terminal.shows(noPrompt);
    terminal.keys('j');
    await terminal.shows(selected('n2'));
    terminal.keys('k');
    await terminal.shows(selected('n1'));
  }
  terminal.keys('q');
  await terminal.shows(/stopping default/);
});

for (const display of ['--no-mouse', '--headless']) {
  test(`with ${display}, Ctrl-Z costs no election, and keys go on expiring`, options, async (t) => {
    const terminal = new Terminal(t, 80, 24, { ...program.env, TERM: 'xterm-256color' });
    const flags = ['-p', await reservePorts(3), display, ...steadyFlags].join(' ');
    terminal.keys(`${process.execPath} ${programFile} up ${flags}`, 'Enter');
    await terminal.shows(/accepts writes|cluster ready/);
    const suspendedMs = 2 * steadyTiming.electionTimeoutMs[1];
    await program.run('send', 'leader', 'set', 'a', '1', 'px', String(suspendedMs));
    const { leader } = await status();
    const before = await node(leader ?? '');
    terminal.keys('C-z');
    await terminal.shows(/Stopped/);
    await sleep(suspendedMs);
    terminal.keys('fg; echo ended with $?', 'Enter');
    assert.match((await program.run('send', 'leader', 'exists', 'a')).stdout, /\b0$/m);
    assert.equal((await program.run('send', 'leader', 'set', 'b', '1')).code, 0);
    const after = await node(leader ?? '');
    assert.deepEqual([after?.role, after?.term], ['leader', before?.term]);
    terminal.keys('C-c');
    await terminal.shows(/ended with 0/);
  });
}

test('after kill -9, `reset; tput rmcup` restores the terminal', options, async (t) => {
  const terminal = await open(t, 80, 24);
  signal('SIGKILL');
  await terminal.shows(/ended with 137/);
  terminal.keys('reset; tput rmcup', 'C-j');
  await until(() => !terminal.modes().isAlternate);
  terminal.keys('clear; echo shell $((6 * 7))', 'Enter');
  await terminal.shows(/^shell 42/);
  assert.deepEqual(terminal.modes(), { isAlternate: false, hasCursor: true, hasMouse: false });
});

test('Ctrl-C quits the terminal UI with exit code 0', options, async (t) => {
  const terminal = await open(t, 60, 15);
  terminal.keys('C-c');
  await terminal.shows(/ended with 0/);
});
