/** A fast sort for long lists by a number, such as a hash or a score, with ties broken by key. */

import type { ByteString } from '../../base/index.ts';

interface Keyed {
  readonly key: ByteString;
}

/** Below this many items, a plain comparison sort is faster than radix sorting first. */
const preorderedItemsMin = 4096;
const samplesMax = 1024;
const tiedShareMax = 1 / 16;

const digitValues = 2 ** 16;
const digitsPerNumber = 4;
/** To radix sort keys, this many of their bytes are packed into a number: the most that a double holds exactly. */
const bytesPerNumber = 6;

/**
 * Sorts items by number, and then by key. A comparison sort of hundreds of thousands of items is slow unless they are
 * nearly sorted, so long lists are radix sorted first.
 */
export function sortByNumber<T extends Keyed>(
  items: readonly T[],
  numberOf: (item: T) => number,
): readonly T[] {
  const compare = (a: T, b: T) => {
    const [one, other] = [numberOf(a), numberOf(b)];
    if (one !== other) return one < other ? -1 : 1;
    return a.key === b.key ? 0 : a.key < b.key ? -1 : 1;
  };
  if (items.length < preorderedItemsMin) return items.toSorted(compare);
  const isOrdered = items.every((item, at) => at === 0 || compare(items[at - 1] as T, item) <= 0);
  return isOrdered ? items : preorder(items, numberOf).sort(compare);
}

type Positions = Uint32Array<ArrayBuffer>;

/** Radix sorts the items by `numberOf`. Items with equal numbers may still be out of order afterwards. */
function preorder<T extends Keyed>(items: readonly T[], numberOf: (item: T) => number): T[] {
  let positions: Positions = new Uint32Array(items.length).map((_, at) => at);
  if (hasManyTies(items, numberOf))
    positions = orderedBy(digitsOf(items, numberOfKeys(items)), positions);
  positions = orderedBy(digitsOf(items, numberOf), positions);
  const ordered: T[] = [];
  for (const position of positions) ordered.push(items[position] as T);
  return ordered;
}

/** Estimates from a sample whether many items have the same number, so that the radix sort needs their keys too. */
function hasManyTies<T>(items: readonly T[], numberOf: (item: T) => number): boolean {
  const samples: number[] = [];
  const step = Math.ceil(items.length / samplesMax);
  for (let at = 0; at < items.length; at += step) samples.push(numberOf(items[at] as T));
  return new Set(samples).size < samples.length * (1 - tiedShareMax);
}

/** Returns a function that maps a key to a sortable number: its first bytes after the prefix that most keys share. */
function numberOfKeys(items: readonly Keyed[]): (item: Keyed) => number {
  const first = items[0]?.key ?? '';
  const step = Math.ceil(items.length / samplesMax);
  let start = first.length;
  for (let number = 0; number < items.length; number += step) {
    const key = items[number]?.key ?? '';
    let at = 0;
    while (at < start && key.charCodeAt(at) === first.charCodeAt(at)) at += 1;
    start = at;
  }
  return ({ key }) => {
    let number = 0;
    for (let at = start; at < start + bytesPerNumber; at += 1)
      number = 256 * number + (at < key.length ? key.charCodeAt(at) : 0);
    return number;
  };
}

/** Encodes each item's number as four 16-bit radix digits, whose unsigned order matches the numeric order. */
function digitsOf<T>(items: readonly T[], numberOf: (item: T) => number): Uint16Array {
  const numbers = new Float64Array(items.length);
  // Adding 0 turns -0 into 0, so that the two sort as equal.
  for (let at = 0; at < items.length; at += 1) numbers[at] = numberOf(items[at] as T) + 0;
  const words = new Uint32Array(numbers.buffer);
  for (let at = 1; at < words.length; at += 2) {
    const high = words[at] as number;
    // To make doubles sort as unsigned integers, invert negative ones and set the sign bit of the others.
    if (high >= 2 ** 31) words[at - 1] = ~(words[at - 1] as number);
    words[at] = high >= 2 ** 31 ? ~high : high + 2 ** 31;
  }
  return new Uint16Array(numbers.buffer);
}

/** Sorts positions by their digits, least significant digit first (LSD radix sort). */
function orderedBy(digits: Uint16Array, positions: Positions): Positions {
  let ordered = positions;
  for (let digit = 0; digit < digitsPerNumber; digit += 1)
    ordered = orderedByDigit(ordered, digits, digit);
  return ordered;
}

/** One radix pass: a stable counting sort of the positions by one digit. */
function orderedByDigit(positions: Positions, digits: Uint16Array, digit: number): Positions {
  const starts = new Uint32Array(digitValues + 1);
  for (let at = digit; at < digits.length; at += digitsPerNumber)
    (starts[(digits[at] as number) + 1] as number) += 1;
  if (starts[(digits[digit] as number) + 1] === positions.length) return positions;
  for (let value = 1; value < digitValues; value += 1)
    (starts[value] as number) += starts[value - 1] as number;
  const ordered = new Uint32Array(positions.length);
  for (const position of positions) {
    const value = digits[digitsPerNumber * position + digit] as number;
    const start = starts[value] as number;
    ordered[start] = position;
    starts[value] = start + 1;
  }
  return ordered;
}
