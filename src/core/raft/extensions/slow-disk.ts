/**
 * Keeps elections and leadership working when a sync takes longer than an election timeout, which the dissertation
 * rules out (3.9). Nothing here applies until a node's caller reports a slow write with `Raft.diskWaited`.
 * README.md lists the rules under "Slow disks".
 */

import type { Message } from '../messages.js';
import type { RaftOptions } from '../options.js';
import { isHardStateDurable, send } from '../outbox.js';
import { majority } from '../quorum.js';
import { resetElectionTimer } from '../roles.js';
import type { RaftState } from '../state.js';
import { expectedWriteMs, isDiskBlockingCommits } from './health.js';
import { startTransfer } from './transfer.js';

/** A write hangs after this many maximum election timeouts. Until then, the others usually commit without it (10.2.1). */
const hungTimeouts = 10;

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
  const { id: from, currentTerm: term, outbox } = state;
  if (state.leaderId !== null || !isHardStateDurable(state)) return;
  // A PreVote that was granted early in the write would end the term that the vote is about to decide.
  outbox.push(...outbox.splice(0).filter(({ message }) => message.type !== 'PreVoteReply'));
  resetElectionTimer(state);
  state.expectsLateVotes = true;
  for (const to of state.configuration.voters) {
    // Older releases can decode a LongTurn, and one of 0 ms asks nothing of them.
    if (to !== from) send(state, { type: 'LongTurn', from, to, term, forMs: 0 });
  }
}

/**
 * Transfers leadership when this leader's write hangs (3.10). It could not store a vote, so its peers must be a majority
 * without it. They must also have stored its latest entries within an election timeout, or else leadership would
 * circle among slow disks. If others wait for a snapshot from this disk, one such peer is enough.
 */
export function maybeLeaveHungDisk(state: RaftState, waitedMs: number): void {
  const { leadership, nowMs, options, log, configuration, durable } = state;
  if (!leadership || leadership.transfer || nowMs < leadership.peerDisks.dueMs) return;
  const { peerDisks, progress } = leadership;
  if (peerDisks.isIndexNew) {
    peerDisks.quick = [...progress.values()].filter((peer) => peer.matchIndex >= peerDisks.index);
  }
  peerDisks.isIndexNew = log.lastIndex > peerDisks.index;
  peerDisks.index = log.lastIndex;
  peerDisks.dueMs = nowMs + options.electionTimeoutMsMax;
  const hungMs = hungTimeouts * options.electionTimeoutMsMax;
  if (waitedMs < hungMs) return;
  const isBlocking = isDiskBlockingCommits(state);
  const targets = configuration.voters.filter((voter) => {
    const peer = peerDisks.quick.find((quick) => quick === progress.get(voter));
    if (!peer || nowMs - peer.contactAtMs >= options.electionTimeoutMsMax) return false;
    // Peers prove nothing by holding entries that this disk has stored too.
    return (isBlocking ? peer.matchIndex : state.commitIndex) > durable.lastIndex;
  });
  if (targets.length < (isBlocking ? 1 : majority(configuration.voters.length))) return;
  // A transfer refuses writes, so one that fails is not repeated soon.
  peerDisks.dueMs = nowMs + hungMs;
  startTransfer(state, state.prng.pick(targets), { type: 'diskHung' });
}
