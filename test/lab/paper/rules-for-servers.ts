/** Mistakes in the rules of the paper's Figure 2 for all servers, for followers and for candidates. */

import { after, before, field, harmful, harmless, type PaperRule, remove, within } from './rule.ts';
import {
  followerApply,
  followSender,
  grant,
  leaderApply,
  restoreAtStart,
  voteReply,
} from './solution-text.ts';

const applyLoop = 'while (this.lastApplied < this.commitIndex) {';
const apply = 'this.applyCommitted();';
const stepDown = "this.votedFor = null;\n    this.role = 'follower';";
const becomeFollower = "this.role = 'follower';";
const resetTimer = 'this.resetElectionTimer();';
const newTerm = 'this.observeTerm(this.currentTerm + 1);';
const lacksMajority = 'this.votes.size < this.majority';
const ignoresVote = "this.role !== 'candidate' || reply.term !== this.currentTerm";
const applyOne = within(applyLoop, 'while', 'if');

function termIgnoredIn(handler: string, message: string) {
  const start = `${handler}(from, ${message}) {`;
  return [`${start}\n    this.observeTerm(${message}.term);`, start] as const;
}

export const serverRules: readonly PaperRule[] = [
  {
    says: 'Every node applies each committed entry, in order.',
    variants: [
      harmful('follower-does-not-apply', within(followerApply, apply, '')),
      harmful(
        'follower-applies-only-with-entries',
        before(followerApply, 'if (request.entries.length > 0)'),
      ),
      harmful(
        'leader-applies-only-on-client-request',
        within(leaderApply, apply, ''),
        before('this.advanceCommitIndex();\n  }', apply),
      ),
      harmful('only-newest-committed-entry-applied', [
        'this.lastApplied += 1;',
        'this.lastApplied = this.commitIndex;',
      ]),
      harmful('uncommitted-entries-applied', within(applyLoop, 'commitIndex', 'lastLogIndex')),
      harmless(
        'one-entry-applied-per-event',
        'Heartbeats and their replies keep coming, and each applies one more entry.',
        applyOne,
      ),
      harmful(
        'one-entry-applied-per-rise-of-commit-index',
        applyOne,
        field('seenCommit', '0'),
        after(
          'applyCommitted() {',
          'if (this.commitIndex === this.seenCommit) return; this.seenCommit = this.commitIndex;',
        ),
      ),
    ],
  },
  {
    says: 'A node that sees a later term in any message adopts it, and becomes a follower that has not voted.',
    variants: [
      harmful('term-of-vote-request-ignored', termIgnoredIn('onRequestVote', 'request'), [
        'request.term === this.currentTerm && isFree',
        'request.term >= this.currentTerm && isFree',
      ]),
      harmful(
        'term-of-append-ignored',
        termIgnoredIn('onAppendEntries', 'request'),
        within(followSender, '===', '>='),
      ),
      harmless(
        'term-of-vote-reply-ignored',
        'The node with the later term soon sends a request, which has that term too.',
        termIgnoredIn('onRequestVoteReply', 'reply'),
      ),
      harmless(
        'term-of-append-reply-ignored',
        'The node with the later term soon sends a request, which has that term too.',
        termIgnoredIn('onAppendEntriesReply', 'reply'),
      ),
      harmful('vote-kept-in-later-term', within(stepDown, 'this.votedFor = null;', '')),
      harmless(
        'deposed-leader-keeps-vote',
        'The node refuses the candidates of one term, which costs at most one more election.',
        [
          'onAppendEntriesReply(from, reply) {\n    this.observeTerm(reply.term);',
          `onAppendEntriesReply(from, reply) {
            const isDeposed = this.role === 'leader' && reply.term > this.currentTerm;
            this.observeTerm(reply.term);
            if (isDeposed) this.votedFor = this.id;`,
        ],
      ),
      harmful('leader-stays-in-later-term', within(stepDown, becomeFollower, '')),
      harmful('equal-term-treated-as-later', [
        'if (term <= this.currentTerm) return;',
        "if (term < this.currentTerm || (term === this.currentTerm && this.role !== 'follower')) return;",
      ]),
    ],
  },
  {
    says: 'A follower starts an election after a random time in which it has neither heard its leader nor given a vote.',
    variants: [
      harmful('timer-not-set-at-restart', [
        `${restoreAtStart}\n    ${resetTimer}`,
        `${restoreAtStart} if (this.currentTerm === 0) ${resetTimer}`,
      ]),
      harmful('timeout-not-random', ['150 + 150 * this.random', '200']),
      harmful('append-does-not-reset-timer', [
        `this.leaderId = leaderId;\n    ${resetTimer}`,
        'this.leaderId = leaderId;',
      ]),
      harmless(
        'vote-does-not-reset-timer',
        'A voter may start a needless election, but random timeouts soon let one finish.',
        within(grant, resetTimer, ''),
      ),
      harmless(
        'refused-vote-resets-timer',
        'Elections take longer, but the node that can win is sooner or later the first to time out.',
        before(voteReply, resetTimer),
      ),
    ],
  },
  {
    says: 'At each election timeout, a node moves to the next term and votes for itself.',
    variants: [
      harmful('repeated-election-keeps-term', before(newTerm, "if (this.role !== 'candidate')")),
      harmful(
        'candidate-never-tries-again',
        before(newTerm, "if (this.role === 'candidate') return;"),
      ),
      harmful('own-vote-not-recorded', remove('this.votedFor = this.id;')),
      harmful('own-vote-not-counted', remove('this.countVote(this.id);')),
      harmful('votes-kept-from-earlier-election', ['this.votes = new Set();\n    const', 'const']),
    ],
  },
  {
    says: 'A candidate becomes leader when a majority of the nodes has voted for it in its current term.',
    variants: [
      harmful('half-of-votes-wins', [
        lacksMajority,
        'this.votes.size < (this.peers.length + 1) / 2',
      ]),
      harmful('repeated-vote-counted-twice', [
        'this.votes.add(voter);',
        'this.votes.add(this.votes.size);',
      ]),
      harmful('refusal-counted-as-vote', remove('if (reply.voteGranted) ')),
      harmful('vote-of-earlier-term-counted', [ignoresVote, "this.role !== 'candidate'"]),
      harmless(
        'vote-counted-in-any-role',
        'Only the winner of the term can have a majority, and it loses nothing by starting to lead again.',
        [ignoresVote, 'reply.term !== this.currentTerm'],
      ),
    ],
  },
  {
    says: 'A candidate that hears from the leader of its term becomes a follower, and keeps its vote.',
    variants: [
      harmful('candidate-stays-under-leader', [
        `follow(leaderId) {\n    ${becomeFollower}`,
        'follow(leaderId) {',
      ]),
      harmful('following-clears-vote', after('follow(leaderId) {', 'this.votedFor = null;')),
    ],
  },
];
