/** Answers the three questions about a table of logs. Each claim that something can happen comes with a run. */

import { assertPresent } from '../../../core/base/index.ts';
import { termsThatCommit, termsThatLose } from './future.ts';
import { termLines, withEarlyCopies } from './history.ts';
import { searchHistory } from './history-search.ts';
import { brokenLogRules, conflictReason, copiesReason } from './impossible.ts';
import { type LeaderTerm, playTerms } from './leader-terms.ts';
import {
  branchesOf,
  canWin,
  clusterNodesMin,
  commonLength,
  compareLogs,
  highestTermOf,
  type Log,
  type LogTable,
  lastTermOf,
  logOf,
  majorityOf,
  startsWith,
  votersFor,
} from './logs.ts';
import { electionRun, runOfTerms, type TableRun } from './table-run.ts';

export interface Candidate {
  readonly name: string;
  /** They include the candidate. A crashed node has none, and gives none. */
  readonly voters: readonly string[];
  readonly refusals: readonly Refusal[];
  /** Null if the candidate cannot win. */
  readonly run: TableRun | null;
}

export interface Refusal {
  readonly voter: string;
  /** The voter's last entry has a later term, or it has the same term and the voter's log is longer. */
  readonly reason: 'later-term' | 'longer-log';
}

/** An entry that can be lost, although all entries before it are safe. The entries after it are lost with it. */
export interface Loss extends Future {
  readonly index: number;
  readonly term: number;
  readonly holders: readonly string[];
  readonly isOnMajority: boolean;
}

/** Terms that may follow the table. */
interface Future {
  readonly history: readonly string[];
  readonly run: TableRun;
}

/** A node's whole log can be committed, although not all of it is safe. */
export interface Commit extends Future {
  readonly log: Log;
}

export interface Safety {
  readonly safe: Log;
  readonly losses: readonly Loss[];
  readonly commits: readonly Commit[];
  /** For each node, the last index of its log that some future leader can have. The entries after it are doomed. */
  readonly committableThrough: readonly number[];
}

interface Past {
  /** Null if the search could not decide. */
  readonly possible: boolean | null;
  /** Why the table cannot occur. */
  readonly reasons: readonly string[];
  readonly history: readonly string[];
  readonly run: TableRun | null;
}

export interface TableSolution extends Past {
  /** The state in which the future begins. Its term is the last of the history. */
  readonly start: TableRun['start'];
  /** Null if there are too few logs for a cluster. */
  readonly candidates: readonly Candidate[] | null;
  /** Also null if the table breaks a rule for logs, so that index and term do not identify an entry. */
  readonly safety: Safety | null;
}

export function solveTable(table: LogTable): TableSolution {
  const broken = brokenLogRules(table);
  const isCluster = table.logs.length >= clusterNodesMin;
  const obeysRules = broken.length === 0;
  const { term = highestTermOf(table.logs), ...past } =
    obeysRules && isCluster
      ? pastOf(table)
      : { possible: obeysRules, reasons: broken, history: [], run: null };
  const start = { ...table, term };
  const candidates = isCluster ? table.names.map((_, node) => candidateOf(start, node)) : null;
  return { ...past, start, candidates, safety: obeysRules && isCluster ? safetyOf(start) : null };
}

function pastOf(table: LogTable): Past & { readonly term?: number } {
  const { names, logs } = table;
  const conflict = conflictReason(table);
  if (conflict) return { possible: false, reasons: [conflict], history: [], run: null };
  const found = searchHistory(logs);
  if (!found.possible) {
    const reasons = found.possible === false ? [copiesReason(table, found.lostElection)] : [];
    return { possible: found.possible, reasons, history: [], run: null };
  }
  const terms = withEarlyCopies(logs, found.history);
  const run = runOfTerms({ names, logs: logs.map(() => []), crashed: [], term: 0 }, terms);
  const history = termLines(names, terms, 0);
  return { possible: true, reasons: [], history, run, term: terms.at(-1)?.term ?? 0 };
}

function namesOf({ names }: LogTable, nodes: readonly number[]): string[] {
  return names.filter((_, node) => nodes.includes(node));
}

function candidateOf(start: TableRun['start'], node: number): Candidate {
  const { names, logs, crashed } = start;
  const [name = '', own] = [names[node], logOf(logs, node)];
  const asked = crashed.includes(node)
    ? []
    : [...logs.keys()].filter((at) => !crashed.includes(at));
  const voters = namesOf(
    start,
    votersFor(logs, own).filter((at) => asked.includes(at)),
  );
  const refusals = asked.flatMap((at): Refusal[] => {
    const [voter = '', log] = [names[at], logOf(logs, at)];
    if (compareLogs(log, own) <= 0) return [];
    return [{ voter, reason: lastTermOf(log) > lastTermOf(own) ? 'later-term' : 'longer-log' }];
  });
  const run = voters.length >= majorityOf(logs) ? electionRun(start, name, voters) : null;
  return { name, voters, refusals, run };
}

function safetyOf(start: TableRun['start']): Safety {
  const { logs, term } = start;
  const lose = (prefix: Log) => termsThatLose(logs, prefix, term + 1);
  // Every safe entry is in the log of any node that can win.
  const winner = logs.find((log) => canWin(logs, log)) ?? [];
  const firstUnsafe = winner.findIndex((_, at) => lose(winner.slice(0, at + 1)));
  const safe = firstUnsafe === -1 ? winner : winner.slice(0, firstUnsafe);
  const unsafe = logs
    .filter((log) => !startsWith(safe, log))
    .map((log) => log.slice(0, commonLength(log, safe) + 1));
  const losses = branchesOf(unsafe).map((prefix): Loss => {
    const holders = holdersOf(start, prefix);
    const isOnMajority = holders.length >= majorityOf(logs);
    return {
      index: prefix.length,
      term: lastTermOf(prefix),
      holders,
      isOnMajority,
      ...futureOf(start, lose(prefix)),
    };
  });
  const commit = (log: Log) => termsThatCommit(logs, logs.indexOf(log), term + 1);
  const electable = branchesOf(logs.filter(commit));
  return {
    safe,
    losses: losses.sort((a, b) => b.holders.length - a.holders.length),
    commits: electable
      .filter((log) => log.length > safe.length)
      .map((log) => ({ log, ...futureOf(start, commit(log)) })),
    committableThrough: logs.map((log) =>
      Math.max(...electable.map((one) => commonLength(log, one))),
    ),
  };
}

export function holdersOf({ names, logs }: LogTable, prefix: Log): string[] {
  return names.filter((_, node) => startsWith(logOf(logs, node), prefix));
}

function futureOf(start: TableRun['start'], terms: readonly LeaderTerm[] | null): Future {
  const played = assertPresent(terms && playTerms(start.logs, terms), 'the future can be played');
  return { history: termLines(start.names, played, start.term), run: runOfTerms(start, played) };
}
