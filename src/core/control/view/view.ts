/**
 * The view is a cluster's state as the UIs see it. A pure reducer, `foldTelemetry`, updates it, whether the changes
 * come from this process, another process or a recording. The public JSON form is in status.ts.
 */

import { unreachable } from '../../base/index.ts';
import { type HealthProblem, majority, type NodeId } from '../../raft/index.ts';
import { type ClusterEvent, eventsKeptMax, repeatsKeptMax } from '../events/events.ts';
import type { HeldEvent } from '../events/held-event.ts';
import type { FaultyLink } from '../events/link-fault.ts';
import {
  type LinkRate,
  type MessageNote,
  notesKeptMax,
  type TrafficReport,
} from '../events/message-note.ts';
import { type NodeReport, withRow } from '../shared/node-report.ts';
import { decodeRow, type NumberedRow } from '../shared/node-row.ts';
import type { EntryHistory } from '../why/entry-history.ts';
import type { ArmedFaults } from './armed-faults.ts';
import { type ClientSide, withConnectionsLost } from './client-side.ts';
import { type Capability, isSupported } from './support.ts';

/** Only a node on another machine is `unreachable`: it does not answer, and may well be running. */
export type NodeState = 'starting' | 'running' | 'paused' | 'dead' | 'unreachable';

/** The observable state of a cluster. The TUI, `status` and the library all read this. */
export interface ClusterView {
  readonly cluster: string;
  /** @internal The features that the cluster supports. Absent when it supports all of them. */
  readonly supports?: readonly Capability[];
  /** @internal The engine's name in "does not support" errors. */
  readonly engineName?: string;
  /** The port that relays to the leader. Absent when it is off. */
  readonly primaryPort?: number;
  readonly speed: number;
  readonly nodes: readonly NodeView[];
  /** The links that have a fault. */
  readonly links: readonly FaultyLink[];
  readonly faults: ArmedFaults;
  /** The last action on the cluster. Null when there has been none. */
  readonly lastAct: Act | null;
  /** The latest events, oldest first. */
  readonly events: readonly ClusterEvent[];
  /**
   * The latest messages between the nodes, oldest first. Filled only while an observer is attached.
   */
  readonly notes: readonly MessageNote[];
  /** The message rates of the links that carried any. Filled only while an observer is attached. */
  readonly rates: readonly LinkRate[];
  /** The messages and timers that wait while the cluster's clock is stopped, next first. Otherwise empty. */
  readonly held: readonly HeldEvent[];
  /** What happened at each log index where a node recently removed an entry from its log, oldest first. */
  readonly dropped: readonly EntryHistory[];
}

/** The maximum length of `ClusterView.dropped`, which tells what happened to entries that nodes have discarded. */
const droppedKeptMax = 50;
/** A completed user action on the cluster, such as killing a node. */
export interface Act {
  /** The action as a command line, such as `kill leader`. */
  readonly verb: string;
  /** The nodes that a word such as `leader` in `kill leader` resolved to. Empty if the user gave node ids. */
  readonly nodes: readonly NodeId[];
  /** When the action completed, on the same clock as `NodeView.startedAtMs`. */
  readonly atMs: number;
}

export interface NodeView extends ClientSide {
  readonly id: NodeId;
  readonly state: NodeState;
  /** Why the node crashed, or is unreachable. Null when it is alive, or was killed or stopped on purpose. */
  readonly error: string | null;
  readonly host: string;
  readonly respPort: number | null;
  readonly raftPort: number | null;
  readonly httpPort: number | null;
  /** The port of a separate Sentinel process. Absent if the node answers Sentinel commands on its RESP port. */
  readonly sentinelPort?: number;
  /** True when the ports of clients speak TLS. Absent when they do not. */
  readonly tls?: true;
  readonly dataDir: string;
  /** When the node last started, in milliseconds since the epoch. Null when the node is dead. */
  readonly startedAtMs: number | null;
  /** The Raft status that the node last reported. Null until it has reported since its last start. */
  readonly report: NodeReport | null;
  /**
   * @internal The commands of the last log entries, oldest first. Set only for nodes that may violate Raft, where index
   * and term no longer identify an entry.
   */
  readonly lastCommands?: readonly string[];
  /** @internal In the lab: where the log contradicts an earlier commit, and a command that read a wrong value. */
  readonly wrong?: { readonly indexes: readonly number[]; readonly read: string | null };
}

/** One incremental update to a `ClusterView`, the cluster state that UIs display. */
export type Telemetry =
  | { readonly type: 'node'; readonly id: NodeId; readonly change: Partial<Omit<NodeView, 'id'>> }
  | { readonly type: 'nodeAdded'; readonly node: NodeView }
  | { readonly type: 'nodeRemoved'; readonly id: NodeId }
  /** The new Raft state of every node whose state has changed, taken as one consistent snapshot. */
  | { readonly type: 'rows'; readonly rows: readonly NumberedRow[] }
  | { readonly type: 'links'; readonly links: readonly FaultyLink[] }
  | { readonly type: 'faults'; readonly change: Partial<ArmedFaults> }
  | { readonly type: 'act'; readonly act: Act }
  | { readonly type: 'speed'; readonly speed: number }
  | { readonly type: 'held'; readonly held: readonly HeldEvent[] }
  /**
   * A node has removed an entry from its log. The history of that index replaces any older one. Its field has the name
   * that recordings store.
   */
  | { readonly type: 'dropped'; readonly biography: EntryHistory }
  | { readonly type: 'traffic'; readonly from: NodeId; readonly report: TrafficReport }
  | { readonly type: 'event'; readonly event: ClusterEvent };

/**
 * Returns a copy of the events with room for one more. Frequently repeated events are evicted first, so that an
 * isolated node that keeps asking for votes does not push out everything else.
 */
function withRoom(events: readonly ClusterEvent[]): ClusterEvent[] {
  if (events.length < eventsKeptMax) return [...events];
  const counts = new Map<string, number>();
  for (const { node, event } of events) {
    const kind = `${node} ${event}`;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const isRepeated = ({ node, event }: ClusterEvent) =>
    (counts.get(`${node} ${event}`) ?? 0) > repeatsKeptMax;
  const removed = Math.max(0, events.findIndex(isRepeated));
  return events.filter((_, at) => at !== removed);
}

/**
 * Returns the view after a change; the given view is not modified.
 * @example const view = world.takeChanges().reduce(foldTelemetry, before);
 */
export function foldTelemetry(view: ClusterView, telemetry: Telemetry): ClusterView {
  switch (telemetry.type) {
    case 'event': {
      const { event } = telemetry;
      const events = withRoom(view.events);
      // Threads report in any order, so a cause may arrive after its effect.
      events.splice(events.findLastIndex(({ order }) => order < event.order) + 1, 0, event);
      return { ...view, events };
    }
    case 'rows':
      return foldRows(view, telemetry.rows);
    case 'links':
      return { ...view, links: telemetry.links };
    case 'faults':
      return { ...view, faults: { ...view.faults, ...telemetry.change } };
    case 'act':
      return { ...view, lastAct: telemetry.act };
    case 'speed':
      return { ...view, speed: telemetry.speed };
    case 'held':
      return { ...view, held: telemetry.held };
    case 'dropped': {
      const { biography } = telemetry;
      const others = view.dropped.filter(({ index }) => index !== biography.index);
      return { ...view, dropped: [...others, biography].slice(-droppedKeptMax) };
    }
    case 'traffic':
      return foldTraffic(view, telemetry.from, telemetry.report);
    case 'nodeAdded':
      return { ...view, nodes: [...view.nodes, telemetry.node].sort(byId) };
    case 'nodeRemoved':
      return { ...view, nodes: withoutNode(view.nodes, telemetry.id) };
    case 'node': {
      const { id, change } = telemetry;
      const nodes = view.nodes.map((node) => (node.id === id ? changed(node, change) : node));
      return { ...view, nodes };
    }
    default:
      return unreachable(telemetry);
  }
}

/** Applies a change to a node. A dead node cannot report, so its pending requests and key sample are cleared here. */
function changed(node: NodeView, change: Partial<Omit<NodeView, 'id'>>): NodeView {
  const after = { ...node, ...change };
  if (change.state !== 'dead') return after;
  const { requests, store } = after;
  return {
    ...after,
    ...(requests && { requests: withConnectionsLost(requests) }),
    ...(store && { store: null }),
  };
}

/** A node takes its replies with it, and so all earlier ones must go too, or one of them would pass for the latest. */
function withoutNode(nodes: readonly NodeView[], id: NodeId): NodeView[] {
  const gone = nodes.find((node) => node.id === id)?.requests?.notes ?? [];
  const order = Math.max(0, ...gone.map((note) => note.order));
  return nodes.flatMap((node) => {
    if (node.id === id) return [];
    if (!node.requests) return node;
    const notes = node.requests.notes.filter((one) => one.state === 'waiting' || one.order > order);
    return { ...node, requests: { ...node.requests, notes } };
  });
}

/** Merges new Raft state into each node's status report, skipping nodes that have not reported since they started. */
function foldRows(view: ClusterView, rows: readonly NumberedRow[]): ClusterView {
  const nodes = view.nodes.map((node) => {
    const row = rows.find(({ id }) => id === node.id);
    if (!row || !node.report) return node;
    return { ...node, report: withRow(node.report, decodeRow(row.numbers)) };
  });
  return { ...view, nodes };
}

function foldTraffic(
  view: ClusterView,
  from: NodeId,
  { notes, sent, overMs }: TrafficReport,
): ClusterView {
  const others = view.rates.filter((rate) => rate.from !== from);
  const own = sent.map(({ to, count }) => ({
    from,
    to,
    perSecond: Math.round((1000 * count) / overMs),
  }));
  return {
    ...view,
    notes: [...view.notes, ...notes].slice(-notesKeptMax),
    rates: [...others, ...own],
  };
}

function byId(a: NodeView, b: NodeView): number {
  return a.id < b.id ? -1 : 1;
}

/**
 * Returns the running leader with the highest term, because a deposed leader may still believe that it leads.
 * @example const id = leaderOf(world.view)?.id;
 */
export function leaderOf(view: ClusterView): NodeView | null {
  let leader: NodeView | null = null;
  for (const node of view.nodes) {
    if (node.state !== 'running' || node.report?.role !== 'leader') continue;
    if (!leader?.report || node.report.term > leader.report.term) leader = node;
  }
  return leader;
}

/** Returns the leader if it has applied an entry of its own term, and so all earlier ones, and has not been replaced. */
export function servingLeaderOf(view: ClusterView): NodeView | null {
  const leader = leaderOf(view);
  if (!leader?.report) return null;
  const { termStartIndex, lastApplied, term, voters } = leader.report;
  // A leader that was cut off may outlive its successor. On Redis, only a failover begins a later term.
  const later = view.nodes.filter(({ report }) => report?.voter && report.term > term);
  if (later.length >= (isSupported(view, 'raft') ? majority(voters.length) : 1)) return null;
  return termStartIndex !== null && lastApplied >= termStartIndex ? leader : null;
}

/** True for a node whose last report may no longer hold. */
export function isOutdated({ state }: Pick<NodeView, 'state'>): boolean {
  return state === 'dead' || state === 'unreachable';
}

/** Returns the last index of the longest log. */
export function lastIndexOf(view: ClusterView): number {
  return Math.max(0, ...view.nodes.map((node) => node.report?.lastLogIndex ?? 0));
}

/** Returns the highest term of any node. */
export function termOf(view: ClusterView): number {
  return Math.max(0, ...view.nodes.map((node) => node.report?.term ?? 0));
}

/**
 * Returns true when the leader has committed an entry of its term, and every member has applied it and is healthy.
 * @example while (!isReady(world.view)) world.advance(10);
 */
export function isReady(view: ClusterView): boolean {
  return whyNotReady(view).length === 0;
}

/** Returns true when the cluster is ready apart from the nodes that could not start. */
export function isReadyBesideFailed(view: ClusterView): boolean {
  return whyNotReady(view, 0, failedNodes(view)).length === 0;
}

/** Returns the nodes that died of an error, such as damaged data, rather than being killed or stopped. */
export function failedNodes({ nodes }: ClusterView): NodeView[] {
  return nodes.filter(({ state, error }) => state === 'dead' && error !== null);
}

/**
 * Returns what keeps the cluster from being ready, such as "n2 is paused". Each member must also have reached
 * `position`: a log index or, on Redis, a replication offset.
 */
export function whyNotReady(view: ClusterView, position = 0, except: NodeView[] = []): string[] {
  const { id, report: leader } = leaderOf(view) ?? {};
  if (!leader) return ['there is no leader'];
  // Student-written Raft nodes need not begin a term with a no-op, so do not wait for one from them.
  const start = leader.termStartIndex ?? (isSupported(view, 'guarantees') ? null : 0);
  if (start === null || leader.commitIndex < start) return [`${id} has not committed in its term`];
  const hasRaft = isSupported(view, 'raft');
  const wanted = Math.max(position, start);
  return [...leader.voters, ...leader.learners].flatMap((member) => {
    const node = view.nodes.find((one) => one.id === member);
    if (node && except.includes(node)) return [];
    if (node?.state !== 'running') return `${member} is ${node?.state ?? 'unreachable'}`;
    const { report } = node;
    const follows = report?.term === leader.term && (hasRaft || report.leader === id);
    if (!follows) return `${member} does not follow ${id}`;
    const [unit, at] = hasRaft ? ['index', report.lastApplied] : ['offset', report.lastLogIndex];
    return at < wanted ? `${member} is at ${unit} ${at} of ${wanted}` : whyUnhealthy(view, node);
  });
}

function whyUnhealthy(view: ClusterView, node: NodeView): string[] {
  const problem = healthProblemOf(view, node);
  return problem ? [`${node.id} ${healthProblemTexts[problem]}`] : [];
}

/** Each text completes a sentence that begins with a node's name. */
export const healthProblemTexts: Readonly<Record<HealthProblem, string>> = {
  outOfTouch: 'is out of touch with the others',
  slowDisk: 'has a slow disk',
  behind: 'is catching up',
};

/**
 * Returns why a running node is not healthy, or null. The leader's view counts too, because a follower cannot tell that
 * its replies are lost.
 */
export function healthProblemOf(view: ClusterView, node: NodeView): HealthProblem | null {
  if (node.state !== 'running') return null;
  const seenByLeader = leaderOf(view)?.report?.peers.find(({ id }) => id === node.id);
  return node.report?.unhealthy ?? seenByLeader?.unhealthy ?? null;
}
