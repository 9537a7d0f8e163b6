/** Parses the TTLs and Unix timestamps of EXPIRE, EXPIREAT, SET, GETEX and related commands. */

import type { ByteString } from '../../../base/index.ts';
import { type Args, integerOf, numberOf } from '../../arguments/arguments.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';

/** The maximum TTL, 140,000 years. It keeps a deadline (current time + TTL) within the safe integers. */
const lifetimeMsMax = 2 ** 52;

export function lifetimeOf(
  digits: ByteString | undefined,
  unitMs: number,
  command: string,
): number {
  const lifetimeMs = numberOf(digits) * unitMs;
  return Math.abs(lifetimeMs) <= lifetimeMsMax ? lifetimeMs : refuseLifetime(command);
}

/** Parses a Unix timestamp to ms. Like Redis, accepts any 64-bit value, but clamps it to `lifetimeMsMax`. */
export function epochMsOf(digits: ByteString | undefined, unitMs: number, command: string): number {
  const exactMs = integerOf(digits) * BigInt(unitMs);
  if (BigInt.asIntN(64, exactMs) !== exactMs) refuseLifetime(command);
  return Math.max(-lifetimeMsMax, Math.min(Number(exactMs), lifetimeMsMax));
}

/** The options of SET and GETEX that set an expiry, as a TTL or as a Unix timestamp (`isDate`). */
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

/** Returns whether EXAT or PXAT appears at or after index `from`. This runs for every SET. */
export function haveDate(args: Args, from: number): boolean {
  for (let at = from; at < args.length; at += 1)
    if (/^(ex|px)at$/i.test(args[at] as ByteString)) return true;
  return false;
}

/** Parses the value of an expiry option to ms: a TTL for EX and PX, a Unix time for EXAT and PXAT. */
export function timeAfter(option: ExpiryOption, digits: ByteString, command: string): number {
  const { unitMs, isDate } = expiryOptions[option];
  const timeMs = (isDate ? epochMsOf : lifetimeOf)(digits, unitMs, command);
  return timeMs > 0 ? timeMs : refuseLifetime(command);
}

/** Converts EX, PX, EXAT or PXAT to a deadline, possibly past, on the clock that timestamps Raft log entries. */
export function deadlineAfter(
  option: ExpiryOption,
  digits: ByteString,
  command: string,
  store: Store,
): number {
  const timeMs = timeAfter(option, digits, command);
  return timeMs + (expiryOptions[option].isDate ? -dateAheadOf(store) : store.logTimeMs);
}

/** Returns the ms to add to the timestamp of a Raft log entry to get Unix time. */
export function dateAheadOf({ owner: { dateAheadMs } }: Store): number {
  return dateAheadMs ?? refuseCommand('ERR the time of this cluster has no date; use a lifetime');
}

function refuseLifetime(command: string): never {
  return refuseCommand(`ERR invalid expire time in '${command}' command`);
}
