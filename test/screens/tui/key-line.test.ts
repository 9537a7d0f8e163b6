import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { decideAsWatcher } from '../../../src/screens/tui/input/read-only.ts';
import { compose } from '../../../src/screens/tui/layout/compose.ts';
import { panels } from '../../../src/screens/tui/panels/panels.ts';
import { panelNames, type Scene, type UiState } from '../../../src/screens/tui/scene.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { change, deadLeader, election, healthy, makeEvent, withEvents } from './fixtures.ts';
import { cutLink, frameText, partitioned, sceneOf, textOf, timerOf } from './panel-fixtures.ts';

const stopped = { ...healthy(), speed: 0, held: [timerOf('n2', 5)] };
const paused = change(healthy(), 'n2', { state: 'paused' });
const dropped = withEvents(healthy(), makeEvent(9, 'n2', 'truncated', { from: 5, to: 5 }));
const scenes = [
  healthy(1),
  healthy(),
  deadLeader(),
  election(),
  partitioned(),
  stopped,
  paused,
  dropped,
].flatMap((view) =>
  panelNames.flatMap((focus) =>
    [false, true].map((isWriting) => sceneOf(view, { focus, isWriting })),
  ),
);

function bottomOf(scene: Scene, columns = 80) {
  const { status, keys } = compose(scene, null, { columns, rows: 24 });
  const hints = paintPlain(keys);
  return {
    suggestion: textOf(status),
    hints,
    keys: hints.split('  ').map((hint) => hint.split(' ')[0] ?? ''),
  };
}

const suggested = (view: ClusterView, ui: Partial<UiState> = {}) =>
  bottomOf(sceneOf(view, ui)).suggestion;

test('the key hints fit any width, end with help and quit, and list no key twice', () => {
  for (const scene of scenes) {
    for (const columns of [60, 80, 200]) {
      const { suggestion, hints, keys } = bottomOf(scene, columns);
      assert.ok(hints.length <= columns - 2, hints);
      assert.match(hints, /\? help {2}q quit$/);
      const all = [...keys, /press (\S+)/.exec(suggestion)?.[1]];
      assert.equal(new Set(all).size, all.length, `${suggestion}\n${hints}`);
    }
  }
});

test("while the cluster's clock is stopped, the terminal UI suggests single-stepping and lists the resume shortcut first", () => {
  const { suggestion, hints } = bottomOf(sceneOf(stopped), 60);
  assert.match(suggestion, /press n /);
  assert.match(hints, /^space resume/);
});

test('after a node discards a conflicting log entry, the terminal UI suggests pressing Enter to see why', () => {
  assert.match(suggested(dropped), /press Enter to see why/);
  assert.match(bottomOf({ ...sceneOf(dropped), isReadOnly: true }).hints, /Enter why it vanished/);
  assert.doesNotMatch(bottomOf(sceneOf(healthy()), 200).hints, /Enter/);
});

test('the terminal UI prompts the user to start writes, then kill the leader, then isolate the leader, then type a command', () => {
  const ui = { isWriting: true };
  const killed = withEvents(healthy(), makeEvent(9, 'n2', 'killed'));
  assert.equal(suggested(healthy()), 'Next: press w to start writing.');
  assert.match(suggested(healthy(1), ui), /press a to add a node/);
  assert.match(suggested(healthy(), ui), /press L to kill the leader/);
  assert.match(suggested(killed, ui), /: press i to isolate the leader/);
  assert.match(suggested(withEvents(killed, makeEvent(9, null, 'linkChanged')), ui), /press : /);
});

test('the terminal UI suggests a key to repair the current fault, but makes no suggestion during an election', () => {
  assert.equal(suggested(deadLeader()), 'Next: press r to restart n1.');
  assert.match(suggested(partitioned()), /restart n4, and watch it catch up/);
  assert.equal(suggested(paused), 'Next: select n2 and press p to resume n2.');
  assert.equal(suggested(paused, { selected: nodeId('n2') }), 'Next: press p to resume n2.');
  assert.match(suggested({ ...healthy(), links: [cutLink('n1', 'n2')] }), /press h to heal/);
  assert.equal(suggested(election()), '');
});

test('the terminal UI lists no keyboard shortcuts for actions that the cluster does not support', () => {
  const { suggestion, hints } = bottomOf(
    sceneOf({ ...partitioned(), supports: ['raft', 'transfer'] }),
    200,
  );
  assert.match(hints, /t transfer/);
  assert.doesNotMatch(suggestion + hints, /kill|restart|heal|writ|pause/);
});

test('the terminal UI suggests no action that changes the cluster while it is read-only or replaying a recording', () => {
  for (const scene of scenes.filter(({ ui }) => !ui.isWriting)) {
    const watching = bottomOf({ ...scene, isReadOnly: true }, 200);
    const replaying = bottomOf({ ...scene, isReadOnly: true, playback: 'REPLAY' }, 200);
    assert.equal(watching.suggestion + replaying.suggestion, '');
    assert.doesNotMatch(replaying.hints, /kill|restart|heal|write|command|step|lose/);
    for (const key of watching.keys) {
      const decision = decideAsWatcher(key.replace('space', ' '), scene.ui, scene.view);
      assert.ok(!('ui' in decision && decision.ui.note), `${key} of ${watching.hints}`);
    }
  }
});

for (const name of ['messages', 'client'] as const) {
  test(`in read-only mode, the ${name} panel shows no hint for keys that change the cluster`, () => {
    const frame = panels[name].draw({ ...sceneOf(stopped), isReadOnly: true }, 76, 9);
    assert.doesNotMatch(frameText(frame), /n runs|: sends/);
  });
}

test('the hint for a dead node suggests restarting it, or fixing its disk if the disk is full', () => {
  assert.match(suggested({ ...deadLeader(), speed: 0 }), /press r /);
  const crashed = change(healthy(), 'n1', { state: 'dead', error: 'no space' });
  const disks = [{ node: nodeId('n1'), type: 'full' as const }];
  assert.match(suggested({ ...crashed, faults: { ...crashed.faults, disks } }), /press D /);
});
