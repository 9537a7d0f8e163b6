/**
 * THE ORDER CONTRACT: what must be durable before a node may send a message or apply an entry. The rest of this folder
 * only queues work; all output to the disk, network and state machine goes through `drainReady` here.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert } from '../base/index.ts';
import type { RaftEvent } from './events.ts';
import type { Message } from './messages.ts';
import { hardStateOf, isDurable, isHardStateDurable } from './outbox.ts';
import type { Persist } from './persist.ts';
import { recordChunkWritten, takeSnapshotPersist } from './snapshots/snapshot.ts';
import type { ChunkRequest, RaftState, ReadResult } from './state.ts';
import { type Entry, type LogIndex, successor } from './types.ts';

/**
 * The work to do after a batch of inputs, under these rules (3.8, and Figure 3.1: "updated on
 * stable storage before responding"):
 *
 * 1. A message leaves once the term and the vote under which it was made are durable. A message of
 *    an older term does not leave at all.
 * 2. An AppendEntriesReply claims a `matchIndex` no higher than the last durable entry.
 * 3. A leader's AppendEntries does not wait for the leader's own write, and the leader counts
 *    itself only for what its disk holds (10.2.1). So a committed entry is durable on a majority.
 * 4. An entry goes to the state machine, and from there to a client, only once it is committed.
 * 5. One write is in flight at a time. Whatever accumulates meanwhile becomes the next one (group commit).
 *    A fixed batching timer (10.2.2) would add latency to an idle cluster, and gain nothing in a busy one.
 */
export interface Ready {
  /**
   * The write to do as one atomic, synced batch. `Raft.persisted` must confirm it before the next.
   */
  readonly persist: Persist | null;
  readonly messages: readonly Message[];
  /**
   * The newly committed entries, in the order of the log, each once per incarnation of the node unless
   * `Raft.postponeAfter` takes it back.
   */
  readonly committed: readonly Entry[];
  readonly readResults: readonly ReadResult[];
  /** Snapshot chunks to read from the disk. Pass each result to `Raft.sendChunk`. */
  readonly chunkRequests: readonly ChunkRequest[];
  readonly events: readonly RaftEvent[];
  /** Entries discarded because they conflict with the leader's log or snapshot. None was known to be committed. */
  readonly dropped: readonly Entry[];
}

/** Drains the state's output queues into a Ready. `Raft.drainReady` runs the protocol logic before calling this. */
export function drainReady(state: RaftState): Ready {
  return {
    persist: takePersist(state),
    messages: takeMessages(state),
    committed: takeCommitted(state),
    readResults: takeAll(state.readResults),
    chunkRequests: takeAll(state.chunkRequests),
    events: takeAll(state.events),
    dropped: takeAll(state.dropped),
  };
}

/** If this is false, `drainReady` would return an empty Ready. */
export function hasOutput(state: Readonly<RaftState>): boolean {
  const { outbox, readResults, chunkRequests, events, dropped, durable } = state;
  const queuedCount =
    outbox.length + readResults.length + chunkRequests.length + events.length + dropped.length;
  if (queuedCount > 0 || state.lastApplied < state.commitIndex) return true;
  return durable.writing === null && hasUnwritten(state);
}

function hasUnwritten(state: Readonly<RaftState>): boolean {
  const { durable, log, staging } = state;
  if (durable.isTestDue) return true;
  return durable.lastIndex < log.lastIndex || staging !== null || !isHardStateDurable(state);
}

/** Empties a queue and returns its items, with a fast path for the common empty case. */
function takeAll<T>(queue: T[]): T[] {
  return queue.length === 0 ? [] : queue.splice(0);
}

function takePersist(state: RaftState): Persist | null {
  const { durable, log, options } = state;
  if (durable.writing || !hasUnwritten(state)) return null;
  const isTest = durable.isTestDue;
  durable.isTestDue = false;
  const hardState = isHardStateDurable(state) && !isTest ? null : hardStateOf(state);
  const { staging } = state;
  const snapshot = takeSnapshotPersist(state);
  const entries = snapshot?.install
    ? []
    : log.slice(successor(durable.lastIndex), log.lastIndex, options.persistBytesMax);
  if (hardState === null && entries.length === 0 && snapshot === null) return null;
  durable.writing = {
    hardState: hardState ?? durable.hardState,
    lastIndex: entries.at(-1)?.index ?? durable.lastIndex,
    waitedMs: 0,
    isTest,
    snapshot,
    staging: snapshot ? staging : null,
  };
  return { hardState, entries, snapshot };
}

/** Records that the write in flight is synced. */
export function recordPersisted(state: RaftState): void {
  const { writing } = state.durable;
  assert(writing !== null, 'a write is confirmed, but none is in flight');
  state.durable.hardState = writing.hardState;
  state.durable.lastIndex = writing.lastIndex;
  state.durable.lastWaitedMs = writing.waitedMs;
  state.durable.writtenAtMs = state.nowMs;
  state.durable.writing = null;
  if (writing.isTest && state.following) state.following.replyIsDue = true;
  recordChunkWritten(state, writing);
}

function takeMessages(state: RaftState): Message[] {
  const messages: Message[] = [];
  if (state.outbox.length === 0) return messages;
  for (const outgoing of state.outbox.splice(0)) {
    if (isDurable(state, outgoing.hardState)) messages.push(outgoing.message);
    else state.outbox.push(outgoing);
  }
  return messages;
}

function takeCommitted(state: RaftState): Entry[] {
  const { applyEntriesMax, applyBytesMax } = state.options;
  const last = Math.min(state.commitIndex, state.lastApplied + applyEntriesMax) as LogIndex;
  if (last === state.lastApplied) return [];
  const entries = state.log.slice(successor(state.lastApplied), last, applyBytesMax);
  state.lastApplied = (state.lastApplied + entries.length) as LogIndex;
  state.advancedAtMs = state.nowMs;
  return entries;
}
