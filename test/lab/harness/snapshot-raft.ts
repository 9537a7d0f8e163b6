/**
 * The Raft of the paper with client retries (section 8) and snapshots (section 7), as in the
 * starters' solutions. Entries covered by a snapshot leave holes in `log`, so indexes stay
 * absolute.
 */

import {
  type AppendEntriesBody,
  type CustomMessage,
  type InitBody,
  type LabAnswer,
  type LabCommand,
  type LabInput,
  type LabSnapshot,
  PaperRaft,
} from '../../../src/lab/harness/index.ts';

export interface Snapshot extends LabSnapshot {
  readonly store: Record<string, string>;
  readonly applied: string[];
}

interface InstallSnapshot extends CustomMessage {
  readonly term: number;
  readonly leaderId: string;
  readonly snapshot: Snapshot;
}

export interface InstallSnapshotReply extends CustomMessage {
  readonly term: number;
  readonly matchIndex: number;
}

export class RetryRaft extends PaperRaft {
  applied = new Set<string>();

  override applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      const entry = this.log[this.lastApplied];
      if (!entry) throw new Error(`there is no entry ${this.lastApplied}`);
      if (entry.command) this.apply(entry.command);
    }
  }

  apply(command: LabCommand): void {
    if (command.op === 'set' && !this.applied.has(command.client)) {
      this.store.set(command.key, command.value);
      this.applied.add(command.client);
    }
    if (this.role === 'leader') this.reply(command);
  }

  reply({ client, key }: LabCommand): void {
    this.send(client, { type: 'ClientReply', ok: true, value: this.store.get(key) ?? null });
  }
}

export class SnapshotRaft extends RetryRaft {
  snapshot: Snapshot | null;
  #reportedSnapshot: Snapshot | null;
  #reportedLog;

  constructor(init: InitBody) {
    super(init);
    this.snapshot = structuredClone((init.snapshot as Snapshot) ?? null);
    if (this.snapshot) this.log = [...placeholders(this.snapshot), ...init.log];
    this.#reportedSnapshot = this.snapshot;
    this.#reportedLog = [...this.log];
  }

  get snapshotIndex(): number {
    return this.snapshot?.lastIncludedIndex ?? 0;
  }

  /** Replaces the entries that the snapshot covers, and keeps the later ones. */
  saveSnapshot(snapshot: Snapshot): void {
    this.snapshot = structuredClone(snapshot);
    this.log = [...placeholders(snapshot), ...this.log.slice(snapshot.lastIncludedIndex + 1)];
    this.persist('log');
  }

  override answer(input: LabInput): LabAnswer {
    const answer = super.answer(input);
    const { log: _, ...done } = answer.done;
    let from = this.snapshotIndex + 1;
    while (from < this.log.length && this.log[from] === this.#reportedLog[from]) from += 1;
    const isSame = from >= this.log.length && from >= this.#reportedLog.length;
    const snapshot = this.snapshot !== this.#reportedSnapshot && structuredClone(this.snapshot);
    [this.#reportedSnapshot, this.#reportedLog] = [this.snapshot, [...this.log]];
    const changes = {
      ...(!isSame && { log: { from, entries: this.log.slice(from) } }),
      ...(snapshot && { snapshot }),
      ...(input.body.type === 'Init' && { protocolVersion: 3 }),
    };
    return { ...answer, done: { ...done, ...changes } };
  }

  override onMessage(from: string, body: CustomMessage): void {
    if (body.type === 'TakeSnapshot') this.onTakeSnapshot();
    if (body.type === 'InstallSnapshot') this.onInstallSnapshot(from, body as InstallSnapshot);
    if (body.type === 'InstallSnapshotReply')
      this.onInstallSnapshotReply(from, body as InstallSnapshotReply);
  }

  override onStart(): void {
    if (this.snapshot) this.restore(this.snapshot);
    super.onStart();
  }

  onTakeSnapshot(): void {
    this.saveSnapshot(this.newSnapshot());
  }

  newSnapshot(): Snapshot {
    return {
      lastIncludedIndex: this.lastApplied,
      lastIncludedTerm: this.termAt(this.lastApplied),
      store: Object.fromEntries(this.store),
      applied: [...this.applied].sort(),
    };
  }

  restore({ lastIncludedIndex, store, applied }: Snapshot): void {
    this.store = new Map(Object.entries(store));
    this.applied = new Set(applied);
    this.commitIndex = lastIncludedIndex;
    this.lastApplied = lastIncludedIndex;
  }

  override sendEntries(peer: string): void {
    if ((this.nextIndex[peer] ?? 1) > this.snapshotIndex) super.sendEntries(peer);
    else this.sendSnapshot(peer);
  }

  sendSnapshot(peer: string): void {
    const { currentTerm: term, id: leaderId, snapshot } = this;
    this.send(peer, {
      type: 'InstallSnapshot',
      term,
      leaderId,
      snapshot: structuredClone(snapshot),
    });
  }

  override hasPreviousEntry(request: AppendEntriesBody): boolean {
    return request.prevLogIndex < this.snapshotIndex || super.hasPreviousEntry(request);
  }

  override storeEntries(prevLogIndex: number, entries: AppendEntriesBody['entries']): void {
    const covered = Math.max(0, this.snapshotIndex - prevLogIndex);
    super.storeEntries(prevLogIndex + covered, entries.slice(covered));
  }

  onInstallSnapshot(from: string, { term, leaderId, snapshot }: InstallSnapshot): void {
    this.observeTerm(term);
    const isCurrent = term === this.currentTerm;
    if (isCurrent) {
      this.role = 'follower';
      this.leaderId = leaderId;
      this.resetElectionTimer();
      if (this.isNews(snapshot)) this.install(snapshot);
    }
    const matchIndex = isCurrent ? snapshot.lastIncludedIndex : 0;
    this.send(from, { type: 'InstallSnapshotReply', term: this.currentTerm, matchIndex });
  }

  isNews({ lastIncludedIndex }: Snapshot): boolean {
    return lastIncludedIndex > this.commitIndex;
  }

  install(snapshot: Snapshot): void {
    if (!this.keepsSuffix(snapshot)) this.log = this.log.slice(0, snapshot.lastIncludedIndex);
    this.saveSnapshot(snapshot);
    this.restore(snapshot);
  }

  keepsSuffix({ lastIncludedIndex, lastIncludedTerm }: Snapshot): boolean {
    return this.termAt(lastIncludedIndex) === lastIncludedTerm;
  }

  onInstallSnapshotReply(from: string, { term, matchIndex }: InstallSnapshotReply): void {
    this.onAppendEntriesReply(from, {
      type: 'AppendEntriesReply',
      term,
      success: true,
      matchIndex,
    });
  }
}

/**
 * Returns the start of a log after a snapshot: an array hole for each entry that the snapshot covers, then a
 * placeholder with the term of the last covered entry.
 */
function placeholders({ lastIncludedIndex, lastIncludedTerm }: Snapshot) {
  return [...Array(lastIncludedIndex), { term: lastIncludedTerm, command: null }];
}
