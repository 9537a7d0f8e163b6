/** Reads the lifetimes and the dates that EXPIRE, EXPIREAT, SET, GETEX and their relatives are given. */

import type { ByteString } from '../../../base/index.js';
import { integerOf, numberOf } from '../../arguments/arguments.js';
import { refuseCommand } from '../../replies/refusal.js';
import type { Store } from '../../store/store.js';

/**
 * The longest lifetime, 140,000 years. It keeps a deadline (log time + lifetime) a safe integer.
 */
const lifetimeMsMax = 2 ** 52;

/** Returns a lifetime in whole ms, which may be zero or negative. `command` is named in the error. */
export function lifetimeOf(
  digits: ByteString | undefined,
  unitMs: number,
  command: string,
): number {
  const lifetimeMs = numberOf(digits) * unitMs;
  return Math.abs(lifetimeMs) <= lifetimeMsMax ? lifetimeMs : refuseLifetime(command);
}

export function positiveLifetimeOf(
  digits: ByteString | undefined,
  unitMs: number,
  command: string,
): number {
  const lifetimeMs = lifetimeOf(digits, unitMs, command);
  return lifetimeMs > 0 ? lifetimeMs : refuseLifetime(command);
}

/**
 * Returns a date in ms since 1970. As in Redis it may be any that 64 bits hold; one beyond the longest lifetime
 * counts as that.
 */
export function epochMsOf(digits: ByteString | undefined, unitMs: number, command: string): number {
  const exactMs = integerOf(digits) * BigInt(unitMs);
  if (BigInt.asIntN(64, exactMs) !== exactMs) refuseLifetime(command);
  return Math.max(-lifetimeMsMax, Math.min(Number(exactMs), lifetimeMsMax));
}

/** The options of SET and GETEX that set a deadline: by a lifetime, or by a date. */
const expiryOptions = {
  ex: { unitMs: 1000, isDate: false },
  px: { unitMs: 1, isDate: false },
  exat: { unitMs: 1000, isDate: true },
  pxat: { unitMs: 1, isDate: true },
} as const;

export type ExpiryOption = keyof typeof expiryOptions;

export function isExpiryOption(word: string): word is ExpiryOption {
  return Object.hasOwn(expiryOptions, word);
}

/** Returns whether one of the options, which begin at `from`, is a date. Each SET asks this. */
export function haveDate(args: readonly ByteString[], from: number): boolean {
  for (let at = from; at < args.length; at += 1)
    if (/^(ex|px)at$/i.test(args[at] as ByteString)) return true;
  return false;
}

/** Returns what follows an option, in ms: a lifetime, or the time since 1970. */
export function timeAfter(option: ExpiryOption, digits: ByteString, command: string): number {
  const { unitMs, isDate } = expiryOptions[option];
  const timeMs = (isDate ? epochMsOf : lifetimeOf)(digits, unitMs, command);
  return timeMs > 0 ? timeMs : refuseLifetime(command);
}

/** Returns the deadline that an option sets, in log time. It may have passed. */
export function deadlineAfter(
  option: ExpiryOption,
  digits: ByteString,
  command: string,
  store: Store,
): number {
  const timeMs = timeAfter(option, digits, command);
  return timeMs + (expiryOptions[option].isDate ? -dateAheadOf(store) : store.logTimeMs);
}

/** Returns how far the date is ahead of log time, in ms. */
export function dateAheadOf({ owner: { dateAheadMs } }: Store): number {
  return dateAheadMs ?? refuseCommand('ERR the time of this cluster has no date; use a lifetime');
}

function refuseLifetime(command: string): never {
  return refuseCommand(`ERR invalid expire time in '${command}' command`);
}
