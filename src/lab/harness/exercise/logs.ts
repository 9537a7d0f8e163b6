/** A table of logs, as homework and exams on Raft show it, and the comparisons of logs that Raft makes. */

import { joinNames } from '../../../core/base/index.ts';
import { majority } from '../../../core/control/index.ts';

/** The terms of a node's entries. The entry at index i is at position i - 1. */
export type Log = readonly number[];

export interface LogTable {
  readonly names: readonly string[];
  /** One log for each name. Elsewhere in this folder, a node is its position in this list. */
  readonly logs: readonly Log[];
  /** The nodes that miss the next election. They may come back after it. */
  readonly crashed: readonly number[];
}

/** Fewer logs are taken for a part of a cluster, and are only checked against the rules for logs. */
export const clusterNodesMin = 3;

export function lastTermOf(log: Log): number {
  return log.at(-1) ?? 0;
}

export function highestTermOf(logs: readonly Log[]): number {
  return Math.max(...logs.map(lastTermOf));
}

/** Positive if `a` is more up to date than `b`, and 0 if neither is (Raft paper 5.4.1). */
export function compareLogs(a: Log, b: Log): number {
  return lastTermOf(a) - lastTermOf(b) || a.length - b.length;
}

/** The number of entries at the start of both logs that have the same term. */
export function commonLength(a: Log, b: Log): number {
  const differing = a.findIndex((term, at) => term !== b[at]);
  return differing === -1 ? a.length : differing;
}

export function startsWith(log: Log, prefix: Log): boolean {
  return commonLength(prefix, log) === prefix.length;
}

export function areSameLogs(a: readonly Log[] | null, b: readonly Log[]): boolean {
  return a?.join(';') === b.join(';');
}

export function logOf(logs: readonly Log[], node: number): Log {
  return logs[node] ?? [];
}

export function namesText(names: readonly string[], nodes: readonly number[]): string {
  return joinNames(nodes.map((node) => names[node] ?? ''));
}

export function nodesWhere(logs: readonly Log[], isWanted: (log: Log) => boolean): number[] {
  return [...logs.keys()].filter((node) => isWanted(logOf(logs, node)));
}

export function majorityOf(logs: readonly Log[]): number {
  return majority(logs.length);
}

/** The nodes that would vote for a candidate with the log `candidate`, in a term that is new to all of them. */
export function votersFor(logs: readonly Log[], candidate: Log): number[] {
  return nodesWhere(logs, (log) => compareLogs(log, candidate) <= 0);
}

/** The other nodes whose votes elect a node that can win. */
export function electorsOf(logs: readonly Log[], leader: number): number[] {
  const others = votersFor(logs, logOf(logs, leader)).filter((node) => node !== leader);
  return others.slice(0, majorityOf(logs) - 1);
}

export function canWin(logs: readonly Log[], candidate: Log): boolean {
  return votersFor(logs, candidate).length >= majorityOf(logs);
}

/** Returns the logs that no other log continues, each once. Any two of them conflict. */
export function branchesOf(logs: readonly Log[]): Log[] {
  return logs.filter(
    (log, node) =>
      !logs.some((other, at) => startsWith(other, log) && (other.length > log.length || at < node)),
  );
}
