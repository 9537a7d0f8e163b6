import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView, Intent } from '../../../src/core/control/index.ts';
import { keyBindings } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { noWrites } from '../../../src/screens/picture/index.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import type { UiDecision } from '../../../src/screens/tui/input/ui-decision.ts';
import {
  initialUi,
  type PanelName,
  panelNames,
  type UiState,
} from '../../../src/screens/tui/scene.ts';
import { droppedHistory } from '../../core/control/example-history.ts';
import { change, healthy, makeNode, makeReport } from './fixtures.ts';

const [n1, n2, n3] = ['n1', 'n2', 'n3'].map(nodeId) as [UiState['selected'], never, never];
const empty = { ...healthy(), nodes: [] };
const keyOf = (key: string) => (key === 'space' ? ' ' : key);

/** Presses the keys in turn, and returns what the UI decides to do for the last one. */
function press(keys: readonly string[], ui: Partial<UiState> = {}, view = healthy()): UiDecision {
  let decision: UiDecision = { type: 'update', ui: { ...initialUi, ...ui } };
  for (const key of keys) {
    assert.ok('ui' in decision);
    decision = decide(key, decision.ui, view);
  }
  return decision;
}

function uiAfter(keys: readonly string[], ui: Partial<UiState> = {}, view = healthy()): UiState {
  const decision = press(keys, ui, view);
  assert.equal(decision.type, 'update');
  return (decision as Extract<UiDecision, { type: 'update' }>).ui;
}

function intentAfter(keys: readonly string[], ui: Partial<UiState> = {}, view = healthy()): Intent {
  const decision = press(keys, ui, view);
  assert.equal(decision.type, 'dispatch');
  return (decision as Extract<UiDecision, { type: 'dispatch' }>).intent;
}

const cutBetween = (one: string, other: string): ClusterView => ({
  ...healthy(),
  links: [
    { from: nodeId(one), to: nodeId(other), cut: true, drop: 0, delayMs: 0, jitterMs: 0 },
    { from: nodeId(other), to: nodeId(one), cut: true, drop: 0, delayMs: 0, jitterMs: 0 },
  ],
});

test('in a cluster without nodes, keyboard shortcuts neither throw nor target a node by its id', () => {
  for (const key of keyBindings('cluster', 'terminal').flatMap(({ keys }) => keys)) {
    const decision = decide(keyOf(key), initialUi, empty);
    if (decision.type !== 'dispatch') continue;
    const { intent } = decision;
    assert.ok(!('target' in intent) || intent.target === 'leader', JSON.stringify(intent));
  }
});

for (const [keys, intent] of [
  [['x'], { type: 'kill', target: 'n2' }],
  [['L'], { type: 'kill', target: 'leader' }],
  [['p'], { type: 'pause', target: 'n2' }],
  [['t'], { type: 'transfer', target: 'n2' }],
  [['s'], { type: 'snapshot', target: 'n2' }],
  [['a'], { type: 'add', learner: false }],
  [['A'], { type: 'add', learner: true }],
  [['V'], { type: 'promote', target: 'n2' }],
  [['e'], { type: 'timeout', target: 'n2' }],
  [['u'], { type: 'undo' }],
  [['R'], { type: 'record', isOn: true }],
  [['C', '3'], { type: 'cut', from: 'n2', to: 'n3', oneWay: true }],
  [['P', ...'12 3', 'Enter'], { type: 'partition', groups: [['n1', 'n2'], ['n3']] }],
  [['P', ...' n1,n3 ', 'Enter'], { type: 'partition', groups: [['n1', 'n3']] }],
  [
    ['l', '1', '2'],
    { type: 'link', from: 'n2', to: 'n1', oneWay: false, jitterMs: 0, drop: 0.3, delayMs: 0 },
  ],
  [
    ['l', 'j', 'Enter', 'k', '4'],
    { type: 'link', from: 'n2', to: 'n3', oneWay: false, jitterMs: 0, drop: 0, delayMs: 100 },
  ],
  [[':', ...'kill leader', 'Enter'], { type: 'kill', target: 'leader' }],
  [[':', ...'heal', 'Enter'], { type: 'heal' }],
  [['d', 'y'], { type: 'remove', target: 'n2' }],
  [['c', '3'], { type: 'cut', from: 'n2', to: 'n3', oneWay: false }],
  [['c', 'Enter'], { type: 'cut', from: 'n2', to: 'n1', oneWay: false }],
  [['c', 'j', 'j', 'Enter'], { type: 'cut', from: 'n2', to: 'n3', oneWay: false }],
  [['c', 'j', 'k', 'k', 'Enter'], { type: 'cut', from: 'n2', to: 'n1', oneWay: false }],
  [['i'], { type: 'isolate', target: 'n2' }],
  [['h'], { type: 'heal' }],
  [['D', '3'], { type: 'disk', target: 'n2', fault: { type: 'full' } }],
  [['D', '↓', 'Enter'], { type: 'disk', target: 'n2', fault: { type: 'slow', delayMs: 100 } }],
  [['['], { type: 'speed', factor: 0.5 }],
  [[' '], { type: 'speed', factor: 0 }],
  [['T'], { type: 'align' }],
] as const) {
  test(`with n2 selected, pressing "${keys.join(' ')}" dispatches ${JSON.stringify(intent)}`, () => {
    assert.deepEqual(intentAfter(keys, { selected: n2 }), intent);
  });
}

test('pressing r restarts a dead node, but only shows a message for a running, paused or starting node', () => {
  for (const state of ['running', 'paused', 'starting'] as const) {
    const ui = uiAfter(['r'], {}, change(healthy(), 'n1', { state }));
    assert.match(ui.note?.text ?? '', new RegExp(`^n1 is ${state}: `));
  }
  const dead = change(healthy(), 'n1', { state: 'dead' });
  assert.deepEqual(intentAfter(['r'], {}, dead), { type: 'restart', target: 'n1' });
});

test('pressing p on a paused node resumes it', () => {
  const paused = change(healthy(), 'n1', { state: 'paused' });
  assert.deepEqual(intentAfter(['p'], {}, paused), { type: 'resume', target: 'n1' });
});

test('pressing L (kill the leader) moves the selection to the killed node', () => {
  const decision = press(['L'], { selected: n3 });
  assert.ok(decision.type === 'dispatch');
  assert.equal(decision.ui.selected, n1);
});

test('pressing c on a link that is already cut heals it', () => {
  const view = cutBetween('n1', 'n3');
  assert.deepEqual(intentAfter(['c', '3'], {}, view), { type: 'heal', between: ['n1', 'n3'] });
  assert.equal(intentAfter(['c', '2'], {}, view).type, 'cut');
});

test('pressing C toggles a one-way network cut from the selected node to another node', () => {
  const [first] = cutBetween('n1', 'n3').links;
  const view = { ...healthy(), links: first ? [first] : [] };
  assert.equal(intentAfter(['C', '3'], {}, view).type, 'heal');
  assert.equal(intentAfter(['C', '1'], { selected: n3 }, view).type, 'cut');
});

test('pressing R while recording stops the recording', () => {
  const recording = { file: '/run.jsonl', startedAtMs: 0 };
  const view = { ...healthy(), faults: { ...healthy().faults, recording } };
  assert.deepEqual(intentAfter(['R'], {}, view), { type: 'record', isOn: false });
});

test('the prompt sends input to the selected node if the input starts with > or is not a built-in command like "snapshot"', () => {
  const commandOf = (...keys: readonly string[]) => {
    const decision = press([...keys, 'Enter'], { selected: n2 });
    return decision.type === 'sendCommand' && decision.line.text;
  };
  assert.deepEqual(commandOf(':', ...'set a 1'), 'n2> set a 1');
  assert.deepEqual(commandOf(':', ...'> snapshot'), 'n2> snapshot');
  assert.deepEqual(commandOf('>', ...'snapshot'), 'n2> snapshot');
  assert.deepEqual(commandOf(':', ...':2 x N3> incr a; get a'), '2 x n3> incr a; get a');
});

test(':help opens the help, and :q quits with the same confirmation as the q key', () => {
  assert.equal(uiAfter([':', ...'help', 'Enter']).isHelpOpen, true);
  assert.equal(press([':', ...'q', 'Enter']).type, 'quit');
  assert.deepEqual(uiAfter([':', 'q', 'Enter'], { quitMode: 'delete' }).prompt, { type: 'quit' });
});

test('typing :kill without a node shows the usage of that command', () => {
  const { note } = uiAfter([':', ...'kill', 'Enter']);
  assert.match(note?.text ?? '', /write it as: kill <node\|leader\|all>/);
});

test('Tab completes a command and its argument in the prompt', () => {
  const { prompt } = uiAfter([':', 'k', 'i', 'Tab', 'l', 'e', 'Tab']);
  assert.equal(prompt && 'text' in prompt && prompt.text, 'kill leader ');
});

test('pressing i on an isolated node shows a hint instead of isolating it again', () => {
  const view = { ...cutBetween('n1', 'n2'), nodes: healthy().nodes.slice(0, 2) };
  assert.match(uiAfter(['i'], {}, view).note?.text ?? '', /already isolated; h heals all links/);
});

test('pressing c in a single-node cluster explains that there is no link to cut', () => {
  assert.match(uiAfter(['c'], {}, healthy(1)).note?.text ?? '', /n1 is the only node/);
});

test('only y confirms the removal of a node', () => {
  for (const key of ['n', 'Enter', 'Esc', 'Y', ' ']) {
    assert.equal(uiAfter(['d', key]).prompt, null, key);
  }
});

test('a menu closes on Esc, and does not wrap around past its first or last item', () => {
  assert.equal(uiAfter(['c', 'Esc']).prompt, null);
  assert.deepEqual(uiAfter(['D', 'k']).prompt, uiAfter(['D']).prompt);
  assert.deepEqual(uiAfter(['c', 'j', 'j']).prompt, uiAfter(['c', 'j']).prompt);
});

test('[ and ] change the speed in fixed steps between 0.01x and 1x', () => {
  const at = (speed: number) => ({ ...healthy(), speed });
  const speedAfter = (key: string, speed: number) => intentAfter([key], {}, at(speed));
  assert.deepEqual(speedAfter('[', 0.05), { type: 'speed', factor: 0.02 });
  assert.deepEqual(speedAfter(']', 0.05), { type: 'speed', factor: 0.1 });
  assert.deepEqual(speedAfter('[', 0.3), { type: 'speed', factor: 0.2 });
  assert.deepEqual(speedAfter(']', 0), { type: 'speed', factor: 0.01 });
  assert.match(uiAfter([']']).note?.text ?? '', /1x is the limit/);
  assert.match(uiAfter(['['], {}, at(0.01)).note?.text ?? '', /0\.01x is the limit/);
  assert.match(uiAfter(['['], {}, at(0)).note?.text ?? '', /time is stopped/);
});

test("pressing Space resumes the cluster's stopped clock at its previous speed", () => {
  const stopped = press([' '], {}, { ...healthy(), speed: 0.2 });
  assert.ok(stopped.type === 'dispatch');
  const on = decide(' ', stopped.ui, { ...healthy(), speed: 0 });
  assert.ok(on.type === 'dispatch');
  assert.deepEqual(on.intent, { type: 'speed', factor: 0.2 });
});

test('pressing n steps to the next event only while time is stopped', () => {
  assert.match(uiAfter(['n']).note?.text ?? '', /press S to stop it/);
  assert.deepEqual(intentAfter(['n'], {}, { ...healthy(), speed: 0 }), { type: 'step', count: 1 });
});

test('digits jump to panels, and Tab cycles through them', () => {
  panelNames.forEach((panel, at) => {
    assert.equal(uiAfter([String(at + 1)]).focus, panel);
  });
  let ui = initialUi;
  for (const panel of [...panelNames.slice(1), 'nodes']) {
    ui = uiAfter(['Tab'], ui);
    assert.equal(ui.focus, panel);
  }
  assert.equal(uiAfter(['Shift-Tab']).focus, 'client');
  assert.equal(uiAfter(['3', '1']).opened[0], 'links');
});

test('the up and down keys move the selection in the nodes panel, and scroll within bounds in the events panel', () => {
  assert.equal(uiAfter(['j']).selected, n2);
  const { length } = healthy().events.filter(({ event }) => event !== 'started');
  const scrollAfter = (...keys: readonly string[]) => uiAfter(['5', ...keys]).scroll.events;
  assert.equal(scrollAfter('k', '↑', 'j'), 1);
  assert.equal(scrollAfter('j'), 0);
  assert.equal(scrollAfter('g'), length);
  assert.equal(scrollAfter('PageUp', 'k'), length);
  assert.equal(scrollAfter('g', 'G'), 0);
});

test('in the log panel, arrow keys select an entry, and moving past the newest one clears the selection', () => {
  const last = 1207;
  const entryAfter = (...keys: readonly string[]) => uiAfter(['2', ...keys]).entry;
  assert.equal(entryAfter('←'), last);
  assert.equal(entryAfter('←', '←', '→'), last);
  assert.equal(entryAfter('←', '→'), null);
  assert.equal(entryAfter('PageUp'), last - 9);
  assert.equal(entryAfter('g'), 1);
  assert.equal(entryAfter('g', 'G'), null);
  assert.equal(entryAfter('←', 'Esc'), null);
});

test('Enter opens the history of the selected Raft log entry, or of the last discarded entry if none is selected', () => {
  const chosen = uiAfter(['2', '←', '←', 'Enter']);
  assert.deepEqual([chosen.entry, chosen.entryHistory], [1206, { result: null, top: 0 }]);
  const dropped = ['SET a 1', 'SET b 2'].map((command, at) =>
    droppedHistory(7 + at, command, '2026-01-02T03:04:05.000Z'),
  );
  const view = { ...healthy(), dropped };
  const opened = uiAfter(['Enter'], {}, view);
  assert.deepEqual([opened.focus, opened.entry], ['log', 8]);
  assert.equal(uiAfter(['Enter']).entry, 1207);
  const scrolled = uiAfter(['j', 'j', 'k'], opened, view);
  assert.deepEqual([scrolled.entryHistory?.top, scrolled.selected], [1, null]);
  assert.equal(
    uiAfter(['←'], scrolled, view).entryHistory?.top,
    0,
    'another entry has another history',
  );
  assert.equal(uiAfter(['Esc'], opened, view).entryHistory, null);
  assert.equal(uiAfter(['5'], opened, view).entryHistory, null);
  assert.equal(uiAfter(['Enter'], {}, empty).entryHistory, null);
});

for (const panel of panelNames.filter((name) => name !== 'log')) {
  test(`the ${panel} panel cannot be scrolled past its bottom`, () => {
    const ui = uiAfter(['g', 'PageUp', 'G', 'PageDown'], { focus: panel as PanelName });
    assert.equal(ui.scroll[panel], 0);
  });
}

test('the + and _ keys zoom a panel, and Esc undoes zooming, scrolling and filtering in that order', () => {
  assert.ok(uiAfter(['+']).isZoomed && uiAfter(['_']).isZoomed);
  assert.ok(!uiAfter(['+', '+']).isZoomed);
  const deep = { focus: 'events', isZoomed: true, filter: 'x', scroll: { events: 2 } } as const;
  const { isZoomed } = uiAfter(['Esc'], deep);
  assert.equal(isZoomed, false);
  assert.equal(uiAfter(['Esc', 'Esc'], deep).scroll.events, 0);
  assert.equal(uiAfter(['Esc', 'Esc'], deep).filter, 'x');
  assert.equal(uiAfter(['Esc', 'Esc', 'Esc'], deep).filter, '');
});

test('the event filter updates on every keystroke, is confirmed by Enter, and is cleared by Esc', () => {
  const typed = uiAfter(['/', 'w', 'o', 'n', 'x', 'Backspace']);
  assert.equal(typed.filter, 'won');
  assert.equal(typed.focus, 'events');
  assert.equal(uiAfter(['Enter'], typed).filter, 'won');
  assert.equal(uiAfter(['Enter'], typed).prompt, null);
  assert.equal(uiAfter(['Esc'], typed).filter, '');
  assert.equal(uiAfter(['Ctrl-U'], typed).filter, '');
  assert.equal(uiAfter(['Enter', '/', '!'], typed).filter, 'won!');
});

test("in the inspector panel, / filters the node's keys by prefix", () => {
  const typed = uiAfter(['6', '/', 'a', 'p']);
  assert.equal(typed.prefix, 'ap');
  assert.equal(typed.filter, '');
  assert.equal(uiAfter(['Enter', 'Esc'], typed).prefix, '');
});

test('a typed Redis command goes to the selected node and opens the client panel', () => {
  const decision = press([':', ' ', 'g', 'e', 't', ' ', 'x', 'Enter'], { selected: n2 });
  assert.ok(decision.type === 'sendCommand');
  assert.equal(decision.line.text, 'n2> get x');
  assert.equal(decision.ui.opened[0], 'client');
  assert.equal(decision.ui.prompt, null);
});

test('the command prompt closes without running anything when it is cancelled or submitted empty', () => {
  for (const keys of [['Enter'], [' ', 'Enter'], ['Backspace'], ['a', 'Esc']]) {
    assert.equal(uiAfter([':', ...keys]).prompt, null);
  }
});

test('up and down arrows in the prompt move through earlier commands and back to the typed text', () => {
  const history = ['a', 'b', 'b'].reduce((before: readonly string[], line) => {
    const decision = press([':', line, 'Enter'], { history: before });
    return 'ui' in decision ? decision.ui.history : [];
  }, []);
  const textAfter = (...keys: readonly string[]) => {
    const { prompt } = uiAfter([':', 'x', ...keys], { history });
    return prompt && 'text' in prompt ? prompt.text : null;
  };
  assert.equal(textAfter('↑'), 'b');
  assert.equal(textAfter('↑', '↑'), 'a');
  assert.equal(textAfter('↑', '↑', '↑'), 'a');
  assert.equal(textAfter('↑', '↑', '↓'), 'b');
  assert.equal(textAfter('↑', '↓', '↓'), 'x');
  assert.equal(textAfter('↑', 'c'), 'bc');
});

test('if quitting would delete data, q asks for confirmation and only y confirms', () => {
  const ui = { quitMode: 'delete' } as const;
  assert.deepEqual(uiAfter(['q'], ui).prompt, { type: 'quit' });
  assert.deepEqual(uiAfter(['?', 'q'], ui).prompt, { type: 'quit' });
  for (const key of ['q', 'n', 'Enter', 'Esc', 'Y']) {
    assert.equal(uiAfter(['q', key], ui).prompt, null, key);
  }
  assert.equal(press(['q', 'y'], ui).type, 'quit');
});

test('q quits without confirmation when no user data would be lost', () => {
  const report = makeReport({ keys: 1 });
  const view = { ...healthy(1), nodes: [makeNode(1, { report })] };
  const writes = { ...noWrites, acknowledged: 9, keys: 1 };
  assert.equal(press(['q'], { quitMode: 'delete', writes }, view).type, 'quit');
  assert.equal(press(['q'], { quitMode: 'delete' }, view).type, 'update');
  for (const quitMode of ['stop', 'detach'] as const) {
    assert.equal(press(['q'], { quitMode }).type, 'quit');
  }
  assert.equal(press(['Ctrl-C'], { quitMode: 'delete' }).type, 'quit');
});

test('an open prompt captures all keys except Ctrl-C, Ctrl-L and Ctrl-Z', () => {
  const { prompt } = uiAfter([':', 'x', 'L', 'q', '?', '1', 'Tab']);
  assert.equal(prompt && 'text' in prompt && prompt.text, 'xLq?1');
  assert.equal(press([':', 'Ctrl-C']).type, 'quit');
  assert.equal(press(['d', 'Ctrl-L']).type, 'redraw');
  assert.equal(press(['d', 'Ctrl-Z']).type, 'suspend');
});

test('text typed into the prompt is limited to 4096 characters', () => {
  const { prompt } = uiAfter([':', ...'x'.repeat(5000)]);
  assert.equal(prompt && 'text' in prompt && prompt.text.length, 4096);
});

test('pressing w starts or stops the background write load without resetting its statistics', () => {
  const writes = { ...noWrites, acknowledged: 5 };
  assert.deepEqual(uiAfter(['w'], { writes }), { ...initialUi, writes, isWriting: true });
  assert.deepEqual(uiAfter(['w', 'w'], { writes }), { ...initialUi, writes });
});

test('the help screen ignores every shortcut except scroll, close, redraw, suspend and quit', () => {
  const open = { ...initialUi, isHelpOpen: true };
  for (const { keys, action } of keyBindings('cluster', 'terminal')) {
    const decision = decide(keyOf(keys[0] ?? ''), open, healthy());
    if (['help', 'back', 'up', 'down', 'redraw', 'suspend', 'quit'].includes(action)) continue;
    assert.deepEqual(decision, { type: 'update', ui: open }, action);
  }
  assert.equal(uiAfter(['?', 'j', 'j', 'k']).helpTop, 1);
  assert.equal(uiAfter(['?', 'k']).helpTop, 0);
  assert.equal(uiAfter(['?', '?']).isHelpOpen, false);
  assert.equal(uiAfter(['?', 'Esc']).isHelpOpen, false);
});

test('pressing r restarts the selected dead node, or the first dead node if no dead node is selected', () => {
  const view = change(change(healthy(), 'n2', { state: 'dead' }), 'n3', { state: 'dead' });
  assert.deepEqual(intentAfter(['r'], {}, view), { type: 'restart', target: 'n2' });
  assert.deepEqual(intentAfter(['r'], { selected: n3 }, view), { type: 'restart', target: 'n3' });
});
