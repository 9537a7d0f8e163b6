/**
 * Migrates the lines of a version 1 recording to the current format; parse-line.ts validates the result. Data that
 * version 1 did not record stays absent: the reasons for Raft's decisions, vote counts, the histories of dropped
 * entries, and whether a split vote is scheduled.
 */

import { unreachable } from '../../core/base/index.ts';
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
} from '../../core/control/index.ts';
import { type RecordingLine, recordingLimits } from './format.ts';

/** An event in a version 1 recording. It has no `order` or `text`, and a `reason` only for a crash or a warning. */
type OldEvent = Omit<ClusterEvent, 'order' | 'text' | 'reason'> & { readonly reason?: string };

/**
 * A state update in a version 1 recording. `later` counts the events that happened after this one but were written to
 * the recording before it.
 */
type OldTelemetry =
  | Exclude<Telemetry, { readonly type: 'event' }>
  | { readonly type: 'event'; readonly event: OldEvent; readonly later?: number };

type OldView = Omit<ClusterView, 'events'> & { readonly events: readonly OldEvent[] };

/** A parsed version 1 line. It is not validated, so code that reads it may throw. */
export interface OldLine {
  readonly t: number;
  readonly view?: OldView;
  readonly telemetry?: OldTelemetry;
}

export class Version1Migration {
  /** Maps each event, as JSON, to its sequence number. */
  readonly #orders: ReadonlyMap<string, number>;
  /** The disk faults after each event, indexed by sequence number. Version 1 recorded them only as events. */
  readonly #disks = [noArmedFaults.disks];

  /** Takes all lines of the recording at once, because format version 1 could store events out of order. */
  constructor(lines: Iterable<OldLine | null>) {
    const events = eventsInOrder(lines);
    this.#orders = new Map(events.map((event, at) => [JSON.stringify(event), at + 1]));
    for (const event of events) this.#disks.push(disksAfter(this.#disksAt(events.length), event));
  }

  /** Converts a version 1 line into one or more current lines. Lines may be converted in any order. */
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
    // The last builds that wrote version 1 already used the current event format.
    if ('text' in old) return old as unknown as ClusterEvent;
    const { reason: message, ...facts } = old;
    const order = this.#orders.get(JSON.stringify(old)) ?? 0;
    // Version 1 stored a pre-candidate's current term; the current format stores the term it campaigns for.
    if (old.event === 'becamePreCandidate') facts.term = Number(old.term) + 1;
    const text = textsWithoutReason[old.event]?.(facts);
    if (text !== undefined) return { ...facts, order, text };
    const { at, node, event: type, ...details } = facts;
    const reason = { type: type === 'crashed' ? 'error' : 'warning', message };
    const event = { type, ...details, ...(message === undefined ? {} : { reason }) };
    return toClusterEvent({ at, node, order }, event as RawEvent);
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

/**
 * Collects a recording's events in order, once each. Full-state lines repeat events, but may also hold some whose own
 * lines the recorder dropped, so they are searched too.
 */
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

/** Describes events without saying why they happened, because version 1 recordings do not store the reasons. */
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

/** Gives pending messages the ids that version 1 recordings lack. They need only be unique within `held`. */
function numbered(held: readonly HeldEvent[]): HeldEvent[] {
  return held.map((event, at) => (event.type === 'message' ? { ...event, number: at + 1 } : event));
}
