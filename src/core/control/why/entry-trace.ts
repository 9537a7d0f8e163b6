/**
 * A trace is one node's record of one log entry: how it arrived, and when it was synced, committed, applied or dropped.
 * Traces are built from the node's ledger and log. entry-history.ts merges those of all nodes.
 */

import { unreachable } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import type { LogEntryView } from '../events/log-entry-view.ts';
import { formatAddress } from '../setup/address.ts';
import type { EntryClient, LedgerExcerpt, ReplyKind } from '../shared/ledger.ts';
import { isArrival, type Mark } from '../shared/mark-ring.ts';
import { nodesOfBits } from '../shared/node-bits.ts';

/** What a write's client got: a reply, an UNCERTAIN error (`timedOut`, `deposed`), or `nothing` if the node died. */
export type ClientAnswer = ReplyKind | 'timedOut' | 'deposed' | 'nothing';

/** A timestamp in milliseconds, on the same clock as events. Null if unknown. */
export type Moment = number | null;

/** How a node learned that an entry is committed. */
interface Commit {
  readonly atMs: Moment;
  /** The node's current term when it learned that the entry was committed, or 0 if unknown. */
  readonly term: number;
  /** The voters that stored the entry when it was committed. Known only on the leader. */
  readonly by: readonly NodeId[];
}

/** What happened to one log entry on one node: how it arrived, and when it was synced, committed and applied. */
export interface EntryTrace {
  readonly node: NodeId;
  readonly term: number;
  readonly command: string | null;
  /** How the entry got into the log. `recovered`: read from disk at startup. `unknown`: too old to be on record. */
  readonly origin: 'proposed' | 'received' | 'recovered' | 'unknown';
  readonly sinceMs: Moment;
  /** The voters when the entry was appended. Empty if unknown. */
  readonly voters: readonly NodeId[];
  readonly syncedMs: Moment;
  readonly committed: Commit | null;
  readonly applied: { readonly atMs: Moment } | null;
  /** How the entry left the log: `dropped` in a conflict, or `lost` when the node died. Null if it is still there. */
  readonly left: { readonly atMs: number; readonly how: 'dropped' | 'lost' } | null;
  /** The address of the client that submitted the entry to this node. Null if none did. */
  readonly client: string | null;
  /** The answer that the client got. Null if there is no client, or it is still waiting. */
  readonly answer: { readonly atMs: Moment; readonly what: ClientAnswer } | null;
}

/** An entry's current state on a node. `command` is null if only the node's status was read, and not its log. */
export interface LogEntry extends Pick<LogEntryView, 'term' | 'committed' | 'applied'> {
  readonly command: string | null;
}

type Draft = { -readonly [Name in keyof EntryTrace]: EntryTrace[Name] };

/** Returns what happened to each entry that a node has had at a log index, oldest entry first. */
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
    answer: null,
  };
}

/** Updates the history of the log entry at `index` with one event that its node recorded, such as a commit. */
function follow(trace: Draft, { kind, to, atMs, term, nodes }: Mark, index: number): void {
  switch (kind) {
    case 'began':
      if (index > to) trace.left = { atMs, how: 'lost' };
      break;
    case 'ended':
      if (!trace.applied) trace.answer ??= { atMs, what: 'nothing' };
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
      trace.answer ??= { atMs, what: kind };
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

/**
 * Adds the client and its reply to a log entry's history. The client's host and the time of the reply are not recorded,
 * so the node's own host and the time at which the entry was applied stand in for them.
 */
function addClient(trace: Draft, client: EntryClient | null, host: string): void {
  if (!client) {
    trace.answer = null;
    return;
  }
  const { port, reply } = client;
  trace.client = formatAddress({ host, port });
  if (reply !== null) trace.answer ??= { atMs: trace.applied?.atMs ?? null, what: reply };
}

/**
 * Merges an entry read from a running node's log into `traces`, the node's record of the entries it has had at that
 * index. The log was read before that record, so the record may already show the entry as dropped.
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
 * Returns the trace of the first leader to commit an entry. A later leader that never learned of the commit commits the
 * entry again.
 */
export function leaderCommitOf(traces: readonly EntryTrace[]): EntryTrace | undefined {
  const termOf = ({ committed }: EntryTrace) => committed?.term ?? 0;
  const ofLeaders = traces.filter(({ committed }) => committed?.by.length);
  return ofLeaders.sort((a, b) => termOf(a) - termOf(b))[0];
}
