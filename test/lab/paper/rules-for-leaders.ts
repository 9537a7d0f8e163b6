/** Mistakes in the rules of the paper's Figure 2 for leaders. */

import {
  after,
  before,
  type Edit,
  harmful,
  harmless,
  type PaperRule,
  remove,
  within,
} from './rule.ts';
import { heartbeat, leaderCommit, leaderPersist } from './solution-text.ts';

const entries = 'const entries = this.log.slice(prevLogIndex + 1);';
const ignoresReply = "this.role !== 'leader' || reply.term !== this.currentTerm";
const newMatchIndex = 'Math.max(this.matchIndex[from], reply.matchIndex ?? 0)';
const newNextIndex = 'reply.success ? matchIndex + 1 : Math.max(matchIndex + 1, stepBack)';
const commitOnReply = 'if (reply.success) this.advanceCommitIndex();';
const hasCopy = 'this.matchIndex[peer] >= index';
const isOwnTerm = 'return this.termAt(index) === this.currentTerm;';
const commitOne = within(
  leaderCommit,
  'this.commitIndex = index;',
  '{ this.commitIndex = index; break; }',
);

/** A client's request and a rejection still make the leader send entries. */
function emptyHeartbeatIf(condition: string): Edit[] {
  return [
    within(
      leaderPersist,
      'this.onHeartbeatTimeout();',
      'this.peers.forEach((peer) => this.sendEntries(peer));',
    ),
    within(heartbeat, '(peer);', `(peer, ${condition});`),
    ['sendEntries(peer) {', 'sendEntries(peer, isEmpty) {'],
    within(entries, '= ', '= isEmpty ? [] : '),
  ];
}

export const leaderRules: readonly PaperRule[] = [
  {
    says: 'A leader sends heartbeats to every peer, from its election on, and also when it has nothing new.',
    variants: [
      harmless(
        'no-heartbeat-on-election',
        'The first regular heartbeat comes before any election timeout.',
        ['}\n    this.onHeartbeatTimeout();', '}'],
      ),
      harmful(
        'heartbeat-only-to-peers-that-lack-entries',
        within(
          heartbeat,
          'this.sendEntries',
          'if (this.lastLogIndex === 0 || this.matchIndex[peer] < this.lastLogIndex) this.sendEntries',
        ),
      ),
    ],
  },
  {
    says: 'A leader sends a peer the entries from its nextIndex on, until the peer has them.',
    variants: [
      harmful('heartbeat-never-carries-entries', ...emptyHeartbeatIf('true')),
      harmful(
        'heartbeat-skips-a-single-missing-entry',
        ...emptyHeartbeatIf('this.lastLogIndex <= this.nextIndex[peer]'),
      ),
      harmful(
        'entries-sent-only-if-one-is-of-current-term',
        within(entries, '= ', '= !this.mayCommit(this.lastLogIndex) ? [] : '),
      ),
      harmful(
        'entries-sent-only-while-some-are-uncommitted',
        within(entries, '= ', '= this.commitIndex === this.lastLogIndex ? [] : '),
      ),
      harmful(
        'next-index-raised-when-sending',
        after(entries, 'this.nextIndex[peer] = this.lastLogIndex + 1;'),
      ),
      harmful(
        'entries-start-after-match-index',
        within(entries, 'prevLogIndex', 'Math.max(this.matchIndex[peer], this.snapshotIndex)'),
      ),
      harmless(
        'one-entry-sent-at-a-time',
        'Each heartbeat brings a follower one entry further.',
        within(entries, '+ 1', '+ 1, prevLogIndex + 2'),
      ),
    ],
  },
  {
    says: 'When a peer accepts a request of this term, the leader notes how far their logs match.',
    variants: [
      harmful('reply-of-earlier-term-counted', [ignoresReply, "this.role !== 'leader'"]),
      harmful('reply-handled-in-any-role', [ignoresReply, 'reply.term !== this.currentTerm']),
      harmful('success-taken-for-whole-log', [
        newMatchIndex,
        'reply.success ? this.lastLogIndex : this.matchIndex[from]',
      ]),
      harmful(
        'next-index-not-raised',
        within(newNextIndex, '? matchIndex + 1', '? this.nextIndex[from]'),
      ),
      harmless(
        'late-reply-lowers-match-index',
        'The lower index is still true, and the next reply raises it again.',
        [newMatchIndex, 'reply.matchIndex ?? this.matchIndex[from]'],
      ),
    ],
  },
  {
    says: 'When a peer rejects a request, the leader tries again from an earlier entry.',
    variants: [
      harmful('next-index-not-lowered', ['this.nextIndex[from] - 1;', 'this.nextIndex[from];']),
      harmful(
        'next-index-lowered-without-limit',
        within(newNextIndex, 'Math.max(matchIndex + 1, stepBack)', 'stepBack'),
      ),
      harmful(
        'rejected-heartbeat-ignored',
        before(
          'const stepBack',
          'if (!reply.success && this.nextIndex[from] > this.lastLogIndex) return;',
        ),
      ),
      harmful(
        'only-newest-entry-sent',
        after(
          'const { currentTerm: term, id: leaderId, commitIndex: leaderCommit } = this;',
          'this.nextIndex[peer] = Math.max(this.nextIndex[peer], this.lastLogIndex);',
        ),
        before('const stepBack', 'if (!reply.success) return;'),
      ),
      harmful(
        'next-index-not-used',
        within(
          'const prevLogIndex = this.nextIndex[peer] - 1;',
          'this.nextIndex[peer]',
          'Math.max(this.nextIndex[peer], this.lastLogIndex)',
        ),
        remove('else this.sendEntries(from);'),
      ),
      harmful('rejection-ignored', before('const stepBack', 'if (!reply.success) return;')),
      harmless(
        'retry-waits-for-heartbeat',
        'The next heartbeat is the retry.',
        remove('else this.sendEntries(from);'),
      ),
    ],
  },
  {
    says: 'A leader commits up to the last entry of its own term that a majority has.',
    variants: [
      harmful('entry-of-earlier-term-committed-by-count', [isOwnTerm, 'return true;']),
      harmful(
        'term-of-last-entry-checked-for-commit',
        within(isOwnTerm, '(index)', '(this.lastLogIndex)'),
      ),
      harmful('commit-stops-at-entry-of-earlier-term', after(leaderCommit, 'else break;')),
      harmful('leader-does-not-count-itself', ['const copies = 1 + ', 'const copies = ']),
      harmless(
        'half-of-copies-commits',
        'Half of the nodes still overlap with every majority that elects a leader.',
        ['copies >= this.majority', 'copies >= (this.peers.length + 1) / 2'],
      ),
      harmful('copies-counted-by-next-index', [hasCopy, 'this.nextIndex[peer] >= index']),
      harmless(
        'copy-counted-only-at-equal-index',
        'Every running follower soon reaches the last index, and committing that entry commits all.',
        within(hasCopy, '>=', '==='),
      ),
      harmful('commit-checked-only-on-client-request', [
        commitOnReply,
        'if (reply.success) return;',
      ]),
      harmless(
        'one-entry-committed-per-reply',
        'Replies to heartbeats keep coming, and each commits one more entry.',
        commitOne,
      ),
      harmful(
        'one-entry-committed-per-rise-of-match-index',
        commitOne,
        before('const stepBack', 'const hasRisen = matchIndex > this.matchIndex[from];'),
        [commitOnReply, 'if (reply.success) { if (hasRisen) this.advanceCommitIndex(); }'],
      ),
    ],
  },
];
