/** Reads and writes history files: one operation a line, as JSON. */

import { type ByteString, checkFormatVersion, LetoError } from '../../core/base/index.js';
import type { Expiry, Operation, OperationKind } from '../../core/linearizability/index.js';

/** Lines of version 1 have no `formatVersion`; those of any later version must. */
const historyVersion = 1;

/** An operation in the format of history files and reports. */
export interface HistoryRecord
  extends Omit<Operation, 'startNs' | 'endNs' | 'expected' | 'ttlMs' | 'expiry'> {
  /** Present for `cas` only. */
  readonly expected?: ByteString | null;
  readonly start_ns: number;
  readonly end_ns: number;
  /** Present for writes that give their key a lifetime, with the time in which it must expire. */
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

const kinds: readonly OperationKind[] = ['get', 'set', 'cas', 'del', 'incr', 'append'];
const kindsWithValue: readonly OperationKind[] = ['set', 'cas', 'append'];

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
    const { formatVersion, start_ns, end_ns, ttl_ms, expires_ns, ...same } = JSON.parse(line);
    checkFormatVersion('the history', formatVersion, historyVersion);
    const nothing = { value: null, expected: null, result: null };
    const [fromNs, toNs] = expires_ns ?? [];
    const operation = {
      ...nothing,
      ...same,
      startNs: start_ns,
      endNs: end_ns,
      ...(ttl_ms === undefined ? {} : { ttlMs: ttl_ms }),
      ...(expires_ns === undefined ? {} : { expiry: { fromNs, toNs } }),
    };
    if (isOperation(operation)) return operation;
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof TypeError)) throw error;
  }
  const message = `line ${number} of the history is not an operation; compare it with a file that \`check --history\` wrote`;
  throw new LetoError('LETO_BAD_OPTION', message);
}

function isOperation(read: Partial<Record<keyof Operation, unknown>>): read is Operation {
  const { process, op, key, value, expected, ok, result, startNs, endNs, ttlMs = 0, expiry } = read;
  const hasValue = typeof value === 'string' || !kindsWithValue.includes(op as OperationKind);
  return (
    kinds.includes(op as OperationKind) &&
    hasValue &&
    typeof key === 'string' &&
    [value, expected, result].every((text) => text === null || typeof text === 'string') &&
    (ok === null || typeof ok === 'boolean') &&
    [process, startNs, endNs, ttlMs].every((count) => typeof count === 'number') &&
    (expiry === undefined || isExpiry(expiry as Expiry))
  );
}

function isExpiry({ fromNs, toNs }: Expiry): boolean {
  return typeof fromNs === 'number' && (toNs === null || typeof toNs === 'number');
}
