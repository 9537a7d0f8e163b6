/**
 * The keyboard shortcuts of the terminal UI and the web page. Key handling, help and docs/reference/keys.md are
 * all derived from this table. key-intents.ts maps the keys to intents.
 *
 * Separate parsers and key maps would drift apart, and a student would learn commands on one screen that fail on the
 * other.
 */

import { assert } from '../../base/index.ts';
import {
  type Capabilities,
  type Capability,
  inEngineWords,
  isSupported,
  unsupportedText,
} from '../view/support.ts';

export type KeyScreen = 'terminal' | 'page';

/** The help section that a key is listed under. */
export type KeyTopic = keyof typeof keyTopicTitles;

export interface KeyBinding<Action extends string = string> {
  /** The keys that trigger the action. Hints and messages show the first. */
  readonly keys: readonly [string, ...string[]];
  readonly action: Action;
  /** The capability that the cluster must have. Without it, the key is hidden and refused. */
  readonly needs?: Capability;
  /** The help section that lists this shortcut. Absent in modes with few shortcuts, such as a lesson or a replay. */
  readonly topic?: KeyTopic;
  /** Restricts the key to the terminal or the web page. Absent if it works in both. */
  readonly only?: KeyScreen;
  /** The text in the terminal's help: 25 columns at most. */
  readonly help: string;
  /** The text in the terminal's line of keys during a replay or for held events, beginning with the key. */
  readonly hint?: string;
  /** A longer description of the key, shown instead of `help` on the web page and in the manual. */
  readonly detail?: string;
}

/** The key bindings of each UI mode. Those of an active mode, such as `replay`, override those of `cluster`. */
// biome-ignore format: one key a line
const keyTable = {
  cluster: [
    { keys: ['↑', 'k'], action: 'up', topic: 'selection', help: 'select or scroll up', detail: 'select the previous node' },
    { keys: ['↓', 'j'], action: 'down', topic: 'selection', help: 'select or scroll down', detail: 'select the next node' },
    { keys: ['←'], action: 'left', topic: 'selection', only: 'terminal', help: 'previous node or entry', detail: 'select the previous node; in the logs, an earlier entry' },
    { keys: ['→'], action: 'right', topic: 'selection', only: 'terminal', help: 'next node or entry', detail: 'select the next node; in the logs, a later entry' },
    { keys: ['x'], action: 'kill', needs: 'kill', topic: 'nodes', help: 'kill the selected node', detail: 'kill the selected node, even in the middle of a write' },
    { keys: ['r'], action: 'restart', needs: 'restart', topic: 'nodes', help: 'restart a dead node', detail: 'restart the selected node on the same data, or else the first dead one' },
    { keys: ['L'], action: 'killLeader', needs: 'kill', topic: 'nodes', help: 'kill the leader', detail: 'kill the leader, and select it' },
    { keys: ['p'], action: 'pauseOrResume', needs: 'pause', topic: 'nodes', help: 'pause or resume the node', detail: 'freeze the node like a long garbage collection, or resume it' },
    { keys: ['t'], action: 'transfer', needs: 'transfer', topic: 'nodes', help: 'transfer leadership to it', detail: 'transfer leadership to the node' },
    { keys: ['s'], action: 'snapshot', needs: 'snapshot', topic: 'nodes', help: 'make it take a snapshot', detail: 'make the node take a snapshot and compact its log' },
    { keys: ['e'], action: 'timeout', needs: 'timeout', topic: 'nodes', help: 'expire its election timer', detail: "make the node's election timer expire now" },
    { keys: ['a'], action: 'add', needs: 'add', topic: 'nodes', help: 'add a node', detail: 'add a node, which becomes a voter' },
    { keys: ['A'], action: 'addLearner', needs: 'add', topic: 'nodes', help: 'add a learner', detail: 'add a learner, which does not vote' },
    { keys: ['V'], action: 'promote', needs: 'promote', topic: 'nodes', help: 'promote learner to voter', detail: 'promote the selected learner to a voter' },
    { keys: ['d'], action: 'remove', needs: 'remove', topic: 'nodes', only: 'terminal', help: 'remove node (asks first)', detail: 'remove the node from the cluster, after a confirmation' },
    { keys: ['D'], action: 'disk', needs: 'disk', topic: 'nodes', only: 'terminal', help: 'set or clear a disk fault' },
    { keys: ['c'], action: 'cut', needs: 'cut', topic: 'links', only: 'terminal', help: 'cut or heal one link' },
    { keys: ['C'], action: 'cutOneWay', needs: 'cut', topic: 'links', only: 'terminal', help: 'cut one direction', detail: 'cut or heal one direction of a link' },
    { keys: ['P'], action: 'partition', needs: 'partition', topic: 'links', only: 'terminal', help: 'partition by groups', detail: 'partition the cluster into the groups that you type' },
    { keys: ['l'], action: 'link', needs: 'link', topic: 'links', only: 'terminal', help: 'lose or delay messages', detail: 'make a link lose or delay messages' },
    { keys: ['i'], action: 'isolate', needs: 'isolate', topic: 'links', help: 'isolate from all others', detail: 'cut all links of the selected node' },
    { keys: ['h'], action: 'heal', needs: 'heal', topic: 'links', help: 'heal all links' },
    { keys: ['u'], action: 'undo', needs: 'undo', topic: 'links', help: 'undo the last fault' },
    { keys: ['1', '2', '3', '4', '5', '6', '7'], action: 'jump', topic: 'screen', only: 'terminal', help: 'open that panel', detail: 'open a panel: 1 nodes, 2 logs, 3 links, 4 messages, 5 all events, 6 inspector, 7 client' },
    { keys: ['Tab'], action: 'nextPanel', topic: 'screen', only: 'terminal', help: 'go to the next panel' },
    { keys: ['Shift-Tab'], action: 'previousPanel', topic: 'screen', only: 'terminal', help: 'go to the previous panel' },
    { keys: ['+', '_'], action: 'zoom', topic: 'screen', only: 'terminal', help: 'zoom this panel in or out' },
    { keys: ['space', 'S'], action: 'stopTime', needs: 'speed', topic: 'time', help: 'stop or resume time' },
    { keys: ['n'], action: 'step', needs: 'step', topic: 'time', help: 'run the next held event', detail: 'run the next held event while time is stopped' },
    { keys: ['f'], action: 'fastForward', needs: 'step', topic: 'time', only: 'terminal', help: 'run to a notable event', detail: 'stop time, and run held events until something notable happens, such as a vote or a commit' },
    { keys: ['['], action: 'slower', needs: 'speed', topic: 'time', help: 'slow time down' },
    { keys: [']'], action: 'faster', needs: 'speed', topic: 'time', help: 'speed time up' },
    { keys: ['T'], action: 'align', needs: 'align', topic: 'time', help: 'align election timers', detail: 'make all election timers expire together, to split the vote' },
    { keys: ['R'], action: 'record', needs: 'record', topic: 'screen', help: 'start or stop recording' },
    { keys: ['w'], action: 'backgroundWrites', needs: 'backgroundWrites', topic: 'clients', help: 'background writes on/off', detail: 'start or stop background writes to the leader' },
    { keys: ['m'], action: 'minorityWrite', needs: 'backgroundWrites', topic: 'clients', help: 'write to a minority', detail: 'cut the leader off from the majority, and send it a write at once' },
    { keys: [':'], action: 'command', topic: 'clients', help: 'subcommand, Redis command', detail: 'type a Redis command, or a subcommand such as kill leader' },
    { keys: ['>'], action: 'nodeCommand', needs: 'getAndSet', topic: 'clients', help: 'any command to the node', detail: 'type a command for the selected node' },
    { keys: ['Enter'], action: 'explain', needs: 'why', topic: 'log', only: 'terminal', help: 'explain the chosen entry', detail: 'show the history of the chosen entry, or of the last one that was dropped' },
    { keys: ['/'], action: 'filter', topic: 'scrolling', only: 'terminal', help: 'filter (inspector: keys)', detail: 'filter the events; in the inspector, filter the keys by prefix' },
    { keys: ['PageUp'], action: 'pageUp', topic: 'scrolling', only: 'terminal', help: 'scroll up by ten' },
    { keys: ['PageDown'], action: 'pageDown', topic: 'scrolling', only: 'terminal', help: 'scroll down by ten' },
    { keys: ['g', 'Home'], action: 'oldest', topic: 'scrolling', only: 'terminal', help: 'go to the oldest' },
    { keys: ['G', 'End'], action: 'newest', topic: 'scrolling', only: 'terminal', help: 'go to the newest' },
    { keys: ['?'], action: 'help', topic: 'screen', help: 'open or close this help', detail: 'open or close the help' },
    { keys: ['Esc'], action: 'back', topic: 'screen', help: 'go back, or close a panel', detail: 'close what is open' },
    { keys: ['Ctrl-L'], action: 'redraw', topic: 'screen', only: 'terminal', help: 'redraw the screen' },
    { keys: ['Ctrl-Z'], action: 'suspend', topic: 'screen', only: 'terminal', help: 'back to the shell; fg', detail: 'suspend the program and return to the shell; fg resumes it (not on Windows)' },
    { keys: ['q', 'Ctrl-C'], action: 'quit', topic: 'screen', only: 'terminal', help: 'quit' },
  ],
  /** The shortcuts that are active while a recording is played back. */
  replay: [
    { keys: ['space'], action: 'playOrPause', help: 'pause or resume', hint: 'space play/pause' },
    { keys: ['n'], action: 'nextEvent', help: 'go to the next event', hint: 'n next event' },
    { keys: ['←', ','], action: 'backSecond', help: 'back one second', hint: '←→ second' },
    { keys: ['→', '.'], action: 'forwardSecond', help: 'forward one second' },
    { keys: ['PageUp'], action: 'backTenSeconds', help: 'back ten seconds' },
    { keys: ['PageDown'], action: 'forwardTenSeconds', help: 'forward ten seconds' },
    { keys: ['['], action: 'playSlower', help: 'play slower', hint: '[] speed' },
    { keys: [']'], action: 'playFaster', help: 'play faster' },
    { keys: ['g', 'Home'], action: 'toStart', help: 'go to the start' },
    { keys: ['G', 'End'], action: 'toEnd', help: 'go to the end' },
  ],
  /** Shortcuts for a message or timer that waits while time is stopped. Each `action` names the `Intent` to send. */
  held: [
    { keys: ['Enter'], action: 'run', needs: 'run', help: 'run the chosen event', hint: 'Enter run this', detail: 'deliver the chosen message, or let the chosen timer expire' },
    { keys: ['Backspace'], action: 'lose', needs: 'lose', help: 'lose the chosen message', hint: 'Backspace lose' },
    { keys: ['b'], action: 'delay', needs: 'delay', help: 'put it behind the others', hint: 'b behind', detail: 'put the chosen message behind the others' },
  ],
  /** The shortcuts that are active during a lesson. */
  lesson: [
    { keys: ['Enter', 'space'], action: 'go', help: 'do the step, or continue', detail: 'have the step done for you, or continue with the next one' },
    { keys: ['N'], action: 'go', only: 'terminal', help: 'the same, in any panel', detail: 'the same as Enter, also while the log has the focus' },
    { keys: ['PageDown', '→'], action: 'go', help: 'the same, from a remote', detail: "the same as Enter, for a presenter's remote" },
    { keys: ['↓'], action: 'go', only: 'page', help: 'the same, on a slide', detail: 'the same as Enter, unless the dashboard is shown' },
    { keys: ['1', '2', '3', '4', '5'], action: 'predict', help: 'choose that answer', detail: 'choose that answer, until the step is played' },
    { keys: ['M'], action: 'more', only: 'terminal', help: 'more text, or evidence', detail: 'show the rest of a long text, why the other choices are wrong, or the evidence' },
    { keys: ['M'], action: 'more', only: 'page', help: 'why not the others?', detail: 'show why another choice is wrong' },
    { keys: ['H'], action: 'hint', help: 'show a hint' },
    { keys: ['B', 'PageUp'], action: 'back', help: 'go back one step', detail: 'go back one step, on a new cluster' },
    { keys: ['←'], action: 'back', help: 'the same, from a remote', detail: "the same as B, for a presenter's remote" },
    { keys: ['↑'], action: 'back', only: 'page', help: 'the same, on a slide', detail: 'the same as B, unless the dashboard is shown' },
    { keys: ['O'], action: 'repeat', help: 'repeat this step', detail: 'repeat this step, or restore it after you have changed the cluster' },
    { keys: ['S'], action: 'stopTime', help: 'stop or resume time' },
    { keys: ['v'], action: 'dashboard', help: 'dashboard on/off', detail: "show the whole dashboard, or return to the step's picture" },
    { keys: ['N'], action: 'notes', only: 'page', help: "presenter's notes", detail: "show or hide the presenter's notes" },
    { keys: ['q'], action: 'leave', help: 'leave the lesson' },
  ],
} as const satisfies Readonly<Record<string, readonly KeyBinding[]>>;

export type KeyMode = keyof typeof keyTable;

export type KeyAction<Mode extends KeyMode = 'cluster'> = (typeof keyTable)[Mode][number]['action'];

/** Returns a UI mode's shortcuts, optionally filtered by `screen` (terminal or web) and by the cluster's features. */
export function keyBindings<Mode extends KeyMode>(
  mode: Mode,
  screen?: KeyScreen,
  view: Capabilities = {},
): KeyBinding<KeyAction<Mode>>[] {
  const all: readonly KeyBinding<KeyAction<Mode>>[] = keyTable[mode];
  if (mode === 'lesson' && !isSupported(view, 'lessons')) return [];
  return all
    .filter(
      ({ only, needs }) =>
        (!screen || !only || only === screen) && (!needs || isSupported(view, needs)),
    )
    .map((binding) => (isSupported(view, 'raft') ? binding : reworded(binding, view)));
}

function reworded<B extends KeyBinding>(binding: B, view: Capabilities): B {
  const { help, detail = help } = binding;
  return { ...binding, help: inEngineWords(view, help), detail: inEngineWords(view, detail) };
}

/** Maps the key names that terminals and browsers report to the names used in `keyTable`. */
const tableNames: ReadonlyMap<string, string> = new Map([
  [' ', 'space'],
  ['Escape', 'Esc'],
  ['Delete', 'Backspace'],
  ['Ctrl-←', '←'],
  ['Ctrl-→', '→'],
  ['ArrowUp', '↑'],
  ['ArrowDown', '↓'],
  ['ArrowLeft', '←'],
  ['ArrowRight', '→'],
]);

/** Returns the action bound to a key press in a UI mode, on `screen` (terminal or web). Null if there is none. */
export function actionOf<Mode extends KeyMode>(
  key: string,
  mode: Mode,
  screen: KeyScreen,
): KeyAction<Mode> | null {
  const name = tableNames.get(key) ?? key;
  return keyBindings(mode, screen).find(({ keys }) => keys.includes(name))?.action ?? null;
}

/**
 * Returns the lesson's action for a key press, or null if the cluster is to get the key. On the dashboard, the keys
 * that select a node keep doing so.
 */
export function lessonActionOf(key: string, screen: KeyScreen, isSlide: boolean) {
  const action = actionOf(key, 'lesson', screen);
  const selects = /^(?:up|down|left|right)$/.test(actionOf(key, 'cluster', screen) ?? '');
  return action === 'stopTime' || (selects && !isSlide) ? null : action;
}

function bindingOf<Mode extends KeyMode>(action: KeyAction<Mode>, mode: Mode): KeyBinding {
  const binding = keyBindings(mode).find((one) => one.action === action);
  assert(binding !== undefined, 'every action has a key');
  return binding;
}

/** Returns an action's primary key, for use in hints and messages. */
export function keyOf<Mode extends KeyMode>(action: KeyAction<Mode>, mode: Mode): string {
  return bindingOf(action, mode).keys[0];
}

/** Returns why the cluster does not support an action, or null if it does. Unsupported actions get no button. */
export function keyRefusal(action: KeyAction, view: Capabilities): string | null {
  const { needs } = bindingOf(action, 'cluster');
  return !needs || isSupported(view, needs) ? null : unsupportedText(needs, view);
}

/** Returns what an action does and its key, for the tooltip of a button. */
export function keyTip<Mode extends KeyMode>(action: KeyAction<Mode>, mode: Mode): string {
  const { keys, help, detail = help } = bindingOf(action, mode);
  return `${detail} (${keys[0]})`;
}

/** The section headings of the shortcut list, in the order in which the web UI and the manual show them. */
export const keyTopicTitles = {
  selection: 'Selection',
  nodes: 'Nodes',
  links: 'Links',
  time: 'Time',
  clients: 'Commands',
  log: 'The log',
  scrolling: 'Scrolling and filters',
  screen: 'General',
};
