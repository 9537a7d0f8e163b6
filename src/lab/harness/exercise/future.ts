/**
 * Finds future terms in which an entry is lost or committed, or shows that there are none.
 *
 * It is not enough that all who can win now have the entry. A leader may overwrite a follower's entries with older ones
 * of its own, which makes that follower less up to date, and lets a weaker candidate win. The furthest that leaders can
 * lower a log is to the oldest entry at the index where their own logs part. A node that is behind even that never wins.
 */

import { assert, assertPresent } from '../../../core/base/index.ts';
import { type LeaderTerm, logsAfter } from './leader-terms.ts';
import {
  canWin,
  commonLength,
  compareLogs,
  electorsOf,
  type Log,
  logOf,
  majorityOf,
  nodesWhere,
  startsWith,
  votersFor,
} from './logs.ts';

/** A state that the table can reach, and the nodes that can win in it. */
interface Future {
  readonly terms: readonly LeaderTerm[];
  readonly logs: readonly Log[];
  readonly winners: readonly number[];
  /** The number of the next term. */
  readonly term: number;
}

/**
 * Yields the table, and then states in which ever weaker nodes can win. As soon as the log `wanted` can be made to win,
 * that comes next. Until then it is less up to date than all logs that are overwritten, and so stays as it is.
 */
function* futuresOf(table: readonly Log[], firstTerm: number, wanted?: Log): Generator<Future> {
  const terms: LeaderTerm[] = [];
  // Each round but the last moves the fork to an older entry.
  const roundsMax = table.flat().length + 1;
  for (let round = 0; ; round += 1) {
    assert(round <= roundsMax, 'there are no more rounds than entries');
    const logs = assertPresent(logsAfter(table, terms), 'only a node that can win is made leader');
    const term = firstTerm + terms.length;
    const winners = nodesWhere(logs, (log) => canWin(logs, log));
    yield { terms, logs, winners, term };
    const fork = forkOf(logs, winners);
    const weaker = fork && weakerLog(logs, fork, wanted);
    if (!weaker) return;
    terms.push(...termsForWeakerNode(logs, fork, weaker, term));
  }
}

/**
 * Returns terms after which no node has the last entry of `prefix`, or null if every future leader has it. They are
 * numbered from `firstTerm`.
 */
export function termsThatLose(
  table: readonly Log[],
  prefix: Log,
  firstTerm: number,
): LeaderTerm[] | null {
  for (const { terms, logs, winners, term } of futuresOf(table, firstTerm)) {
    const lacking = winners.filter((node) => !startsWith(logOf(logs, node), prefix));
    // A leader that has another entry at that index need not write one.
    const leader = lacking.find((node) => conflictIndex(logs, node, prefix)) ?? lacking[0];
    if (leader !== undefined) return [...terms, overwriting(logs, leader, prefix, term)];
  }
  return null;
}

/**
 * Returns terms in the last of which `leader` commits its whole log, or null if it can never be elected with that log.
 * The first future leader that has an entry cannot have got it from another, so no other entry can be committed.
 */
export function termsThatCommit(
  table: readonly Log[],
  leader: number,
  firstTerm: number,
): LeaderTerm[] | null {
  const own = logOf(table, leader);
  for (const { terms, logs, winners, term } of futuresOf(table, firstTerm, own)) {
    if (!winners.includes(leader)) continue;
    const electors = electorsOf(logs, leader);
    const sentUpTo = logs.map((_, node) => (electors.includes(node) ? own.length + 1 : 0));
    return [...terms, { term, leader, writes: 1, sentUpTo }];
  }
  return null;
}

/** The first index at which the node has another entry than `other`, or 0 if there is none. */
function conflictIndex(logs: readonly Log[], node: number, other: Log): number {
  const log = logOf(logs, node);
  const common = commonLength(log, other);
  return common < Math.min(log.length, other.length) ? common + 1 : 0;
}

function overwriting(logs: readonly Log[], leader: number, prefix: Log, term: number): LeaderTerm {
  const writes = conflictIndex(logs, leader, prefix) ? 0 : 1;
  const length = logOf(logs, leader).length + writes;
  return {
    term,
    leader,
    writes,
    sentUpTo: logs.map((log) => (startsWith(log, prefix) ? length : 0)),
  };
}

/** Two logs that conflict. `oldest` ends with the older of their first conflicting entries, and `holder` has it. */
interface Fork {
  readonly oldest: Log;
  readonly holder: number;
  readonly rival: number;
}

/** Returns the conflict among the logs of `nodes` that has the oldest entry, or null if there is none. */
function forkOf(logs: readonly Log[], nodes: readonly number[]): Fork | null {
  const forks = nodes.flatMap((holder) =>
    nodes.flatMap((rival) => {
      const index = conflictIndex(logs, holder, logOf(logs, rival));
      return index ? { oldest: logOf(logs, holder).slice(0, index), holder, rival } : [];
    }),
  );
  return forks.sort((a, b) => compareLogs(a.oldest, b.oldest))[0] ?? null;
}

/** Returns `wanted` if the fork lets it win, or else such a log that conflicts with the winners at an older entry. */
function weakerLog(logs: readonly Log[], { oldest, holder }: Fork, wanted?: Log): Log | undefined {
  if (wanted && compareLogs(wanted, oldest) >= 0) return wanted;
  return logs.find(
    (log, node) =>
      compareLogs(log, oldest) >= 0 &&
      compareLogs(forkOf(logs, [holder, node])?.oldest ?? oldest, oldest) < 0,
  );
}

/** Returns terms after which a node with the log `weaker` can win. */
function termsForWeakerNode(
  logs: readonly Log[],
  { oldest, holder, rival }: Fork,
  weaker: Log,
  term: number,
): LeaderTerm[] {
  const hasOldest = (node: number) => startsWith(logOf(logs, node), oldest);
  const lowered = nodesWhere(logs, (log) => compareLogs(log, weaker) > 0)
    .filter((node) => node !== holder)
    .sort((a, b) => Number(hasOldest(a)) - Number(hasOldest(b)))
    .slice(0, majorityOf(logs) - votersFor(logs, weaker).length);
  const sending = (leader: number, nodes: readonly number[], writes = 0) => ({
    leader,
    writes,
    sentUpTo: logs.map((_, node) => (nodes.includes(node) ? oldest.length : 0)),
  });
  // A node that has the oldest entry keeps what follows it, unless the rival overwrites that entry first. That may
  // cost the holder its majority, which it prevents by writing an entry of a new term.
  const plans = [
    [sending(holder, lowered)],
    [sending(rival, lowered.filter(hasOldest)), sending(holder, lowered)],
    [sending(holder, [], 1), sending(rival, lowered.filter(hasOldest)), sending(holder, lowered)],
  ].map((plan) => plan.map((one, at) => ({ ...one, term: term + at })));
  const works = (plan: readonly LeaderTerm[]) => {
    const after = logsAfter(logs, plan);
    return after !== null && canWin(after, weaker);
  };
  return assertPresent(plans.find(works), 'the last plan always works');
}
