/** Mistakes in the part "State" of the paper's Figure 2. */

import { after, before, harmful, harmless, type PaperRule, within } from './rule.ts';
import {
  followerCommit,
  followerPersist,
  grant,
  leaderCommit,
  leaderPersist,
  restoreAtStart,
} from './solution-text.ts';

const persistBoth = "this.persist('currentTerm', 'votedFor');";
const persistNewTerm = 'this.leaderId = null;\n    this.persistVote();';
const persistLog = "this.persist('log');";
const firstNextIndex = 'this.nextIndex[peer] = this.lastLogIndex + 1;';
const firstMatchIndex = 'this.matchIndex[peer] = 0;';

export const stateRules: readonly PaperRule[] = [
  {
    says: 'A node saves its term and its vote before it answers, and has them again after a restart.',
    variants: [
      harmful('term-never-persisted', [persistBoth, "this.persist('votedFor');"]),
      harmful('vote-never-persisted', [persistBoth, "this.persist('currentTerm');"]),
      harmful('term-persisted-only-with-a-vote', within(persistNewTerm, 'this.persistVote();', '')),
      harmful('vote-persisted-only-with-a-new-term', within(grant, 'this.persistVote();', '')),
      harmful(
        'candidate-does-not-persist',
        ['this.observeTerm(this.currentTerm + 1);', 'this.currentTerm += 1;'],
        ['this.votedFor = this.id;\n    this.persistVote();', 'this.votedFor = this.id;'],
      ),
      harmless(
        'cleared-vote-not-persisted',
        'An old vote that returns after a restart only limits whom the node votes for in one term.',
        within(persistNewTerm, 'this.persistVote();', "this.persist('currentTerm');"),
      ),
    ],
  },
  {
    says: 'A node saves each change of its log before it answers.',
    variants: [
      harmful('leader-does-not-persist-log', within(leaderPersist, persistLog, '')),
      harmful(
        'leader-persists-log-only-at-commit',
        within(leaderPersist, persistLog, ''),
        within(
          leaderCommit,
          'this.commitIndex = index;',
          `{ this.commitIndex = index; ${persistLog} }`,
        ),
      ),
      harmful('follower-does-not-persist-log', within(followerPersist, persistLog, '')),
      harmful(
        'follower-persists-log-only-at-commit',
        within(followerPersist, persistLog, ''),
        after(followerCommit, `if (this.commitIndex > this.lastApplied) ${persistLog}`),
      ),
      harmful(
        'follower-does-not-persist-replaced-entry',
        within(followerPersist, persistLog, ''),
        before('this.log.length = index;', `if (index > this.lastLogIndex) ${persistLog}`),
      ),
    ],
  },
  {
    says: 'After a restart, a node knows of no committed or applied entry.',
    variants: [
      harmful(
        'restart-takes-log-as-committed',
        after(restoreAtStart, 'this.commitIndex = this.lastLogIndex;'),
      ),
      harmful(
        'restart-takes-log-as-applied',
        after(restoreAtStart, 'this.lastApplied = this.lastLogIndex;'),
      ),
    ],
  },
  {
    says: "Each new leader sets nextIndex just past its log's end, and matchIndex to 0.",
    variants: [
      harmful('next-index-kept-from-earlier-term', within(firstNextIndex, '=', '??=')),
      harmless('next-index-starts-at-one', 'The leader only sends more entries than it needs to.', [
        firstNextIndex,
        'this.nextIndex[peer] = 1;',
      ]),
      harmful('match-index-kept-from-earlier-term', within(firstMatchIndex, '=', '??=')),
      harmful(
        'match-index-starts-at-commit-index',
        within(firstMatchIndex, '0', 'this.commitIndex'),
      ),
    ],
  },
];
