/**
 * Defines a scene, the state of the cluster and the lesson at one moment, and the pure queries that lesson conditions
 * run on it. scene-reader.ts collects the scenes.
 */

import { joinNames } from '../../core/base/index.ts';
import {
  type ClusterEvent,
  type ClusterView,
  isCutFrom,
  type LogEntryView,
  leaderOf,
  type NodeId,
  type NodeReport,
  type NodeView,
} from '../../core/control/index.ts';

/** The state of the cluster and the lesson at one moment, against which conditions are evaluated. */
export interface LessonScene {
  readonly view: ClusterView;
  /** The cluster view at the start of the step. */
  readonly before: ClusterView;
  /** The log and the values of each running node, as that node itself reports them. */
  readonly contents: ReadonlyMap<string, NodeContents>;
  /** The replies to the commands of this step, oldest first, as redis-cli shows them. */
  readonly replies: readonly string[];
  /** Names that earlier steps of the lesson gave to nodes with `remember`, mapped to the nodes' ids. */
  readonly memory: Readonly<Record<string, NodeId>>;
}

export interface NodeContents {
  readonly entries: readonly LogEntryView[];
  readonly values: Readonly<Record<string, string>>;
}

interface ReportingNode extends NodeView {
  readonly report: NodeReport;
}

export function runningIn({ view }: Pick<LessonScene, 'view'>): readonly ReportingNode[] {
  return view.nodes.filter(
    (node): node is ReportingNode => node.state === 'running' && !!node.report,
  );
}

/** Returns the running leader with the highest term. A deposed leader may still believe that it leads. */
export function leaderIn(scene: Pick<LessonScene, 'view'>): ReportingNode | null {
  const leader = leaderOf(scene.view);
  return runningIn(scene).find(({ id }) => id === leader?.id) ?? null;
}

/** True for a node whose links to and from all other nodes are cut. */
export function isCutOff({ view }: Pick<LessonScene, 'view'>, id: NodeId): boolean {
  const isCut = (from: NodeId, to: NodeId) => isCutFrom(view, from, to);
  const others = view.nodes.filter((other) => other.id !== id);
  return others.length > 0 && others.every((other) => isCut(id, other.id) && isCut(other.id, id));
}

/** Returns the events since the step began. */
export function newEventsIn({ view, before }: LessonScene): readonly ClusterEvent[] {
  const old = new Set(before.events);
  return view.events.filter((event) => !old.has(event));
}

/** Returns the latest entry with that command in the node's log. */
export function entryOf(scene: LessonScene, id: string, command: string): LogEntryView | undefined {
  return scene.contents.get(id)?.entries.findLast((entry) => isCommand(entry, command));
}

/** True if the entry holds `command`. The command name is case-insensitive; keys and values are not. */
export function isCommand(entry: LogEntryView, command: string): boolean {
  const withCapitals = (text: string) => text.replace(/^\S+/, (name) => name.toUpperCase());
  return withCapitals(entry.command) === withCapitals(command);
}

export function nodesHolding(scene: LessonScene, command: string): readonly NodeId[] {
  return runningIn(scene).flatMap(({ id }) => (entryOf(scene, id, command) ? [id] : []));
}

export function committedIn(scene: LessonScene, command: string): LogEntryView | null {
  const leader = leaderIn(scene);
  const entry = leader ? entryOf(scene, leader.id, command) : undefined;
  return entry?.committed ? entry : null;
}

/** Returns a noun phrase with its verb: `n1 is`, `n1 and n2 are`, `no node is`. */
export function subjectOf(names: readonly string[], [one, many]: readonly [string, string]) {
  if (names.length === 0) return `no node ${one}`;
  return `${joinNames(names)} ${names.length === 1 ? one : many}`;
}

/** Describes an entry: `SET a 1 at index 3 in term 1`. */
export function entryText({ command, index, term }: LogEntryView): string {
  return `${command} at index ${index} in term ${term}`;
}
