/**
 * Writes a new snapshot chunk by chunk alongside the current one, and switches to it with the last chunk (chapter 5).
 * Used both for local snapshots and for those from a leader. The network side is in snapshot-sending.ts and
 * snapshot-receiving.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, assertPresent, type ByteString, crc32cOfString } from '../../base/index.ts';
import { encodeConfiguration } from '../configuration.ts';
import { commitThrough, emitConfigurationChanged, recordDropped } from '../log-changes.ts';
import { send } from '../outbox.ts';
import type { SnapshotInstall, SnapshotPersist } from '../persist.ts';
import type { InflightWrite, RaftState, Staging } from '../state.ts';
import { type LogBase, type LogIndex, maxIndex, type NodeId } from '../types.ts';

/** A peer or backup that reads no snapshot chunk for this multiple of `electionTimeoutMsMin` counts as stalled. */
const readerPatienceTimeouts = 4;

/**
 * Throttles snapshots: a disk write may carry this many snapshot bytes per byte of unsynced log entries. The value is
 * so high that it only throttles under light load. A value of 8 cost 17% of throughput under heavy load, because a
 * snapshot was spread over more writes, each of which had to fsync both the log and the snapshot.
 */
const snapshotPace = 128;

/**
 * True when a local snapshot may begin. A newly added server must first apply a configuration entry; otherwise its
 * snapshot would list no voters.
 */
export function maySnapshot(state: Readonly<RaftState>): boolean {
  const { staging, lastApplied, snapshot, log } = state;
  if (staging !== null || lastApplied <= snapshot.index || isInstalling(state)) return false;
  return log.configurationAt(lastApplied).voters.length > 0;
}

/**
 * Begins a snapshot at lastApplied and returns its log position. The caller supplies the data through `stageChunk`, and
 * the last chunk installs the snapshot atomically.
 */
export function beginSnapshot(state: RaftState): LogBase {
  assert(state.staging === null, 'a snapshot begins while another is being written');
  const snapshot = state.log.baseAt(state.lastApplied);
  state.staging = newStaging(snapshot, null);
  return snapshot;
}

export function newStaging(snapshot: LogBase, leaderId: NodeId | null): Staging {
  return {
    snapshot,
    leaderId,
    waiting: [],
    writtenChunks: 0,
    checksum: 0,
    logGrewAtMs: Number.NEGATIVE_INFINITY,
  };
}

/**
 * True when the next chunk of a local snapshot may be staged. Chunks are buffered while a disk write is in flight, up
 * to the number that the next write will carry.
 */
export function wantsChunk(state: Readonly<RaftState>): boolean {
  const { staging } = state;
  if (!staging || staging.leaderId !== null || isInstalling(state)) return false;
  const { waiting } = staging;
  return waiting.length < chunksForNextWrite(state, staging) && !waiting.at(-1)?.isLast;
}

/**
 * Returns how many snapshot chunks the next disk write may carry. Chunks delay the log entries in the same write, so
 * normally allow just one, plus enough to keep ahead of the log's growth. Allow the configured maximum when the log is
 * idle or a peer is waiting for the snapshot.
 */
function chunksForNextWrite(state: Readonly<RaftState>, { logGrewAtMs }: Staging): number {
  const { log, durable, nowMs, options } = state;
  const isQuiet = nowMs - logGrewAtMs >= options.heartbeatIntervalMs;
  if (isQuiet || needsSnapshot(state)) return options.snapshotChunksPerWriteMax;
  const unsyncedBytes = log.bytesAfter(maxIndex(durable.lastIndex, log.base.index));
  const further = Math.floor((unsyncedBytes * snapshotPace) / options.snapshotChunkBytesMax);
  return Math.min(1 + further, options.snapshotChunksPerWriteMax);
}

/** True when a peer needs entries that were evicted from memory and that the current snapshot does not cover. */
export function needsSnapshot(state: Readonly<RaftState>): boolean {
  const { leadership, log, snapshot } = state;
  if (!leadership || log.base.index <= snapshot.index) return false;
  for (const { nextIndex } of leadership.progress.values()) {
    if (nextIndex <= log.base.index) return true;
  }
  return false;
}

/** Returns the number of chunks that are written, being written or queued. */
export function countStagedChunks({ durable }: Readonly<RaftState>, staging: Staging): number {
  const { writing } = durable;
  const underWay = writing?.staging === staging ? (writing.snapshot?.chunks.length ?? 0) : 0;
  return staging.writtenChunks + underWay + staging.waiting.length;
}

export function stageChunk(state: RaftState, data: ByteString, isLast: boolean): void {
  const staging = assertPresent(state.staging, 'a chunk is staged, but no snapshot has begun');
  assert(wantsChunk(state), 'a chunk is staged that does not fit the next write');
  staging.checksum = crc32cOfString(data, staging.checksum);
  staging.waiting.push({
    number: countStagedChunks(state, staging),
    data,
    checksum: staging.checksum,
    isLast,
  });
}

/** Dequeues the snapshot chunks for the next disk write. Returns null when there are none. */
export function takeSnapshotPersist(state: RaftState): SnapshotPersist | null {
  const { staging } = state;
  if (!staging) return null;
  const { snapshotChunksPerWriteMax: countMax } = state.options;
  const next = staging.waiting.slice(0, countMax);
  // Hold back the last chunk until the snapshot may be installed. Earlier chunks can be written now.
  const installs = next.at(-1)?.isLast === true && mayInstall(state, staging);
  const chunks = installs ? next : next.filter(({ isLast }) => !isLast);
  if (chunks.length === 0 || state.staging !== staging) return null;
  staging.waiting.splice(0, chunks.length);
  const install = installs ? installOf(state, staging) : null;
  return { chunks, install, isOptional: staging.leaderId === null };
}

/**
 * True when installing the snapshot would not lose an acknowledged entry, leave a gap in the log, or replace a snapshot
 * that is still being read.
 */
function mayInstall(state: RaftState, { snapshot, leaderId }: Staging): boolean {
  // A local snapshot may cover entries that were committed before this node synced them (10.2.1). Do not install it
  // until they are on disk.
  if (leaderId === null) {
    return state.durable.lastIndex >= snapshot.index && !isSnapshotInUse(state);
  }
  if (!isSnapshotRedundant(state, snapshot)) return true;
  state.staging = null;
  return false;
}

/**
 * True while a peer or a backup is making progress reading the current snapshot. Replacing it would force the reader to
 * start over, perhaps forever on a busy node. Returns false once the log reaches half of `logBytesMax`, to leave room
 * for client writes.
 */
function isSnapshotInUse(state: RaftState): boolean {
  const { leadership, snapshot, snapshotReadAtMs, log, nowMs, options } = state;
  if (log.bytes >= options.logBytesMax / 2) return false;
  const since = nowMs - readerPatienceTimeouts * options.electionTimeoutMsMin;
  if (snapshotReadAtMs > since) return true;
  return [...(leadership?.progress.values() ?? [])].some(
    ({ sending }) => sending?.snapshotIndex === snapshot.index && sending.ackedAtMs > since,
  );
}

function installOf({ log, options }: RaftState, { snapshot, leaderId }: Staging): SnapshotInstall {
  if (leaderId !== null) return { snapshot, base: snapshot, keepsLog: false };
  const baseIndex = log.trailingBaseIndex(snapshot.index, options.trailingBytesMax);
  return { snapshot, base: log.baseAt(baseIndex), keepsLog: true };
}

/** Forgets the optional snapshot whose chunks the write in flight carries. The rest of that write still counts. */
export function dropSnapshot(state: RaftState): void {
  const { writing } = state.durable;
  assert(
    writing?.snapshot?.isOptional === true,
    'the disk dropped a snapshot that is not optional',
  );
  if (state.staging === writing.staging) state.staging = null;
  state.durable.writing = { ...writing, snapshot: null, staging: null };
}

/** Records that chunks are durable, and installs the snapshot after the last chunk. */
export function recordChunkWritten(state: RaftState, { snapshot, staging }: InflightWrite): void {
  if (!snapshot || !staging) return;
  staging.writtenChunks += snapshot.chunks.length;
  if (staging.leaderId !== null) state.advancedAtMs = state.nowMs;
  if (snapshot.install) install(state, staging, snapshot.install);
  if (state.staging !== staging) return;
  if (snapshot.install) state.staging = null;
  else maybeSendChunkReply(state, staging);
}

function install(
  state: RaftState,
  { leaderId }: Staging,
  { snapshot, base }: SnapshotInstall,
): void {
  state.snapshot = snapshot;
  if (leaderId === null) {
    state.log.compactTo(base);
    state.events.push({ type: 'snapshotTaken', index: snapshot.index });
    return;
  }
  replaceLog(state, snapshot);
  state.events.push({ type: 'snapshotInstalled', index: snapshot.index, leader: leaderId });
  if (state.following) {
    state.following.matchIndex = maxIndex(state.following.matchIndex, snapshot.index);
    state.following.replyIsDue = true;
  }
}

/**
 * Steps 6 to 8 of Figure 5.3: the log keeps the entries after the snapshot only if it has the
 * snapshot's last entry.
 */
function replaceLog(state: RaftState, snapshot: LogBase): void {
  const { log, durable } = state;
  const membersBefore = encodeConfiguration(log.configuration);
  if (log.matches(snapshot.index, snapshot.term)) log.compactTo(snapshot);
  else recordDropped(state, log.replaceWith(snapshot));
  // Installing the snapshot erased the log on disk, so any retained entries must be written again.
  durable.lastIndex = snapshot.index;
  if (encodeConfiguration(log.configuration) !== membersBefore) emitConfigurationChanged(state);
  commitThrough(state, snapshot.index);
  if (state.lastApplied >= snapshot.index) return;
  state.lastApplied = snapshot.index;
  state.hasInstalledSnapshot = true;
}

/** True when the log already has all that the snapshot covers, committed or matching (5.1). */
export function isSnapshotRedundant(
  { commitIndex, log }: RaftState,
  { index, term }: LogBase,
): boolean {
  return index <= commitIndex || log.matches(index, term);
}

/** Forgets a leader's unfinished snapshot once delayed entries have made it needless: the leader will send no more of it. */
export function maybeDropReceivedChunks(state: RaftState): void {
  const { staging, commitIndex } = state;
  if (!staging?.leaderId || staging.snapshot.index > commitIndex) return;
  if (!isInstalling(state)) state.staging = null;
}

/** True while the write with a snapshot's last chunk is in flight, so the install can no longer be cancelled. */
export function isInstalling({ durable }: Readonly<RaftState>): boolean {
  return durable.writing?.snapshot?.install != null;
}

/** Tells the leader which chunk to send next, if the snapshot comes from the current leader. */
export function maybeSendChunkReply(state: RaftState, staging: Staging): void {
  if (staging.leaderId === null || staging.leaderId !== state.leaderId) return;
  sendChunkReply(state, staging.snapshot.index, staging.writtenChunks);
}

export function sendChunkReply(state: RaftState, snapshotIndex: LogIndex, nextChunk: number): void {
  const { id: from, currentTerm: term } = state;
  const to = assertPresent(state.leaderId, 'a reply without a known leader');
  send(state, { type: 'InstallSnapshotReply', from, to, term, snapshotIndex, nextChunk });
}
