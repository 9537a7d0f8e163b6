/** Bugs for the `retries` and `snapshots` stages. Each class contains exactly one. */

import type {
  AppendEntriesBody,
  LabCommand,
  LabNodeClass,
  RequestVoteBody,
} from '../../../src/lab/harness/index.ts';
import { PaperRaft } from '../../../src/lab/harness/index.ts';
import {
  type InstallSnapshotReply,
  RetryRaft,
  type Snapshot,
  SnapshotRaft,
} from './snapshot-raft.ts';

/**
 * A buggy node class, with a pattern for the rule that the grader must report as the likely cause.
 */
export type NamedBug = readonly [cause: RegExp, NodeClass: LabNodeClass];

export const retryBugs: Readonly<Record<string, NamedBug>> = {
  'a repeated write is applied twice': [/skips a repeat/, PaperRaft],
  'only the leader records applied commands for deduplication': [
    /skips a repeat/,
    class extends RetryRaft {
      override apply(command: LabCommand): void {
        super.apply(command);
        if (this.role !== 'leader') this.applied.delete(command.client);
      }
    },
  ],
  'duplicates are detected when appending but not when applying': [
    /skips a repeat/,
    class extends RetryRaft {
      override onClientRequest(command: LabCommand): void {
        if (this.applied.has(command.client)) this.reply(command);
        else super.onClientRequest(command);
      }
      override apply(command: LabCommand): void {
        this.applied.delete(command.client);
        super.apply(command);
      }
    },
  ],
  'a retried command gets no reply': [
    /answers it again/,
    class extends RetryRaft {
      override apply(command: LabCommand): void {
        if (!this.applied.has(command.client)) super.apply(command);
      }
    },
  ],
  'a retry is acknowledged before the original entry commits': [
    /after it has committed/,
    class extends RetryRaft {
      override onClientRequest(command: LabCommand): void {
        const isLogged = this.log.some((entry) => entry?.command?.client === command.client);
        if (isLogged && command.op === 'set') this.reply(command);
        else super.onClientRequest(command);
      }
    },
  ],
  'a command is marked as executed when it is appended': [
    /after it has committed/,
    class extends RetryRaft {
      seen = new Set<string>();
      override onClientRequest(command: LabCommand): void {
        const isSeen =
          this.seen.has(command.client) && !this.log.some((entry) => entry.command === command);
        if (this.role === 'leader' && command.op === 'set') this.seen.add(command.client);
        if (isSeen) this.reply(command);
        else super.onClientRequest(command);
      }
    },
  ],
  'only the last few clients are remembered': [
    /skips a repeat/,
    class extends RetryRaft {
      override apply(command: LabCommand): void {
        super.apply(command);
        this.applied = new Set([...this.applied].slice(-8));
      }
    },
  ],
};

export const snapshotBugs: Readonly<Record<string, NamedBug>> = {
  'a stale snapshot is installed': [
    /late or twice/,
    class extends SnapshotRaft {
      override isNews(): boolean {
        return true;
      }
    },
  ],
  'a stale snapshot overwrites the key-value store': [
    /late or twice/,
    class extends SnapshotRaft {
      override isNews(snapshot: Snapshot): boolean {
        this.store = new Map(Object.entries(snapshot.store));
        return super.isNews(snapshot);
      }
    },
  ],
  'a restart loses the keys of the snapshot': [
    /replaces its whole state/,
    class extends SnapshotRaft {
      override onStart(): void {
        super.onStart();
        this.store.clear();
      }
    },
  ],
  'lastApplied is 0 after a restart': [
    /raises commitIndex and lastApplied/,
    class extends SnapshotRaft {
      override onStart(): void {
        super.onStart();
        this.lastApplied = 0;
      }
    },
  ],
  'installing a snapshot does not raise lastApplied': [
    /raises commitIndex and lastApplied/,
    class extends SnapshotRaft {
      override install(snapshot: Snapshot): void {
        const { lastApplied } = this;
        super.install(snapshot);
        this.lastApplied = lastApplied;
      }
    },
  ],
  'installing a snapshot does not update the key-value store': [
    /replaces its whole state/,
    class extends SnapshotRaft {
      override install(snapshot: Snapshot): void {
        const { store } = this;
        super.install(snapshot);
        this.store = store;
      }
    },
  ],
  'an installed snapshot is not persisted': [
    /saves a snapshot/,
    class extends SnapshotRaft {
      isInstalling = false;
      override install(snapshot: Snapshot): void {
        this.isInstalling = true;
        super.install(snapshot);
        this.isInstalling = false;
      }
      override persist(...names: Parameters<SnapshotRaft['persist']>): void {
        if (!this.isInstalling) super.persist(...names);
      }
    },
  ],
  'nextIndex is clamped, so no snapshot is sent': [
    /leader sends it InstallSnapshot/,
    class extends SnapshotRaft {
      override sendEntries(peer: string): void {
        this.nextIndex[peer] = Math.max(this.nextIndex[peer] ?? 1, this.snapshotIndex + 1);
        super.sendEntries(peer);
      }
      override onAppendEntriesReply(
        ...[from, reply]: Parameters<SnapshotRaft['onAppendEntriesReply']>
      ): void {
        if (reply.success || this.nextIndex[from] !== this.snapshotIndex + 1)
          super.onAppendEntriesReply(from, reply);
        else this.observeTerm(reply.term);
      }
    },
  ],
  'entries covered by the snapshot are stored again': [
    /./,
    class extends SnapshotRaft {
      override storeEntries(prevLogIndex: number, entries: AppendEntriesBody['entries']): void {
        super.storeEntries(Math.max(prevLogIndex, this.snapshotIndex), entries);
      }
    },
  ],
  "a snapshot is labelled with the log's last index": [
    /lastIncludedIndex is lastApplied/,
    class extends SnapshotRaft {
      override newSnapshot(): Snapshot {
        const { lastLogIndex: lastIncludedIndex } = this;
        return {
          ...super.newSnapshot(),
          lastIncludedIndex,
          lastIncludedTerm: this.termAt(lastIncludedIndex),
        };
      }
    },
  ],
  'a snapshot is labelled with the current term': [
    /lastIncludedTerm is the term/,
    class extends SnapshotRaft {
      override newSnapshot(): Snapshot {
        return { ...super.newSnapshot(), lastIncludedTerm: this.currentTerm };
      }
    },
  ],
  'taking a snapshot empties the log': [
    /keeps the later ones/,
    class extends SnapshotRaft {
      override onTakeSnapshot(): void {
        if (this.role !== 'leader') this.log = this.log.slice(0, this.lastApplied + 1);
        super.onTakeSnapshot();
      }
    },
  ],
  "a node whose whole log is compacted treats every candidate's log as up to date": [
    /at least as up to date/,
    class extends SnapshotRaft {
      override isUpToDate(request: RequestVoteBody): boolean {
        return this.lastLogIndex === this.snapshotIndex || super.isUpToDate(request);
      }
    },
  ],
  'installing a snapshot keeps a conflicting log suffix': [
    /discards its whole log/,
    class extends SnapshotRaft {
      override keepsSuffix(): boolean {
        return true;
      }
    },
  ],
  'installing a snapshot drops a matching log suffix': [
    /keeps the later ones/,
    class extends SnapshotRaft {
      override keepsSuffix(): boolean {
        return false;
      }
    },
  ],
  'a follower with a longer log ignores the snapshot': [
    /however long its own log/,
    class extends SnapshotRaft {
      override isNews({ lastIncludedIndex }: Snapshot): boolean {
        return lastIncludedIndex > this.lastLogIndex;
      }
    },
  ],
  'the record of applied commands is not in the snapshot': [
    /includes the record/,
    class extends SnapshotRaft {
      override newSnapshot(): Snapshot {
        return { ...super.newSnapshot(), applied: [] };
      }
    },
  ],
  'the leader sends a snapshot that includes writes made after its lastIncludedIndex': [
    /is a copy/,
    class extends SnapshotRaft {
      override sendSnapshot(peer: string): void {
        if (this.snapshot) Object.assign(this.snapshot.store, Object.fromEntries(this.store));
        super.sendSnapshot(peer);
      }
    },
  ],
  'the reply to a snapshot is ignored': [
    /replies to every snapshot/,
    class extends SnapshotRaft {
      override onInstallSnapshotReply(): void {}
    },
  ],
  'after an InstallSnapshot reply, the leader sets matchIndex to the end of its own log': [
    /matchIndex starts at 0/,
    class extends SnapshotRaft {
      override onInstallSnapshotReply(from: string, reply: InstallSnapshotReply): void {
        super.onInstallSnapshotReply(from, { ...reply, matchIndex: this.lastLogIndex });
      }
    },
  ],
};
