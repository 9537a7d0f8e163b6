/** The kinds of message that a lesson tells apart. */

import { unreachable } from '../../core/base/index.js';
import type { MessageNote } from '../../core/control/index.js';

export const messageKinds = [
  'heartbeat',
  'AppendEntries',
  'acknowledgement',
  'rejection',
  'RequestVote',
  'vote',
  'refusal',
  'PreVote',
  'InstallSnapshot',
] as const;

/** Returns null for the other messages. A heartbeat is an AppendEntries without entries. */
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
    case 'InstallSnapshot':
      return type;
    case 'PreVoteReply':
    case 'InstallSnapshotReply':
    case 'ReadIndex':
    case 'ReadIndexReply':
    case 'TimeoutNow':
    case 'LongTurn':
      return null;
    default:
      return unreachable(type);
  }
}

/** True for what travels all the time in a cluster at rest. */
export function isRoutine(message: MessageNote): boolean {
  const kind = lessonKindOf(message);
  return kind === 'heartbeat' || kind === 'acknowledgement';
}
