import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyBindings } from '../../../src/core/control/index.ts';
import { statusLines } from '../../../src/screens/tui/bars/status-line.ts';
import { titleLines } from '../../../src/screens/tui/bars/title-line.ts';
import { eventsPanel } from '../../../src/screens/tui/panels/events-panel.ts';
import { helpPanel, isKeyOfPanel } from '../../../src/screens/tui/panels/help.ts';
import { initialUi, panelNames, type Scene, type UiState } from '../../../src/screens/tui/scene.ts';
import { type Line, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { change, healthy, makeEvent } from './fixtures.ts';
import { frameText, linesOf, sceneOf } from './panel-fixtures.ts';

process.env.TZ = 'UTC';

const sceneWith = (...events: Scene['view']['events']) =>
  sceneOf({ ...healthy(), events }, { focus: 'events' });
const textOf = (lines: readonly Line[]) => lines.map(paintPlain);

test('the events panel shows the most recent events in chronological order', () => {
  const events = [1, 2, 3, 4, 5].map((second) => makeEvent(second, `n${second}`, 'resumed'));
  const lines = textOf(linesOf(eventsPanel, sceneWith(...events), 40, 4)).slice(1);
  assert.deepEqual(lines, ['03:04:03  n3 resumed', '03:04:04  n4 resumed', '03:04:05  n5 resumed']);
});

test('when the events panel runs out of room, it omits older events and truncates the newest one', () => {
  const long = makeEvent(1, 'n3', 'paused');
  const short = makeEvent(2, 'n1', 'resumed');
  assert.deepEqual(textOf(linesOf(eventsPanel, sceneWith(long, short), 51, 3)).slice(1), [
    '03:04:02  n1 resumed',
  ]);
  const longer = makeEvent(3, 'n3', 'paused');
  assert.deepEqual(textOf(linesOf(eventsPanel, sceneWith(short, longer), 51, 2)).slice(1), [
    '03:04:03  n3 is paused: it runs no timers, handles…',
  ]);
});

test('an events panel with one row shows only the newest event, and is empty if there are none', () => {
  const events = [makeEvent(1, 'n1', 'resumed'), makeEvent(2, 'n2', 'resumed')];
  assert.deepEqual(textOf(linesOf(eventsPanel, sceneWith(...events), 40, 2)).slice(1), [
    '03:04:02  n2 resumed',
  ]);
  assert.deepEqual(linesOf(eventsPanel, sceneWith(), 40, 2).slice(1), []);
});

test('control characters in an event do not corrupt the screen', () => {
  const event = makeEvent(1, 'n1', 'crashed', { reason: { message: 'a\n\x1b[2Jb' } });
  assert.deepEqual(textOf(linesOf(eventsPanel, sceneWith(event), 60, 2)).slice(1), [
    '03:04:01  n1 crashed: a [2Jb',
  ]);
});

test("the terminal UI shows a node's crash message in at most three lines, without control characters", () => {
  const reasonLines = (error: string) =>
    textOf(statusLines(sceneOf(change(healthy(), 'n2', { state: 'dead', error })), 80));
  assert.deepEqual(reasonLines('a\n\x1b[2Jb'), ['n2 crashed: a [2Jb']);
  assert.equal(reasonLines('word '.repeat(200)).length, 3);
});

test('the title bar truncates or omits a long cluster name to keep the cluster status visible', () => {
  const titleAt = (columns: number) =>
    textOf(titleLines(sceneOf({ ...healthy(), cluster: 'c'.repeat(64) }), columns)).join('\n');
  assert.match(titleAt(100), /^leader n1 in term 2 +✓ accepts writes, 3 of 3 nodes +c+…$/);
  assert.match(titleAt(58), /^leader n1 in term 2 +✓ accepts writes, 3 of 3 nodes *$/);
});

test('the title bar shows the port that always leads to the leader (--primary-port), even on a narrow terminal', () => {
  const titleAt = (columns: number) =>
    textOf(titleLines(sceneOf({ ...healthy(), primaryPort: 6379 }), columns)).join('\n');
  assert.match(titleAt(140), /3 of 3 nodes +primary :6379$/);
  assert.match(titleAt(78), /3 of 3 nodes +primary :6379$/);
  assert.match(titleAt(58), /accepts writes +primary :6379$/);
});

test('the events panel shows only events that contain every word of the filter, ignoring order and case', () => {
  const events = [
    makeEvent(1, 'n1', 'started'),
    makeEvent(2, 'n2', 'killed'),
    makeEvent(3, 'n3', 'crashed', { reason: { message: 'a (b' } }),
  ];
  const found = (filter: string) => {
    const scene = sceneOf({ ...healthy(), events }, { filter });
    return textOf(linesOf(eventsPanel, scene, 60, 9)).slice(1);
  };
  assert.deepEqual(found('killed N2'), ['03:04:02  n2 was killed']);
  assert.equal(found(' ').length, 3);
  assert.deepEqual(found('n[12]'), []);
  assert.deepEqual(found('KILLED'), ['03:04:02  n2 was killed']);
  assert.deepEqual(found('(b'), ['03:04:03  n3 crashed: a (b']);
  assert.deepEqual(found('nobody'), []);
});

test("the events panel's heading shows the filter and the scroll offset", () => {
  const events = [1, 2, 3, 4].map((second) => makeEvent(second, `n1${second}`, 'started'));
  const ui = { filter: 'n1', scroll: { events: 1 }, focus: 'events' } as const;
  const lines = textOf(linesOf(eventsPanel, sceneOf({ ...healthy(), events }, ui), 60, 3));
  assert.match(lines[0] ?? '', /^All events matching n1, 1 back$/);
  assert.deepEqual(lines.slice(1), ['03:04:02  n12 started', '03:04:03  n13 started']);
  const oldest = { ...ui, scroll: { events: 4 } };
  const top = textOf(linesOf(eventsPanel, sceneOf({ ...healthy(), events }, oldest), 60, 3));
  assert.deepEqual(top.slice(1), ['03:04:01  n11 started', '03:04:02  n12 started']);
});

test("the title bar shows any clock speed other than 1x, and whether the demo client's writes succeed", () => {
  const titleAt = (speed: number, ui: Partial<UiState> = {}) =>
    paintPlain(titleLines(sceneOf({ ...healthy(), speed }, ui), 120)[0] ?? []);
  assert.doesNotMatch(titleAt(1), /x|time|succeed/);
  assert.match(titleAt(0.05), / 0\.05x /);
  assert.match(titleAt(0), / time is stopped: writes wait /);
  assert.match(titleAt(1, { isWriting: true }), /✓ writes succeed/);
  const writes = { ...initialUi.writes, isFailing: true };
  assert.match(titleAt(1, { isWriting: true, writes }), /✗ writes wait or fail/);
});

test('a menu prompt shows its options, with the selected one in brackets', () => {
  const options = ['n1', 'n3'];
  const cut = { type: 'cut', node: 'n2', options, at: 1 } as never;
  const text = (prompt: UiState['prompt']) =>
    textOf(statusLines(sceneOf(healthy(), { prompt }), 80))
      .join('')
      .trimEnd();
  assert.equal(text(cut), 'cut or heal link n2 to:  n1  [n3]');
  const disk = { type: 'disk', node: 'n2', options: ['ok', 'slow'], at: 0 } as never;
  assert.equal(text(disk), 'set the disk of n2 to: [1 ok]  2 slow');
  assert.match(text({ type: 'remove', node: 'n2' } as never), /^remove n2 .*\(y\/N\) _$/);
});

test('the command prompt shows the end of a typed command that is wider than the terminal', () => {
  const prompt = {
    type: 'command',
    text: `a${'b'.repeat(98)}c`,
    cursor: 100,
    draft: '',
    historyOffset: 0,
  } as const;
  const [line = ''] = textOf(statusLines(sceneOf(healthy(), { prompt }), 60));
  assert.equal(line.length, 60);
  assert.match(line, /^n1> …b+c_$/);
});

for (const focus of panelNames) {
  test(`the help opened from the ${focus} panel lists that panel's keys before all other keys`, () => {
    const whole = textOf(linesOf(helpPanel, sceneOf(healthy(), { focus }), 60, 99));
    const inAnyPanel = whole.findIndex((line) => line.startsWith('in any panel:'));
    assert.match(whole[1] ?? '', new RegExp(`^${focus}: `));
    for (const binding of keyBindings('cluster', 'terminal')) {
      const { keys, help } = binding;
      const at = whole.findIndex((line) => line.includes(`  ${keys[0]}`) && line.includes(help));
      assert.equal(at > inAnyPanel, !isKeyOfPanel(binding, focus), `${keys[0]} ${help}`);
    }
    const low = linesOf(helpPanel, sceneOf(healthy(), { focus, helpTop: 999 }), 60, 11);
    assert.equal(low.length, 11);
    assert.equal(paintPlain(low.at(-1) ?? []), whole.at(-1));
    const pageAt = (helpTop: number) =>
      frameText(helpPanel.draw(sceneOf(healthy(), { focus, helpTop }), 60, 10));
    assert.match(pageAt(0), /for more/);
    assert.doesNotMatch(pageAt(999), /for more/);
  });
}

test("the title bar stays on one line when it includes a replay's position or a count of lost writes", () => {
  const replay = { ...sceneOf(healthy()), isReadOnly: true, playback: 'REPLAY 0:05 / 0:06 paused' };
  assert.match(textOf(titleLines(replay, 78)).join('\n'), /^leader n1 .* paused$/);
  const lost = sceneOf(healthy(), { writes: { ...initialUi.writes, lost: 9 } });
  assert.match(textOf(titleLines(lost, 58)).join('\n'), /^leader n1 .*9 writes LOST/);
});

test('the title bar shows "no quorum" when most nodes are dead, even while the cluster clock is stopped', () => {
  const view = change(change(healthy(), 'n2', { state: 'dead' }), 'n3', { state: 'dead' });
  assert.match(textOf(titleLines(sceneOf({ ...view, speed: 0 }), 78)).join(), /no quorum/);
});
