/**
 * The follower's side of InstallSnapshot (Figure 5.3): decides which chunks to accept. Writing and installing them is
 * in snapshot.ts, and the leader's side in snapshot-sending.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, crc32cOfString } from '../../base/index.ts';
import { commitThrough } from '../log-changes.ts';
import type { InstallSnapshot } from '../messages.ts';
import { followLeader, rejectStaleLeader } from '../replication.ts';
import type { RaftState, Staging } from '../state.ts';
import { type LogBase, maxIndex, type SnapshotChunk } from '../types.ts';
import {
  countStagedChunks,
  isInstalling,
  isSnapshotRedundant,
  maybeSendChunkReply,
  newStaging,
  sendChunkReply,
} from './snapshot.ts';

/** Checks a snapshot chunk from the leader and, if it is the next one, queues it for the disk (Figure 5.3). */
export function handleInstallSnapshot(state: RaftState, message: InstallSnapshot): void {
  if (message.term < state.currentTerm) {
    rejectStaleLeader(state, message);
    return;
  }
  const following = followLeader(state, message.from);
  const { snapshot, chunk } = message;
  if (isSnapshotRedundant(state, snapshot)) {
    if (state.staging?.leaderId && !isInstalling(state)) state.staging = null;
    commitThrough(state, snapshot.index);
    following.matchIndex = maxIndex(following.matchIndex, snapshot.index);
    following.replyIsDue = true;
    return;
  }
  if (isInstalling(state)) return;
  const staging = stagingFor(state, snapshot, chunk);
  if (!staging) {
    sendChunkReply(state, snapshot.index, 0);
  } else if (chunk.number === countStagedChunks(state, staging)) {
    receiveChunk(state, staging, chunk);
  } else {
    maybeSendChunkReply(state, staging);
  }
}

/**
 * Returns the partial snapshot that the chunk belongs to. Chunk 0 of a different snapshot replaces the current partial
 * one; any other chunk of an unknown snapshot returns null.
 */
function stagingFor(state: RaftState, snapshot: LogBase, chunk: SnapshotChunk): Staging | null {
  const { staging, leaderId } = state;
  const isKnown = staging?.leaderId === leaderId && staging?.snapshot.index === snapshot.index;
  if (isKnown) return staging;
  if (chunk.number !== 0) return null;
  state.staging = newStaging(snapshot, leaderId);
  return state.staging;
}

function receiveChunk(state: RaftState, staging: Staging, chunk: SnapshotChunk): void {
  if (staging.waiting.length >= state.options.snapshotChunksInflightMax) return;
  const checksum = crc32cOfString(chunk.data, staging.checksum);
  assert(checksum === chunk.checksum, 'a snapshot chunk has a wrong checksum', chunk.number);
  staging.checksum = checksum;
  staging.waiting.push(chunk);
  state.receivedChunks.push(chunk);
}
