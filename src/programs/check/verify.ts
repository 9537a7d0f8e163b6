/**
 * Verifies that the nodes of a cluster without load are equal: the same log, committed and applied,
 * and the same keys. It reads through node-reader.ts and compares logs and statuses with compare-*.ts.
 */

import { type ByteString, printable } from '../../core/base/index.ts';
import { LogComparison } from './compare-logs.ts';
import { compareRaftStatuses } from './compare-raft-statuses.ts';
import type { NodeReader } from './node-reader.ts';
import { sleep } from './sleep.ts';
import { type StressEntry, stressEntries } from './stress-entries.ts';
import type { StressProgress } from './stress-progress.ts';

/** Without writes, healthy nodes converge within this time. */
const convergeMsMax = 60_000;
const pollIntervalMs = 20;
/** RAFT LOG returns at most this many entries. */
const entriesPerSlice = 1000;
const keysPerRead = 500;

/** The result of comparing the logs and keys of all nodes. */
export interface Verification {
  readonly nodes: readonly string[];
  readonly commitIndex: number;
  readonly term: number;
  /** The range of log entries that was compared: those that every node still has in memory. Null if none. */
  readonly log: { readonly from: number; readonly to: number } | null;
  /** The number of keys that were inserted, all of which every node must hold. */
  readonly keys: number;
  /** What differed and where; a long list is cut short. */
  readonly differences: readonly string[];
}

/**
 * Verifies that all entries are committed and applied, that all logs are equal with non-decreasing terms, and that
 * linearizable reads on every node return exactly the `entryCount` inserted keys.
 * @throws {LetoError} whatever `NodeReader` throws
 */
export async function verify(
  readers: readonly NodeReader[],
  entryCount: number,
  signal: AbortSignal,
  observe: (progress: StressProgress) => void,
): Promise<Verification> {
  const differences = new Differences();
  const { found, commitIndex, term } = await untilConverged(readers, signal);
  differences.add(...found);
  const logs = new LogComparison();
  for (let from = 1; from <= commitIndex; from += entriesPerSlice) {
    observe({ step: 'comparing logs', done: from - 1, total: commitIndex });
    const to = Math.min(from + entriesPerSlice - 1, commitIndex);
    const slices = await Promise.all(readers.map((reader) => reader.logSlice(from, to)));
    differences.add(...logs.compareRange(slices, from, to));
  }
  for (let from = 0; from < entryCount; from += keysPerRead) {
    observe({ step: 'comparing states', done: from, total: entryCount });
    const entries = stressEntries(from, Math.min(from + keysPerRead, entryCount));
    differences.add(...(await compareKeys(readers, entries)));
  }
  differences.add(...(await compareTotals(readers, entryCount)));
  return {
    nodes: readers.map(({ node }) => node),
    commitIndex,
    term,
    log: logs.range,
    keys: entryCount,
    differences: differences.summary,
  };
}

/** Waits until the nodes' Raft statuses agree. On timeout, `found` lists the remaining differences. */
async function untilConverged(readers: readonly NodeReader[], signal: AbortSignal) {
  const deadlineMs = performance.now() + convergeMsMax;
  for (;;) {
    const statuses = await Promise.all(readers.map((reader) => reader.raftStatus()));
    const found = compareRaftStatuses(statuses);
    const commitIndex = Math.min(...statuses.map((status) => status.commitIndex));
    const term = Math.max(...statuses.map((status) => status.term));
    if (found.length === 0 || performance.now() > deadlineMs) return { found, commitIndex, term };
    signal.throwIfAborted();
    await sleep(pollIntervalMs, signal);
  }
}

async function compareKeys(
  readers: readonly NodeReader[],
  entries: readonly StressEntry[],
): Promise<string[]> {
  const keys = entries.map(({ key }) => key);
  const values = await Promise.all(readers.map((reader) => reader.values(keys)));
  return readers.flatMap(({ node }, at) => compareValues(node, values[at] ?? [], entries));
}

/** Checks each node's key count, and reads the last inserted key with GET. Returns a message per mismatch. */
async function compareTotals(
  readers: readonly NodeReader[],
  entryCount: number,
): Promise<string[]> {
  const entries = stressEntries(entryCount - 1, entryCount);
  const found = readers.map(async (reader) => [
    ...compareSizes(reader.node, await reader.size(), entryCount),
    ...compareValues(reader.node, [await reader.value(entries[0]?.key ?? '')], entries),
  ]);
  return (await Promise.all(found)).flat();
}

const shownCharsMax = 120;

/** Returns a message for each missing or wrong value. `values` is in the order of `entries`. */
export function compareValues(
  node: string,
  values: readonly (ByteString | null)[],
  entries: readonly StressEntry[],
): string[] {
  return entries.flatMap(({ key, value: expected }, at) => {
    const value = values[at] ?? null;
    if (value === expected) return [];
    if (value === null) return [`${node}: key ${key} is missing`];
    const [shown, wanted] = [value, expected].map((bytes) => printable(bytes, shownCharsMax));
    return [`${node}: key ${key} holds "${shown}", not "${wanted}"`];
  });
}

/** Compares a node's key count with the expected count, to detect keys that were never inserted. */
export function compareSizes(node: string, size: number, expected: number): string[] {
  return size === expected ? [] : [`${node}: ${size} keys, not ${expected}`];
}

/** How many differences are shown: one broken node may differ in every entry. */
const shownDifferencesMax = 20;

/** Collects differences for a report, and truncates the list. */
export class Differences {
  readonly #shown: string[] = [];
  #count = 0;

  /** The report lines: the first differences found, then "and N more" if some were left out. */
  get summary(): readonly string[] {
    const more = this.#count - this.#shown.length;
    return more === 0 ? this.#shown : [...this.#shown, `and ${more} more`];
  }

  add(...differences: readonly string[]): void {
    this.#count += differences.length;
    this.#shown.push(...differences.slice(0, shownDifferencesMax - this.#shown.length));
  }
}
