/** The help: the keys of the focused panel, all other keys, and a legend. */

import {
  type Capabilities,
  isSupported,
  type KeyBinding,
  type KeyTopic,
  keyBindings,
} from '../../../core/control/index.ts';
import { isViewOnly } from '../input/read-only.ts';
import type { PanelName, QuitMode, Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { glyphLegend, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import type { Panel } from './panel.ts';
import { scrolledLines } from './visible-items.ts';

export const helpPanel: Panel = { draw };

const panelDescriptions: Readonly<Record<PanelName, string>> = {
  nodes: 'what each node reports; heartbeats refill its election timer',
  log: 'one row per node, one cell per entry, coloured by term',
  links: 'faults and messages per second of each link, by direction',
  messages: 'messages between nodes; held events while time is stopped',
  events: 'what has happened, newest last',
  inspector: 'one node in detail: its state, its keys and its log lines',
  client: 'the commands that you sent to nodes, and their replies',
};

/** Alternative help texts for the panels, used when the UI can only poll the nodes and cannot see their messages. */
const plainDescriptions: Partial<Record<PanelName, string>> = {
  nodes: 'what each node answers when it is asked for its state',
  links: 'the faults of each link, by direction',
  inspector: 'one node in detail',
};

function descriptionOf(panel: PanelName, view: Capabilities): string {
  return (!isSupported(view, 'messages') && plainDescriptions[panel]) || panelDescriptions[panel];
}

/** Returns `rows` lines of the help, scrolled down by `helpTop`. */
function draw(scene: Scene, columns: number, rows: number): Frame {
  const { view, ui, playback } = scene;
  const keys = playback === undefined ? liveKeys(scene, columns) : keysInPlayback(view, columns);
  const lines = [...keys, ...legend(view, playback === undefined ? quitTexts[ui.quitMode] : '')];
  return {
    title: [strong('Help')],
    topRight: [quiet(`leto-cluster ${scene.version}`)],
    ...scrolledLines(lines, ui.helpTop, rows),
  };
}

const scrolling: readonly PanelName[] = ['log', 'messages', 'events', 'inspector', 'client'];

/** Maps each topic of key bindings to the panels whose help lists that topic first. */
const panelsOfTopics: Readonly<Record<KeyTopic, readonly PanelName[]>> = {
  selection: ['nodes', ...scrolling],
  nodes: ['nodes'],
  links: ['links', 'nodes'],
  time: ['messages'],
  clients: ['client'],
  log: ['log'],
  scrolling,
  screen: [],
};

export function isKeyOfPanel({ topic = 'screen' }: KeyBinding, panel: PanelName): boolean {
  return panelsOfTopics[topic].includes(panel);
}

const clusterKeys = (view: Capabilities) => keyBindings('cluster', 'terminal', view);

function liveKeys({ view, ui: { focus }, isGuided }: Scene, columns: number): Line[] {
  const lesson = inColumns(keyBindings('lesson', 'terminal'), columns);
  const held = focus === 'messages' ? keyBindings('held', 'terminal', view) : [];
  const own = clusterKeys(view).filter((binding) => isKeyOfPanel(binding, focus));
  const others = clusterKeys(view).filter((binding) => !isKeyOfPanel(binding, focus));
  return [
    ...(isGuided ? [[strong('in the lesson:')], ...lesson] : []),
    [strong(`${focus}: `), { text: descriptionOf(focus, view) }],
    ...inColumns([...held, ...own], columns),
    [strong('in any panel:')],
    ...inColumns(others, columns),
  ];
}

function keysInPlayback(view: Capabilities, columns: number): Line[] {
  const viewing = clusterKeys(view).filter(({ action }) => isViewOnly(action));
  return [
    [strong('a recording: '), { text: 'it can be played but not changed' }],
    ...inColumns(keyBindings('replay', 'terminal'), columns),
    [strong('other keys:')],
    ...inColumns(viewing, columns),
  ];
}

const keysColumns = 10;
const bindingColumns = 37;

/** Lays the bindings out in columns, filling one column after the other. */
function inColumns(bindings: readonly KeyBinding[], columns: number): Line[] {
  const count = Math.max(1, Math.floor(columns / bindingColumns));
  const height = Math.ceil(bindings.length / count);
  return Array.from({ length: height }, (_, row) =>
    Array.from({ length: count }, (_column, at) => bindings[at * height + row]).flatMap(
      (binding) => (binding ? spansOf(binding) : []),
    ),
  );
}

function spansOf({ keys, help }: KeyBinding): Line {
  const names = keys.length > 2 ? `${keys[0]}-${keys.at(-1)}` : keys.join(' ');
  return [
    strong(`  ${names}`.padEnd(keysColumns + 2)),
    { text: help.padEnd(bindingColumns - keysColumns - 2) },
  ];
}

const quitTexts: Readonly<Record<QuitMode, string>> = {
  stop: 'q stops the cluster and keeps its data',
  delete: 'q stops the cluster and deletes its temporary data',
  detach: 'q leaves the cluster running',
};

const legend = (view: Capabilities, quit: string): readonly Line[] => [
  [{ text: quit }],
  [{ text: '' }],
  [{ text: glyphLegend(view) }],
  ...(isSupported(view, 'raft') ? raftTerms : redisTerms).map((text) => [{ text }]),
];

const raftTerms = [
  'last, commit: lastLogIndex, commitIndex',
  'nextIndex: next entry to send; matchIndex: last known match',
];
const redisTerms = [
  "epoch: Sentinel's configuration epoch, which each failover raises",
  'offset: the bytes of the replication stream that the node has',
];
