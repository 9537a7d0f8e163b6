/** Reads the arguments of SCAN, HSCAN, SSCAN and ZSCAN, and makes their replies. */

import { arrayReply, type ByteString, bulkReply, type Reply } from '../../base/index.ts';
import { beforeNul } from '../../lua/index.ts';
import { type Args, numberOf, readOptions } from '../arguments/arguments.ts';
import type { CommandCost } from '../command-spec/command-cost.ts';
import { upToOption } from '../costs/element-estimates.ts';
import { repeatedOptions } from '../costs/size-estimates.ts';
import { parseUint64 } from '../numbers/integers.ts';
import { refuseCommand, refuseSyntax } from '../replies/refusal.ts';
import type { RuleSet } from '../rule-sets.ts';
import { globMatcher } from '../store/glob.ts';
import type { Store } from '../store/store.ts';
import { WorkMeter } from '../store/work-meter.ts';
import type { Collection } from '../values/collection.ts';
import { elementScanSteps } from './scripts/command-steps.ts';

const countDefault = 10;
/** The cap on COUNT, so that one call does not block the event loop for long. */
const countMax = 100_000;
const cursorPattern = /^[0-9]{1,15}$/;

interface ScanOptions {
  readonly cursor: number;
  readonly count: number;
  /** The TYPE filter, which only SCAN supports. Null matches all types. */
  readonly type: string | null;
  readonly matches: (name: ByteString) => boolean;
}

/** Rounding beyond 2^53 is harmless, because every such cursor is past the end. */
function parseCursor(given: ByteString, rules: RuleSet): number | null {
  if (cursorPattern.test(given)) return Number(given);
  if (!rules.readsNumbersAsC) return null;
  // As in Redis, an empty cursor begins a scan.
  const cursor = parseUint64(beforeNul(given) || '0');
  return cursor === null ? null : Number(cursor);
}

function cursorOf(digits: ByteString, rules: RuleSet): number {
  return parseCursor(digits, rules) ?? refuseCommand('ERR invalid cursor');
}

/** Reads the arguments of HSCAN, SSCAN or ZSCAN. Like Redis, it looks at the options only if the key has this type. */
export function elementScanOptionsOf(
  store: Store,
  [key = '', ...words]: Args,
  type: new () => Collection,
): ScanOptions {
  const { rules } = store.owner;
  if (!rules.repliesAs72) return scanOptionsOf(store, words);
  cursorOf(words[0] ?? '', rules);
  return scanOptionsOf(store, store.read(key, type) ? words : words.slice(0, 1));
}

export function scanOptionsOf(
  store: Store,
  [digits = '', ...words]: Args,
  hasType = false,
): ScanOptions {
  const cursor = cursorOf(digits, store.owner.rules);
  const given = readOptions(words, {
    match: (next) => next(),
    type: hasType && ((next) => next().toLowerCase()),
    count: (next) => Math.max(0, numberOf(next())) || refuseSyntax(),
  });
  const { match: pattern = '*', type = null, count = countDefault } = given;
  const matches = pattern === '*' ? () => true : globMatcher(pattern, new WorkMeter(store));
  return { cursor, count: Math.min(count, countMax), type, matches };
}

export function scanReply(next: number, found: readonly ByteString[]): Reply {
  return arrayReply([bulkReply(String(next)), arrayReply(found.map(bulkReply))]);
}

/** The cost of HSCAN and SSCAN, and the base of that of ZSCAN. */
export const elementScanCost: CommandCost = {
  elements: upToOption('count', countDefault),
  sizes: [repeatedOptions(0)],
  inScripts: ['scanning'],
  scriptSteps: elementScanSteps,
};
