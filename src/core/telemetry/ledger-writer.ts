/**
 * Keeps the ledger of a node up to date (core/control/shared/ledger.ts). It compares the state of Raft after a turn
 * with that after the turn before, so that a turn costs a few numbers, however many entries it has.
 */

import {
  type Ledger,
  ledgerEntriesMin,
  type MarkKind,
  nodeBits,
  type ReplyKind,
  ringEntriesMax,
} from '../control/index.js';
import {
  type Entry,
  type LogIndex,
  type RaftEvent,
  type RaftState,
  successor,
  type Term,
} from '../raft/index.js';
import type {
  Answer,
  Effects,
  Outcome,
  Replica,
  Request,
  UncertainWrites,
} from '../replica/index.js';
import { holdersOf } from './holders.js';

type Raft = Readonly<RaftState>;

/** What the requests of a node's clients have beside what the replica needs. */
interface ClientRequest extends Request {
  readonly client: Request['client'] & { readonly port: number };
}

/** A busy turn keeps the commands of its first entries only, since texts take time. */
const commandsPerTurnMax = 4;

export class LedgerWriter {
  readonly #ledger: Ledger;
  readonly #nowMs: () => number;
  readonly #describe: (entry: Entry) => string;
  // How far the ledger has followed the log, by index.
  #last: number;
  #synced: number;
  #committed: number;
  #applied: number;
  #snapshot: number;
  readonly #setClient = (request: Request, index: LogIndex) =>
    this.#ledger.setClient(index, (request as ClientRequest).client.port);

  /**
   * `raft` is the state with which a life begins. `nowMs` reads a clock that all threads share.
   * `describe` turns an entry into a line.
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

  /** Must be called before anything of a turn leaves the node, which may be killed at any time. */
  turnTaken(replica: Replica, { answers, dropped, events, uncertain }: Effects): void {
    const { raftState: raft } = replica;
    const atMs = this.#nowMs();
    this.#followDropped(dropped, atMs);
    if (raft.snapshot.index !== this.#snapshot) this.#followSnapshot(raft, events, atMs);
    if (raft.log.lastIndex > this.#last) this.#followArrivals(replica, atMs);
    this.#synced = this.#follow('synced', this.#synced, raft.durable.lastIndex, atMs);
    if (raft.commitIndex > this.#committed) this.#followCommit(raft, atMs);
    this.#applied = this.#follow('applied', this.#applied, raft.lastApplied, atMs);
    this.#followAnswers(answers);
    this.#followUncertain(uncertain, atMs);
  }

  /** Marks the entries that are new between two indexes. Returns the second one. */
  #follow(kind: MarkKind, before: number, now: number, atMs: number): number {
    if (now > before) this.#ledger.mark(kind, before + 1, now, atMs);
    return now;
  }

  #followDropped(dropped: readonly Entry[], atMs: number): void {
    for (let at = 0; at < dropped.length; ) {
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
    // The state up to there came as a whole: no entry was received, committed or applied here.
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

  /** Marks the new entries of the log, which are of one term as a rule. */
  #followLog({ log, configuration }: Raft, kindOf: (term: Term) => MarkKind, atMs: number): void {
    const voters = nodeBits(configuration.voters);
    while (this.#last < log.lastIndex) {
      const first = (this.#last + 1) as LogIndex;
      const term = log.termAt(first) as Term;
      let last = term === log.lastTerm ? log.lastIndex : first;
      while (log.termAt(successor(last)) === term) last = successor(last);
      this.#ledger.mark(kindOf(term), first, last, atMs, term, voters);
      this.#last = last;
    }
  }

  #followCommit(raft: Raft, atMs: number): void {
    const holders = nodeBits(holdersOf(raft));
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

/** Uncertain answers are marks, and the others are those of writes that have no entry. */
function isReply(outcome: Outcome): outcome is Extract<Outcome, { readonly type: ReplyKind }> {
  const { type } = outcome;
  if (type === 'uncertain') return false;
  return type !== 'notLeader' && type !== 'overloaded' && type !== 'outOfMemory';
}

function isNext(entry: Entry | undefined, index: number, term: Term): boolean {
  return entry?.index === index && entry.term === term;
}
