/** The reasons why a table cannot occur, in sentences that a student could write in an exam. */

import { joinNames } from '../../../core/base/index.ts';
import type { LostElection } from './history-search.ts';
import { logsAfter } from './leader-terms.ts';
import {
  branchesOf,
  commonLength,
  compareLogs,
  type Log,
  type LogTable,
  lastTermOf,
  logOf,
  majorityOf,
  namesText,
  nodesWhere,
  startsWith,
} from './logs.ts';

/**
 * Returns how the table breaks the rules for logs, on which the solver relies. Each row that breaks one, alone or beside
 * another row, is named at least once.
 */
export function brokenLogRules({ names, logs }: LogTable): string[] {
  const rows = names.map((name, node) => ({ name, log: logOf(logs, node) }));
  const named = new Set(rows.filter(fallingTerm));
  const reasons = rows.flatMap((row) => fallingTerm(row) ?? []);
  for (const [a, b] of rows.flatMap((a, node) =>
    rows.slice(node + 1).map((b) => [a, b] as const),
  )) {
    const reason = brokenLogMatching(a, b) ?? termBegunTwice(a, b);
    if (reason === null || (named.has(a) && named.has(b))) continue;
    reasons.push(reason);
    named.add(a).add(b);
  }
  return reasons;
}

interface Row {
  readonly name: string;
  readonly log: Log;
}

function fallingTerm({ name, log }: Row): string | null {
  const at = log.findIndex((term, position) => term < (log[position - 1] ?? 0));
  if (at === -1) return null;
  return `${name} has term ${log[at]} at index ${at + 1}, after term ${log[at - 1]}. Terms never fall along a log, because the leader of term ${log[at]} cannot have held an entry of a later term.`;
}

function brokenLogMatching(a: Row, b: Row): string | null {
  const common = commonLength(a.log, b.log);
  const at = a.log.findIndex((term, position) => position > common && term === b.log[position]);
  if (at === -1) return null;
  return `${a.name} and ${b.name} both have term ${a.log[at]} at index ${at + 1}, so by Log Matching their logs must be equal up to there. But they differ at index ${common + 1}.`;
}

function termBegunTwice(a: Row, b: Row): string | null {
  const common = commonLength(a.log, b.log);
  const term = a.log.slice(common).find((one) => b.log.slice(common).includes(one));
  if (term === undefined) return null;
  const [inA, inB] = [a.log.indexOf(term, common) + 1, b.log.indexOf(term, common) + 1];
  return `${a.name} has term ${term} at index ${inA}, and ${b.name} has it at index ${inB}. A term has one leader, which only appends, so both logs must match that leader's log up to index ${Math.min(inA, inB)}. But they differ at index ${common + 1}.`;
}

type Election = Pick<LostElection, 'term' | 'candidate'>;

/** Returns why an election is lost even if no entry was ever copied, or null. That is the easiest to explain. */
export function conflictReason({ names, logs }: LogTable): string | null {
  const elections = logs.flatMap((log) =>
    [...new Set(log)].map((term) => ({ term, candidate: log.slice(0, log.indexOf(term)) })),
  );
  const lost = elections.filter((one) => rivalsIn(logs, one).length >= refusalsToLose(logs));
  const [election] = lost.sort((a, b) => a.term - b.term);
  if (!election) return null;
  const rivals = rivalsIn(logs, election).map(
    (rival) =>
      `${logText(rival)} (now on ${names[logs.findIndex((log) => startsWith(log, rival))]})`,
  );
  return (
    `${campaignText(election)}, but the logs ${joinNames(rivals)} already existed, and are more up to date. ` +
    `They conflict, so they were on different nodes, and at least ${refusalsToLose(logs)} of the ${logs.length} nodes would have refused their votes.`
  );
}

/** Explains an election that is lost because of copies which no later leader can have made. */
export function copiesReason({ names }: LogTable, election: LostElection): string {
  const { before, candidate } = election;
  const refusing = nodesWhere(before, (log) => compareLogs(log, candidate) > 0);
  const groups = branchesOf(refusing.map((node) => logOf(before, node))).map((branch) => {
    const nodes = refusing.filter((node) => startsWith(branch, logOf(before, node)));
    const lengths = nodes.map((node) => logOf(before, node).length);
    return { nodes, entry: branch.slice(0, Math.min(...lengths)) };
  });
  const had = groups.map(({ nodes, entry }) =>
    nodes.length > 1
      ? `${namesText(names, nodes)} already had ${entryText(entry)}`
      : `one node already had ${entryText(entry)} (now on ${namesText(names, nodes)})`,
  );
  return [
    `${campaignText(election)}, but ${had.join(', and ')}.`,
    `So ${refusing.length} of the ${before.length} nodes would have refused their votes.`,
    ...groups
      .filter(({ nodes }) => nodes.length > 1)
      .map((group) => whyNotLater(names, election, group)),
  ].join(' ');
}

/** Looks at the first later term that has left no entry, whose leader could be any node. */
function whyNotLater(
  names: readonly string[],
  { term, after, later }: LostElection,
  { nodes, entry }: { readonly nodes: readonly number[]; readonly entry: Log },
): string {
  const start = `${namesText(names, nodes)} cannot have got ${entryText(entry)} later`;
  const gap = later.findIndex((one, at) => one.term !== term + at + 1);
  const passed = gap === -1 ? later : later.slice(0, gap);
  const needing = passed.find(({ leader }) => nodes.includes(leader));
  if (needing)
    return `${start}: ${names[needing.leader]} needed it to lead term ${needing.term}, and no leader could copy it before that.`;
  const logs = logsAfter(after, passed) ?? after;
  const [best = entry] = logs
    .filter((log) => startsWith(log, entry))
    .sort((a, b) => compareLogs(b, a));
  const refusing = namesText(
    names,
    nodesWhere(logs, (log) => compareLogs(log, best) > 0),
  );
  const reasons = passed.map(({ term, writes, leader }) =>
    writes > 0
      ? `the leader of term ${term} did not have it`
      : `term ${term} is needed to copy the log of ${names[leader]}`,
  );
  const last = `in term ${term + passed.length + 1}, ${refusing} would have refused a candidate that had it`;
  return `${start}: ${[...reasons, last].join(', and ')}.`;
}

function campaignText({ term, candidate }: Election): string {
  const own = candidate.length === 0 ? 'an empty log' : `the log ${logText(candidate)}`;
  return `No elected leader could have written ${entryText([...candidate, term])}. It would have campaigned with ${own}`;
}

/** Names the last entry of a log. */
export function entryText(log: Log): string {
  return `entry ${log.length} with term ${lastTermOf(log)}`;
}

/** The conflicting logs that existed before the election, and were more up to date than the candidate's. */
function rivalsIn(logs: readonly Log[], { term, candidate }: Election): Log[] {
  const earlier = logs.map((log) => log.filter((written) => written < term));
  return branchesOf(earlier).filter((log) => compareLogs(log, candidate) > 0);
}

function logText(log: Log): string {
  return `[${log.join(' ')}]`;
}

function refusalsToLose(logs: readonly Log[]): number {
  return logs.length - majorityOf(logs) + 1;
}
