/**
 * A leader's knowledge of each peer, and the window of entries in flight to it (10.2.2). This is
 * bookkeeping only: replication.ts and snapshot-sending.ts decide what to send.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert } from '../base/index.ts';
import { type CatchUp, newCatchUp } from './catch-up.ts';
import type { RaftOptions } from './options.ts';
import { beforeLog, type LogIndex, maxIndex, successor } from './types.ts';

/**
 * probe: the leader does not know where the logs agree, and sends one AppendEntries at a time.
 * replicate: the leader knows, and streams entries ahead of the replies.
 * snapshot: the entries that the peer needs are compacted away; it receives a snapshot in chunks.
 */
export type ProgressMode = 'probe' | 'replicate' | 'snapshot';

/** A leader's knowledge of one peer (Figure 3.1), and what is in flight to it. */
export interface Progress {
  mode: ProgressMode;
  /** The next entry to send. It is above matchIndex, and in replicate mode also above all entries in flight. */
  nextIndex: LogIndex;
  /** The last entry known to be durable at the peer. It only rises, unless the peer proves to have lost entries (see lost-entries.ts). */
  matchIndex: LogIndex;
  /**
   * The heartbeat number at which matchIndex last rose. Only a rejection of a later heartbeat can prove that the peer
   * lost entries; an earlier rejection may just have been delayed.
   */
  matchRound: number;
  /** True in probe mode, until the peer replies or the probe may be repeated (see `maybeRepeatProbe`). */
  probeIsSent: boolean;
  /** The size of the entries in the last probe. */
  probeBytes: number;
  /**
   * The heartbeat sequence number at which the peer joined or was found to have lost entries. Replies to earlier
   * heartbeats are ignored, because they may not reflect its current disk.
   */
  firstRound: number;
  /** The highest heartbeat sequence number that the peer has answered. */
  ackedRound: number;
  /** The latest heartbeat sequence number when the connection to the peer last broke, or -1. */
  lostRound: number;
  /** When the peer's last AppendEntriesReply arrived. */
  repliedAtMs: number;
  /** The heartbeat sequence number at which the disk test began that the peer has yet to pass, or 0. */
  diskTest: number;
  /** Whether the peer's matchIndex keeps up with commitIndex. */
  readonly catchUp: CatchUp;
  /**
   * When the peer was last known to be reachable (see contact.ts). Initially the time when this node became leader or
   * the peer was added.
   */
  contactAtMs: number;
  /** CheckQuorum ignores the peer's silence until this time, because a slow command is running (long-turn.ts). */
  excusedUntilMs: number;
  /** The value of `ackedRound` when this leader last warned its peers that it would be busy with a slow command. */
  excusedRound: number;
  /**
   * While slow commands block this leader, CheckQuorum ignores the peer's silence, but not beyond this time. The limit
   * is renewed only after the peer has answered a new heartbeat.
   */
  excusableUntilMs: number;
  /** The highest heartbeat sequence number sent to the peer. */
  sentRound: number;
  readonly inflight: Inflight[];
  inflightBytes: number;
  /** The state of the snapshot transfer to the peer. Null unless in snapshot mode. */
  sending: SnapshotProgress | null;
}

/** Which chunks of a snapshot a peer has, and which are in flight. Times are on the clock set by `Raft.setClock`. */
export interface SnapshotProgress {
  readonly snapshotIndex: LogIndex;
  /** The number of snapshot chunks that are durable at the peer. */
  ackedChunks: number;
  /** When `ackedChunks` last rose; initially, when sending began. */
  ackedAtMs: number;
  /** The chunk to read and send next. Those from `ackedChunks` up to it are in flight. */
  nextChunk: number;
  /** The snapshot chunk that the peer asked for in the last reply to arrive, which may be an old, delayed reply. */
  requestedChunk: number;
  /** How many snapshot chunks may be sent but not yet acknowledged. */
  windowChunks: number;
  /** The number of chunks in the snapshot. Null until the leader has read the last one from disk. */
  chunkCount: number | null;
  /** True while the leader reads a chunk from its own disk. */
  isReading: boolean;
  /** When the leader began waiting for a snapshot chunk to be acknowledged. Null while none is in flight. */
  waitingSinceMs: number | null;
  /** The highest heartbeat sequence number that was sent to the peer before the last chunk. */
  sentRound: number;
  /** How often the wait for an acknowledgement has timed out since `ackedChunks` last rose. */
  timeoutCount: number;
  /** The last snapshot chunk resent at the peer's request, or -1. Used to ignore duplicate requests for it. */
  repeatedFrom: number;
}

interface Inflight {
  readonly lastIndex: LogIndex;
  readonly bytes: number;
}

/** Returns a leader's first view of a peer, with nextIndex after the leader's own log (3.5). */
export function newProgress(lastIndex: LogIndex, nowMs: number, firstRound: number): Progress {
  return {
    mode: 'probe',
    nextIndex: successor(lastIndex),
    matchIndex: beforeLog,
    matchRound: 0,
    probeIsSent: false,
    probeBytes: 0,
    firstRound,
    ackedRound: 0,
    lostRound: -1,
    diskTest: 0,
    repliedAtMs: Number.NEGATIVE_INFINITY,
    catchUp: newCatchUp(),
    contactAtMs: nowMs,
    excusedUntilMs: Number.NEGATIVE_INFINITY,
    excusedRound: -1,
    excusableUntilMs: Number.NEGATIVE_INFINITY,
    sentRound: 0,
    inflight: [],
    inflightBytes: 0,
    sending: null,
  };
}

/** Enters probe mode, to find out where the logs agree. */
export function becomeProbe(progress: Progress, nextIndex: LogIndex): void {
  assert(nextIndex > progress.matchIndex, 'nextIndex is not past matchIndex', nextIndex);
  progress.mode = 'probe';
  progress.nextIndex = nextIndex;
  progress.probeIsSent = false;
  clearInflight(progress);
}

/** A probe with at most this many bytes of entries costs little more than a heartbeat. */
const repeatedProbeBytesMax = 1024;

/**
 * Lets the next heartbeat repeat the entries of an unanswered probe, if they are small. Copies of large ones would
 * flood a slow link. They are not needed either, because a heartbeat without entries makes the same consistency check.
 */
export function maybeRepeatProbe(progress: Progress): void {
  if (progress.probeBytes <= repeatedProbeBytesMax) progress.probeIsSent = false;
}

export function newSnapshotProgress(snapshotIndex: LogIndex, nowMs: number): SnapshotProgress {
  return {
    snapshotIndex,
    ackedChunks: 0,
    ackedAtMs: nowMs,
    nextChunk: 0,
    requestedChunk: 0,
    windowChunks: 1,
    chunkCount: null,
    isReading: false,
    waitingSinceMs: null,
    sentRound: 0,
    timeoutCount: 0,
    repeatedFrom: -1,
  };
}

/** Enters snapshot mode: the peer's next entry is compacted away (chapter 5). */
export function becomeSnapshot(progress: Progress, sending: SnapshotProgress): void {
  progress.mode = 'snapshot';
  progress.sending = sending;
  progress.probeIsSent = false;
  clearInflight(progress);
}

function clearInflight(progress: Progress): void {
  progress.inflight.length = 0;
  progress.inflightBytes = 0;
}

/** True when no more entries may be sent until the peer replies. Heartbeats are always sent. */
export function isWindowFull(progress: Progress, options: RaftOptions): boolean {
  if (progress.mode === 'probe') return progress.probeIsSent;
  if (progress.mode === 'snapshot') return true;
  return (
    progress.inflight.length >= options.inflightMessagesMax ||
    progress.inflightBytes >= options.inflightBytesMax
  );
}

/** Records that entries up to `lastIndex` were sent. */
export function recordSent(progress: Progress, lastIndex: LogIndex, bytes: number): void {
  if (progress.mode === 'probe') {
    progress.probeIsSent = true;
    progress.probeBytes = bytes;
    return;
  }
  progress.nextIndex = successor(lastIndex);
  progress.inflight.push({ lastIndex, bytes });
  progress.inflightBytes += bytes;
}

/** Records that the peer durably holds the log up to `matchIndex`: from now on entries stream. */
export function recordMatch(progress: Progress, matchIndex: LogIndex): void {
  while (progress.inflight[0] !== undefined && progress.inflight[0].lastIndex <= matchIndex) {
    progress.inflightBytes -= progress.inflight[0].bytes;
    progress.inflight.shift();
  }
  if (progress.mode !== 'replicate') {
    progress.mode = 'replicate';
    progress.probeIsSent = false;
    progress.sending = null;
    progress.nextIndex = successor(maxIndex(matchIndex, progress.matchIndex));
  }
  if (progress.nextIndex <= matchIndex) progress.nextIndex = successor(matchIndex);
  progress.matchIndex = maxIndex(progress.matchIndex, matchIndex);
}
