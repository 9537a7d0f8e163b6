/** Shrinks a linearizability violation to a small counterexample for the report. */

import type { Operation } from './operation.ts';
import { search } from './search.ts';

/**
 * How many search states one attempt to remove operations from a counterexample may explore before they are kept.
 * Unknown outcomes make searches long, and a smaller counterexample is only a convenience.
 */
const configurationsPerAttempt = 10_000;
/** How many search states all attempts to shrink a counterexample may explore in total. */
const configurationsInTotal = 500_000;

/** A history that is not linearizable, whether or not the operations in `unknown` and `optional` took effect. */
interface Counterexample {
  readonly answered: readonly Operation[];
  readonly unknown: readonly Operation[];
  /** Completed operations that the counterexample does not rely on: they may or may not have taken effect. */
  readonly optional: readonly Operation[];
}

/**
 * Shrinks a non-linearizable history of one key to a small non-linearizable subset, sorted by start time.
 *
 * Simply deleting a write would make its reads look wrong. So a removed operation becomes optional: it may or may not
 * have taken effect in its time window, with any reply, and the result is a violation either way. "Smallest" means that
 * no single further operation can be removed. The writes that the remaining reads observed are included in the result.
 */
export function smallestViolation(
  operations: readonly Operation[],
  isOverdue: () => boolean,
): Operation[] {
  const isViolation = violationTest(isOverdue);
  const shortest = shortestPrefix(operations, isViolation);
  const { answered, unknown, optional } = shrink(shortest, isViolation);
  const seen = [...unknown, ...optional].filter((write) =>
    answered.some((read) => observes(read, write)),
  );
  return [...answered, ...seen].sort((a, b) => a.startNs - b.startNs);
}

type ViolationTest = (candidate: Counterexample) => boolean;

/** Returns a test of candidate counterexamples, which shares one search budget across all attempts. */
function violationTest(isOverdue: () => boolean): ViolationTest {
  let left = configurationsInTotal;
  return ({ answered, unknown, optional }) => {
    const bounds = { configurationsMax: Math.min(left, configurationsPerAttempt), isOverdue };
    const { verdict, configurations } = search([...answered, ...unknown], bounds, optional);
    left -= configurations;
    return verdict === 'NOT linearizable';
  };
}

/**
 * Returns the shortest non-linearizable prefix. Binary search works because every prefix of a linearizable history is
 * linearizable.
 */
function shortestPrefix(
  operations: readonly Operation[],
  isViolation: ViolationTest,
): Counterexample {
  const endsNs = operations
    .filter(({ ok }) => ok === true)
    .map(({ endNs }) => endNs)
    .sort((a, b) => a - b);
  let low = 0;
  let high = endsNs.length - 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (isViolation(prefix(operations, endsNs[middle] ?? 0))) high = middle;
    else low = middle + 1;
  }
  return prefix(operations, endsNs[high] ?? 0);
}

/** Cuts a history off at `untilNs`. Operations in flight at that time may or may not have taken effect. */
function prefix(operations: readonly Operation[], untilNs: number): Counterexample {
  const started = operations.filter(({ startNs }) => startNs <= untilNs);
  return {
    answered: started.filter(({ ok, endNs }) => ok === true && endNs <= untilNs),
    unknown: started.filter(({ ok }) => ok === null),
    optional: started.filter(({ ok, endNs }) => ok === true && endNs > untilNs),
  };
}

/**
 * Shrinks a counterexample by removing ranges of completed operations, halving the range length down to 1. Reads are
 * removed first, because a removed write must still be shown if a remaining read observed it.
 */
function shrink(whole: Counterexample, isViolation: ViolationTest): Counterexample {
  const { answered } = whole;
  const reads = answered.filter(({ op }) => op === 'get');
  const writes = answered.filter(({ op }) => op !== 'get');
  let shrunk: Counterexample = { ...whole, answered: [...reads, ...writes] };
  for (let length = answered.length; length >= 1; length = Math.floor(length / 2)) {
    for (let from = 0; from < shrunk.answered.length;) {
      const attempt = {
        unknown: shrunk.unknown,
        answered: shrunk.answered.toSpliced(from, length),
        optional: [...shrunk.optional, ...shrunk.answered.slice(from, from + length)],
      };
      if (isViolation(attempt)) shrunk = attempt;
      else from += length;
    }
  }
  return shrunk;
}

/** True when the read's answer may contain the write's value. */
function observes(read: Operation, { op, value }: Operation): boolean {
  if (read.op !== 'get' || read.result === null || value === null) return false;
  return op === 'append' ? read.result.includes(value) : read.result.startsWith(value);
}
