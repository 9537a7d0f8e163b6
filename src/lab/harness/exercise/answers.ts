/** Puts the solution of a table into words, which the command prints and the page shows. */

import { joinNames, withVisibleControls } from '../../../core/base/index.ts';
import { entriesText } from './history.ts';
import { entryText } from './impossible.ts';
import {
  branchesOf,
  canWin,
  type Log,
  type LogTable,
  lastTermOf,
  logOf,
  majorityOf,
  namesText,
  nodesWhere,
  startsWith,
} from './logs.ts';
import {
  type Candidate,
  type Commit,
  holdersOf,
  type Loss,
  type Refusal,
  type Safety,
  type TableSolution,
} from './solve-table.ts';
import type { TableRun } from './table-run.ts';

export const tableAssumptions =
  "Assumed: the rules of the paper's Figure 2, with fixed members and without a no-op after an election. Terms may have passed without leaving an entry, also after the table's last one. At present nobody leads, and no message is in flight.";

export interface Answer {
  readonly topic: 'past' | 'election' | 'safety';
  readonly question: string;
  /** The answer in a few words. */
  readonly verdict: string;
  readonly claims: readonly Claim[];
}

export interface Claim {
  readonly text: string;
  readonly details: readonly string[];
  /** Shows that the claim is true. */
  readonly run: TableRun | null;
}

export function answersOf(solution: TableSolution): Answer[] {
  const { candidates } = solution;
  if (!candidates) return [{ topic: 'past', question: 'Can it occur?', ...rulesAnswer(solution) }];
  return [
    { topic: 'past', question: 'Can it occur?', ...pastAnswer(solution) },
    {
      topic: 'election',
      question: 'Who can win the next election?',
      ...electionAnswer(solution, candidates),
    },
    { topic: 'safety', question: 'Which entries are safe?', ...safetyAnswer(solution) },
  ];
}

export function ignoredText(ignored: readonly string[]): string {
  return `Ignored: ${ignored.map((text) => `"${withVisibleControls(text)}"`).join(', ')}`;
}

type Reply = Pick<Answer, 'verdict' | 'claims'>;

function remark(text: string): Claim {
  return { text, details: [], run: null };
}

function rulesAnswer({ reasons, start }: TableSolution): Reply {
  const obeyed =
    start.logs.length === 1
      ? 'The terms never fall along this log.'
      : 'The terms never fall along these logs, and the two are equal up to each term that both have.';
  const limit =
    'One or two logs are taken for a part of a larger cluster. The other questions need a row for every node, and at least three.';
  const verdict = reasons.length > 0 ? 'No.' : 'Yes.';
  return { verdict, claims: [...(reasons.length > 0 ? reasons : [obeyed]), limit].map(remark) };
}

function pastAnswer({ possible, reasons, history, run, start }: TableSolution): Reply {
  if (reasons.length > 0) return { verdict: 'No.', claims: reasons.map(remark) };
  if (possible === null) {
    const text =
      'Any history would need entries that were written and have vanished again. The search tries only some of those histories, and found none.';
    return { verdict: 'Undecided.', claims: [remark(text)] };
  }
  if (history.length === 0)
    return { verdict: 'Yes.', claims: [remark('Every cluster begins so.')] };
  const claims = [
    { text: 'One history that leads to this table:', details: history, run },
    remark('A term ends when its leader crashes or is cut off.'),
  ];
  const label = start.names.find((name) => /leader|term/i.test(name));
  const unchecked = `"${label}" is read as a mere name. Whether that node can be the leader is not checked.`;
  return { verdict: 'Yes.', claims: label ? [...claims, remark(unchecked)] : claims };
}

function caveatsOf({ possible }: TableSolution): Claim[] {
  return possible === false
    ? [remark('This takes the logs as given, although they cannot occur.')]
    : [];
}

function electionAnswer(solution: TableSolution, candidates: readonly Candidate[]): Reply {
  const { start } = solution;
  const { names, crashed } = start;
  const absent = `${namesText(names, crashed)} ${crashed.length > 1 ? 'have' : 'has'} crashed, and can neither vote nor stand.`;
  const winners = candidates.filter(({ run }) => run).map(({ name }) => name);
  return {
    verdict: winners.length > 0 ? `${joinNames(winners)}.` : 'Nobody.',
    claims: [
      ...caveatsOf(solution),
      remark(`A candidate needs ${majorityOf(start.logs)} of the ${candidates.length} votes.`),
      ...(crashed.length > 0 ? [remark(absent)] : []),
      ...candidates
        .filter((_, node) => !crashed.includes(node))
        .map((one) => candidateClaim(one, start)),
    ],
  };
}

function logNamed({ names, logs }: LogTable, name: string): Log {
  return logOf(logs, names.indexOf(name));
}

/** For each reason to refuse a vote, what the voter compares, and how the candidate falls short. */
const comparisons: Record<Refusal['reason'], readonly [(log: Log) => string, string]> = {
  'later-term': [
    (log) => (log.length === 0 ? 'no entry' : `last term ${lastTermOf(log)}`),
    'is less up to date',
  ],
  'longer-log': [
    ({ length }) => `last index ${length}`,
    'has the same last term, but a shorter log',
  ],
};

function candidateClaim({ name, voters, refusals, run }: Candidate, table: LogTable): Claim {
  const votes = voters.length > 1 ? `${voters.length} votes: ${joinNames(voters)}` : 'its own vote';
  const details = Object.entries(comparisons).flatMap(([reason, [measure, shortfall]]) => {
    const described = (node: string) => `${node} (${measure(logNamed(table, node))})`;
    const refusing = refusals
      .filter((one) => one.reason === reason)
      .map(({ voter }) => described(voter));
    if (refusing.length === 0) return [];
    return `${joinNames(refusing)} ${refusing.length > 1 ? 'refuse' : 'refuses'}, because ${described(name)} ${shortfall}.`;
  });
  const text = run ? `${name} can win, with ${votes}.` : `${name} cannot win, with only ${votes}.`;
  return { text, details, run };
}

function safetyAnswer(solution: TableSolution): Reply {
  const { safety, start } = solution;
  if (!safety) {
    const text = 'These logs break a rule of Raft, so none of its guarantees applies to them.';
    return { verdict: 'There is no answer.', claims: [remark(text)] };
  }
  const { safe, losses, commits } = safety;
  const isDoomed = ({ index, term }: Loss) => !commits.some(({ log }) => log[index - 1] === term);
  const entries = entriesText(1, safe.length).replace('e', 'E');
  return {
    verdict:
      safe.length === 0
        ? 'None.'
        : `${entries}, with ${safe.length === 1 ? 'term' : 'the terms'} ${safe.join(' ')}.`,
    claims: [
      ...caveatsOf(solution),
      remark(
        'An entry is safe if every future leader must have it. A table cannot show what a leader has already marked as committed.',
      ),
      ...(start.crashed.length > 0
        ? [remark('A crashed node may come back, so its log counts too.')]
        : []),
      ...(safe.length === 0 ? [] : [remark(whySafe(start, safe))]),
      ...losses.filter((loss) => !isDoomed(loss)).map((loss) => lossClaim(loss, start)),
      ...commits.map((commit) => commitClaim(commit, safe, start)),
      ...doomedEntries(start, safety).map((entry) => doomClaim(entry, start, safety)),
    ],
  };
}

function whySafe({ names, logs }: LogTable, safe: Log): string {
  if (logs.every((log) => startsWith(log, safe)))
    return 'Every node has the safe entries, so no leader can bring one that conflicts with them.';
  const winners = namesText(
    names,
    nodesWhere(logs, (log) => canWin(logs, log)),
  );
  return `No candidate gets a majority without one of ${winners}. They all have the safe entries, and will always refuse a candidate that lacks one.`;
}

function lossClaim(loss: Loss, table: LogTable): Claim {
  const { index, term, holders, isOnMajority, history, run } = loss;
  const isFollowed = holders.some((name) => logNamed(table, name).length > index);
  const entry = `Entry ${index} with term ${term}`;
  const rest = isFollowed ? ', with all that follows it' : '';
  const text = isOnMajority
    ? `${entry} is on a majority (${joinNames(holders)}), and can still be lost${rest}:`
    : `${entry} is only on ${joinNames(holders)}, and can be lost${rest}:`;
  return { text, details: history, run };
}

function commitClaim({ log, history, run }: Commit, safe: Log, table: LogTable): Claim {
  const entries = entriesText(safe.length + 1, log.length).replace('e', 'E');
  const text = `${entries} of ${holdersOf(table, log)[0]} can also be committed, so ${log.length > safe.length + 1 ? 'they are' : 'it is'} open:`;
  const last = `A majority then has entry ${log.length + 1}, which is of the leader's own term. That commits it, and all before it.`;
  return { text, details: [...history, last], run };
}

/** Returns the first entry of each log that can never be committed, as the log that ends with it. */
function doomedEntries({ logs }: LogTable, { committableThrough }: Safety): Log[] {
  return branchesOf(
    committableThrough.flatMap((last, node) =>
      last < logOf(logs, node).length ? [logOf(logs, node).slice(0, last + 1)] : [],
    ),
  );
}

function doomClaim(entry: Log, table: LogTable, { losses }: Safety): Claim {
  const holders = holdersOf(table, entry);
  const isFollowed = holders.some((name) => logNamed(table, name).length > entry.length);
  const why = `${joinNames(holders)} can never win an election with it`;
  const text = `${entryText(entry).replace('e', 'E')} can never be committed${isFollowed ? ', nor can any that follows it' : ''}, because ${why}`;
  const loss = losses.find(
    ({ index, term }) => index === entry.length && term === lastTermOf(entry),
  );
  return loss
    ? { text: `${text}. One way to lose it:`, details: loss.history, run: loss.run }
    : remark(`${text}.`);
}
