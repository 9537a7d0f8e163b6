/** Builds the sentence that describes each event. describe-reason.ts supplies the reasons for Raft's decisions. */

import { unreachable } from '../../base/index.ts';
import type { NodeId, RaftEvent } from '../../raft/index.ts';
import { speedText } from '../values/speeds.ts';
import {
  campaignText,
  conflictText,
  defeatText,
  followerText,
  logEndsText,
  refusalText,
  storedText,
  uncertainText,
  victoryText,
} from './describe-reason.ts';
import { describeDisk } from './disk-fault.ts';
import type { ClusterEvent, EventPlace, EventReason, RawEvent } from './events.ts';
import { describeLink } from './link-fault.ts';

type RaftEventOf<Type> = Extract<RaftEvent, { readonly type: Type }>;

/** Flattens an event into the form of `events --json`. */
export function toClusterEvent({ at, node, order }: EventPlace, event: RawEvent): ClusterEvent {
  const { type, ...details } = event;
  const [reason, text] = [reasonOf(event), describeEvent(node, event)];
  return { at, node, event: type, ...details, reason, order, text };
}

/** Returns a sentence that says what happened and, where a Raft rule is behind it, why. */
export function describeEvent(id: NodeId | null, event: RawEvent): string {
  const node = id ?? 'cluster';
  switch (event.type) {
    case 'started':
    case 'restarted':
    case 'stopped':
    case 'resumed':
      return `${node} ${event.type}`;
    case 'ready':
      return "cluster ready: every node has applied the leader's first entry";
    case 'killed':
      return `${node} was killed`;
    case 'crashed':
      return `${node} crashed: ${event.reason.message}`;
    case 'warned':
      return `${node} warns: ${event.reason.message}`;
    case 'observed':
      return event.reason.message;
    case 'removed':
      return 'reason' in event
        ? `${node} could not be added: ${event.reason.message}`
        : `${node} was removed from the cluster; its data stays on disk, so it can rejoin`;
    case 'paused':
      return `${node} is paused: it runs no timers, handles no messages and serves no clients`;
    case 'linkChanged':
      return describeLink(event);
    case 'diskChanged':
      return `${node}'s disk ${describeDisk(event.fault, event.delayMs)}`;
    case 'speedChanged':
      return describeSpeed(event.speed);
    case 'timersAligned':
      return 'the election timers of all followers will expire together, to split the vote: no candidate gets a majority';
    case 'entryCommitted':
      return `${node} committed entry ${event.index} of term ${event.term}: ${storedText(event.reason)}`;
    case 'clientAnswered':
      return `${node} answered ${event.answer} to the ${writesText(event)}: ${uncertainText(event.reason, event.from === event.to)}`;
    case 'recordingStarted':
      return `recording to ${event.file}`;
    case 'recordingStopped':
      return `recorded ${event.file}; leto-cluster replay plays it`;
    case 'becamePreCandidate':
    case 'becameCandidate':
    case 'becameLeader':
    case 'electionFailed':
    case 'steppedDown':
    case 'becameFollower':
    case 'votedFor':
    case 'voteRefused':
    case 'preVoteRefused':
    case 'truncated':
    case 'followerLostEntries':
    case 'snapshotTaken':
    case 'snapshotInstalled':
    case 'configurationChanged':
    case 'transferStarted':
    case 'transferFailed':
      return describeRaftEvent(node, event);
    default:
      return unreachable(event);
  }
}

function describeRaftEvent(node: string, event: RaftEvent): string {
  switch (event.type) {
    case 'becamePreCandidate':
      return `${node} asks for PreVotes for term ${event.term}: ${campaignText(node, event.reason)}`;
    case 'becameCandidate':
      return `${node} is a candidate in term ${event.term} and votes for itself: ${campaignText(node, event.reason)}`;
    case 'becameLeader':
      return `${node} won the election of term ${event.term}: ${victoryText(event.reason)}`;
    case 'electionFailed': {
      const { granted, silent, needed } = event.reason;
      const isUndecided = granted.length + silent.length >= needed;
      return `${node} did not win term ${event.term}${isUndecided ? ' in time' : ''}: ${defeatText(event.reason)}`;
    }
    case 'steppedDown':
      return `${node} stepped down as leader of term ${event.term}: ${followerText(event.reason)}`;
    case 'becameFollower':
      return followerEventText(node, event);
    case 'votedFor':
      return `${node} voted for ${event.candidate} in term ${event.term}: ${logEndsText(event.candidate, event.reason)}`;
    case 'voteRefused':
      return `${node} refused ${event.candidate} its vote in term ${event.term}: ${refusalText(node, event.candidate, event.reason)}`;
    case 'preVoteRefused':
      return `${node} refused ${event.candidate} a PreVote for term ${event.term}: ${refusalText(node, event.candidate, event.reason)}`;
    case 'truncated':
      return `${node} dropped ${entriesText(event)}: ${conflictText(event.reason)}`;
    case 'followerLostEntries':
      return `${node} repairs the log of ${event.follower}: ${event.follower} had confirmed the entries up to ${event.reason.matchIndex} as stored, but its disk has lost some of them`;
    case 'snapshotTaken':
      return `${node} took a snapshot of its state at index ${event.index}: the log up to there is no longer needed`;
    case 'snapshotInstalled':
      return `${node} installed ${event.leader}'s snapshot up to index ${event.index}: ${event.leader} no longer has the entries that ${node} missed`;
    case 'configurationChanged':
      return `${node} now uses the configuration at log index ${event.index}: ${membersText(event)}`;
    case 'transferStarted':
      return `${node} starts transferring leadership to ${event.target}${'reason' in event ? ': its own disk hangs' : ''}`;
    case 'transferFailed':
      return `${node} remains the leader of term ${event.term}: ${event.target} did not take over in time`;
    default:
      return unreachable(event);
  }
}

/** Describes a `becameFollower` event. Omits the reason if the preceding `steppedDown` event gave it. */
function followerEventText(
  node: string,
  { leader, term, reason }: RaftEventOf<'becameFollower'>,
): string {
  if (leader !== null) return `${node} follows ${leader} in term ${term}`;
  const isExplained = ['noMajority', 'diskHung', 'transferred', 'removed'].includes(reason.type);
  const why = isExplained ? '' : `: ${followerText(reason)}`;
  return `${node} is a follower in term ${term} and knows no leader yet${why}`;
}

function describeSpeed(speed: number): string {
  if (speed === 0) return 'time is stopped: messages and timers wait';
  return speed === 1 ? 'time runs at normal speed' : `time runs at ${speedText(speed)}`;
}

function entriesText({ from, to, reason }: RaftEventOf<'truncated'>): string {
  const range = from === to ? `entry ${from}` : `entries ${from} to ${to}`;
  return `${range} (term ${reason.droppedTerms.join(', ')})`;
}

function writesText({ from, to }: { readonly from: number; readonly to: number }): string {
  return from === to ? `write at ${from}` : `writes at ${from} to ${to}`;
}

function membersText({ voters, learners }: RaftEventOf<'configurationChanged'>): string {
  const learnersText = learners.length === 0 ? '' : `; learners ${learners.join(', ')}`;
  return `voters ${voters.join(', ')}${learnersText}`;
}

/** Returns an event's explicit `reason`, or else the reason implied by its type. */
function reasonOf(event: RawEvent): EventReason {
  if ('reason' in event) return event.reason;
  switch (event.type) {
    case 'started':
    case 'restarted':
    case 'stopped':
    case 'killed':
    case 'removed':
    case 'paused':
    case 'resumed':
    case 'linkChanged':
    case 'diskChanged':
    case 'speedChanged':
    case 'timersAligned':
    case 'recordingStarted':
    case 'recordingStopped':
    case 'transferStarted':
      return { type: 'requested' };
    case 'ready':
      return { type: 'allApplied' };
    case 'snapshotTaken':
      return { type: 'logCompaction', index: event.index };
    case 'snapshotInstalled':
      return { type: 'entriesDiscarded', leader: event.leader };
    case 'configurationChanged':
      return { type: 'latestConfiguration', index: event.index };
    case 'transferFailed':
      return { type: 'targetTooSlow', target: event.target };
    default:
      return unreachable(event);
  }
}
