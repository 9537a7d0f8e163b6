/**
 * Turns the lines of a recording of version 1 into today's; parse-line.ts validates the result. What
 * version 1 did not record stays absent: the reasons of Raft's decisions, counts of votes, the stories of
 * dropped entries, and whether an alignment waits.
 */

import { unreachable } from '../../core/base/index.js';
import {
  type ArmedFaults,
  type ClusterEvent,
  type ClusterView,
  disksWith,
  type HeldEvent,
  type NodeView,
  noArmedFaults,
  type RawEvent,
  type Telemetry,
  toClusterEvent,
} from '../../core/control/index.js';
import type { RecordingLine } from './format.js';
import { recordingLimits } from './recording-limits.js';

/** An event had no order and no text, and a reason only when it was a crash or a warning. */
type OldEvent = Omit<ClusterEvent, 'order' | 'text' | 'reason'> & { readonly reason?: string };

/** `later` is the number of recorded events that happened after this one. */
type OldTelemetry =
  | Exclude<Telemetry, { readonly type: 'event' }>
  | { readonly type: 'event'; readonly event: OldEvent; readonly later?: number };

type OldView = Omit<ClusterView, 'events'> & { readonly events: readonly OldEvent[] };

/** A line as it was parsed. Nothing has checked it, so whatever reads it may throw. */
export interface OldLine {
  readonly t: number;
  readonly view?: OldView;
  readonly telemetry?: OldTelemetry;
}

export class Version1Migration {
  /** The order of each event of the recording, by its JSON. */
  readonly #orders: ReadonlyMap<string, number>;
  /** Version 1 told the faults of disks by events alone. These are the faults after each order, from 0. */
  readonly #disks = [noArmedFaults.disks];

  /** Takes all lines, since a later one may put its event before those of earlier ones. */
  constructor(lines: Iterable<OldLine | null>) {
    const events = eventsInOrder(lines);
    this.#orders = new Map(events.map((event, at) => [JSON.stringify(event), at + 1]));
    for (const event of events) this.#disks.push(disksAfter(this.#disksAt(events.length), event));
  }

  /** Returns the lines that stand for an old one. It does not depend on earlier calls. */
  migrate(line: OldLine): readonly RecordingLine[] {
    const { t, view, telemetry } = line;
    if (view) return [{ t, view: this.#view(view) }];
    if (telemetry) return this.#changes(telemetry).map((change) => ({ t, telemetry: change }));
    return [line as RecordingLine];
  }

  #view(view: OldView): ClusterView {
    const events = view.events.map((event) => this.#event(event)).sort((a, b) => a.order - b.order);
    return {
      ...view,
      nodes: view.nodes.map(withVotes),
      faults: { ...noArmedFaults, disks: this.#disksAt(events.at(-1)?.order ?? 0) },
      lastAct: null,
      events,
      held: numbered(view.held),
      dropped: [],
    };
  }

  #changes(telemetry: OldTelemetry): Telemetry[] {
    switch (telemetry.type) {
      case 'node':
        return [{ ...telemetry, change: withVotes(telemetry.change) }];
      case 'nodeAdded':
        return [{ ...telemetry, node: withVotes(telemetry.node) }];
      case 'held':
        return [{ ...telemetry, held: numbered(telemetry.held) }];
      case 'event':
        return this.#changesOf(this.#event(telemetry.event));
      case 'nodeRemoved':
      case 'links':
      case 'speed':
      case 'traffic':
      case 'rows':
      case 'faults':
      case 'act':
      case 'dropped':
        return [telemetry];
      default:
        return unreachable(telemetry);
    }
  }

  #changesOf(event: ClusterEvent): Telemetry[] {
    if (event.event !== 'diskChanged') return [{ type: 'event', event }];
    return [
      { type: 'event', event },
      { type: 'faults', change: { disks: this.#disksAt(event.order) } },
    ];
  }

  #event(old: OldEvent): ClusterEvent {
    // The last builds that wrote version 1 had today's events.
    if ('text' in old) return old as unknown as ClusterEvent;
    const { reason: message, ...facts } = old;
    const order = this.#orderOf(old);
    // Version 1 names the term that a pre-candidate is in, and not the one that it asks about.
    if (old.event === 'becamePreCandidate') facts.term = Number(old.term) + 1;
    const text = textsWithoutReason[old.event]?.(facts);
    if (text !== undefined) return { ...facts, order, text };
    const { at, node, event: type, ...details } = facts;
    const reason = { type: type === 'crashed' ? 'error' : 'warning', message };
    const event = { type, ...details, ...(message === undefined ? {} : { reason }) };
    return toClusterEvent({ at, node, order }, event as RawEvent);
  }

  #orderOf(event: OldEvent): number {
    return this.#orders.get(JSON.stringify(event)) ?? 0;
  }

  #disksAt(order: number): ArmedFaults['disks'] {
    return this.#disks[Math.min(order, this.#disks.length - 1)] ?? [];
  }
}

function disksAfter(disks: ArmedFaults['disks'], event: OldEvent | null): ArmedFaults['disks'] {
  if (event?.event !== 'diskChanged' || !event.node) return disks;
  const { node, fault: type = 'ok', delayMs = 0 } = event;
  const after = disksWith(disks, node, type === 'slow' ? { type, delayMs } : { type });
  return after.slice(-recordingLimits.nodeIdsMax);
}

/** A full view repeats the events before it, and adds those that a slow disk has missed. */
function eventsInOrder(lines: Iterable<OldLine | null>): OldEvent[] {
  const events: OldEvent[] = [];
  const seen = new Set<string>();
  const add = (event: OldEvent, later: number) => {
    const key = JSON.stringify(event);
    const behind = Math.min(later, events.length, recordingLimits.shape.itemsMax);
    if (!seen.has(key)) events.splice(events.length - behind, 0, event);
    seen.add(key);
  };
  for (const line of lines) {
    const { view, telemetry } = line ?? {};
    if (Array.isArray(view?.events)) for (const event of view.events) add(event, 0);
    if (telemetry?.type === 'event')
      add(telemetry.event, typeof telemetry.later === 'number' ? telemetry.later : 0);
  }
  return events;
}

type Sentence = (event: Omit<OldEvent, 'reason'>) => string;

/** Today's sentences for these events go on with a reason, which version 1 lacks. */
const textsWithoutReason: Partial<Record<OldEvent['event'], Sentence>> = {
  becamePreCandidate: ({ node, term }) => `${node} asks for PreVotes for term ${term}`,
  becameCandidate: ({ node, term }) =>
    `${node} is a candidate in term ${term} and votes for itself`,
  becameLeader: ({ node, term }) => `${node} won the election of term ${term}`,
  steppedDown: ({ node, term }) => `${node} stepped down as leader of term ${term}`,
  becameFollower: ({ node, term, leader }) =>
    leader
      ? `${node} follows ${leader} in term ${term}`
      : `${node} is a follower in term ${term} and knows no leader yet`,
  votedFor: ({ node, term, candidate }) => `${node} voted for ${candidate} in term ${term}`,
  truncated: ({ node, from, to }) =>
    `${node} dropped ${from === to ? `entry ${from}` : `entries ${from} to ${to}`}: the leader has others there`,
};

function withVotes<Node extends Partial<NodeView>>(node: Node): Node {
  return node.report ? { ...node, report: { ...node.report, votes: null } } : node;
}

/** Held messages had no numbers. In a replay these only tell the lines of one list apart. */
function numbered(held: readonly HeldEvent[]): HeldEvent[] {
  return held.map((event, at) => (event.type === 'message' ? { ...event, number: at + 1 } : event));
}
