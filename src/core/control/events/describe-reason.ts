/**
 * Puts the reasons for Raft's decisions into words: the rule that applied and the facts it was applied to.
 * describe-event.ts combines each reason with a description of the event.
 */

import { joinNames, unreachable } from '../../base/index.ts';
import type {
  CampaignReason,
  ConflictReason,
  FollowerReason,
  LogEnds,
  VoteRefusal,
  VoteTally,
} from '../../raft/index.ts';
import type { EventReason, UncertainReason } from './events.ts';

/** Says why `node` campaigns. */
export function campaignText(node: string, reason: CampaignReason): string {
  switch (reason.type) {
    case 'electionTimeout':
      return reason.timeoutMs === 0
        ? 'the cluster is new, so there is no leader to wait for'
        : `it heard no leader for ${reason.timeoutMs} ms`;
    case 'timerForced':
      return 'its election timer was made to expire';
    case 'preVotesGranted': {
      const others = reason.granted.filter((id) => id !== node);
      return others.length === 0
        ? 'it is the only voter'
        : `${joinNames(others)} would vote for it`;
    }
    case 'askedByLeader':
      return `${reason.leader} hands its leadership over`;
    default:
      return unreachable(reason);
  }
}

/** Lists the nodes that voted for the winner of an election. */
export function victoryText({ granted, refused, silent }: VoteTally): string {
  const voters = granted.length + refused.length + silent.length;
  return `${joinNames(granted)} voted for it, ${granted.length} of ${voters}`;
}

export function defeatText({ granted, refused, silent, needed }: VoteTally): string {
  const voters = granted.length + refused.length + silent.length;
  const refusals = refused.length === 0 ? [] : [`${joinNames(refused)} refused`];
  // `silent` includes voters that replied in another term, because such replies do not count in this election.
  const silence = silent.length === 0 ? [] : [`no vote came from ${joinNames(silent)}`];
  const others = [...refusals, ...silence].join(', ');
  const votes = granted.length === 1 ? '1 vote' : `${granted.length} votes`;
  return `it got ${votes} of ${voters} and needs ${needed} (${others})`;
}

/** Says why a leader steps down, or why a node follows nobody. */
export function followerText(reason: FollowerReason): string {
  switch (reason.type) {
    case 'higherTerm':
      return `${reason.from} is in the higher term ${reason.term}`;
    case 'noMajority':
      return `it heard no majority for ${reason.silentMs} ms, so another node may lead`;
    case 'diskHung':
      return 'its disk hangs, and it commits nothing';
    case 'removed':
      return 'it is no longer a member';
    case 'transferred':
      return `it handed over to ${reason.to}`;
    case 'leaderHeard':
      return `${reason.leader} leads`;
    case 'electionLost':
      return 'too many voters refused it';
    case 'connectionLost':
      return `its connection to ${reason.leader} broke`;
    default:
      return unreachable(reason);
  }
}

/** Says why `candidate` gets no vote from `node`. */
export function refusalText(node: string, candidate: string, reason: VoteRefusal): string {
  switch (reason.type) {
    case 'staleTerm':
      return `it is in term ${reason.currentTerm} already`;
    case 'votedAlready': {
      const other = reason.votedFor === node ? 'itself' : reason.votedFor;
      return `it voted for ${other}, and has one vote per term`;
    }
    case 'leaderAlive':
      return liveLeaderText(node, reason);
    case 'logBehind':
      return logEndsText(candidate, reason);
    default:
      return unreachable(reason);
  }
}

function liveLeaderText(
  node: string,
  { leader, heardMsAgo, protectedMs }: Extract<VoteRefusal, { readonly type: 'leaderAlive' }>,
): string {
  const heard =
    leader === node ? 'it leads, and heard a majority' : `it heard ${leader ?? 'a leader'}`;
  return `${heard} ${heardMsAgo} ms ago, less than ${protectedMs} ms`;
}

/** Describes how two logs compare in an election: by last term, or else by length (dissertation 3.6.1). */
export function logEndsText(candidate: string, ends: LogEnds): string {
  const { lastLogIndex, lastLogTerm, candidateLastLogIndex, candidateLastLogTerm } = ends;
  if (lastLogTerm !== candidateLastLogTerm) {
    return `${candidate}'s last entry is of term ${candidateLastLogTerm}, its own of term ${lastLogTerm}`;
  }
  if (lastLogIndex !== candidateLastLogIndex) {
    return `${candidate}'s log ends at ${candidateLastLogIndex}, its own at ${lastLogIndex}`;
  }
  return lastLogIndex === 0 ? 'both logs are empty' : `both logs end at ${lastLogIndex}`;
}

/**
 * Says why a follower truncates its log (dissertation 3.5). The text does not call the entries uncommitted: if a disk
 * loses synced writes, Leader Completeness (3.6.3) can fail without the node knowing. `leto-cluster why` explains that
 * case.
 */
export function conflictText({ leader, leaderTerm }: ConflictReason): string {
  return `${leader}, leader of term ${leaderTerm}, has others there, and the leader's log wins`;
}

/** Lists the voters that store a committed entry. */
export function storedText({ storedBy, voters }: Extract<EventReason, { type: 'stored' }>): string {
  return `${joinNames(storedBy)} ${storedBy.length === 1 ? 'stores' : 'store'} it, ${storedBy.length} of ${voters}`;
}

/** Explains why the outcome of a write is still unknown. */
export function uncertainText(reason: UncertainReason, isOne: boolean): string {
  const writes = isOne ? 'it' : 'them';
  switch (reason.type) {
    case 'leadershipLost':
      return `the node lost its leadership, and the next leader may keep or drop ${writes}`;
    case 'noQuorum':
      return `no majority stored ${writes} for ${reason.waitedMs} ms, and may still do so`;
    default:
      return unreachable(reason);
  }
}
