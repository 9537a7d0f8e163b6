/** Makes a history easy to follow, and tells it in one line for each term. */

import { assertPresent } from '../../../core/base/index.ts';
import {
  type LeaderTerm,
  logsAfter,
  type PlayedTerm,
  playTerms,
  receiversIn,
} from './leader-terms.ts';
import {
  areSameLogs,
  commonLength,
  electorsOf,
  type Log,
  logOf,
  namesText,
  startsWith,
} from './logs.ts';

/**
 * The search copies every entry as late as it can. People expect a leader to replicate its own entries, so this copies
 * each as early as the later elections allow.
 */
export function withEarlyCopies(table: readonly Log[], found: readonly LeaderTerm[]): PlayedTerm[] {
  const empty = table.map(() => []);
  const play = (terms: readonly LeaderTerm[]) =>
    assertPresent(playTerms(empty, terms), 'the history can be played');
  const leadsToTable = (terms: readonly LeaderTerm[]) =>
    areSameLogs(logsAfter(empty, terms), table);
  let history = play(found);
  for (const at of history.keys()) {
    for (const node of table.keys())
      history = play(earlierCopies(history, at, node).find(leadsToTable) ?? history);
  }
  const needed: LeaderTerm[] = [];
  for (const one of history) {
    if (one.writes > 0) needed.push(one);
    else if (receiversIn(one).length > 0)
      needed.push({ ...one, term: (needed.at(-1)?.term ?? 0) + 1 });
  }
  return play(needed);
}

/** Returns histories in which the term at `at` gives the node a part of what it receives next, the most first. */
function earlierCopies(history: readonly PlayedTerm[], at: number, node: number): LeaderTerm[][] {
  const one = history[at];
  const next = history.slice(at + 1).find((later) => receiversIn(later).includes(node));
  if (!one || !next) return [];
  const needed = logOf(next.after, node);
  const most = commonLength(logOf(one.after, one.leader), needed);
  const length = Math.max(0, most - commonLength(logOf(one.after, node), needed));
  return Array.from({ length }, (_, less) =>
    history.with(at, { ...one, sentUpTo: one.sentUpTo.with(node, most - less) }),
  );
}

export function entriesText(from: number, to: number): string {
  return from === to ? `entry ${from}` : `entries ${rangeText(from, to)}`;
}

function rangeText(from: number, to: number): string {
  return `${from} ${to === from + 1 ? 'and' : 'to'} ${to}`;
}

/** `termBefore` is the last term before those that are told. */
export function termLines(
  names: readonly string[],
  terms: readonly PlayedTerm[],
  termBefore: number,
): string[] {
  return terms.flatMap((one, at) => {
    const [from, to] = [(terms[at - 1]?.term ?? termBefore) + 1, one.term - 1];
    const skipped = from === to ? `Term ${from}` : `Terms ${rangeText(from, to)}`;
    const line = `Term ${one.term}: ${termText(names, one)}`;
    return from > to ? [line] : [`${skipped}: nobody is elected.`, line];
  });
}

function termText(names: readonly string[], one: PlayedTerm): string {
  const { leader, writes, before, after } = one;
  const named = (nodes: readonly number[]) => namesText(names, nodes);
  const { length } = logOf(after, leader);
  const receivers = receiversIn(one);
  const lengths = new Set(receivers.map((node) => logOf(after, node).length).sort((a, b) => b - a));
  const copies = [...lengths].map((upTo) => {
    const nodes = receivers.filter((node) => logOf(after, node).length === upTo);
    return `${upTo < length ? `up to entry ${upTo} ` : ''}to ${named(nodes)}`;
  });
  const overwritten = receivers.filter(
    (node) => !startsWith(logOf(after, node), logOf(before, node)),
  );
  const voters = [leader, ...electorsOf(before, leader)].sort((a, b) => a - b);
  const elected = `${names[leader]} is elected by ${named(voters)}`;
  const written = writes > 0 ? `, and writes ${entriesText(length - writes + 1, length)}` : '';
  if (receivers.length === 0) return `${elected}${written}.`;
  const losers = overwritten.length === receivers.length ? 'there' : `on ${named(overwritten)}`;
  const harm = overwritten.length > 0 ? `, which overwrites entries ${losers}` : '';
  return `${elected}${written}. It copies its log ${copies.join(', and ')}${harm}.`;
}
