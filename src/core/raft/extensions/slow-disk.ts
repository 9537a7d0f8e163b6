/**
 * Keeps elections and leadership working when a sync takes longer than an election timeout, which the dissertation
 * rules out (3.9). Nothing here applies until a node's caller reports a slow write with `Raft.diskWaited`.
 * README.md lists the rules under "Slow disks".
 *
 * The alternative is to lengthen the timeout after every failed election, but that would also delay the failover after
 * a partition or a split vote.
 */

import type { Message } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import { isHardStateDurable } from '../outbox.ts';
import { majority } from '../quorum.ts';
import { becomeFollower, startElectionTimer } from '../roles.ts';
import type { InflightWrite, Leadership, RaftState, Stall } from '../state.ts';
import type { NodeId } from '../types.ts';
import { expectedWriteMs, hungWriteMs } from './health.ts';
import { warnOfLateVotes } from './late-votes.ts';
import { pingVoters } from './ping.ts';
import { sendTimeoutNow, startTransfer } from './transfer.ts';

/** Pings start this many election timeouts before a leader would step down, because an idle voter skips the first. */
const pingTimeouts = 2;

/** The range of an election timeout is widened by at most this many times the duration of a slow vote. */
const spreadWritesMax = 2;

/** How often to report a write in flight. It is slow from the second report on, so one stall of the thread is not. */
export function diskWaitIntervalMs({ electionTimeoutMsMin }: RaftOptions): number {
  return electionTimeoutMsMin / 6;
}

/** True while this node cannot send anything, because a slow disk has yet to store its term or vote. */
export function isVoteDelayed(state: RaftState): boolean {
  const isSlow = expectedWriteMs(state) >= 2 * diskWaitIntervalMs(state.options);
  return isSlow && !isHardStateDurable(state);
}

/**
 * Returns the message to handle in place of `message`. A request to join another election would void a vote that is
 * still being written, so it gets none. The node votes in the term that it missed before it helps to end that term:
 * otherwise two slow disks could take turns, each ending the term that the other is about to decide.
 */
export function admitMessage(state: RaftState, message: Message): Message | null {
  const { currentTerm, missedRequest } = state;
  if (message.type === 'RequestVote' && message.term > currentTerm && isVoteDelayed(state)) {
    if (message.term > (missedRequest?.term ?? 0)) state.missedRequest = message;
    return null;
  }
  if (message.type !== 'PreVote') return message;
  if (isVoteDelayed(state)) return null;
  state.missedRequest = null;
  return missedRequest && missedRequest.term > currentTerm ? missedRequest : message;
}

/** Gives the election a full timeout once a delayed vote can leave, and tells the voters to expect late votes. */
export function resumeElection(state: RaftState): void {
  const { outbox, options, prng } = state;
  if (state.leaderId !== null || !isHardStateDurable(state)) return;
  // A PreVote that was granted early in the write would end the term that the vote is about to decide.
  outbox.push(...outbox.splice(0).filter(({ message }) => message.type !== 'PreVoteReply'));
  state.delayedVoteCount += 1;
  const { electionTimeoutMsMin: min, electionTimeoutMsMax: max } = options;
  startElectionTimer(state, prng.between(min, max + spreadMs(state)));
  warnOfLateVotes(state);
}

/**
 * Timeouts must differ by more than a vote takes (3.9), or else slow nodes can split the vote again and again. The spread
 * grows with each delayed vote, so that a disk that hung only once does not hold up the next election for long.
 */
function spreadMs({ delayedVoteCount, durable: { lastWaitedMs }, options }: RaftState): number {
  const stepMs = Math.min(lastWaitedMs, hungWriteMs(options));
  return Math.min(delayedVoteCount * stepMs, spreadWritesMax * lastWaitedMs);
}

/**
 * Makes a leader give up its leadership when its write hangs. It transfers leadership (3.10) if it knows that its peers
 * can go on without it, because then no client loses a write. Otherwise it steps down once it commits nothing.
 */
export function maybeLeaveHungDisk(state: RaftState, writing: InflightWrite): void {
  const { leadership, nowMs, options } = state;
  if (!leadership || leadership.transfer) return;
  const isDue = nowMs >= leadership.peerDisks.dueMs;
  if (isDue) timePeerDisks(state, leadership);
  const targets = quickVoters(state, leadership);
  // This node could not store a vote, so the others must be a majority without it.
  if (targets.length < majority(state.configuration.voters.length)) {
    maybeStepDown(state, leadership, writing);
  } else if (isDue && writing.waitedMs >= hungWriteMs(options)) {
    // A transfer refuses writes, so one that fails is not repeated soon.
    leadership.peerDisks.dueMs = nowMs + hungWriteMs(options);
    startTransfer(state, state.prng.pick(targets), { type: 'diskHung' });
  }
}

/** Notes which peers have stored the entries that were new an election timeout ago. */
function timePeerDisks({ log, nowMs, options }: RaftState, { peerDisks, progress }: Leadership) {
  if (peerDisks.isIndexNew) {
    peerDisks.quick = [...progress.values()].filter((peer) => peer.matchIndex >= peerDisks.index);
  }
  peerDisks.isIndexNew = log.lastIndex > peerDisks.index;
  peerDisks.index = log.lastIndex;
  peerDisks.dueMs = nowMs + options.electionTimeoutMsMax;
}

/** Returns the voters that are in contact and store entries quickly. Among slower ones, leadership would go in circles. */
function quickVoters(state: RaftState, { peerDisks, progress }: Leadership): NodeId[] {
  const { configuration, nowMs, options } = state;
  // Peers prove nothing by holding entries that this disk has stored too.
  if (state.commitIndex <= state.durable.lastIndex) return [];
  return configuration.voters.filter((voter) => {
    const peer = peerDisks.quick.find((quick) => quick === progress.get(voter));
    return peer !== undefined && nowMs - peer.contactAtMs < options.electionTimeoutMsMax;
  });
}

/**
 * Steps down when this leader has committed nothing for as long as a write takes to hang. Its heartbeats would otherwise
 * keep a healthy majority, which it may reach only in part, from electing another leader.
 *
 * It stays while the other voters could not replace it. It can still serve reads then, and among equally slow disks each
 * leader would step down in turn.
 */
function maybeStepDown(state: RaftState, leadership: Leadership, writing: InflightWrite): void {
  const { commitIndex, configuration, log, nowMs, options } = state;
  if (writing.stall?.commitIndex !== commitIndex) {
    const sinceMs = writing.waitedMs - diskWaitIntervalMs(options);
    writing.stall = { commitIndex, sinceMs, pingDueMs: nowMs, pingRepliedAtMs: new Map() };
  }
  const { stall } = writing;
  const leftMs = stall.sinceMs + hungWriteMs(options) - writing.waitedMs;
  const isPingDue =
    leftMs <= pingTimeouts * options.electionTimeoutMsMax && nowMs >= stall.pingDueMs;
  if (isPingDue) {
    stall.pingDueMs = nowMs + options.electionTimeoutMsMax;
    pingVoters(state);
  }
  if (leftMs > 0) return;
  const working = votersThatAnswered(state, stall);
  if (working.length < majority(configuration.voters.length)) return;
  // TimeoutNow gives a working voter a head start. Otherwise this node might finish its write, and be elected again.
  const target = working.find((id) => leadership.progress.get(id)?.matchIndex === log.lastIndex);
  if (target) sendTimeoutNow(state, target);
  becomeFollower(state, state.currentTerm, null, { type: 'diskHung' });
}

function votersThatAnswered({ configuration, nowMs, options }: RaftState, stall: Stall): NodeId[] {
  return configuration.voters.filter(
    (voter) => nowMs - (stall.pingRepliedAtMs.get(voter) ?? -Infinity) < hungWriteMs(options),
  );
}
