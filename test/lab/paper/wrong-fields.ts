/** Mistakes in what a node sends: a wrong value in each field of each message. The receiver is correct, and misled. */

import { after, type Edit, harmful, harmless, type PaperRule, within } from './rule.ts';
import { voteReply } from './solution-text.ts';

const voteRequest = "{ type: 'RequestVote', term, candidateId, lastLogIndex, lastLogTerm }";
const append = "{ type: 'AppendEntries', term, leaderId, ...previous, entries, leaderCommit }";
const refusal = '{ ...reply, success: false }';
const success = '{ ...reply, success: true, matchIndex }';
const appendReply = "{ type: 'AppendEntriesReply', term: this.currentTerm }";
const snapshot = "{ type: 'InstallSnapshot', term, leaderId, snapshot }";
const snapshotReply = '{ ...reply, matchIndex: index }';
const answer = "{ type: 'ClientReply', ok: true, value }";
const redirect = "{ type: 'ClientReply', ok: false, leaderId: this.leaderId }";
const lastLogTerm = 'this.termAt(this.lastLogIndex)';

/** Overrides fields of the object literal in `text`. */
function sending(text: string, fields: string): Edit {
  return within(text, ' }', `, ${fields} }`);
}

export const fieldRules: readonly PaperRule[] = [
  {
    says: "RequestVote has the candidate's new term, its id and the end of its log.",
    variants: [
      harmful('vote-request-has-previous-term', sending(voteRequest, 'term: term - 1')),
      harmful('vote-request-has-next-term', sending(voteRequest, 'term: term + 1')),
      harmful('candidate-id-is-the-voter', sending(voteRequest, 'candidateId: peer')),
      harmful(
        'last-log-index-one-too-low',
        sending(voteRequest, 'lastLogIndex: Math.max(0, lastLogIndex - 1)'),
      ),
      harmful('last-log-term-is-zero', sending(voteRequest, 'lastLogTerm: 0')),
    ],
  },
  {
    says: "RequestVoteReply has the voter's term, and says whether it voted.",
    variants: [
      harmful(
        'vote-reply-has-term-before-update',
        after('onRequestVote(from, request) {', 'const { currentTerm: oldTerm } = this;'),
        sending(voteReply, 'term: oldTerm'),
      ),
      harmful('vote-reply-always-grants', sending(voteReply, 'voteGranted: true')),
      harmful('vote-reply-grants-if-vote-was-free', sending(voteReply, 'voteGranted: isFree')),
      harmful('vote-reply-never-grants', sending(voteReply, 'voteGranted: false')),
    ],
  },
  {
    says: "AppendEntries has the leader's term and id, a stretch of its log with the entry before it, and its commitIndex.",
    variants: [
      harmful('append-has-last-log-term', sending(append, `term: ${lastLogTerm}`)),
      harmful('append-has-next-term', sending(append, 'term: term + 1')),
      harmless(
        'leader-id-is-the-follower',
        "The lab's clients do not follow a redirection.",
        sending(append, 'leaderId: peer'),
      ),
      harmful('prev-log-index-is-next-index', sending(append, 'prevLogIndex: prevLogIndex + 1')),
      harmful('prev-log-index-is-last-index', sending(append, 'prevLogIndex: this.lastLogIndex')),
      harmful('prev-log-term-is-current-term', sending(append, 'prevLogTerm: term')),
      harmful('prev-log-term-is-zero', sending(append, 'prevLogTerm: 0')),
      harmful('entries-skip-the-first', sending(append, 'entries: entries.slice(1)')),
      harmful(
        'entries-are-the-whole-log',
        sending(append, 'entries: this.log.slice(this.snapshotIndex + 1)'),
      ),
      harmful('entries-are-the-newest-one', sending(append, 'entries: entries.slice(-1)')),
      harmful(
        'sent-entries-get-current-term',
        sending(append, 'entries: entries.map((entry) => ({ ...entry, term }))'),
      ),
      harmful('leader-commit-is-zero', sending(append, 'leaderCommit: 0')),
      harmful(
        'leader-commit-is-match-index',
        sending(append, 'leaderCommit: this.matchIndex[peer]'),
      ),
    ],
  },
  {
    says: "AppendEntriesReply has the follower's term, whether it accepted the request, and how far the logs match.",
    variants: [
      harmful('append-reply-has-last-log-term', sending(appendReply, `term: ${lastLogTerm}`)),
      harmful('append-reply-has-next-term', sending(appendReply, 'term: this.currentTerm + 1')),
      harmful(
        'refusal-sent-as-success',
        sending(
          refusal,
          'success: true, matchIndex: request.prevLogIndex + request.entries.length',
        ),
      ),
      harmful('success-sent-as-refusal', [success, refusal]),
      harmful('refusal-reports-whole-log', sending(refusal, 'matchIndex: this.lastLogIndex')),
      harmful('reply-reports-next-index', sending(success, 'matchIndex: matchIndex + 1')),
      harmful('reply-reports-previous-index', sending(success, 'matchIndex: request.prevLogIndex')),
      harmful('reply-reports-commit-index', sending(success, 'matchIndex: this.commitIndex')),
    ],
  },
  {
    says: "InstallSnapshot has the leader's term and its snapshot. The reply has the follower's term and the snapshot's index.",
    variants: [
      harmful(
        'snapshot-sent-in-its-own-term',
        sending(snapshot, 'term: snapshot.lastIncludedTerm'),
      ),
      harmful(
        'snapshot-sent-with-last-index',
        sending(snapshot, 'snapshot: { ...snapshot, lastIncludedIndex: this.lastLogIndex }'),
      ),
      harmful(
        'snapshot-sent-with-current-term',
        sending(snapshot, 'snapshot: { ...snapshot, lastIncludedTerm: term }'),
      ),
      harmful(
        'snapshot-reply-has-term-of-snapshot',
        sending(snapshotReply, 'term: snapshot.lastIncludedTerm'),
      ),
      harmful('snapshot-reply-reports-nothing', sending(snapshotReply, 'matchIndex: 0')),
      harmful('snapshot-reply-reports-next-index', sending(snapshotReply, 'matchIndex: index + 1')),
    ],
  },
  {
    says: 'ClientReply says whether the command was applied, and has the value that it read.',
    variants: [
      harmful('redirection-sent-as-success', sending(redirect, 'ok: true')),
      harmful('answer-sent-as-failure', sending(answer, 'ok: false')),
      harmful('answer-has-value-of-command', sending(answer, 'value: command.value ?? null')),
    ],
  },
];
