/**
 * Updates a node's ledger, the shared-memory history of its recent entries (core/control/shared/ledger.ts). After each
 * batch of inputs it records how Raft's indexes moved: a few ranges, however many entries there are.
 */

import {
  type Ledger,
  ledgerEntriesMin,
  type MarkKind,
  nodeBits,
  type ReplyKind,
  ringEntriesMax,
} from '../control/index.ts';
import {
  type Entry,
  type LogIndex,
  type RaftEvent,
  type RaftState,
  successor,
  type Term,
} from '../raft/index.ts';
import type {
  Answer,
  Effects,
  Outcome,
  Replica,
  Request,
  UncertainWrites,
} from '../replica/index.ts';
import { holdersOf } from './holders.ts';

type Raft = Readonly<RaftState>;

/** A request with its client's TCP port, which is needed only to show who wrote a log entry. */
interface ClientRequest extends Request {
  readonly client: Request['client'] & { readonly port: number };
}

/** How many commands per batch of new log entries are saved as text for display. Formatting all would be too slow. */
const commandsPerTurnMax = 4;

export class LedgerWriter {
  readonly #ledger: Ledger;
  readonly #nowMs: () => number;
  readonly #describe: (entry: Entry) => string;
  // The highest log index recorded so far as appended, synced, committed, applied and covered by a snapshot.
  #last: number;
  #synced: number;
  #committed: number;
  #applied: number;
  #snapshot: number;
  readonly #setClient = (request: Request, index: LogIndex) =>
    this.#ledger.setClient(index, (request as ClientRequest).client.port);

  /**
   * `raft` is the node's state at startup. `nowMs` reads a clock that all threads share. `describe` formats an entry as
   * one line.
   */
  constructor(ledger: Ledger, raft: Raft, nowMs: () => number, describe: (entry: Entry) => string) {
    this.#describe = describe;
    this.#ledger = ledger;
    this.#nowMs = nowMs;
    const { log, commitIndex, lastApplied, snapshot } = raft;
    const atMs = nowMs();
    ledger.mark('began', 1, log.lastIndex, atMs);
    ledger.keepLost(log.lastIndex);
    this.#last = Math.max(log.base.index, log.lastIndex - ledgerEntriesMin);
    this.#followLog(raft, () => 'recovered', atMs);
    this.#synced = log.lastIndex;
    this.#committed = commitIndex;
    this.#applied = lastApplied;
    this.#snapshot = snapshot.index;
  }

  /**
   * Records how a batch of inputs changed the log. Call it before sending messages or replies, so that the history
   * covers everything that others saw even if the node is then killed.
   */
  turnTaken(replica: Replica, { answers, dropped, events, uncertain }: Effects): void {
    const { raftState: raft } = replica;
    const isSame =
      raft.log.lastIndex === this.#last &&
      raft.durable.lastIndex === this.#synced &&
      raft.commitIndex === this.#committed &&
      raft.lastApplied === this.#applied &&
      raft.snapshot.index === this.#snapshot;
    if (isSame && dropped.length + uncertain.length === 0) return;
    const atMs = this.#nowMs();
    if (dropped.length > 0) this.#followDropped(dropped, atMs);
    if (raft.snapshot.index !== this.#snapshot) this.#followSnapshot(raft, events, atMs);
    if (raft.log.lastIndex > this.#last) this.#followArrivals(replica, atMs);
    this.#synced = this.#follow('synced', this.#synced, raft.durable.lastIndex, atMs);
    if (raft.commitIndex > this.#committed) this.#followCommit(raft, atMs);
    this.#applied = this.#follow('applied', this.#applied, raft.lastApplied, atMs);
    if (answers.length > 0) this.#followAnswers(answers);
    if (uncertain.length > 0) this.#followUncertain(uncertain, atMs);
  }

  /** Records that the log entries `before + 1` through `now` reached a state such as `synced`. Returns `now`. */
  #follow(kind: MarkKind, before: number, now: number, atMs: number): number {
    if (now > before) this.#ledger.mark(kind, before + 1, now, atMs);
    return now;
  }

  #followDropped(dropped: readonly Entry[], atMs: number): void {
    for (let at = 0; at < dropped.length;) {
      const { index, term } = dropped[at] as Entry;
      let count = 1;
      while (isNext(dropped[at + count], index + count, term)) count += 1;
      this.#ledger.mark('dropped', index, index + count - 1, atMs, term);
      this.#last = Math.min(this.#last, index - 1);
      at += count;
    }
    for (const entry of dropped.slice(0, ringEntriesMax)) {
      this.#ledger.keepDropped(entry.index, entry.term, this.#describe(entry));
    }
  }

  #followSnapshot({ snapshot }: Raft, events: readonly RaftEvent[], atMs: number): void {
    const isInstalled = events.some(({ type }) => type === 'snapshotInstalled');
    this.#snapshot = snapshot.index;
    this.#ledger.mark(isInstalled ? 'installed' : 'compacted', 1, snapshot.index, atMs);
    if (!isInstalled) return;
    // Skip the entries covered by the leader's snapshot, which this node never received or applied individually.
    this.#last = Math.max(this.#last, snapshot.index);
    this.#committed = Math.max(this.#committed, snapshot.index);
    this.#applied = Math.max(this.#applied, snapshot.index);
  }

  #followArrivals(replica: Replica, atMs: number): void {
    const { raftState: raft } = replica;
    const first = (this.#last + 1) as LogIndex;
    this.#ledger.clearClients(first, raft.log.lastIndex);
    const ownTerm = raft.leadership ? raft.currentTerm : null;
    this.#followLog(raft, (term) => (term === ownTerm ? 'proposed' : 'received'), atMs);
    if (!raft.leadership) return;
    replica.visitWrites(first, this.#setClient);
    for (const entry of raft.log.slice(
      first,
      (first + commandsPerTurnMax - 1) as LogIndex,
      Infinity,
    )) {
      this.#ledger.keepLatest(entry.index, entry.term, this.#describe(entry));
    }
  }

  /** Records the log's new entries, as one range per term. Usually there is only one term. */
  #followLog({ log }: Raft, kindOf: (term: Term) => MarkKind, atMs: number): void {
    const voters = nodeBits(log.configuration.voters);
    while (this.#last < log.lastIndex) {
      const first = (this.#last + 1) as LogIndex;
      const term = log.termAt(first) as Term;
      let last = term === log.lastTerm ? log.lastIndex : first;
      while (last < log.lastIndex && log.termAt(successor(last)) === term) last = successor(last);
      this.#ledger.mark(kindOf(term), first, last, atMs, term, voters);
      this.#last = last;
    }
  }

  #followCommit(raft: Raft, atMs: number): void {
    const holders = raft.leadership ? nodeBits(holdersOf(raft)) : 0;
    const { commitIndex, currentTerm } = raft;
    this.#ledger.mark('committed', this.#committed + 1, commitIndex, atMs, currentTerm, holders);
    this.#committed = commitIndex;
  }

  #followAnswers(answers: readonly Answer[]): void {
    for (const { index, outcome } of answers) {
      if (index !== null && isReply(outcome)) this.#ledger.setReply(index, outcome.type);
    }
  }

  #followUncertain(uncertain: readonly UncertainWrites[], atMs: number): void {
    for (const { from, to, reason } of uncertain) {
      this.#ledger.mark(reason.type === 'noQuorum' ? 'timedOut' : 'deposed', from, to, atMs);
    }
  }
}

/** True if the command ran and has a Redis reply. False if it was refused, or its outcome is unknown. */
function isReply(outcome: Outcome): outcome is Extract<Outcome, { readonly type: ReplyKind }> {
  const { type } = outcome;
  if (type === 'uncertain') return false;
  return type !== 'notLeader' && type !== 'overloaded' && type !== 'outOfMemory';
}

function isNext(entry: Entry | undefined, index: number, term: Term): boolean {
  return entry?.index === index && entry.term === term;
}
