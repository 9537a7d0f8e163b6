/** Mistakes in the part "AppendEntries RPC" of the paper's Figure 2. */

import { after, before, field, harmful, harmless, type PaperRule, remove, within } from './rule.ts';
import { followerCommit, followSender } from './solution-text.ts';

const isStale = 'request.term < this.currentTerm || ';
const lacksPrevious = '!this.hasPreviousEntry(request)';
const previousMatches = 'this.termAt(prevLogIndex) === prevLogTerm';
const reject = 'this.send(from, { ...reply, success: false });';
const accept = 'this.send(from, { ...reply, success: true, matchIndex });';
const store = 'this.storeEntries(request.prevLogIndex, request.entries);';
const hasEntry = 'this.termAt(index) === entry.term';
const replaceEntry = 'this.log.length = index;\n      this.log.push(entry);';
const newCommit = 'Math.min(request.leaderCommit, matchIndex)';
const noteNews = before(
  store,
  `const end = request.prevLogIndex + request.entries.length;
  const isNews = end > this.snapshotIndex && request.entries.length > 0 && this.termAt(end) !== request.entries.at(-1).term;`,
);
const dropAfterPrevious = `this.log.length = Math.max(request.prevLogIndex, this.snapshotIndex) + 1; this.persist('log');`;

export const appendEntriesRules: readonly PaperRule[] = [
  {
    says: 'The request names the entry before the new ones, and says how far the leader has committed.',
    variants: [
      harmful('prev-log-term-is-last-log-term', [
        'prevLogTerm: this.termAt(prevLogIndex)',
        'prevLogTerm: this.termAt(this.lastLogIndex)',
      ]),
      harmful('leader-commit-is-last-log-index', [
        'commitIndex: leaderCommit',
        'lastLogIndex: leaderCommit',
      ]),
      harmful('leader-commit-sent-only-with-entries', [
        'entries, leaderCommit });',
        'entries, leaderCommit: entries.length > 0 ? leaderCommit : 0 });',
      ]),
    ],
  },
  {
    says: 'A node rejects a request of an earlier term, and tells the sender its own term.',
    variants: [
      harmful('stale-append-accepted', remove(isStale)),
      harmless(
        'stale-append-not-answered',
        'The old leader learns the new term from the next leader or candidate.',
        before(followSender, 'if (request.term < this.currentTerm) return;'),
      ),
    ],
  },
  {
    says: 'A node rejects a request unless it has the previous entry, with the same term.',
    variants: [
      harmful('previous-entry-not-checked', [lacksPrevious, 'false']),
      harmful('previous-term-not-checked', [previousMatches, 'prevLogIndex <= this.lastLogIndex']),
      harmful('previous-term-may-be-later', within(previousMatches, '===', '>=')),
      harmful(
        'previous-entry-must-be-last',
        after(previousMatches, '&& prevLogIndex === this.lastLogIndex'),
      ),
      harmful('heartbeat-skips-previous-entry-check', [
        lacksPrevious,
        `(request.entries.length > 0 && ${lacksPrevious})`,
      ]),
      harmful(
        'heartbeat-rejection-not-sent',
        before(reject, 'if (request.entries.length > 0 || request.term < this.currentTerm)'),
      ),
    ],
  },
  {
    says: 'An entry with another term than the new one is removed with all later entries. Nothing else is removed.',
    variants: [
      harmful('conflicting-entry-kept', [hasEntry, 'index <= this.lastLogIndex']),
      harmful('conflicting-entry-of-later-term-kept', within(hasEntry, '===', '>=')),
      harmful('conflict-judged-by-command', [
        hasEntry,
        'index <= this.lastLogIndex && this.log[index].command?.client === entry.command?.client',
      ]),
      harmful('entries-after-conflict-kept', [replaceEntry, 'this.log[index] = entry;']),
      harmful('every-append-truncates', before(store, dropAfterPrevious)),
      harmful(
        'every-append-with-entries-truncates',
        before(store, `if (request.entries.length > 0) { ${dropAfterPrevious} }`),
      ),
    ],
  },
  {
    says: 'A node adds the entries that it lacks, and reports how far its log is known to match.',
    variants: [
      harmful(
        'known-entries-appended-again',
        remove(` || ${hasEntry}`),
        remove('this.log.length = index;'),
      ),
      harmful('stored-entry-gets-current-term', [
        'this.log.push(entry);',
        'this.log.push({ ...entry, term: this.currentTerm });',
      ]),
      harmful(
        'reply-reports-number-of-entries',
        within(accept, 'matchIndex', 'matchIndex: request.entries.length'),
      ),
      harmful(
        'reply-reports-whole-log',
        within(accept, 'matchIndex', 'matchIndex: this.lastLogIndex'),
      ),
      harmful(
        'repeated-entries-not-acknowledged',
        noteNews,
        before(accept, 'if (isNews || request.entries.length === 0)'),
      ),
    ],
  },
  {
    says: "A follower raises commitIndex to the leader's, but not past the last entry of the request.",
    variants: [
      harmful('follower-commit-not-limited', [newCommit, 'request.leaderCommit']),
      harmful(
        'follower-commit-limited-by-own-log',
        within(newCommit, 'matchIndex', 'this.lastLogIndex'),
      ),
      harmful('follower-commits-all-it-receives', [newCommit, 'matchIndex']),
      harmful('follower-commit-goes-back', [followerCommit, `this.commitIndex = ${newCommit};`]),
      harmful(
        'follower-commits-on-rejection',
        before(
          reject,
          `if (request.term === this.currentTerm) {
          this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, this.lastLogIndex));
          this.applyCommitted();
        }`,
        ),
      ),
      harmful(
        'follower-commits-only-with-entries',
        before(followerCommit, 'if (request.entries.length > 0)'),
      ),
      harmful(
        'follower-commits-only-current-term',
        before(
          followerCommit,
          `if (${newCommit} > this.commitIndex && this.mayCommit(${newCommit}))`,
        ),
      ),
      harmful('follower-commits-only-when-leader-commit-changes', field('seenCommit', '0'), [
        followerCommit,
        `if (request.leaderCommit > this.seenCommit) ${followerCommit} this.seenCommit = request.leaderCommit;`,
      ]),
      harmless(
        'follower-commit-limited-by-previous-index',
        'The next heartbeat has a previous index that covers the new entries.',
        within(newCommit, 'matchIndex', 'request.prevLogIndex'),
      ),
    ],
  },
];
