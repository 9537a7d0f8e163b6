/**
 * The traces of entries: what one node knows of the entries that have stood at one index of its log. They
 * are read from its ledger and from the log itself. entry-history.ts joins those of all nodes.
 */

import { unreachable } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import type { LogEntryView } from '../events/log-entry-view.js';
import { formatAddress } from '../setup/address.js';
import type { EntryClient, LedgerExcerpt, ReplyKind } from '../shared/ledger.js';
import { isArrival, type Mark } from '../shared/mark-ring.js';
import { nodesOfBits } from '../shared/node-bits.js';

/**
 * What a client was told: the reply of its command, that the write may or may not happen, or nothing, since
 * the node died first.
 */
export type Told = ReplyKind | 'timedOut' | 'deposed' | 'nothing';

/** A moment on the clock of events, in milliseconds. Null where it is not known. */
export type Moment = number | null;

/** How a node learned that an entry is committed. */
interface Commit {
  readonly atMs: Moment;
  /** The term in which that was; 0 where it is not known. */
  readonly term: number;
  /** The voters that held the entry then. Only the leader knows them. */
  readonly by: readonly NodeId[];
}

/** One entry in the log of one node. */
export interface EntryTrace {
  readonly node: NodeId;
  readonly term: number;
  /** The command as text. Null where it is not known. */
  readonly command: string | null;
  /** `recovered` was in the log when the cluster started; `unknown` is older than the ledger. */
  readonly origin: 'proposed' | 'received' | 'recovered' | 'unknown';
  readonly sinceMs: Moment;
  /** The voters at that time. Empty where they are not known. */
  readonly voters: readonly NodeId[];
  /** When the disk held it. */
  readonly syncedMs: Moment;
  readonly committed: Commit | null;
  readonly applied: { readonly atMs: Moment } | null;
  /** How it left the log without being committed: as a conflict, or with the node's life. */
  readonly left: { readonly atMs: number; readonly how: 'dropped' | 'lost' } | null;
  /** The address of the client for which this node appended it. Null when there was none. */
  readonly client: string | null;
  /** Null without a client, and while it waits. */
  readonly told: { readonly atMs: Moment; readonly what: Told } | null;
}

/** What a log says of an entry. A report does not have its command. */
export interface LogEntry extends Pick<LogEntryView, 'term' | 'committed' | 'applied'> {
  readonly command: string | null;
}

type Draft = { -readonly [Name in keyof EntryTrace]: EntryTrace[Name] };

/** Returns the traces that a node's ledger holds of an index, the oldest first. */
export function tracesInLedger(
  { id, host }: { readonly id: NodeId; readonly host: string },
  index: number,
  { marks, client, dropped, latest }: LedgerExcerpt,
): EntryTrace[] {
  const traces: Draft[] = [];
  for (const mark of marks) addMark(traces, id, mark, index);
  for (const trace of traces) {
    const kept = dropped.findLast(({ term }) => term === trace.term);
    const latestClient = trace === traces.at(-1) ? client : null;
    const own = latest?.term === trace.term ? latest : null;
    trace.command = kept?.command ?? own?.command ?? null;
    addClient(trace, kept ? kept.client : latestClient, host);
  }
  return traces;
}

function addMark(traces: Draft[], node: NodeId, mark: Mark, index: number): void {
  const latest = traces.at(-1);
  const present = latest?.left ? undefined : latest;
  const isKnown = mark.kind === 'recovered' && present?.term === mark.term;
  if (isArrival(mark.kind) && !isKnown) traces.push(newTrace(node, mark.kind, mark));
  else if (present) follow(present, mark, index);
}

function newTrace(node: NodeId, origin: EntryTrace['origin'], mark: Partial<Mark>): Draft {
  return {
    node,
    term: mark.term ?? 0,
    command: null,
    origin,
    sinceMs: mark.atMs ?? null,
    voters: nodesOfBits(mark.nodes ?? 0),
    syncedMs: null,
    committed: null,
    applied: null,
    left: null,
    client: null,
    told: null,
  };
}

/** Changes a trace by what happened next to its entry. */
function follow(trace: Draft, { kind, to, atMs, term, nodes }: Mark, index: number): void {
  switch (kind) {
    case 'began':
      if (index > to) trace.left = { atMs, how: 'lost' };
      break;
    case 'ended':
      if (!trace.applied) trace.told ??= { atMs, what: 'nothing' };
      break;
    case 'synced':
      trace.syncedMs ??= atMs;
      break;
    case 'committed':
      trace.committed ??= { atMs, term, by: nodesOfBits(nodes) };
      break;
    case 'applied':
      trace.applied ??= { atMs };
      break;
    case 'dropped':
      if (term === trace.term) trace.left = { atMs, how: 'dropped' };
      break;
    case 'timedOut':
    case 'deposed':
      trace.told ??= { atMs, what: kind };
      break;
    case 'recovered':
    case 'proposed':
    case 'received':
    case 'compacted':
    case 'installed':
      break;
    default:
      unreachable(kind);
  }
}

/** Adds the client, which is on the host of the node. A reply leaves when the entry is applied. */
function addClient(trace: Draft, client: EntryClient | null, host: string): void {
  if (!client) {
    trace.told = null;
    return;
  }
  const { port, reply } = client;
  trace.client = formatAddress({ host, port });
  if (reply !== null) trace.told ??= { atMs: trace.applied?.atMs ?? null, what: reply };
}

/**
 * Adds what the log of a running node said of the entry at an index, before the ledger was read: the node
 * may have dropped it since.
 */
export function withLogEntry(
  traces: readonly EntryTrace[],
  node: NodeId,
  { term, command, committed, applied }: LogEntry,
): EntryTrace[] {
  const at = traces.findLastIndex((trace) => trace.term === term);
  const trace = traces[at] ?? newTrace(node, 'unknown', { term });
  const known = {
    ...trace,
    command: command ?? trace.command,
    committed: trace.committed ?? (committed ? { atMs: null, term: 0, by: [] } : null),
    applied: trace.applied ?? (applied ? { atMs: null } : null),
  };
  return at < 0 ? [...traces, known] : traces.with(at, known);
}

/**
 * Returns the trace of the leader that first committed an entry. The next leader commits it again if it has not
 * heard of that.
 */
export function leaderCommitOf(traces: readonly EntryTrace[]): EntryTrace | undefined {
  const termOf = ({ committed }: EntryTrace) => committed?.term ?? 0;
  const ofLeaders = traces.filter(({ committed }) => committed?.by.length);
  return ofLeaders.sort((a, b) => termOf(a) - termOf(b))[0];
}
