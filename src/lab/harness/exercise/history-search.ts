/**
 * Decides whether logs that obey the rules for logs can occur, by undoing their terms from the last to the first.
 *
 * A node that has a prefix of a leader's log may have got all of it from that leader, and may have been empty before.
 * Assuming so loses no history, because an empty node votes for everybody. So a term that left entries is undone in only
 * one way. The only choice is who led a term that left none, and copied older entries in it.
 *
 * Such a leader may owe its election to an entry that no log has any longer. That is rare, and makes the search much
 * wider, so it is tried last.
 */

import { type LeaderTerm, logsAfter } from './leader-terms.ts';
import {
  areSameLogs,
  branchesOf,
  canWin,
  highestTermOf,
  type Log,
  lastTermOf,
  logOf,
  nodesWhere,
  startsWith,
  votersFor,
} from './logs.ts';

/** How many states one search may visit. */
const statesMax = 50_000;

/** A term whose leader cannot have been elected. */
export interface LostElection {
  readonly term: number;
  /** The log that the leader must have had at its election. */
  readonly candidate: Log;
  /** The logs at the election, if the later leaders make as many of the table's copies as they can. */
  readonly before: readonly Log[];
  /** The logs at the end of the term, and the later terms that lead from there to the table. */
  readonly after: readonly Log[];
  readonly later: readonly LeaderTerm[];
}

type SearchResult =
  | { readonly possible: true; readonly history: readonly LeaderTerm[] }
  | { readonly possible: false; readonly lostElection: LostElection }
  | { readonly possible: null };

/**
 * How a search treats entries that were written and have vanished since. `granted` does not check that such an entry can
 * vanish again in time, so a history that it finds proves nothing, but its failure proves that there is none. `placed`
 * does check that, but only in the later terms that it has already chosen, so it may miss a history.
 */
type VanishedEntries = 'none' | 'granted' | 'placed';

export function searchHistory(logs: readonly Log[]): SearchResult {
  const plain = new HistorySearch(logs, 'none').run();
  if (plain.possible !== false) return plain;
  const generous = new HistorySearch(logs, 'granted').run();
  if (generous.possible !== true) return generous;
  const wide = new HistorySearch(logs, 'placed').run();
  return wide.possible ? wide : { possible: null };
}

/** The logs before a term, and the term that leads from there to the logs after it. */
type Undone = readonly [logs: readonly Log[], term: LeaderTerm];

class HistorySearch {
  readonly #table: readonly Log[];
  readonly #vanished: VanishedEntries;
  readonly #writtenTerms: ReadonlySet<number>;
  readonly #visited = new Set<string>();
  /** The earliest one, so that all that happened after it can be explained, and with the most votes. */
  #lostElection: LostElection | null = null;

  constructor(table: readonly Log[], vanished: VanishedEntries) {
    this.#table = table;
    this.#vanished = vanished;
    this.#writtenTerms = new Set(table.flat());
  }

  run(): SearchResult {
    // Undoing a term after the highest empties at least one node, so there is no use for more such terms than nodes.
    const lastTerm = highestTermOf(this.#table) + this.#table.length;
    const history = this.#undoFrom(this.#table, lastTerm, []);
    if (history) return { possible: true, history };
    const lostElection = this.#visited.size < statesMax && this.#lostElection;
    return lostElection ? { possible: false, lostElection } : { possible: null };
  }

  /** `logs` are those at the end of `term`, and `later` leads from them to the table. */
  #undoFrom(logs: readonly Log[], term: number, later: LeaderTerm[]): LeaderTerm[] | null {
    if (term === 0) return later;
    const state = `${term} ${logs.map(String).sort().join(';')}`;
    if (this.#visited.has(state) || this.#visited.size >= statesMax) return null;
    this.#visited.add(state);
    const written = branchesOf(logs).find((log) => lastTermOf(log) === term);
    // Histories in which a term without entries has no leader come first, because they are shorter.
    const shorter = written ? null : this.#undoFrom(logs, term - 1, later);
    if (shorter) return shorter;
    const ways = written
      ? this.#undoWrites(logs, term, written, later)
      : this.#undoCopies(logs, term, later);
    for (const [before, undone] of ways) {
      const history = this.#undoFrom(before, term - 1, [undone, ...later]);
      if (history) return history;
    }
    return null;
  }

  *#undoWrites(
    logs: readonly Log[],
    term: number,
    written: Log,
    later: LeaderTerm[],
  ): Generator<Undone> {
    const [before, undone] = undoTerm(logs, term, written);
    const candidate = logOf(before, undone.leader);
    if (canWin(before, candidate)) yield [before, undone];
    else if (!this.#writtenTerms.has(term)) {
      // The leader that wrote a vanished entry may itself have needed an earlier one.
      for (const longer of this.#withVanishedEntry(before, term, candidate))
        yield [before.with(undone.leader, longer), undone];
    } else this.#noteLostElection({ term, candidate, before, after: logs, later });
  }

  #noteLostElection(lost: LostElection): void {
    const votes = ({ before, candidate }: LostElection) => votersFor(before, candidate).length;
    const known = this.#lostElection;
    if (!known || (known.term - lost.term || votes(lost) - votes(known)) > 0)
      this.#lostElection = lost;
  }

  *#undoCopies(logs: readonly Log[], term: number, later: LeaderTerm[]): Generator<Undone> {
    for (const branch of branchesOf(logs)) {
      if (prefixHolders(logs, branch).length < 2) continue;
      if (canWin(logs, branch)) yield undoTerm(logs, term, branch);
      else {
        for (const longer of this.#withVanishedEntry(logs, term, branch))
          for (const placed of this.#placements(logs, longer, later))
            yield undoTerm(placed, term, longer);
      }
    }
  }

  /** The logs that continue `log` with an entry that is not in the table, and can win the election of `term`. */
  *#withVanishedEntry(logs: readonly Log[], term: number, log: Log): Generator<Log> {
    if (this.#vanished === 'none') return;
    for (let earlier = term - 1; earlier > lastTermOf(log); earlier -= 1) {
      const longer = [...log, earlier];
      const isFree = logs.every((other) => !other.includes(earlier) || startsWith(other, longer));
      if (isFree && !this.#writtenTerms.has(earlier) && canWin(logs, longer)) yield longer;
    }
  }

  /** The ways to give one node the log `longer`, whose last entry it loses in the `later` terms. */
  #placements(logs: readonly Log[], longer: Log, later: LeaderTerm[]): (readonly Log[])[] {
    // The node that loses the entry is overwritten, and so has become empty when those terms were undone.
    const placed = nodesWhere(logs, ({ length }) => length === 0)
      .filter((node) => logOf(this.#table, node).length > 0)
      .map((node) => logs.with(node, longer));
    if (this.#vanished === 'granted') return placed.slice(0, 1);
    return placed.filter((one) => areSameLogs(logsAfter(one, later), this.#table));
  }
}

function prefixHolders(logs: readonly Log[], whole: Log): number[] {
  return nodesWhere(logs, (log) => log.length > 0 && startsWith(whole, log));
}

/** Undoes a term at whose end the leader had `leaderLog`. */
function undoTerm(logs: readonly Log[], term: number, leaderLog: Log): Undone {
  const leader = logs.findIndex((log) => startsWith(log, leaderLog));
  const elected = leaderLog.filter((written) => written < term);
  const sentUpTo = logs.map((log) => (startsWith(leaderLog, log) ? log.length : 0));
  const before = logs.map((log, node) => (sentUpTo[node] ? [] : log)).with(leader, elected);
  return [before, { term, leader, writes: leaderLog.length - elected.length, sentUpTo }];
}
