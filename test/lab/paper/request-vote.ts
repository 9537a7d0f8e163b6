/** Mistakes in the part "RequestVote RPC" of the paper's Figure 2. */

import { harmful, harmless, type PaperRule, remove, within } from './rule.ts';
import { grant, voteReply } from './solution-text.ts';

const isCurrent = 'request.term === this.currentTerm && ';
const isUpToDate =
  'lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.lastLogIndex)';
const isAsLong = 'lastLogIndex >= this.lastLogIndex';
const lastLogTerm = 'const lastLogTerm = this.termAt(lastLogIndex);';
const lastEntry = 'candidateId, lastLogIndex, lastLogTerm });';

export const requestVoteRules: readonly PaperRule[] = [
  {
    says: "The request gives the index and the term of the candidate's last entry.",
    variants: [
      harmful('last-log-term-is-current-term', [lastLogTerm, 'const lastLogTerm = term;']),
      harmful(
        'last-log-index-one-too-high',
        within(lastEntry, 'lastLogIndex', 'lastLogIndex: this.log.length'),
      ),
      harmful(
        'last-log-index-is-commit-index',
        within(lastEntry, 'lastLogIndex', 'lastLogIndex: this.commitIndex'),
      ),
    ],
  },
  {
    says: 'A node refuses a candidate of an earlier term, and tells it its own term.',
    variants: [
      harmless(
        'stale-candidate-gets-vote',
        "The vote is recorded and sent in the voter's term, in which it is still the only one.",
        remove(isCurrent),
      ),
      harmful(
        'stale-candidate-gets-vote-in-its-term',
        remove(isCurrent),
        within(voteReply, 'this.currentTerm', 'request.term'),
      ),
    ],
  },
  {
    says: 'A node votes for at most one candidate in a term.',
    variants: [
      harmful('earlier-vote-not-checked', remove('isFree && ')),
      harmful('vote-not-sent', remove(voteReply)),
      harmful('vote-not-recorded', within(grant, 'this.votedFor = request.candidateId;', '')),
      harmful('own-vote-can-be-given-away', [
        'this.votedFor === request.candidateId',
        'this.votedFor === this.id',
      ]),
      harmless(
        'repeated-vote-request-refused',
        'A lost vote costs at most one more election.',
        remove(' || this.votedFor === request.candidateId'),
      ),
    ],
  },
  {
    says: "A node votes only if the candidate's last term is later than its own, or the same with a log that is no shorter.",
    variants: [
      harmful('logs-not-compared', [isUpToDate, 'true']),
      harmful('only-log-length-compared', [isUpToDate, isAsLong]),
      harmful('only-last-term-compared', [isUpToDate, 'lastLogTerm >= ownTerm']),
      harmful('later-term-or-longer-log-wins', [
        isUpToDate,
        `lastLogTerm > ownTerm || ${isAsLong}`,
      ]),
      harmful('later-term-and-longer-log-needed', [
        isUpToDate,
        `lastLogTerm >= ownTerm && ${isAsLong}`,
      ]),
      harmful('equal-log-refused', [
        isAsLong,
        '(lastLogIndex > this.lastLogIndex || lastLogIndex + this.lastLogIndex === 0)',
      ]),
      harmful('log-compared-with-commit-index', [isAsLong, 'lastLogIndex >= this.commitIndex']),
    ],
  },
];
