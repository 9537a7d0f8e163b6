/**
 * Which members this node considers down, and which one it last knew as the leader. Only what clients are told
 * depends on it (topology.ts); Raft does not.
 *
 * It sends nothing. A leader goes by the replies to its heartbeats. Followers exchange no Raft messages, so they go by
 * the digests that all members send each other twice a second (node/runtime/state-comparison.ts).
 * Reasons: docs/internals/design.md#health-of-members
 */

import type { ClusterClock, NodeSettings } from '../../../core/control/index.js';
import { isMember, type NodeId, peersOf, type RaftState } from '../../../core/raft/index.js';
import type { PeerMessage } from '../../transport/index.js';

/** How often `check` must be called, in real time. */
export const healthCheckIntervalMs = 100;
/** How much longer than an election timeout a member may be silent: the time of three digests. */
const silenceGraceMs = 1500;

/** A peer that sends anything else, such as PreVote, may not hear its leader. */
const answersToLeader: ReadonlySet<PeerMessage['type']> = new Set([
  'AppendEntriesReply',
  'InstallSnapshotReply',
  'LongTurn',
]);

interface PeerHealth {
  /** The silence that checks have counted. It is negative during a long turn that the peer announced. */
  silentMs: number;
  heardAtMs: number;
  /** True from the end of its connection until the next check, so that its last messages do not revive it. */
  isLost: boolean;
  wasLinked: boolean;
}

type Timeouts = Pick<NodeSettings, 'electionTimeoutMsMin' | 'electionTimeoutMsMax'>;

export class MemberHealth {
  /** How long a member may be silent before it is down, in virtual time. */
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

  /** True when this node has known no leader for longer than a transfer takes. */
  get isLeaderOverdue(): boolean {
    return this.#raft.leaderId === null && this.#leaderlessMs >= this.#electionTimeoutMsMin;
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
   * Must be called after each turn. Returns true when the leader has changed. A leader that Raft has given up on is
   * down from then on, or clients would be offered it as a replica of its successor.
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
   * Counts the time since the last check as silence, but at most one interval of it. So neither a stall of this
   * node nor a step of the clock makes others look down, and nobody falls silent while time is stopped.
   * @param isLinkedToOlder True for a connected peer that is too old to send digests. A follower trusts the connection.
   */
  check(isLinkedToOlder: (peer: NodeId) => boolean): void {
    const { nowMs } = this.#clock;
    const passedMs = Math.min(nowMs - this.#checkedAtMs, healthCheckIntervalMs);
    this.#checkedAtMs = nowMs;
    const { configuration, id: self, leaderId, leadership } = this.#raft;
    if (leaderId === null) this.#leaderlessMs += passedMs;
    for (const id of this.#peers.keys()) if (!isMember(configuration, id)) this.#peers.delete(id);
    for (const id of peersOf(configuration, self)) {
      const peer = this.#peerOf(id);
      const hasLink = isLinkedToOlder(id);
      if (leadership || !hasLink) peer.silentMs += passedMs;
      else if (!peer.wasLinked) peer.silentMs = 0;
      peer.wasLinked = hasLink && !peer.isLost;
      peer.isLost = false;
    }
  }

  /** A member is presumed up at first, so that a cluster that starts announces no failures. */
  #peerOf(id: NodeId): PeerHealth {
    let peer = this.#peers.get(id);
    if (!peer) {
      peer = { silentMs: 0, heardAtMs: this.#clock.nowMs, isLost: false, wasLinked: false };
      this.#peers.set(id, peer);
    }
    return peer;
  }
}
