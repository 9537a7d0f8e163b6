/** Counts the commands of a node by name: how often each ran, how long it took, and how it failed. */

import type { Reply } from '../../../core/base/index.ts';

/** The most distinct error prefixes to track, because scripts can return arbitrary ones. */
const errorNamesMax = 128;

/** The number of power-of-two latency buckets. The last one starts at about half an hour. */
const rangeCount = 32;

export interface CommandCounts {
  calls: number;
  tookMs: number;
  /** The calls that were rejected without running. */
  rejected: number;
  /** The calls that ran and returned an error. */
  failed: number;
  /** The latency histogram: element n counts the calls that took from 2^n up to 2^(n+1) microseconds. */
  readonly ranges: Uint32Array;
}

export class CommandStatistics {
  readonly #byName = new Map<string, CommandCounts>();
  readonly #errors = new Map<string, number>();
  #errorCount = 0;

  /** Must be called when a command has run. */
  ran(name: string, tookMs: number, reply: Reply): void {
    const counts = this.#countsOf(name);
    counts.calls += 1;
    counts.tookMs += tookMs;
    const range = Math.min(rangeCount - 1, 31 - Math.clz32(Math.max(1, tookMs * 1000)));
    counts.ranges[range] = (counts.ranges[range] ?? 0) + 1;
    if (reply.type !== 'error') return;
    counts.failed += 1;
    this.#countError(reply.text);
  }

  /** Must be called when a command was refused; `name` is null for an unknown one. */
  refused(name: string | null, reply: Reply): void {
    if (name !== null) this.#countsOf(name).rejected += 1;
    if (reply.type === 'error') this.#countError(reply.text);
  }

  get errorCount(): number {
    return this.#errorCount;
  }

  commands(): IterableIterator<[string, Readonly<CommandCounts>]> {
    return this.#byName.entries();
  }

  /** Returns the number of error replies for each error prefix, such as ERR. */
  errors(): IterableIterator<[string, number]> {
    return this.#errors.entries();
  }

  reset(): void {
    this.#byName.clear();
    this.#errors.clear();
    this.#errorCount = 0;
  }

  #countsOf(name: string): CommandCounts {
    const known = this.#byName.get(name);
    if (known) return known;
    const ranges = new Uint32Array(rangeCount);
    const counts = { calls: 0, tookMs: 0, rejected: 0, failed: 0, ranges };
    this.#byName.set(name, counts);
    return counts;
  }

  #countError(text: string): void {
    this.#errorCount += 1;
    const name = /^[A-Z]+(?= |$)/.exec(text)?.[0] ?? 'ERR';
    if (!this.#errors.has(name) && this.#errors.size >= errorNamesMax) return;
    this.#errors.set(name, (this.#errors.get(name) ?? 0) + 1);
  }
}
