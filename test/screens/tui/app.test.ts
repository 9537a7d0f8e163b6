import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { LetoError } from '../../../src/core/base/errors.ts';
import type { ClusterView, Question } from '../../../src/core/control/index.ts';
import { Controls } from '../../../src/screens/tui/input/controls.ts';
import { columnsMin, rowsMin } from '../../../src/screens/tui/layout/layout.ts';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import {
  change,
  crash,
  deadLeader,
  FakeCluster,
  healthy,
  makeEvent,
  makeReport,
  withEvents,
} from './fixtures.ts';
import { type RenderedUi, show } from './harness.ts';
import { until } from './until.ts';

const usual = { columns: 80, rows: 24 };
const up = '\x1b[A';
const down = '\x1b[B';
const esc = '\x1b';

/** Presses `keys` and returns the screen once it contains `seen`. */
async function after(shown: RenderedUi, keys: string, seen: string): Promise<string> {
  shown.press(keys);
  await shown.sees(seen);
  return shown.screen();
}

for (const [keys, seen] of [
  ['j', '▸n2'],
  [down, '▸n2'],
  ['\x1b[C\x1b[C\x1b[D', '▸n2'],
  ['jj', '▸n3'],
  ['jjjjj', '▸n3'],
  ['jjk', '▸n2'],
  [`${down}${down}${up}`, '▸n2'],
] as const) {
  test(`pressing ${[...keys.replaceAll(up, '↑').replaceAll(down, '↓').replaceAll('\x1b[C', '→').replaceAll('\x1b[D', '←')].join(' ')} selects ${seen.slice(1)}`, async () => {
    const shown = await show(healthy(), { columns: columnsMin, rows: rowsMin });
    const screen = await after(shown, keys, seen);
    assert.deepEqual(screen.split('\n')[1]?.match(/▸n./g), [seen]);
    shown.close();
  });
}

test('pressing k (previous node) stops at the first node instead of wrapping around', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'kj', '▸n2');
  await after(shown, 'kkk', '▸n1');
  shown.close();
});

test('pressing m cuts the leader off, and writes to it only once the partition stands', async () => {
  const shown = await show(healthy(), usual);
  const { promise, resolve } = Promise.withResolvers<void>();
  shown.cluster.answer = () => promise;
  await after(shown, 'm', 'running: leto-cluster partition n1');
  assert.deepEqual(shown.cluster.commands, []);
  resolve();
  await shown.sees('n1> SET x 10');
  assert.deepEqual(shown.cluster.commands, [['n1', ['SET', 'x', '10']]]);
  shown.close();
});

test('pressing x kills the selected node and shows the equivalent shell command', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'jx', 'last action: leto-cluster kill n2');
  assert.deepEqual(shown.cluster.intents, [{ type: 'kill', target: 'n2' }]);
  shown.close();
});

test("the terminal UI shows the user's last action as a shell command, with --name for a non-default cluster", async () => {
  const shown = await show({ ...healthy(), cluster: 'lab' }, usual);
  await after(shown, 'x', 'last action: leto-cluster --name lab kill n1');
  shown.close();
});

test('pressing L kills the leader, regardless of which node is selected', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'jL', 'last action: leto-cluster kill leader');
  assert.deepEqual(shown.cluster.intents, [{ type: 'kill', target: 'leader' }]);
  shown.close();
});

test('pressing r restarts the selected node if it is dead', async () => {
  const shown = await show(deadLeader(), usual);
  await after(shown, 'r', 'last action: leto-cluster restart n1');
  assert.deepEqual(shown.cluster.intents, [{ type: 'restart', target: 'n1' }]);
  shown.close();
});

test('pressing r on a running node explains that only a dead node can be restarted', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'jr', 'n2 is running: only a dead node can be restarted');
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

test('the UI labels a command "running" while it is in progress, and "last action" once it finishes', async () => {
  const shown = await show(healthy(), usual);
  let finish = () => {};
  shown.cluster.answer = () =>
    new Promise((resolve) => {
      finish = resolve;
    });
  await after(shown, 'x', 'running: leto-cluster kill n1');
  finish();
  await shown.sees('last action: leto-cluster kill n1');
  shown.close();
});

test('the error message of a failed action wraps over as many lines as needed', async () => {
  const shown = await show(deadLeader(), { columns: 60, rows: 24 });
  const why = 'there is no leader now; name a node, or try again';
  shown.cluster.answer = () => Promise.reject(new LetoError('LETO_NO_SUCH_NODE', why));
  const screen = await after(shown, 'L', 'failed: ');
  assert.match(screen, /^ failed: leto-cluster kill leader: there is no leader now;\n name a/m);
  shown.close();
});

test('a refusal leaves the status line once a leader is elected, but the report of a timeout stays', async () => {
  const refusal = new LetoError('LETO_NODE_STATE', 'no leader');
  const timeout = new LetoError('LETO_TIMED_OUT', 'it may still happen');
  for (const [keys, error, text, stays] of [
    ['L', refusal, 'kill leader: no leader', false],
    ['n', refusal, 'time is running', false],
    ['L', timeout, timeout.message, true],
  ] as const) {
    const cluster = new FakeCluster(deadLeader());
    cluster.answer = () => Promise.reject(error);
    const controls = new Controls(
      { cluster, sendCommand: cluster.sendCommand, quitMode: 'stop' },
      { redraw() {}, suspend() {}, quit() {} },
    );
    const isShownIn = (view: ClusterView) => {
      cluster.become(view);
      controls.expireNote();
      return controls.current().note?.text.includes(text) ?? false;
    };
    controls.press([keys]);
    await nextTurn();
    assert.deepEqual([isShownIn(deadLeader()), isShownIn(healthy())], [true, stays], text);
    controls.stop();
  }
});

test('a failed action is shown with different text and colour than a successful one', async () => {
  const shown = await show(deadLeader(), usual, paintFor(8, 'dark'));
  await after(shown, 'x', 'last action: leto-cluster kill n1');
  shown.cluster.answer = () => Promise.reject(new LetoError('LETO_NODE_STATE', 'n1 is dead'));
  await after(shown, 'x', '\x1b[38;5;203mfailed: leto-cluster kill n1: n1 is dead');
  shown.close();
});

test('log indexes too long for the node cards are shown in full in the node table', async () => {
  const report = makeReport({ lastLogIndex: 123_456_789_012_345 as never });
  const shown = await show(change(healthy(), 'n2', { report }), { columns: 60, rows: 15 });
  const line = shown.screen().split('\n')[3] ?? '';
  assert.match(line, /n2 .*123456789012345 +1206 +:5380 .*│$/);
  assert.equal(line.length, 60);
  shown.close();
});

test('? opens the help, and ? or Esc closes it', async () => {
  const shown = await show(healthy(), usual);
  for (const closing of ['?', esc]) {
    await after(shown, '?', 'kill the selected');
    await after(shown, closing, 'Events ─');
  }
  shown.close();
});

/** F5 has no binding. Sending it between characters stops them from being treated as a paste. */
const unknownKey = '\x1b[15~';

test('key presses do not kill or select nodes while the help is open', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, '?', 'kill the selected');
  await after(shown, [...'xLrj?'].join(unknownKey), '▸n1');
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

for (const key of ['q', '\x03']) {
  test(`pressing ${key === 'q' ? key : 'Ctrl-C'} quits, even while the help is open or the terminal is too small`, async () => {
    const shown = await show(healthy(), usual);
    shown.press(key);
    assert.equal(shown.asked.quits, 1);
    await after(shown, '?', 'kill the selected');
    shown.press(key);
    assert.equal(shown.asked.quits, 2);
    shown.resize(20, 5);
    await shown.sees('20x5');
    shown.press(key);
    assert.equal(shown.asked.quits, 3);
    shown.close();
  });
}

test('Ctrl-Z suspends the program, even while the help or a prompt is open', async () => {
  const shown = await show(healthy(), usual);
  shown.press('\x1a');
  shown.press('?\x1a');
  shown.press('?:\x1a');
  assert.equal(shown.asked.suspensions, 3);
  shown.close();
});

test('Ctrl-L redraws the screen', async () => {
  const shown = await show(healthy(), usual);
  shown.press('\x0c');
  assert.equal(shown.asked.redraws, 1);
  shown.close();
});

test('pasted text does not trigger keyboard shortcuts, and a hint explains how to paste a command', async () => {
  const shown = await show(healthy(), usual);
  for (const paste of ['\x1b[200~x\r\x1b[201~', 'x'.repeat(40)]) {
    await after(shown, 'j', '▸n2');
    await after(shown, paste, 'to paste a command, press : first');
  }
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

test('a terminal that is too small shows the required size until it is enlarged', async () => {
  const shown = await show(healthy(), { columns: columnsMin, rows: rowsMin });
  assert.match(shown.screen(), /▸n1/);
  for (const [columns, rows] of [
    [columnsMin - 1, rowsMin],
    [columnsMin, rowsMin - 1],
  ] as const) {
    shown.resize(columns, rows);
    await shown.sees(`${columns}x${rows}`);
    const words = shown.screen().replaceAll('\n', ' ');
    assert.match(words, /^leto-cluster needs a terminal of at least 60x15; this one is /);
    shown.resize(columnsMin, rowsMin);
    await shown.sees('▸n1');
  }
  shown.close();
});

test('key presses do not kill or restart nodes while the terminal is too small for the UI', async () => {
  const shown = await show(healthy(), usual);
  shown.resize(20, 5);
  await shown.sees('20x5');
  shown.press('jxLr?');
  shown.resize(80, 24);
  await shown.sees('▸n1');
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

test('the screen updates when an event arrives or a node dies', async () => {
  const shown = await show(healthy(), usual);
  shown.cluster.become(withEvents(shown.cluster.view(), makeEvent(30, 'n2', 'killed')));
  await shown.sees('03:04:30  You killed n2');
  shown.cluster.become(change(shown.cluster.view(), 'n2', { state: 'dead' }));
  await shown.sees('✗ DEAD');
  shown.close();
});

test('the screen is not redrawn for an unchanged cluster state, or for a key press that has no effect', async () => {
  const shown = await show(healthy(), usual);
  const frames = shown.frames();
  shown.cluster.become(shown.cluster.view());
  shown.press('k'.repeat(3));
  shown.cluster.become(withEvents(shown.cluster.view(), makeEvent(30, 'n2', 'killed')));
  await shown.sees('You killed n2');
  assert.ok(shown.frames() - frames <= 2, `${shown.frames() - frames} frames`);
  shown.close();
});

test('when the selected node is removed, the first node becomes selected', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'jj', '▸n3');
  shown.cluster.become({ ...healthy(2), events: [] });
  await shown.sees('▸n1');
  shown.close();
});

test("the terminal UI shows a crashed node's whole error message if there is room", async () => {
  const shown = await show(crash(), usual);
  const words = shown.screen().replace(/\n */g, ' ');
  assert.match(words, /✗ CRASHED .* n3 crashed: the disk of n3 .* Free some space, and restart it/);
  shown.close();
});

test('removing a node asks for confirmation: y confirms and another key cancels', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'jd', 'remove n2 from the cluster?');
  await after(shown, 'n', 'x kill');
  assert.deepEqual(shown.cluster.intents, []);
  await after(shown, 'd', 'remove n2 from the cluster?');
  await after(shown, 'y', 'last action: leto-cluster remove n2');
  shown.close();
});

test('pressing c and then 3 cuts the link from the selected node to n3, and shows the equivalent shell command', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'c', 'cut or heal link n1 to: [n2]  n3');
  await after(shown, '3', 'last action: leto-cluster cut n1 n3');
  shown.close();
});

test('a typed command is sent to the selected node and its reply shown', async () => {
  const shown = await show(healthy(), usual);
  shown.cluster.reply = async () => ({ lines: ['"b c"'], isFailure: false });
  await after(shown, 'j:set a "b', 'n2> set a "b');
  await after(shown, ' c"\r', '│ "b c" ');
  assert.match(shown.screen(), /╭ Client/);
  assert.deepEqual(shown.cluster.commands, [['n2', ['set', 'a', 'b c']]]);
  shown.close();
});

test('late replies join their own commands, and undo nothing that was typed meanwhile', async (t) => {
  const cluster = new FakeCluster(healthy());
  const answers: (() => void)[] = [];
  cluster.reply = ({ text }) =>
    new Promise((resolve) => answers.push(() => resolve({ lines: [text], isFailure: false })));
  const { connect, sendCommand } = cluster;
  const options = { cluster, connect, sendCommand, quitMode: 'stop' } as const;
  const controls = new Controls(options, { redraw() {}, suspend() {}, quit() {} });
  t.after(() => controls.stop());
  const commands = Array.from({ length: 100 }, (_, at) => `n${1 + (at % 2)}> get ${at}`);
  for (const command of commands) {
    controls.paste(`:${command}`);
    controls.press(['Enter']);
  }
  controls.press(['j', ':', 'g']);
  const before = controls.current();
  for (const answer of answers.toReversed()) answer();
  await nextTurn();
  const transcript = commands.map((command, at) => ({
    ...{ number: at + 1, command, reply: [command] },
    ...{ isFailure: false, isWaiting: false },
  }));
  assert.deepEqual(controls.current(), { ...before, transcript });
});

test('pressing x does not kill the selected node while a full-screen panel hides that node', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, '5+', '▶ All events');
  await after(shown, 'x', 'the selected node is out of view');
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

test('pasting text that starts with a colon opens the prompt without sending the command', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, '\x1b[200~  :n2> set x 1\n\x1b[201~', ':n2> set x 1_');
  assert.deepEqual(shown.cluster.commands, []);
  shown.close();
});

test('a typed command that cannot be parsed or sent shows the error', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, ':get "a\r', 'a quote is not closed');
  shown.cluster.reply = () => Promise.reject(new LetoError('LETO_NODE_STATE', 'n1 is silent'));
  await after(shown, ':get a\r', '✗ not sent: n1 does not answer: n1 is silent');
  shown.close();
});

test('Esc cancels a typed command that waits, and leaves its panel open', async (t) => {
  const shown = await show(healthy(), usual);
  t.after(shown.close);
  shown.cluster.reply = () => new Promise(() => {});
  await after(shown, ':blpop q 0\r', 'waiting for an answer … Esc cancels');
  assert.match(await after(shown, '\x1b', '✗ cancelled'), /╭ Client/);
});

test('pasting several lines at the command prompt inserts only the first, and sends nothing until Enter is pressed', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, ':', 'n1> _');
  await after(shown, '\x1b[200~\nset a\t1\nLxq\n\x1b[201~', 'n1> set a 1_');
  assert.deepEqual(shown.cluster.intents, []);
  assert.deepEqual(shown.cluster.commands, []);
  await after(shown, '\r', 'OK');
  assert.deepEqual(shown.cluster.commands, [['n1', ['set', 'a', '1']]]);
  shown.close();
});

test('a pasted "y" does not confirm the removal of a node', async () => {
  const shown = await show(healthy(), usual);
  await after(shown, 'd', 'remove n1 from the cluster?');
  shown.press('\x1b[200~y\x1b[201~');
  await after(shown, 'n', 'x kill');
  assert.deepEqual(shown.cluster.intents, []);
  shown.close();
});

test('pressing w toggles a background write load, and the UI counts the acknowledged and uncertain writes', async (t) => {
  const shown = await show(healthy(), usual);
  t.after(shown.close);
  shown.cluster.reply = async ({ commands: [words = []] }) => ({
    lines: words.slice(2).map(() => '(integer) 1'),
    isFailure: false,
  });
  assert.match(await after(shown, 'jw', 'acknowledged, all read back'), /w stop writes/);
  shown.cluster.reply = async () => ({ lines: ['(error) UNCERTAIN'], isFailure: true });
  await shown.sees(' uncertain');
  await shown.sees('✗ writes wait or fail');
  assert.match(await after(shown, 'w', 'accepts writes'), /acknowledged/);
  assert.match(await after(shown, '5+', 'All events'), /╰ \d+ writes? acknowledged/);
  const sent = shown.cluster.commands.map(([node, [name]]) => `${node} ${name}`);
  assert.deepEqual([...new Set(sent)], ['n1 SADD', 'n1 SMISMEMBER']);
});

test("the terminal UI's load generator sends no writes while there is no leader", async () => {
  const shown = await show(deadLeader(), usual);
  assert.match(await after(shown, 'w', 'w stop writes'), /^ no leader.*✗/);
  assert.deepEqual(shown.cluster.commands, []);
  shown.close();
});

test("the terminal UI requests the selected node's data only after the inspector panel is opened", async () => {
  const shown = await show(healthy(), usual);
  const ofInspector = () => shown.cluster.questions.filter(({ type }) => type !== 'log');
  assert.deepEqual(ofInspector(), []);
  await after(shown, 'j6', 'n2 follows');
  await after(shown, '/b', 'keys with prefix: b');
  const { questions } = shown.cluster;
  await until(
    () => questions.some((one: Question) => one.type === 'keys' && one.prefix === 'b'),
    () => JSON.stringify(questions),
  );
  assert.ok(ofInspector().every(({ node }) => node === 'n2'));
  shown.close();
});

test('a panel zooms to the whole screen and back', async () => {
  const shown = await show(healthy(), usual);
  const zoomed = await after(shown, '5+', '▶ All events');
  assert.doesNotMatch(zoomed, /LEADER/);
  await after(shown, esc, 'LEADER');
  shown.close();
});

test('the UI replaces its greeting or last error with a fresh hint when another terminal changes the cluster', async () => {
  const shown = await show(healthy(), usual, paintPlain, { greeting: 'Welcome' });
  shown.cluster.become(withEvents(healthy(), makeEvent(30, 'n2', 'killed')));
  await shown.sees('killed n2');
  assert.match(shown.screen(), /Welcome/);
  await shown.cluster.dispatch({ type: 'heal' });
  await shown.sees('Next: ');
  await after(shown, 'r', 'n1 is running');
  shown.cluster.become(change(shown.cluster.view(), 'n1', { state: 'dead' }));
  await shown.cluster.dispatch({ type: 'kill', target: 'n1' });
  await shown.sees('Next: press r to restart n1');
  shown.close();
});

test('a read-only UI shows a dead node, but does not suggest restarting it or say that the viewer killed it', async () => {
  const shown = await show(deadLeader(), usual, paintPlain, { isWatcher: true });
  assert.match(shown.screen(), /DEAD/);
  assert.doesNotMatch(shown.screen(), /restart|Next:|You /);
  shown.close();
});
