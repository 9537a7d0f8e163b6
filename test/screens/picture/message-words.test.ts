/** Tests the names of messages and of their fields, which follow Figures 2 and 13 of the Raft paper. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldRows, messageWords } from '../../../src/screens/picture/index.ts';
import { noteOf } from '../tui/panel-fixtures.ts';

test('a request names its sender as a leader or candidate, and counts the entries whose terms it does not know', () => {
  for (const [type, fields, rows] of [
    ['InstallSnapshot', { done: false }, 'leaderId n1; done false'],
    ['PreVote', { lastLogIndex: 0 }, 'candidateId n1; lastLogIndex 0'],
    [
      'AppendEntries',
      { prevLogIndex: 6, entryCount: 4, entryTerms: [1, 1, 3], leaderCommit: 5 },
      'leaderId n1; prevLogIndex 6; entries #7–8 (term 1), #9 (term 3), 1 more; leaderCommit 5',
    ],
  ] as const) {
    const shown = fieldRows({ ...noteOf('n1', 'n2', type, ''), fields });
    assert.equal(shown.map((row) => row.join(' ')).join('; '), `term 4; ${rows}`);
  }
});

test('a message of an older recording, which has no fields, is labelled by its details', () => {
  for (const [type, details, ...words] of [
    ['AppendEntries', 'prev 2 (term 1), 1 entry', 'entries', 'AppendEntries'],
    ['AppendEntriesReply', 'match 3', 'yes', 'ack'],
    ['AppendEntriesReply', 'rejected', 'no', 'reject'],
    ['RequestVoteReply', 'refused', 'no', 'vote no'],
    ['PreVoteReply', 'granted', 'yes', 'pre-vote yes'],
    ['ReadIndexReply', '', 'other', 'ReadIndex reply'],
  ] as const) {
    const { kind, label } = messageWords(noteOf('n1', 'n2', type, details));
    assert.deepEqual([kind, label], words);
  }
});
