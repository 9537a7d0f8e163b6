/**
 * Stream entry IDs, such as `1526919030474-55`: milliseconds and a sequence number, 64 bits each. An ID is stored as
 * one 128-bit bigint, so that the ordinary comparison operators work.
 */

import type { ByteString } from '../../base/index.ts';
import { afterBlanks, beforeNul } from '../../lua/index.ts';
import { parseInt64, parseUint64 } from '../numbers/integers.ts';
import { refuseCommand } from '../replies/refusal.ts';
import type { RuleSet } from '../rule-sets.ts';

const partBits = 64n;
const partMax = 2n ** partBits - 1n;
export const idMax = 2n ** (2n * partBits) - 1n;

/** The longest argument that Redis reads as an ID. */
const idCharsMax = 127;
const partPattern = /^(?:0|[1-9][0-9]{0,19})$/;

export function idOf(ms: bigint, serial: bigint): bigint {
  return (ms << partBits) | serial;
}

export function msOf(id: bigint): bigint {
  return id >> partBits;
}

export function serialOf(id: bigint): bigint {
  return id & partMax;
}

export function formatId(id: bigint): ByteString {
  return `${msOf(id)}-${serialOf(id)}`;
}

function parsePart(text: string, rules: RuleSet): bigint | null {
  if (partPattern.test(text)) {
    const value = BigInt(text);
    return value > partMax ? null : value;
  }
  // Redis refuses the usual spelling of a negative number, and leaves all other texts to `strtoull`.
  return rules.readsNumbersAsC && parseInt64(text) === null ? parseUint64(afterBlanks(text)) : null;
}

/** Returns the part of an argument that Redis reads as an ID, which is empty if the argument is too long. */
export function idTextOf(text: ByteString, rules: RuleSet): ByteString {
  if (text.length > idCharsMax) return '';
  return rules.readsNumbersAsC ? beforeNul(text) : text;
}

export function parseId(given: ByteString, rules: RuleSet, missingSerial = 0n): bigint | null {
  const text = idTextOf(given, rules);
  const dash = text.indexOf('-');
  const ms = parsePart(dash < 0 ? text : text.slice(0, dash), rules);
  const serial = dash < 0 ? missingSerial : parsePart(text.slice(dash + 1), rules);
  return ms === null || serial === null ? null : idOf(ms, serial);
}

export function readId(text: ByteString | undefined, rules: RuleSet, missingSerial = 0n): bigint {
  return (
    parseId(text ?? '', rules, missingSerial) ??
    refuseCommand('ERR Invalid stream ID specified as stream command argument')
  );
}

/** Reads an ID, or `-` and `+` for the lowest and the highest one. */
export function readIdOrEnd(
  given: ByteString | undefined,
  rules: RuleSet,
  missingSerial = 0n,
): bigint {
  const text = idTextOf(given ?? '', rules);
  if (text === '-') return 0n;
  return text === '+' ? idMax : readId(text, rules, missingSerial);
}

/** Parses the start of an ID range. A `(` prefix makes it exclusive. */
export function readRangeStart(text: ByteString | undefined, rules: RuleSet): bigint {
  if (!text?.startsWith('(')) return readIdOrEnd(text, rules);
  const id = readId(text.slice(1), rules) + 1n;
  return id > idMax ? refuseCommand('ERR invalid start ID for the interval') : id;
}

/** Parses the end of an ID range. A `(` prefix makes it exclusive. */
export function readRangeEnd(text: ByteString | undefined, rules: RuleSet): bigint {
  if (!text?.startsWith('(')) return readIdOrEnd(text, rules, partMax);
  const id = readId(text.slice(1), rules, partMax) - 1n;
  return id < 0n ? refuseCommand('ERR invalid end ID for the interval') : id;
}
