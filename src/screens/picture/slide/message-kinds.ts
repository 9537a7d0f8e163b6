/** Classifies Raft messages into the kinds that lessons can name. */

import { unreachable } from '../../../core/base/index.ts';
import {
  type ClusterView,
  isHeartbeat,
  isYes,
  type MessageNote,
} from '../../../core/control/index.ts';

export const messageKinds = [
  'heartbeat',
  'AppendEntries',
  'acknowledgement',
  'rejection',
  'RequestVote',
  'vote',
  'refusal',
  'PreVote',
  'PreVoteReply',
  'InstallSnapshot',
  'ReadIndex',
] as const;

/** Returns a message's kind, or null if lessons have no name for it. A heartbeat is an empty AppendEntries. */
export function lessonKindOf(note: MessageNote): (typeof messageKinds)[number] | null {
  const { type } = note;
  switch (type) {
    case 'AppendEntries':
      return isHeartbeat(note) ? 'heartbeat' : type;
    case 'AppendEntriesReply':
      return isYes(note) ? 'acknowledgement' : 'rejection';
    case 'RequestVoteReply':
      return isYes(note) ? 'vote' : 'refusal';
    case 'RequestVote':
    case 'PreVote':
    case 'PreVoteReply':
    case 'InstallSnapshot':
    case 'ReadIndex':
      return type;
    case 'InstallSnapshotReply':
    case 'ReadIndexReply':
    case 'TimeoutNow':
    case 'LongTurn':
    case 'Ping':
    case 'PingReply':
      return null;
    default:
      return unreachable(type);
  }
}

/** True for heartbeats and acknowledgements, the constant traffic of an idle cluster. */
export function isRoutine(message: MessageNote): boolean {
  const kind = lessonKindOf(message);
  return kind === 'heartbeat' || kind === 'acknowledgement';
}

/** Returns the messages that wait while time is stopped. */
export function messagesInFlight({ held }: ClusterView): MessageNote[] {
  return held.flatMap((event) => (event.type === 'message' ? event.message : []));
}
