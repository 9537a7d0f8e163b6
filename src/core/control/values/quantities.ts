/**
 * Parses numbers, sizes, durations, fractions and ranges as people write them (docs/reference/verbs.md). Limits are
 * checked later, where a value is used, because library callers pass plain numbers and bypass these parsers.
 */

import type { ValueKind } from './value-kind.ts';

type Units = ReadonlyMap<string, number>;

/** Builds a unit table. Each key of `factors` lists the spellings of one unit, separated by spaces. */
function unitsOf(factors: Readonly<Record<string, number>>): Units {
  const entries = Object.entries(factors);
  return new Map(entries.flatMap(([names, factor]) => names.split(' ').map((n) => [n, factor])));
}

/** As in redis.conf, `k` is 1000 and `kb` is 1024. */
const sizeUnits = unitsOf({
  'b byte bytes': 1,
  k: 1000,
  m: 1000 ** 2,
  g: 1000 ** 3,
  t: 1000 ** 4,
  'kb ki kib': 1024,
  'mb mi mib': 1024 ** 2,
  'gb gi gib': 1024 ** 3,
  'tb ti tib': 1024 ** 4,
});

const secondMs = 1000;
const timeUnits = unitsOf({
  'ms msec millisecond milliseconds': 1,
  's sec secs second seconds': secondMs,
  'm min mins minute minutes': 60 * secondMs,
  'h hour hours': 3600 * secondMs,
});

/** Input longer than this is rejected before any regular expression runs on it. */
const wordLengthMax = 100;
/** Significant digits to keep: enough for integers in range, but few enough to round away floating-point error. */
const exactDigits = 15;
/** A smaller size without a unit gets a warning, because the user probably forgot the unit. */
const plausibleBytesMin = 1024 ** 2;

const decimal = String.raw`\d+(?:\.\d+)?|\.\d+`;
const amountForm = new RegExp(`^(${decimal}) ?([a-z%]*)$`);
const clockForm = /^(?:(\d+):)?(\d+):(\d{2}(?:\.\d+)?)$/;
const rangeForm = /^(.+?) ?(?:\.{2,3}|[-\u2013\u2014\u2026]) ?(.+)$/;

/** Lowercases a word and collapses white space, including pasted no-break spaces. Returns '' if it is too long. */
function tidied(word: string): string {
  return word.length > wordLengthMax ? '' : word.trim().toLowerCase().replace(/\s+/g, ' ');
}

/** Splits `1.5 GB` into `1.5` and `gb`. Both are empty for a word of another form. */
function amountOf(word: string): { readonly digits: string; readonly unit: string } {
  const [, digits = '', unit = ''] = amountForm.exec(tidied(word)) ?? [];
  return { digits, unit };
}

function exact(value: number): number {
  return Number(value.toPrecision(exactDigits));
}

/** Wraps a parser so that its error for an ambiguous number such as `1,500` suggests `1500` or `1.500`. */
function quantity<T>(kind: ValueKind<T>): ValueKind<T> {
  const explainComma = (word: string) => {
    if (!/\d,\d/.test(tidied(word))) return null;
    const groupless = word.replace(/(?<=[1-9]\d*|,\d{3}),(?=\d{3}(?!\d))/g, '');
    const fixes = [groupless, word.replaceAll(',', '.')].filter((fix) => kind.read(fix) !== null);
    if (fixes.length === 0) return null;
    return `A comma can mark decimals or thousands, so write ${fixes.join(' or ')}.`;
  };
  return { ...kind, explain: (word) => kind.explain?.(word) ?? explainComma(word) };
}

function readNumber(word: string): number | null {
  // Adding 0 turns -0 into 0.
  return word.trim() !== '' && Number.isFinite(Number(word)) ? Number(word) + 0 : null;
}

export const anyNumber = quantity({ read: readNumber, mustBe: 'a number' });

/** A size in bytes. A fraction of a larger unit is rounded down to whole bytes. */
export const size = quantity({
  read(word) {
    const { digits, unit } = amountOf(word);
    const factor = sizeUnits.get(unit || 'b');
    if (digits === '' || factor === undefined) return null;
    if (!digits.includes('.')) return Number(digits) * factor;
    return factor === 1 ? null : Math.floor(exact(Number(digits) * factor));
  },
  mustBe: 'a size, as in 512mb, 512MiB or 1.5gb',
  explain(word) {
    const { digits, unit } = amountOf(word);
    if (!digits.includes('.') || sizeUnits.get(unit || 'b') !== 1) return null;
    return `That is a fraction of a byte; write a larger unit, as in ${digits}mb or ${digits}gb.`;
  },
});

/** Returns a warning if the option `name` is given a small size without a unit, or else null. */
export function sizeWarning(name: string, word: string): string | null {
  const { digits, unit } = amountOf(word);
  if (digits === '' || unit !== '' || Number(digits) >= plausibleBytesMin) return null;
  return `${name} ${digits} means ${digits} bytes; write ${digits}mb for megabytes, or ${digits}b if you mean bytes`;
}

/** Reads `100ms`, `1m30s` or `1:30` to milliseconds. Larger units come first, each at most once. */
function readTimeWithUnits(word: string): number | null {
  const text = tidied(word);
  const [, hours = '0', minutes, seconds] = clockForm.exec(text) ?? [];
  if (minutes !== undefined) return readTimeWithUnits(`${hours}h${minutes}m${seconds}s`);
  let [totalMs, lastUnitMs] = [0, Number.POSITIVE_INFINITY];
  for (const { digits, unit } of text.split(/(?<=[a-z])(?![a-z])/).map(amountOf)) {
    const unitMs = timeUnits.get(unit);
    if (unitMs === undefined || unitMs >= lastUnitMs) return null;
    totalMs += Number(digits) * unitMs;
    lastUnitMs = unitMs;
  }
  return exact(totalMs);
}

/** A duration in milliseconds, which is also the unit of a plain number. */
export const durationInMs = quantity({
  read: (word) => readNumber(word) ?? readTimeWithUnits(word),
  mustBe: 'a number of milliseconds, or a time such as 100ms or 2s',
});

/** A duration in seconds, which is also the unit of a plain number. */
export const durationInSeconds = quantity({
  read(word) {
    const ms = readTimeWithUnits(word);
    return ms === null ? readNumber(word) : exact(ms / secondMs);
  },
  mustBe: 'a number of seconds, or a time such as 30s or 2m',
});

/** A duration in whole milliseconds, for an option whose name gives no unit. */
export const wholeDuration = quantity({
  read(word) {
    const ms = /^\d+$/.test(word) ? readNumber(word) : readTimeWithUnits(word);
    return ms === null ? null : Math.round(ms);
  },
  mustBe: 'a time, as in 34s, 1m30s, 1:30 or 500 (ms)',
  explain(word) {
    const { digits, unit } = amountOf(word);
    if (!digits.includes('.') || unit !== '') return null;
    return `A plain number means whole milliseconds; for seconds, write ${digits}s.`;
  },
});

/** A range of two durations, in milliseconds. If the first has no unit, it takes the second's, as in `1-2s`. */
export const durationRange = quantity<readonly [number, number]>({
  read(word) {
    const [, first = '', second = ''] = rangeForm.exec(tidied(word)) ?? [];
    const sharedUnit = readNumber(first) === null ? '' : amountOf(second).unit;
    const [min, max] = [durationInMs.read(first + sharedUnit), durationInMs.read(second)];
    if (min === null || max === null) return null;
    // Reject a range such as `500-2s`: reading 500 as seconds too would put the minimum above the maximum.
    return sharedUnit !== '' && min > max ? null : [min, max];
  },
  mustBe: 'two times with the shorter one first, as in 300-600, 300..600 or 500ms..2s',
});

/** A plain number or a percentage: `10%` is 0.1. */
export const ratio = quantity({
  read(word) {
    const { digits, unit } = amountOf(word);
    return unit === '%' ? Number(`${digits}e-2`) : readNumber(word);
  },
  mustBe: 'a number or a percentage, as in 0.1 or 10%',
});

/** Parses a fraction from 0 to 1, written as `0.3` or `30%`. */
export const share = quantity({
  read(word) {
    const value = ratio.read(word);
    return value !== null && value >= 0 && value <= 1 ? value : null;
  },
  mustBe: 'a number from 0 to 1 or a percentage, as in 0.3 or 30%',
  explain(word) {
    const { digits, unit } = amountOf(word);
    if (digits === '' || unit !== '' || Number(digits) > 100) return null;
    return `A plain number is a share from 0 to 1; write ${digits}% or ${ratio.read(`${digits}%`)}.`;
  },
});

/**
 * Rejoins arguments such as `512` and `MB`, which a shell splits in two. `mayJoin` is called with the number's index in
 * `words`, and can return false to keep the two apart.
 */
export function withUnitsJoined(
  words: readonly string[],
  mayJoin: (at: number) => boolean = () => true,
): string[] {
  const hasUnitAfter = (at: number) => {
    const unit = tidied(words[at + 1] ?? '');
    const isUnit = unit === '%' || sizeUnits.has(unit) || timeUnits.has(unit);
    return isUnit && /(^|=)[\d.][\d.,–-]*$/.test(tidied(words[at] ?? '')) && mayJoin(at);
  };
  return words.flatMap((word, at) => {
    if (hasUnitAfter(at - 1)) return [];
    return hasUnitAfter(at) ? `${word} ${words[at + 1]}` : word;
  });
}
