/**
 * Tracks which members appear to be down, and the last known leader. This affects only the topology reported to clients
 * (topology.ts), not Raft.
 *
 * It sends nothing. A leader relies on heartbeat replies. Followers exchange no Raft messages, so they rely on the
 * state digests that all members send each other twice a second (node/runtime/state-comparison.ts).
 *
 * Raft has its own definition of a healthy member. A follower cannot use that definition to answer a client, because
 * only the leader knows the health of the other members.
 */

import type { ClusterClock, NodeSettings } from '../../../core/control/index.ts';
import { isMember, type NodeId, peersOf, type RaftState } from '../../../core/raft/index.ts';
import type { PeerMessage } from '../../transport/index.ts';

/** How often `check` must be called, in real time. The idle interval is enough while `isSettled`. */
export const healthCheckIntervalMs = { busy: 100, idle: 1000 } as const;
/** Members send a message every 500 ms. One that is silent for an election timeout plus this long counts as down. */
const silenceGraceMs = 1500;

/** The message types that prove that a peer can hear the leader. A PreVote, for example, does not prove that. */
const answersToLeader: ReadonlySet<PeerMessage['type']> = new Set([
  'AppendEntriesReply',
  'InstallSnapshotReply',
  'LongTurn',
]);

interface PeerHealth {
  /** How long the peer has been silent. Negative while it runs a slow command that it announced in advance. */
  silentMs: number;
  heardAtMs: number;
  /** True from a disconnect until the next health check. Meanwhile, late messages do not count as signs of life. */
  isLost: boolean;
}

type Timeouts = Pick<NodeSettings, 'electionTimeoutMsMin' | 'electionTimeoutMsMax'>;

export class MemberHealth {
  /** How long a member may be silent before it counts as down, on the cluster's clock, which can be slowed. */
  readonly downAfterMs: number;
  readonly #raft: Readonly<RaftState>;
  readonly #clock: Pick<ClusterClock, 'nowMs'>;
  readonly #electionTimeoutMsMin: number;
  readonly #peers = new Map<NodeId, PeerHealth>();
  #checkedAtMs: number;
  #leaderId: NodeId | null = null;
  #lastLeaderId: NodeId | null = null;
  #leaderlessMs = 0;

  constructor(raft: Readonly<RaftState>, clock: Pick<ClusterClock, 'nowMs'>, timeouts: Timeouts) {
    this.#raft = raft;
    this.#clock = clock;
    this.#checkedAtMs = clock.nowMs;
    this.#electionTimeoutMsMin = timeouts.electionTimeoutMsMin;
    this.downAfterMs = timeouts.electionTimeoutMsMax + silenceGraceMs;
  }

  /** The leader, or the last one while there is none. Null until this node has known one. */
  get lastLeaderId(): NodeId | null {
    return this.#raft.leaderId ?? this.#lastLeaderId;
  }

  /** True when this node has been without a leader for longer than a leadership transfer takes. */
  get isLeaderOverdue(): boolean {
    return this.#raft.leaderId === null && this.#leaderlessMs >= this.#electionTimeoutMsMin;
  }

  /** True when there is a leader, and no member can have been silent for too long within the idle interval. */
  get isSettled(): boolean {
    for (const { silentMs } of this.#peers.values())
      if (silentMs + healthCheckIntervalMs.idle >= this.downAfterMs) return false;
    return this.#raft.leaderId !== null;
  }

  isDown(id: NodeId): boolean {
    return this.silentMs(id) >= this.downAfterMs;
  }

  silentMs(id: NodeId): number {
    return Math.max(0, this.#peers.get(id)?.silentMs ?? 0);
  }

  /** Must be called for each message from a peer. */
  heard(message: PeerMessage): void {
    if (this.#raft.leadership && !answersToLeader.has(message.type)) return;
    const peer = this.#peerOf(message.from);
    if (peer.isLost) return;
    peer.heardAtMs = this.#clock.nowMs;
    peer.silentMs = message.type === 'LongTurn' ? -message.forMs : 0;
  }

  /** Must be called when the connection to a peer has ended. */
  lost(id: NodeId): void {
    Object.assign(this.#peerOf(id), { isLost: true, silentMs: this.downAfterMs });
  }

  /**
   * Call when the leader may have changed. Returns true if it has. A previous leader that timed out is
   * marked down immediately, so that it is not listed to clients as a healthy replica.
   */
  followLeader(): boolean {
    const [before, { leaderId, id }] = [this.#leaderId, this.#raft];
    if (leaderId === before) return false;
    this.#leaderId = leaderId;
    this.#lastLeaderId = leaderId ?? before;
    this.#leaderlessMs = 0;
    if (before === null || before === id) return true;
    const peer = this.#peerOf(before);
    const hasTimedOut = this.#clock.nowMs - peer.heardAtMs >= this.#electionTimeoutMsMin;
    if (hasTimedOut) peer.silentMs = this.downAfterMs;
    return true;
  }

  /**
   * Updates how long each peer has been silent. Each call adds at most `healthCheckIntervalMs`, so that a local stall
   * or a clock jump does not make peers look down. Nothing is added while virtual time is stopped.
   */
  check(): void {
    const { nowMs } = this.#clock;
    const { busy, idle } = healthCheckIntervalMs;
    const passedMs = Math.min(nowMs - this.#checkedAtMs, this.isSettled ? idle : busy);
    this.#checkedAtMs = nowMs;
    const { configuration, id: self, leaderId } = this.#raft;
    if (leaderId === null) this.#leaderlessMs += passedMs;
    for (const id of this.#peers.keys()) if (!isMember(configuration, id)) this.#peers.delete(id);
    for (const id of peersOf(configuration, self)) {
      const peer = this.#peerOf(id);
      peer.silentMs += Math.min(passedMs, Math.max(busy, nowMs - peer.heardAtMs));
      peer.isLost = false;
    }
  }

  /** A new peer starts out as up, so that no failures are announced while the cluster boots. */
  #peerOf(id: NodeId): PeerHealth {
    return this.#peers.getOrInsertComputed(id, () => ({
      silentMs: 0,
      heardAtMs: this.#clock.nowMs,
      isLost: false,
    }));
  }
}
