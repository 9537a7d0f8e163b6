/** Reads and writes history files: one operation a line, as JSON. */

import * as v from 'valibot';
import { type ByteString, checkFormatVersion, LetoError } from '../../core/base/index.js';
import type { Operation, OperationKind } from '../../core/linearizability/index.js';

/** The file format version. Lines of version 1 omit `formatVersion`; later versions must include it. */
const historyVersion = 1;

/** An operation in the format of history files and reports. */
export interface HistoryRecord
  extends Omit<Operation, 'startNs' | 'endNs' | 'expected' | 'ttlMs' | 'expiry'> {
  /** The value that a compare-and-set (`cas`) expects to find. Absent for other operations. */
  readonly expected?: ByteString | null;
  readonly start_ns: number;
  readonly end_ns: number;
  /** Present only for writes with a TTL. `expires_ns` is the window in which the key must expire. */
  readonly ttl_ms?: number;
  readonly expires_ns?: readonly [from: number, to: number | null];
}

export function toHistoryRecord(operation: Operation): HistoryRecord {
  const { startNs, endNs, expected, ttlMs, expiry, ...same } = operation;
  return {
    ...same,
    ...(same.op === 'cas' ? { expected } : {}),
    start_ns: startNs,
    end_ns: endNs,
    ...(ttlMs === undefined ? {} : { ttl_ms: ttlMs }),
    ...(expiry === undefined ? {} : { expires_ns: [expiry.fromNs, expiry.toNs] }),
  };
}

/** Returns one line of a history file, without the line break. */
export function toHistoryLine(operation: Operation): string {
  return JSON.stringify(toHistoryRecord(operation));
}

const kindsWithValue: readonly OperationKind[] = ['set', 'cas', 'append'];
const textOrNull = v.nullish(v.string(), null);

const recordSchema = v.pipe(
  v.looseObject({
    process: v.number(),
    op: v.picklist(['get', 'del', 'incr', ...kindsWithValue]),
    key: v.string(),
    value: textOrNull,
    expected: textOrNull,
    ok: v.nullable(v.boolean()),
    result: textOrNull,
    start_ns: v.number(),
    end_ns: v.number(),
    ttl_ms: v.optional(v.number()),
    expires_ns: v.optional(v.tuple([v.number(), v.nullable(v.number())])),
  }),
  v.check(({ op, value }) => value !== null || !kindsWithValue.includes(op)),
);

/**
 * Parses a history file and ignores empty lines.
 * @throws {LetoError} LETO_BAD_OPTION with the number of the line that is not an operation,
 * LETO_DATA_FOREIGN when a newer build wrote it
 */
export function readHistory(text: string): Operation[] {
  const lines = text.split('\n');
  return lines.flatMap((line, at) => (line.trim() === '' ? [] : [readLine(line, at + 1)]));
}

function readLine(line: string, number: number): Operation {
  try {
    const { formatVersion, ...record } = JSON.parse(line);
    checkFormatVersion('the history', formatVersion, historyVersion);
    const { start_ns, end_ns, ttl_ms, expires_ns, ...same } = v.parse(recordSchema, record);
    return {
      ...same,
      startNs: start_ns,
      endNs: end_ns,
      ...(ttl_ms === undefined ? {} : { ttlMs: ttl_ms }),
      ...(expires_ns === undefined
        ? {}
        : { expiry: { fromNs: expires_ns[0], toNs: expires_ns[1] } }),
    };
  } catch (error) {
    if (error instanceof LetoError) throw error;
  }
  const message = `line ${number} of the history is not an operation; compare it with a file that \`check --history\` wrote`;
  throw new LetoError('LETO_BAD_OPTION', message);
}
