/** The state that the panels render: the cluster view, and the UI state that input/decide.ts updates. */

import {
  type Capabilities,
  type ClusterView,
  type EntryHistory,
  isSupported,
  type KeysAnswer,
  type NodeId,
  type NodeView,
} from '../../core/control/index.ts';
import { type Exchange, type LeaderTimeline, noWrites, type WriteTally } from '../picture/index.ts';

/** All the data that the panels need to render one frame. */
export interface Scene {
  readonly view: ClusterView;
  readonly ui: UiState;
  readonly version: string;
  /** The current time, on the same clock as each node's `startedAtMs`. */
  readonly nowMs: number;
  readonly timeline: LeaderTimeline;
  /** The panels on the screen. Empty until they have been arranged. */
  readonly shown: readonly ShownName[];
  /** True if this terminal cannot change the cluster: in a replay, and with `attach --watch`. */
  readonly isReadOnly?: boolean;
  /** The playback position of a recording, such as `REPLAY 0:34 / 2:10`. Absent for a live cluster. */
  readonly playback?: string | undefined;
  /** True while the lesson pane is shown. Its key bindings take precedence over those of the panels. */
  readonly isGuided?: boolean;
  /** The panel that the current lesson step is about. Null or absent means the log panel. */
  readonly look?: GuideLook | null;
  /** True while a lesson speaks of nextIndex or matchIndex. */
  readonly isProgressAsked?: boolean;
  /** Hides the answered client requests up to this sequence number, which a lesson sent only to set itself up. */
  readonly hiddenOrder?: number | undefined;
}

export type GuideLook = 'logs' | 'messages' | 'events' | 'keys' | 'nodes';

/** The panels that can have the focus. A panel's shortcut key is its 1-based position in this list. */
export const panelNames = [
  'nodes',
  'log',
  'links',
  'messages',
  'events',
  'inspector',
  'client',
] as const;

export type PanelName = (typeof panelNames)[number];

/** All panels, including those that cannot have the focus. */
export type ShownName = PanelName | 'timeline' | 'keys' | 'history' | 'help';

/** True for the panels in which the up and down keys select a node, instead of scrolling. */
export function hasNodeRows(name: PanelName): boolean {
  return name === 'nodes' || name === 'log' || name === 'links';
}

/** True if the cluster supports what the panel shows. Hiding a panel does not renumber the panel shortcut keys. */
export function hasPanel(view: Capabilities, name: ShownName): boolean {
  if (name === 'links') return isSupported(view, 'messages') || isSupported(view, 'heal');
  return (name !== 'log' && name !== 'messages') || isSupported(view, name);
}

/** What `q` does to the cluster: stop it, stop it and delete its data, or leave it running. */
export type QuitMode = 'stop' | 'delete' | 'detach';

export interface UiState {
  readonly quitMode: QuitMode;
  /** The node that the user selected. While it is null, the first node counts as selected. */
  readonly selected: NodeId | null;
  /** The panel that has the keyboard focus, and so receives scrolling and selection keys. */
  readonly focus: PanelName;
  /** The events and the panels that the user has opened, latest first. The latest ones that fit are shown. */
  readonly opened: readonly PanelName[];
  /** The panel that the user chose instead of the one that the lesson step shows. Reset at the next step. */
  readonly picked: PanelName | null;
  /** True while the user prefers the panels to a lesson's slides. */
  readonly prefersDashboard: boolean;
  /** True while the focused panel fills the screen. */
  readonly isZoomed: boolean;
  readonly isHelpOpen: boolean;
  /** The number of help lines scrolled off the top. */
  readonly helpTop: number;
  /** The message in the status line, such as why the user's last action failed. */
  readonly note: StatusNote | null;
  /** The open menu, confirmation dialog or text input. Null when there is none. */
  readonly prompt: Prompt | null;
  /** The selected pending message (by number) or timer (by node id) while time is stopped. Null means the first. */
  readonly heldEvent: string | null;
  /** The event filter: words that an event must contain, in any order. Empty shows all events. */
  readonly filter: string;
  /** The inspector panel lists only those keys of the selected node that begin with this prefix. */
  readonly prefix: string;
  /** How many lines each panel is scrolled back. Absent or 0 keeps the newest line in view. */
  readonly scroll: Readonly<Partial<Record<PanelName, number>>>;
  /** The index of the entry under the log panel's cursor. Null while the panel is tailing the log. */
  readonly entry: number | null;
  /** A cache of the commands of entries shown in the log panel, keyed by `<index> <term>`. */
  readonly commands: ReadonlyMap<string, string>;
  /** The state of the panel that shows what happened to the selected log entry. Null while it is closed. */
  readonly entryHistory: EntryHistoryState | null;
  /** The most recent Redis commands that the user sent, with their replies, oldest first. */
  readonly transcript: readonly Exchange[];
  /** The latest lines that were entered after `:`, oldest first. */
  readonly history: readonly string[];
  /** The selected node's keys and log output, for the inspector panel. Null until the node has answered. */
  readonly inspection: Inspection | null;
  /** True while the background writer is on. */
  readonly isWriting: boolean;
  readonly writes: WriteTally;
  /** The speed of the cluster's clock before the user stopped it, which is restored on resume. */
  readonly speedBefore: number;
}

/** The state of the open panel that shows the history of one log entry. */
interface EntryHistoryState {
  /** The history of the log entry, collected from the nodes. Null until they have answered. */
  readonly result: EntryHistory | null;
  /** The scroll position: how many lines of the log entry's history are hidden above the panel. */
  readonly top: number;
}

export interface StatusNote {
  readonly text: string;
  readonly isFailure: boolean;
}

export type Prompt =
  | ChoicePrompt
  | TextPrompt
  /** Asks whether to remove `node` from the cluster. */
  | { readonly type: 'remove'; readonly node: NodeId }
  /** Asks for confirmation when quitting would stop the cluster and delete its data. */
  | { readonly type: 'quit' };

/** A menu for choosing one of `node`'s links to cut or degrade, or a fault for a link or the node's disk. */
export interface ChoicePrompt {
  readonly type: 'cut' | 'cutOneWay' | 'link' | 'linkFault' | 'disk';
  readonly node: NodeId;
  /** When the menu offers link faults: the node at the other end of the link from `node`. */
  readonly peer?: NodeId;
  readonly options: readonly string[];
  /** The index of the highlighted option. */
  readonly at: number;
}

/** A text input: an event filter, a key prefix, the groups of a partition, or a command line. */
export interface TextPrompt {
  readonly type: 'filter' | 'prefix' | 'partition' | 'command';
  readonly text: string;
  /** The cursor's position, as an index into `text`. */
  readonly cursor: number;
  /** The text being typed, restored when the user returns from browsing the command history. */
  readonly draft: string;
  /** How many commands back the user has browsed in the command history. 0 is the new text being typed. */
  readonly historyOffset: number;
}

export const historyLinesMax = 100;

/** The data that the inspector panel fetches from a node, in addition to the cluster view. */
export interface Inspection {
  readonly node: NodeId;
  /** The last log lines of the node, oldest first. */
  readonly lines: readonly string[];
  /** The keys that begin with `prefix`. Null when the node did not answer. */
  readonly keys: KeysAnswer | null;
  readonly prefix: string;
}

export const initialUi: UiState = {
  quitMode: 'stop',
  selected: null,
  focus: 'nodes',
  opened: ['events'],
  picked: null,
  prefersDashboard: false,
  isZoomed: false,
  isHelpOpen: false,
  helpTop: 0,
  note: null,
  prompt: null,
  heldEvent: null,
  filter: '',
  prefix: '',
  scroll: {},
  entry: null,
  commands: new Map(),
  entryHistory: null,
  transcript: [],
  history: [],
  inspection: null,
  isWriting: false,
  writes: noWrites,
  speedBefore: 1,
};

/**
 * Returns the selected node, or the first one when none is selected or the selected one has left.
 * Null in a cluster without nodes.
 */
export function selectedNode({ nodes }: ClusterView, { selected }: UiState): NodeView | null {
  return nodes.find(({ id }) => id === selected) ?? nodes[0] ?? null;
}

/** Returns how many keys the cluster holds, excluding the keys of the UI's background writes. */
export function keysWritten({ writes }: UiState, { nodes }: ClusterView): number {
  const keys = Math.max(0, ...nodes.map(({ report }) => report?.keys ?? 0));
  return Math.max(0, keys - writes.keys);
}
