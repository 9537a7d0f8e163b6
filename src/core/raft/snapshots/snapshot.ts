/**
 * Writes a snapshot chunk by chunk beside the one in force, which it replaces with its last chunk
 * (chapter 5). This is common to a node's own snapshots and those that a leader sends. Chunks on
 * the network are in snapshot-sending.ts and snapshot-receiving.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, assertPresent, type ByteString, crc32cOfString } from '../../base/index.js';
import { encodeConfiguration } from '../configuration.js';
import { commitThrough, emitConfigurationChanged, recordDropped } from '../log-changes.js';
import { send } from '../outbox.js';
import type { SnapshotInstall, SnapshotPersist } from '../persist.js';
import type { InflightWrite, RaftState, Staging } from '../state.js';
import { type LogBase, type LogIndex, maxIndex, type NodeId } from '../types.js';

/**
 * A peer that acknowledges no chunk for so many smallest election timeouts does not get on, and a
 * backup that reads none has been given up.
 */
const readerPatienceTimeouts = 4;

/**
 * The next write takes so many bytes of a snapshot for each byte of entries that are not synced yet. So only a light
 * load slows a snapshot down. A heavy one lost a sixth of its throughput with 8, since more writes synced two files.
 */
const snapshotPace = 128;

/**
 * True when a snapshot of this node's own state may begin. A new server may have applied entries
 * from before it knows the members of its cluster: a snapshot there would name no voter.
 */
export function maySnapshot(state: Readonly<RaftState>): boolean {
  const { staging, lastApplied, snapshot, log } = state;
  if (staging !== null || lastApplied <= snapshot.index || isInstalling(state)) return false;
  return log.baseAt(lastApplied).configuration.voters.length > 0;
}

/**
 * Begins a snapshot of all that is applied, and returns what it covers. The caller provides its
 * chunks by `stageChunk`, and the last one puts it into force in one atomic write.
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
 * True when the next chunk of this node's own snapshot may be staged. As many are held as the next write
 * takes: they gather while the write before it is under way.
 */
export function wantsChunk(state: Readonly<RaftState>): boolean {
  const { staging } = state;
  if (!staging || staging.leaderId !== null || isInstalling(state)) return false;
  const { waiting } = staging;
  return waiting.length < chunksForNextWrite(state, staging) && !waiting.at(-1)?.isLast;
}

/**
 * Clients wait for the chunks that share a write with their entries. So while the log grows a write takes one chunk,
 * and more only to keep the snapshot ahead of a log that grows fast. A peer that waits for the snapshot comes first.
 */
function chunksForNextWrite(state: Readonly<RaftState>, { logGrewAtMs }: Staging): number {
  const { log, durable, nowMs, options } = state;
  const isQuiet = nowMs - logGrewAtMs >= options.heartbeatIntervalMs;
  if (isQuiet || needsSnapshot(state)) return options.snapshotChunksPerWriteMax;
  const unsyncedBytes = log.bytesAfter(maxIndex(durable.lastIndex, log.base.index));
  const further = Math.floor((unsyncedBytes * snapshotPace) / options.snapshotChunkBytesMax);
  return Math.min(1 + further, options.snapshotChunksPerWriteMax);
}

/** True when a peer lacks entries that neither this leader's memory nor the snapshot in force has. */
export function needsSnapshot(state: Readonly<RaftState>): boolean {
  const { leadership, log, snapshot } = state;
  if (!leadership || log.base.index <= snapshot.index) return false;
  for (const { nextIndex } of leadership.progress.values()) {
    if (nextIndex <= log.base.index) return true;
  }
  return false;
}

/** Returns the number of chunks that are written, under way or waiting. */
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

/** Returns the chunks that the next write carries, or null when there are none. */
export function takeSnapshotPersist(state: RaftState): SnapshotPersist | null {
  const { staging } = state;
  if (!staging) return null;
  const { snapshotChunksPerWriteMax: countMax } = state.options;
  const next = staging.waiting.slice(0, countMax);
  // The last chunk waits until the snapshot may come into force; those before it need not.
  const installs = next.at(-1)?.isLast === true && mayInstall(state, staging);
  const chunks = installs ? next : next.filter(({ isLast }) => !isLast);
  if (chunks.length === 0 || state.staging !== staging) return null;
  staging.waiting.splice(0, chunks.length);
  return { chunks, install: installs ? installOf(state, staging) : null };
}

/**
 * True when the snapshot loses no acknowledged entry, leaves no gap between it and the log, and
 * takes away none that a peer is being sent.
 */
function mayInstall(state: RaftState, { snapshot, leaderId }: Staging): boolean {
  // A commit may be ahead of the node's own disk (10.2.1): the log on the disk must catch up first.
  if (leaderId === null) {
    return state.durable.lastIndex >= snapshot.index && !isSnapshotInUse(state);
  }
  if (!isSnapshotRedundant(state, snapshot)) return true;
  state.staging = null;
  return false;
}

/**
 * True while a peer receives the snapshot in force, or a backup reads it, and gets on. If a newer one
 * replaced it, the reader would have to start again, and might never reach the end on a busy node.
 * The log behind it is kept meanwhile, up to half of its limit, so that the other half is left for
 * the writes of clients.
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

/** Records that chunks are durable. The last chunk puts the snapshot into force. */
export function recordChunkWritten(state: RaftState, { snapshot, staging }: InflightWrite): void {
  if (!snapshot || !staging) return;
  staging.writtenChunks += snapshot.chunks.length;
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
  // The disk holds no entry after the snapshot any more: those that stay are written again.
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

/** True while the last chunk is being written: what the disk will hold is already decided. */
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
