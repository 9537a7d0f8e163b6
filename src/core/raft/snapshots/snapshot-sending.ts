/**
 * The leader's end of InstallSnapshot (Figure 5.3): a window of chunks in flight to each peer, which
 * are read from the disk one at a time. The follower's end is in snapshot-receiving.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assertPresent } from '../../base/index.ts';
import { recordChunkContact } from '../extensions/contact.ts';
import type { InstallSnapshotReply } from '../messages.ts';
import { send } from '../outbox.ts';
import {
  becomeSnapshot,
  newSnapshotProgress,
  type Progress,
  type SnapshotProgress,
} from '../progress.ts';
import type { RaftState } from '../state.ts';
import type { LogIndex, NodeId, SnapshotChunk } from '../types.ts';

/** The wait for an acknowledgement doubles after this many timeouts in a row. Fewer would slow down a lossy link. */
const timeoutsPerDoubling = 3;
const backoffDoublingsMax = 2;

/** Starts sending the current snapshot to a peer whose next entry has been compacted. */
export function startSendingSnapshot(state: RaftState, peer: NodeId, progress: Progress): void {
  becomeSnapshot(progress, newSnapshotProgress(state.snapshot.index, state.nowMs));
  maybeReadChunk(state, peer, assertPresent(progress.sending, 'no snapshot is being sent'));
}

function maybeReadChunk(state: RaftState, peer: NodeId, sending: SnapshotProgress): void {
  const { snapshotIndex, nextChunk: number, chunkCount } = sending;
  if (sending.isReading || number === chunkCount || isChunkWindowFull(sending)) return;
  sending.isReading = true;
  state.chunkRequests.push({ peer, snapshotIndex, number });
}

function isChunkWindowFull({ nextChunk, ackedChunks, windowChunks }: SnapshotProgress): boolean {
  return nextChunk - ackedChunks >= windowChunks;
}

/**
 * Retransmits the in-flight chunks if no reply comes within the minimum election timeout, or longer after repeated
 * timeouts. The window shrinks to one chunk. If there is a newer snapshot by then, sends that from the start instead.
 *
 * The wait begins only when the peer has answered a heartbeat that was sent after the chunks. Until then they may be
 * crossing a slow link, and copies would only queue up behind them.
 */
export function maybeResendChunks(state: RaftState, peer: NodeId, progress: Progress): void {
  const { sending } = progress;
  const { electionTimeoutMsMin } = state.options;
  if (!sending || sending.waitingSinceMs === null) return;
  if (progress.ackedRound <= sending.sentRound) sending.waitingSinceMs = state.nowMs;
  const doublings = Math.min(
    Math.floor(sending.timeoutCount / timeoutsPerDoubling),
    backoffDoublingsMax,
  );
  if (state.nowMs - sending.waitingSinceMs < electionTimeoutMsMin * 2 ** doublings) return;
  sending.timeoutCount += 1;
  if (sending.snapshotIndex !== state.snapshot.index) {
    startSendingSnapshot(state, peer, progress);
    return;
  }
  sending.windowChunks = 1;
  // `ackedChunks` may be too high: a delayed reply may have acknowledged chunks that the peer lost in a crash.
  sendAgainFrom(state, peer, sending, Math.min(sending.ackedChunks, sending.requestedChunk));
}

function sendAgainFrom(
  state: RaftState,
  peer: NodeId,
  sending: SnapshotProgress,
  chunk: number,
): void {
  sending.ackedChunks = chunk;
  sending.nextChunk = chunk;
  sending.waitingSinceMs = null;
  maybeReadChunk(state, peer, sending);
}

/**
 * Sends a chunk that was read from the disk, unless the peer now needs a different one.
 * @param chunk Null when the snapshot at `snapshotIndex` has been replaced on the disk.
 */
export function sendChunk(
  state: RaftState,
  peer: NodeId,
  snapshotIndex: LogIndex,
  chunk: SnapshotChunk | null,
): void {
  const progress = state.leadership?.progress.get(peer);
  if (!progress?.sending || progress.sending.snapshotIndex !== snapshotIndex) return;
  const { sending } = progress;
  const { snapshot, id: from, currentTerm: term } = state;
  if (chunk === null || snapshot.index !== snapshotIndex) {
    startSendingSnapshot(state, peer, progress);
    return;
  }
  sending.isReading = false;
  // Send the chunk only if it is still next: a retransmission may have begun while it was being read from disk.
  if (chunk.number === sending.nextChunk && !isChunkWindowFull(sending)) {
    sending.waitingSinceMs ??= state.nowMs;
    sending.sentRound = progress.sentRound;
    sending.nextChunk += 1;
    if (chunk.isLast) sending.chunkCount = sending.nextChunk;
    send(state, { type: 'InstallSnapshot', from, to: peer, term, snapshot, chunk });
  }
  maybeReadChunk(state, peer, sending);
}

export function handleInstallSnapshotReply(state: RaftState, message: InstallSnapshotReply): void {
  const progress = state.leadership?.progress.get(message.from);
  const sending = progress?.sending;
  if (message.term !== state.currentTerm || !progress || !sending) return;
  if (message.snapshotIndex !== sending.snapshotIndex) return;
  const { from: peer, nextChunk } = message;
  sending.requestedChunk = nextChunk;
  if (nextChunk > sending.ackedChunks) {
    recordChunkContact(state, progress);
    recordAckedChunks(state, sending, nextChunk);
    maybeReadChunk(state, peer, sending);
  } else if (nextChunk === sending.ackedChunks) {
    handleRepeatedReply(state, peer, sending);
  } else if (nextChunk === 0) {
    // The peer asks for chunk 0 again, so it has lost the chunks that it received. A request for any other acknowledged
    // chunk is just a delayed reply, and is ignored.
    sending.windowChunks = 1;
    sendAgainFrom(state, peer, sending, 0);
  }
}

/** Records acknowledged snapshot chunks. Each allows one more chunk in flight, as in TCP slow start. */
function recordAckedChunks(state: RaftState, sending: SnapshotProgress, nextChunk: number): void {
  const { snapshotChunksInflightMax } = state.options;
  const opened = sending.windowChunks + nextChunk - sending.ackedChunks;
  sending.windowChunks = Math.min(opened, snapshotChunksInflightMax);
  sending.ackedChunks = nextChunk;
  sending.ackedAtMs = state.nowMs;
  sending.timeoutCount = 0;
  sending.nextChunk = Math.max(sending.nextChunk, nextChunk);
  sending.waitingSinceMs = sending.nextChunk > nextChunk ? state.nowMs : null;
}

/**
 * Handles a duplicate acknowledgement: the peer missed the next chunk but received a later one. Retransmits from the
 * missing chunk, once per gap.
 */
function handleRepeatedReply(state: RaftState, peer: NodeId, sending: SnapshotProgress): void {
  const { ackedChunks, nextChunk } = sending;
  if (nextChunk <= ackedChunks + 1 || sending.repeatedFrom === ackedChunks) return;
  sending.repeatedFrom = ackedChunks;
  sending.windowChunks = Math.ceil(sending.windowChunks / 2);
  sendAgainFrom(state, peer, sending, ackedChunks);
}
