import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { TuiOptions } from '../../../src/screens/tui/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { FakeTerminal } from './fake-terminal.ts';
import { FakeCluster, healthy, makeEvent, withEvents } from './fixtures.ts';
import { until } from './until.ts';
import '../../helpers/load-tsx.ts';

const { runTui } = await import('../../../src/screens/tui/run-tui.tsx');

const enterAltScreen = '\x1b[?1049h';
const plainOptions = {
  hasMouse: false,
  colour: false,
  version: '1.2.3',
  quitMode: 'stop',
} as const;
const leaveAltScreen = '\x1b[?1049l';

interface Running {
  readonly cluster: FakeCluster;
  readonly terminal: FakeTerminal;
  readonly sees: (text: string) => Promise<void>;
  readonly ended: Promise<void>;
}

async function start(change: Partial<TuiOptions> = {}): Promise<Running> {
  const terminal = new FakeTerminal();
  const cluster = new FakeCluster(healthy());
  const { sendCommand } = cluster;
  const { stdin, stdout } = terminal;
  const options = { cluster, sendCommand, stdin, stdout, ...plainOptions };
  const ended = runTui({ ...options, ...change });
  const sees = (text: string) =>
    until(
      () => terminal.written.includes(text),
      () => JSON.stringify(terminal.written),
    );
  await sees('q');
  await until(
    () => terminal.isRaw && cluster.listeners > 0,
    () => 'no raw mode',
  );
  return { cluster, terminal, sees, ended };
}

function assertRestored({ terminal, cluster }: Running): void {
  assert.equal(terminal.written.split(enterAltScreen).length, 2);
  assert.equal(terminal.written.split(leaveAltScreen).length, 2);
  assert.ok(terminal.written.endsWith(leaveAltScreen));
  assert.equal(terminal.isRaw, false);
  assert.equal(cluster.listeners, 0);
}

for (const key of ['q', '\x03']) {
  test(`pressing ${key === 'q' ? key : 'Ctrl-C'} quits the UI and restores the terminal`, async () => {
    const running = await start();
    running.terminal.press(key);
    await running.ended;
    assertRestored(running);
  });
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const) {
  test(`${signal} quits the UI and restores the terminal, and the signal listener is removed`, async () => {
    const listeners = process.listenerCount(signal);
    const running = await start();
    process.emit(signal, signal);
    await running.ended;
    assertRestored(running);
    assert.equal(process.listenerCount(signal), listeners);
  });
}

test('an AbortSignal quits the UI, even if it was aborted before the UI started', async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const running = await start({ signal });
  controller.abort();
  await running.ended;
  assertRestored(running);
  const { stdin, stdout } = running.terminal;
  const { sendCommand } = running.cluster;
  const options = {
    cluster: running.cluster,

    sendCommand,
    stdin,
    stdout,
    ...plainOptions,
  };
  await runTui({ ...options, signal });
});

test('the UI quits when stdin closes or fails, and ignores later errors from it', async () => {
  for (const breakIt of [
    ({ stdin }: FakeTerminal) => stdin.emit('end'),
    ({ stdin }: FakeTerminal) => stdin.emit('error', new Error('EIO')),
  ]) {
    const running = await start();
    breakIt(running.terminal);
    await running.ended;
    assertRestored(running);
    running.terminal.stdin.emit('error', new Error('EIO, once more'));
  }
});

test("an error while drawing rejects runTui's promise and restores the terminal", async () => {
  const running = await start();
  const broken = { ...healthy(), events: [makeEvent(99, 'n1', 'killed')] };
  running.cluster.become({ ...broken, nodes: null as unknown as (typeof broken)['nodes'] });
  await assert.rejects(running.ended, TypeError);
  assertRestored(running);
});

test('only changed lines are written to the terminal, until Ctrl-L redraws everything', async () => {
  const running = await start();
  running.terminal.take();
  running.cluster.become(withEvents(healthy(), makeEvent(20, 'n2', 'killed')));
  await running.sees('You killed n2');
  assert.ok(!running.terminal.written.includes('LEADER'));
  running.terminal.press('\x0c');
  await running.sees('LEADER');
  running.terminal.press('q');
  await running.ended;
});

test('the whole screen is redrawn after a resize', async () => {
  const running = await start();
  running.terminal.take();
  running.terminal.resize(60, 15);
  await running.sees('\x1b[2J');
  await running.sees('leader n1');
  running.terminal.resize(30, 5);
  await running.sees('30x5');
  running.terminal.press('q');
  await running.ended;
});

test('colours are used only when enabled', async () => {
  for (const colour of [true, false]) {
    const running = await start({ colour });
    assert.equal(running.terminal.written.includes('\x1b[1m'), colour);
    running.terminal.press('q');
    await running.ended;
  }
});

test('the UI rejects a stdin or stdout that is not a terminal', async () => {
  for (const side of ['stdin', 'stdout'] as const) {
    const terminal = new FakeTerminal();
    Object.assign(terminal[side], { isTTY: false });
    const { stdin, stdout } = terminal;
    const cluster = new FakeCluster(healthy());
    const { sendCommand } = cluster;
    const options = { cluster, sendCommand, stdin, stdout, ...plainOptions };
    await assert.rejects(runTui(options), { code: 'LETO_ASSERTION' });
    assert.equal(terminal.written, '');
  }
});

test('the terminal is restored when process.exit() ends the process', async () => {
  const others = process.listeners('exit');
  const { terminal, ended } = await start();
  for (const listener of process.listeners('exit')) if (!others.includes(listener)) listener(3);
  const atExit = [terminal.written.endsWith(leaveAltScreen), terminal.isRaw];
  terminal.press('q');
  await ended;
  assert.deepEqual([atExit, process.listeners('exit')], [[true, false], others]);
});

test('the terminal is restored when an uncaught exception ends the process', async (t) => {
  const script = fileURLToPath(new URL('./process-that-ends.ts', import.meta.url));
  const child = endWithTest(t, spawn(process.execPath, [script]));
  const written: string[] = [];
  child.stdout.on('data', (data: Buffer) => written.push(data.toString()));
  const errors: string[] = [];
  child.stderr.on('data', (data: Buffer) => errors.push(data.toString()));
  const [exitCode] = await once(child, 'close');
  assert.equal(exitCode, 1, errors.join(''));
  assert.ok(written.join('').includes(`${enterAltScreen}`));
  assert.ok(written.join('').endsWith(leaveAltScreen));
});
