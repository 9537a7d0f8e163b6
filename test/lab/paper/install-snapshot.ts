/** Mistakes in the paper's Figure 13 and section 7. */

import { after, before, field, harmful, harmless, type PaperRule, remove, within } from './rule.ts';
import { restoreAtStart, snapshotReply } from './solution-text.ts';

const lastIncludedTerm = 'lastIncludedTerm: this.termAt(this.lastApplied)';
const needsSnapshot = 'if (prevLogIndex < this.snapshotIndex) {';
const sendSnapshot = 'this.sendSnapshot(peer);';
const emptyHeartbeat = `this.send(peer, { type: 'AppendEntries', term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit });`;
const isNew = 'index > this.commitIndex';
const conflicts = 'this.termAt(index) !== snapshot.lastIncludedTerm';
const install = 'this.saveSnapshot(snapshot);\n      this.restoreSnapshot();';
const acknowledge = 'this.send(from, { ...reply, matchIndex: index });';
const restoreClients = 'this.applied = new Set(this.snapshot.applied);';

export const installSnapshotRules: readonly PaperRule[] = [
  {
    says: 'A snapshot holds the state after the applied entries, with the index and the term of the last one.',
    variants: [
      harmful(
        'snapshot-covers-whole-log',
        ['lastIncludedIndex: this.lastApplied', 'lastIncludedIndex: this.lastLogIndex'],
        within(lastIncludedTerm, 'lastApplied', 'lastLogIndex'),
      ),
      harmful('snapshot-has-current-term', [
        lastIncludedTerm,
        'lastIncludedTerm: this.currentTerm',
      ]),
      harmful('snapshot-omits-clients', ['[...this.applied].sort()', '[]']),
      harmful('snapshot-not-restored-at-restart', remove(restoreAtStart)),
      harmful(
        'clients-not-restored-at-restart',
        after(restoreAtStart, 'this.applied = new Set();'),
      ),
    ],
  },
  {
    says: 'A leader sends its snapshot to a peer that needs a discarded entry, until the peer has it.',
    variants: [
      harmful('snapshot-never-sent', [sendSnapshot, emptyHeartbeat]),
      harmful('discarded-entries-read-for-sending', [needsSnapshot, 'if (false) {']),
      harmful('snapshot-sent-one-index-too-long', [
        needsSnapshot,
        'if (this.snapshot && prevLogIndex <= this.snapshotIndex) {',
      ]),
      harmful('snapshot-sent-with-current-store', [
        'term, leaderId, snapshot });',
        'term, leaderId, snapshot: { ...snapshot, store: Object.fromEntries(this.store) } });',
      ]),
      harmful('snapshot-sent-once-per-log-length', field('sentAt', '{}'), [
        sendSnapshot,
        `const state = [term, this.lastLogIndex].join();
          if (this.sentAt[peer] === state) ${emptyHeartbeat} else ${sendSnapshot}
          this.sentAt[peer] = state;`,
      ]),
      harmful('snapshot-sent-only-while-entries-are-uncommitted', [
        sendSnapshot,
        `if (this.commitIndex < this.lastLogIndex) ${sendSnapshot} else ${emptyHeartbeat}`,
      ]),
      harmful('snapshot-reply-ignored', [snapshotReply, 'this.observeTerm(reply.term);']),
      harmful(
        'snapshot-reply-taken-for-newest-snapshot',
        within(snapshotReply, 'success: true', 'success: true, matchIndex: this.snapshotIndex'),
      ),
    ],
  },
  {
    says: 'A node treats the term of an InstallSnapshot like that of an AppendEntries.',
    variants: [
      harmful('term-of-snapshot-ignored', remove('this.observeTerm(term);')),
      harmless(
        'stale-snapshot-installed',
        'A snapshot holds only committed entries, whoever sends it.',
        ['if (term < this.currentTerm) {', 'if (false) {'],
      ),
      harmful('stale-snapshot-acknowledged', [
        'matchIndex: 0 }',
        'matchIndex: snapshot.lastIncludedIndex }',
      ]),
      harmless(
        'snapshot-does-not-reset-timer',
        "The leader's next AppendEntries resets it.",
        remove('this.follow(leaderId);'),
      ),
    ],
  },
  {
    says: 'A node installs a snapshot only if it is ahead of what the node has, and answers in either case.',
    variants: [
      harmful('late-snapshot-installed', [isNew, 'true']),
      harmless(
        'snapshot-behind-commit-index-installed',
        'The node keeps the later entries, and applies them again to the earlier state.',
        [isNew, 'index > this.snapshotIndex'],
      ),
      harmful('snapshot-within-log-length-ignored', [isNew, 'index > this.lastLogIndex']),
      harmful(
        'repeated-snapshot-not-answered',
        before(`if (${isNew}) {`, 'if (index <= this.commitIndex) return;'),
      ),
      harmful(
        'snapshot-reply-reports-whole-log',
        within(acknowledge, ': index', ': this.lastLogIndex'),
      ),
    ],
  },
  {
    says: "The entries after a snapshot stay if the log has the snapshot's last entry. Otherwise they go.",
    variants: [
      harmful('snapshot-always-discards-log', [conflicts, 'true']),
      harmful('snapshot-never-discards-log', [conflicts, 'false']),
      harmful(
        'snapshot-compared-with-leader-term',
        within(conflicts, 'snapshot.lastIncludedTerm', 'term'),
      ),
    ],
  },
  {
    says: 'Installing a snapshot replaces the state machine, and marks the covered entries as committed and applied.',
    variants: [
      harmful(
        'installed-store-not-loaded',
        within(
          install,
          'this.restoreSnapshot();',
          'const { store } = this; this.restoreSnapshot(); this.store = store;',
        ),
      ),
      harmful(
        'installed-clients-not-loaded',
        remove(restoreClients),
        after(restoreAtStart, `if (this.snapshot) ${restoreClients}`),
      ),
      harmful('snapshot-leaves-commit-index', remove('this.commitIndex = this.snapshotIndex;')),
      harmful('snapshot-leaves-last-applied', remove('this.lastApplied = this.snapshotIndex;')),
    ],
  },
  {
    says: 'The check of the previous entry still works when a snapshot has replaced that entry.',
    variants: [
      harmful('append-before-snapshot-rejected', [
        'prevLogIndex < this.snapshotIndex || ',
        'prevLogIndex >= this.snapshotIndex && ',
      ]),
      harmful('covered-entries-stored-again', remove('index <= this.snapshotIndex || ')),
    ],
  },
];
