/**
 * Consensus as one class: the public methods, the timers, and the dispatch of messages. The rules
 * themselves are in the files that this one calls.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, type ByteString, unreachable } from '../base/index.ts';
import { createState } from './create-state.ts';
import {
  checkQuorum,
  handleElectionTimeout,
  handlePeerLost,
  handlePreVote,
  handlePreVoteReply,
  handleRequestVote,
  handleRequestVoteReply,
  handleTimeoutNow,
  maybeFinishCampaign,
  protectLiveLeader,
  quorumDeadlineMs,
} from './election.ts';
import { startDiskTest } from './extensions/disk-test.ts';
import { maybeAnnounceFirstCommit } from './extensions/first-commit.ts';
import {
  handleLateVoteWarning,
  isLateVoteWarning,
  recordTermVote,
} from './extensions/late-votes.ts';
import { handleLongTurn, maybeSendLongTurn } from './extensions/long-turn.ts';
import {
  type MembershipChange,
  maybeFinishChange,
  type ProposeChangeResult,
  proposeAddresses,
  proposeChange,
  proposeStoreIds,
} from './extensions/membership.ts';
import { handlePing, handlePingReply } from './extensions/ping.ts';
import {
  handleReadIndex,
  handleReadIndexReply,
  maybeSendHeartbeats,
  maybeStartReadRound,
  requestRead,
  startRound,
  voidLease,
} from './extensions/read-index.ts';
import {
  admitMessage,
  isVoteDelayed,
  maybeLeaveHungDisk,
  resumeElection,
} from './extensions/slow-disk.ts';
import { checkTransfer, maybeSendTimeoutNow, startTransfer } from './extensions/transfer.ts';
import { checkInvariants } from './invariants.ts';
import type { LeadershipProof, Message } from './messages.ts';
import type { RaftOptions } from './options.ts';
import { drainReady, hasOutput, type Ready, recordPersisted } from './ready.ts';
import type { FollowerReason } from './reasons.ts';
import {
  appendToOwnLog,
  handleAppendEntries,
  handleAppendEntriesReply,
  hasMoreToSend,
  maybeAdvanceCommitIndex,
  maybeSendAppendEntriesReply,
  mayReplicate,
  owesReply,
  replicate,
} from './replication.ts';
import { becomeFollower } from './roles.ts';
import { maybeEvictEntries } from './snapshots/log-eviction.ts';
import {
  beginSnapshot,
  dropSnapshot,
  maySnapshot,
  needsSnapshot,
  stageChunk,
  wantsChunk,
} from './snapshots/snapshot.ts';
import { handleInstallSnapshot } from './snapshots/snapshot-receiving.ts';
import { handleInstallSnapshotReply, sendChunk } from './snapshots/snapshot-sending.ts';
import type { ChunkRequest, RaftState } from './state.ts';
import type {
  AddressesById,
  DurableState,
  LogBase,
  LogIndex,
  NodeId,
  SnapshotChunk,
  StoreIdsById,
} from './types.ts';

/**
 * Raft as a pure state machine. Its methods take inputs, and `drainReady`, called after each batch of inputs,
 * returns the work to do. Time, randomness and the contents of the disk are passed in. Times are virtual
 * milliseconds.
 *
 * Methods throw LETO_ASSERTION when they detect an impossible state. The instance is unusable afterwards.
 */
export class Raft {
  readonly #state: RaftState;

  constructor(options: RaftOptions, durable: DurableState, nowMs: number) {
    this.#state = createState(options, durable, nowMs);
  }

  /** The live state, for observers. Do not modify it. */
  get state(): Readonly<RaftState> {
    return this.#state;
  }

  /**
   * Sets the current time, which must not go back. It runs no timer.
   * @throws {LetoError} LETO_ASSERTION when it went back
   * @example raft.setClock(performance.now());
   */
  setClock(nowMs: number): void {
    assert(nowMs >= this.#state.nowMs, 'the clock went back', nowMs, this.#state.nowMs);
    this.#state.nowMs = nowMs;
  }

  /**
   * Invalidates this leader's lease after a pause or a change of clock speed, because its clock no longer shows how
   * long the followers' election timers have run (6.4.1).
   * @example raft.timeDisturbed(); // the process was stopped for a while
   */
  timeDisturbed(): void {
    voidLease(this.#state);
  }

  /**
   * Runs the timers that are due.
   * @example if (raft.nextDeadlineMs <= nowMs) raft.tick();
   */
  tick(): void {
    const state = this.#state;
    if (state.leadership) {
      maybeSendHeartbeats(state);
      checkTransfer(state);
      checkQuorum(state);
    } else if (state.nowMs >= state.electionDeadlineMs) {
      const timeoutMs = Math.round(state.electionTimeoutMs);
      handleElectionTimeout(state, { type: 'electionTimeout', timeoutMs });
    }
  }

  /** The time at which `tick` is needed next, unless another input comes first. */
  get nextDeadlineMs(): number {
    const { leadership, electionDeadlineMs } = this.#state;
    if (!leadership) return electionDeadlineMs;
    const transferMs = leadership.transfer?.deadlineMs ?? Number.POSITIVE_INFINITY;
    return Math.min(leadership.heartbeatDeadlineMs, transferMs, quorumDeadlineMs(this.#state));
  }

  /**
   * Fires the election timer early, on demand. A leader has no such timer. The effect is that of a
   * clock that runs fast, so a lease that another node holds is no longer safe (6.4.1).
   * @example raft.forceElectionTimeout();
   */
  forceElectionTimeout(): void {
    const state = this.#state;
    if (state.leadership) return;
    state.leaderHeardAtMs = Number.NEGATIVE_INFINITY;
    handleElectionTimeout(state, { type: 'timerForced' });
  }

  /**
   * Handles one message from a peer.
   * @throws {LetoError} LETO_ASSERTION when it is for another node, or shows that two nodes lead one term
   * @example raft.step(message);
   */
  step(message: Message): void {
    const state = this.#state;
    assert(message.to === state.id, 'a message for another node', message.to);
    const admitted = admitMessage(state, message);
    if (!admitted) return;
    if (admitted.term > state.currentTerm && !handleHigherTerm(state, admitted)) return;
    dispatch(state, admitted);
  }

  /**
   * Postpones the committed entries after `index`, which the latest `drainReady` returned but the caller has no time to
   * apply now. The next `drainReady` returns them again.
   * @throws {LetoError} LETO_ASSERTION when the entry at `index` has not been returned yet
   * @example raft.postponeAfter(entry.index);
   */
  postponeAfter(index: LogIndex): void {
    assert(index <= this.#state.lastApplied, 'an entry was not given yet', index);
    this.#state.lastApplied = index;
  }

  /** True when the uncommitted entries or the in-memory log have reached their size limit. */
  get isOverloaded(): boolean {
    const { leadership, options, log } = this.#state;
    if (log.bytes >= options.logBytesMax) return true;
    return (leadership?.uncommittedBytes ?? 0) >= options.uncommittedBytesMax;
  }

  /** The target of the leadership transfer in progress, or null. No command may be proposed during a transfer. */
  get transferTarget(): NodeId | null {
    return this.#state.leadership?.transfer?.target ?? null;
  }

  /**
   * Appends a command to this leader's log. It is committed later, or lost with the leadership.
   * @throws {LetoError} LETO_ASSERTION when this node does not lead
   * @example if (raft.state.leadership && !raft.isOverloaded) raft.propose(JSON.stringify(command));
   */
  propose(data: ByteString): LogIndex {
    return appendToOwnLog(this.#state, 'command', data);
  }

  /**
   * Sets the cluster clock (log time, in ms) that this leader's next AppendEntries carry. Ignored on a non-leader.
   * @example raft.setLogTime(nowMs);
   */
  setLogTime(logTimeMs: number): void {
    const { leadership } = this.#state;
    if (leadership) leadership.logTimeMs = logTimeMs;
  }

  /**
   * Asks which log index must be applied before a linearizable read (6.4). A later `Ready.readResults` has the answer.
   * @example raft.requestRead(1, 'round');
   */
  requestRead(readId: number, proof: LeadershipProof): void {
    requestRead(this.#state, readId, proof);
  }

  /** @internal Starts a round of heartbeats now, which may test all disks, and returns its number. Only for a leader. */
  startRound({ testsDisks = false } = {}): number {
    const state = this.#state;
    const round = startRound(state);
    if (testsDisks && state.leadership) startDiskTest(state, state.leadership);
    return round;
  }

  /**
   * Proposes to add, promote or remove one server (4.1). The change is complete when its entry is committed.
   * @example raft.proposeChange({ type: 'remove', id: nodeId('n3') });
   */
  proposeChange(change: MembershipChange): ProposeChangeResult {
    return proposeChange(this.#state, change);
  }

  /**
   * Proposes a configuration entry that updates the addresses of the given members.
   * @example raft.proposeAddresses({ n2: '10.0.0.2:15379' });
   */
  proposeAddresses(moved: AddressesById): ProposeChangeResult {
    return proposeAddresses(this.#state, moved);
  }

  /** @internal Proposes a configuration entry that records the store ids of the given members. */
  proposeStoreIds(storeIds: StoreIdsById): ProposeChangeResult {
    return proposeStoreIds(this.#state, storeIds);
  }

  /**
   * Starts transferring leadership to `target` (3.10). Returns false when this is not possible.
   * @example const hasBegun = raft.transferLeadership(nodeId('n2'));
   */
  transferLeadership(target: NodeId): boolean {
    return startTransfer(this.#state, target);
  }

  /** True when this node may begin a snapshot of its own state now. */
  get maySnapshot(): boolean {
    return maySnapshot(this.#state);
  }

  /** True when a peer can only make progress with a snapshot that is newer than the current one. */
  get needsSnapshot(): boolean {
    return needsSnapshot(this.#state);
  }

  /**
   * Begins a snapshot of all that is applied (chapter 5). The caller must call `stageChunk`
   * whenever `wantsChunk` is true, until the last chunk.
   * @throws {LetoError} LETO_ASSERTION while another one is being written
   * @example const covered = raft.maySnapshot ? raft.beginSnapshot() : null;
   */
  beginSnapshot(): LogBase {
    return beginSnapshot(this.#state);
  }

  /** True when the next chunk of this node's own snapshot may be staged. */
  get wantsChunk(): boolean {
    return wantsChunk(this.#state);
  }

  /**
   * Hands over the next chunk of this node's own snapshot, to be written to its disk.
   * @throws {LetoError} LETO_ASSERTION when `wantsChunk` is false
   * @example if (raft.wantsChunk) raft.stageChunk(JSON.stringify(command), true);
   */
  stageChunk(data: ByteString, isLast: boolean): void {
    stageChunk(this.#state, data, isLast);
  }

  /**
   * Reports that a backup is reading the current snapshot. This delays replacing it with a newer local snapshot, but
   * not with one from the leader.
   * @example raft.snapshotRead();
   */
  snapshotRead(): void {
    this.#state.snapshotReadAtMs = this.#state.nowMs;
  }

  /**
   * Removes and returns the snapshot chunks received from the leader, in order. Chunk number 0 begins a new snapshot.
   * @example const texts = raft.takeReceivedChunks().map(({ data }) => data);
   */
  takeReceivedChunks(): readonly SnapshotChunk[] {
    const { receivedChunks: received } = this.#state;
    return received.length === 0 ? received : received.splice(0);
  }

  /**
   * Returns true once after a leader's snapshot was installed. The caller must then restore its state machine from it.
   * @example const mustRestore = raft.takeHasInstalledSnapshot();
   */
  takeHasInstalledSnapshot(): boolean {
    const { hasInstalledSnapshot } = this.#state;
    this.#state.hasInstalledSnapshot = false;
    return hasInstalledSnapshot;
  }

  /**
   * Sends a peer the snapshot chunk that `Ready.chunkRequests` asked for. Pass null if that snapshot was replaced.
   * @example for (const request of ready.chunkRequests) raft.sendChunk(request, disk.chunkOf(request));
   */
  sendChunk({ peer, snapshotIndex }: ChunkRequest, chunk: SnapshotChunk | null): void {
    sendChunk(this.#state, peer, snapshotIndex, chunk);
  }

  /**
   * Confirms that the write of the last `Ready.persist` is synced.
   * @throws {LetoError} LETO_ASSERTION when no write is in progress
   * @example if (ready.persist) {
   *   disk.write(ready.persist);
   *   raft.persisted();
   * }
   */
  persisted(): void {
    const wasVoteDelayed = isVoteDelayed(this.#state);
    recordPersisted(this.#state);
    if (wasVoteDelayed) resumeElection(this.#state);
    maybeFinishCampaign(this.#state);
    maybeAdvanceCommitIndex(this.#state);
  }

  /**
   * Reports that the disk has dropped the optional snapshot of the write in flight. Call `persisted` afterwards.
   * @example raft.snapshotDropped();
   */
  snapshotDropped(): void {
    dropSnapshot(this.#state);
  }

  /**
   * Reports that the write in flight has taken another `ms`. Call it six times per minimum election timeout while a
   * write lasts. Raft does not go by its clock, which cannot tell a slow disk from a paused process.
   * @example raft.diskWaited(50);
   */
  diskWaited(ms: number): void {
    const { writing } = this.#state.durable;
    if (!writing) return;
    writing.waitedMs += ms;
    maybeLeaveHungDisk(this.#state, writing);
  }

  /**
   * Reports that the connection to `peer` broke. When a process dies its connections close immediately,
   * so with `fastFailover` the followers of a dead leader need not wait for an election timeout.
   * @example raft.peerLost(nodeId('n2'));
   */
  peerLost(peer: NodeId): void {
    handlePeerLost(this.#state, peer);
  }

  /**
   * Announces that this node will be unresponsive for up to `forMs`, so that its peers extend their timeouts. Start the
   * slow work only after sending the messages of the next `drainReady`.
   * @example raft.announceLongTurn(1200); // a command will look at a million elements
   */
  announceLongTurn(forMs: number): void {
    this.#state.announcedMs += forMs;
  }

  /** True when this leader has more entries ready to send, so `drainReady` should be called again soon. */
  get hasMoreToSend(): boolean {
    return hasMoreToSend(this.#state);
  }

  /** @internal If this is false, `drainReady` would return nothing, as after a reply that the majority did not need. */
  get hasReady(): boolean {
    const state = this.#state;
    if (hasOutput(state) || state.announcedMs > 0) return true;
    const { leadership, following, log } = state;
    if (!leadership) return following !== null && owesReply(state, following);
    return (
      leadership.rounds.waitingReads.length > 0 ||
      leadership.transfer !== null ||
      leadership.settledConfigurationIndex !== log.configurationIndex ||
      mayReplicate(state, leadership)
    );
  }

  /**
   * Returns what to persist, send and apply, after starting any work that is due, such as replication. Call it after
   * each batch of inputs, and carry out all of it; nothing is returned twice.
   * @throws {LetoError} LETO_ASSERTION when a Raft invariant is violated
   * @example const { persist, messages, committed } = raft.drainReady();
   */
  drainReady(): Ready {
    const state = this.#state;
    maybeEvictEntries(state);
    maybeFinishChange(state);
    if (state.leadership) {
      maybeStartReadRound(state);
      maybeSendTimeoutNow(state);
      replicate(state);
    }
    maybeSendAppendEntriesReply(state);
    maybeSendLongTurn(state);
    const ready = drainReady(state);
    checkInvariants(state);
    return ready;
  }
}

/**
 * Adopts a higher term (3.3), with three exceptions. The term of a PreVote and of a granted PreVoteReply has not
 * begun yet (9.6). A ping must not disturb the nodes that it passes. And while a leader is alive, only some messages may
 * raise the term (4.2.3).
 * @returns False when the message must be ignored.
 */
function handleHigherTerm(state: RaftState, message: Message): boolean {
  if (message.type === 'PreVote') return true;
  if (message.type === 'PreVoteReply' && message.voteGranted) return true;
  if (message.type === 'Ping' || message.type === 'PingReply') return true;
  const isFromLeader = message.type === 'AppendEntries' || message.type === 'InstallSnapshot';
  if (!isFromLeader && protectLiveLeader(state, message)) return false;
  const leaderId = isFromLeader ? message.from : null;
  becomeFollower(state, message.term, leaderId, reasonForTerm(state, message));
  return true;
}

/** Returns why a higher term was adopted. A leadership transfer (3.10) is reported as such, not as being deposed. */
function reasonForTerm({ leadership }: RaftState, message: Message): FollowerReason {
  const { from, term } = message;
  const isHandedOver = leadership && message.type === 'RequestVote' && message.isTransfer;
  return isHandedOver ? { type: 'transferred', to: from } : { type: 'higherTerm', term, from };
}

/** Calls the handler of a message. Messages of an older term get here too; each handler checks. */
function dispatch(state: RaftState, message: Message): void {
  switch (message.type) {
    case 'PreVote':
      handlePreVote(state, message);
      break;
    case 'PreVoteReply':
      handlePreVoteReply(state, message);
      break;
    case 'RequestVote':
      handleRequestVote(state, message);
      break;
    case 'RequestVoteReply':
      recordTermVote(state, message);
      handleRequestVoteReply(state, message);
      break;
    case 'AppendEntries':
      handleAppendEntries(state, message);
      break;
    case 'AppendEntriesReply':
      handleAppendEntriesReply(state, message);
      maybeAnnounceFirstCommit(state);
      break;
    case 'ReadIndex':
      handleReadIndex(state, message);
      break;
    case 'ReadIndexReply':
      handleReadIndexReply(state, message);
      break;
    case 'InstallSnapshot':
      handleInstallSnapshot(state, message);
      break;
    case 'InstallSnapshotReply':
      handleInstallSnapshotReply(state, message);
      break;
    case 'TimeoutNow':
      handleTimeoutNow(state, message);
      break;
    case 'Ping':
      handlePing(state, message);
      break;
    case 'PingReply':
      handlePingReply(state, message);
      break;
    case 'LongTurn':
      if (isLateVoteWarning(message)) {
        handleLateVoteWarning(state);
        maybeFinishCampaign(state);
      } else handleLongTurn(state, message);
      break;
    default:
      unreachable(message);
  }
}
