/**
 * Stream entry IDs, such as `1526919030474-55`: milliseconds and a sequence number, 64 bits each. An ID is stored as
 * one 128-bit bigint, so that the ordinary comparison operators work.
 */

import type { ByteString } from '../../base/index.js';
import { refuseCommand } from '../replies/refusal.js';

const partBits = 64n;
const partMax = 2n ** partBits - 1n;
export const idMax = 2n ** (2n * partBits) - 1n;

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

function parsePart(text: string): bigint | null {
  const value = partPattern.test(text) ? BigInt(text) : null;
  return value === null || value > partMax ? null : value;
}

export function parseId(text: ByteString, missingSerial = 0n): bigint | null {
  const dash = text.indexOf('-');
  const ms = parsePart(dash < 0 ? text : text.slice(0, dash));
  const serial = dash < 0 ? missingSerial : parsePart(text.slice(dash + 1));
  return ms === null || serial === null ? null : idOf(ms, serial);
}

export function readId(text = '', missingSerial = 0n): bigint {
  return (
    parseId(text, missingSerial) ??
    refuseCommand('ERR Invalid stream ID specified as stream command argument')
  );
}

/** Reads an ID, or `-` and `+` for the lowest and the highest one. */
export function readIdOrEnd(text = '', missingSerial = 0n): bigint {
  if (text === '-') return 0n;
  return text === '+' ? idMax : readId(text, missingSerial);
}

/** Parses the start of an ID range. A `(` prefix makes it exclusive. */
export function readRangeStart(text = ''): bigint {
  if (!text.startsWith('(') || text.length === 1) return readIdOrEnd(text);
  const id = readId(text.slice(1)) + 1n;
  return id > idMax ? refuseCommand('ERR invalid start ID for the interval') : id;
}

/** Parses the end of an ID range. A `(` prefix makes it exclusive. */
export function readRangeEnd(text = ''): bigint {
  if (!text.startsWith('(') || text.length === 1) return readIdOrEnd(text, partMax);
  const id = readId(text.slice(1), partMax) - 1n;
  return id < 0n ? refuseCommand('ERR invalid end ID for the interval') : id;
}
