/** Summarizes a Raft message for display, without exposing any key or value. */

import { unreachable } from '../base/index.ts';
import type { MessageFields, MessageNote } from '../control/index.ts';
import {
  type AppendEntriesReply,
  isLateVoteWarning,
  type Message,
  type Rejection,
} from '../raft/index.ts';

/** Terms are listed for at most this many entries of an AppendEntries. */
const entryTermsMax = 8;

export function toMessageNote(message: Message, isLost: boolean): MessageNote {
  const { from, to, type, term } = message;
  return { from, to, type, term, details: detailsOf(message), fields: fieldsOf(message), isLost };
}

function fieldsOf(message: Message): MessageFields {
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
      return { lastLogIndex: message.lastLogIndex, lastLogTerm: message.lastLogTerm };
    case 'PreVoteReply':
    case 'RequestVoteReply':
      return { voteGranted: message.voteGranted };
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const entryTerms = entries.slice(0, entryTermsMax).map(({ term }) => term);
      return { prevLogIndex, prevLogTerm, entryCount: entries.length, entryTerms, leaderCommit };
    }
    case 'AppendEntriesReply': {
      const { rejection, round, matchIndex } = message;
      return rejection || round === 0 ? { success: false } : { success: true, matchIndex };
    }
    case 'InstallSnapshot': {
      const { snapshot, chunk } = message;
      return {
        lastIncludedIndex: snapshot.index,
        lastIncludedTerm: snapshot.term,
        done: chunk.isLast,
      };
    }
    case 'InstallSnapshotReply':
    case 'ReadIndex':
    case 'ReadIndexReply':
    case 'TimeoutNow':
    case 'LongTurn':
    case 'Ping':
    case 'PingReply':
      return {};
    default:
      return unreachable(message);
  }
}

function detailsOf(message: Message): string {
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
      return `last ${positionText(message.lastLogIndex, message.lastLogTerm)}`;
    case 'PreVoteReply':
      // A granted reply carries the prospective term; a refusal carries the refusing node's current term.
      return message.voteGranted ? 'granted' : `refused: ${message.from} stays in this term`;
    case 'RequestVoteReply':
      return message.voteGranted ? 'granted' : 'refused';
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      const previous = `prev ${positionText(prevLogIndex, prevLogTerm)}`;
      const isHeartbeat = entries.length === 0;
      const words = isHeartbeat ? ['heartbeat', previous] : [previous, countText(entries.length)];
      return [...words, `commit ${leaderCommit}`].join(', ');
    }
    case 'AppendEntriesReply':
      return acknowledgementText(message);
    case 'ReadIndex':
      return message.proof === 'lease' ? 'confirm by lease' : 'confirm by a heartbeat round';
    case 'ReadIndexReply':
      return message.index === null ? 'refused: not the leader' : `read at ${message.index}`;
    case 'InstallSnapshot': {
      const { snapshot, chunk } = message;
      return `${chunk.isLast ? 'last ' : ''}chunk ${chunk.number} of the snapshot at ${snapshot.index}`;
    }
    case 'InstallSnapshotReply':
      return `next is chunk ${message.nextChunk} of the snapshot at ${message.snapshotIndex}`;
    case 'TimeoutNow':
      return 'campaign at once';
    case 'LongTurn':
      if (isLateVoteWarning(message)) return 'its votes are late, because its disk is slow';
      return `silent for up to ${message.forMs} ms, since a command takes long`;
    case 'Ping':
      return `can ${message.to} write?`;
    case 'PingReply':
      return `${message.voter} can write`;
    default:
      return unreachable(message);
  }
}

function acknowledgementText({ rejection, matchIndex, round }: AppendEntriesReply): string {
  if (rejection) return `rejected: ${rejectionText(rejection)}`;
  return round === 0 ? 'rejected: stale term' : `match ${matchIndex}`;
}

function positionText(index: number, term: number): string {
  return `${index} (term ${term})`;
}

/** Describes the hint in a rejected AppendEntries that tells the leader where to resend from (dissertation 3.5). */
function rejectionText({ prevLogIndex, conflictTerm, conflictIndex }: Rejection): string {
  if (conflictTerm === null) return `the log ends before ${conflictIndex}`;
  return `entry ${prevLogIndex} has term ${conflictTerm}, which starts at ${conflictIndex}`;
}

function countText(entries: number): string {
  return entries === 1 ? '1 entry' : `${entries} entries`;
}
