/** Classifies Raft messages into the kinds that lessons can name. */

import { unreachable } from '../../../core/base/index.js';
import type { ClusterView, MessageNote } from '../../../core/control/index.js';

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
export function lessonKindOf({ type, details }: MessageNote): (typeof messageKinds)[number] | null {
  switch (type) {
    case 'AppendEntries':
      return details.startsWith('heartbeat') ? 'heartbeat' : type;
    case 'AppendEntriesReply':
      return details.startsWith('rejected') ? 'rejection' : 'acknowledgement';
    case 'RequestVoteReply':
      return details.startsWith('granted') ? 'vote' : 'refusal';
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
