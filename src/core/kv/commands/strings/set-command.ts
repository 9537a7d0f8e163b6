/** SET with its options. */

import { type ByteString, nullReply, okReply, type Reply } from '../../../base/index.ts';
import { type Args, checkBy, readOptions } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { refuseSyntax } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { deadlineAfter, type ExpiryOption, haveDate, timeAfter } from '../keys/lifetime.ts';
import { stringAt, stringReply } from './byte-ranges.ts';

interface SetOptions {
  condition: 'nx' | 'xx' | null;
  returnsOld: boolean;
  /** The option that sets or keeps the TTL. If null, SET clears the TTL. */
  expiry: ExpiryOption | 'keepttl' | null;
  expiryDigits: ByteString;
}

const digits = (next: () => ByteString) => next();
const expiryReaders = { ex: digits, px: digits, exat: digits, pxat: digits, keepttl: () => '' };
const expiryWords = Object.keys(expiryReaders) as (keyof typeof expiryReaders)[];
const readers = { ...expiryReaders, get: true, nx: () => 'nx' as const, xx: () => 'xx' as const };

function readSet(args: Args): SetOptions {
  const given = readOptions(args.slice(2), readers);
  const expiries = expiryWords.filter((word) => word in given);
  // An option may be repeated, but not combined with another of its kind.
  if (expiries.length > 1 || (given.nx && given.xx)) refuseSyntax();
  const expiry = expiries[0] ?? null;
  const condition = given.nx ?? given.xx ?? null;
  const expiryDigits = (expiry && given[expiry]) ?? '';
  return { condition, returnsOld: given.get ?? false, expiry, expiryDigits };
}

function check(args: Args): void {
  if (args.length === 2) return;
  const { expiry, expiryDigits } = readSet(args);
  if (expiry !== null && expiry !== 'keepttl') timeAfter(expiry, expiryDigits, 'set');
}

/** Returns the expiry time that SET gives the key, in ms on the replicated clock, or null for no expiry. */
function deadlineIn({ expiry, expiryDigits }: SetOptions, store: Store, key: ByteString) {
  if (expiry === 'keepttl') return store.deadlineMs(key);
  return expiry && deadlineAfter(expiry, expiryDigits, 'set', store);
}

/** Stores a string with a deadline, and announces it. `isKept` says that the key had this deadline already. */
export function setString(
  store: Store,
  key: ByteString,
  value: ByteString,
  deadlineMs: number | null,
  isKept = false,
): void {
  const hasPassed = deadlineMs !== null && deadlineMs <= store.logTimeMs;
  // Redis stores a key whose deadline has passed, and expires it soon after. Only its events are needed here.
  if (!hasPassed) store.set(key, value, deadlineMs);
  else if (!store.delete(key)) store.announce('n', 'new', key);
  store.announce('$', 'set', key);
  if (deadlineMs !== null && !isKept) store.announce('g', 'expire', key);
  if (!hasPassed) return;
  store.touch(key);
  store.announce('x', 'expired', key);
}

function runSet(store: Store, args: Args): Reply {
  const key = args[0] ?? '';
  const value = args[1] ?? '';
  if (args.length === 2) {
    setString(store, key, value, null);
    return okReply;
  }
  const options = readSet(args);
  const deadlineMs = deadlineIn(options, store, key);
  const before = options.returnsOld ? stringAt(store, key) : undefined;
  const conditionHolds =
    options.condition === null || (options.condition === 'xx') === store.has(key);
  if (conditionHolds) setString(store, key, value, deadlineMs, options.expiry === 'keepttl');
  if (options.returnsOld) return stringReply(before);
  return conditionHolds ? okReply : nullReply;
}

export const setCommand: CommandSpec = {
  ...basesOf('string').write,
  name: 'set',
  arity: -3,
  since: '1.0.0',
  summary:
    'Stores a string under a key, replacing any value. Options add a condition or a TTL, or return the old value.',
  access: ([, , ...options]) =>
    // Only with GET does SET return what the key held.
    options.some((word) => word.toLowerCase() === 'get') ? 'RW access update' : 'OW update',
  event: null,
  cost: { elements: null, inScripts: ['quick'] },
  check: checkBy(check),
  needsDate: (args) => haveDate(args, 2),
  run: runSet,
};
