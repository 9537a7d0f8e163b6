/** Reads history files back, as users' own tools do. The product only writes them. */

import * as v from 'valibot';
import { checkFormatVersion, LetoError } from '../../../src/core/base/index.ts';
import type { Operation, OperationKind } from '../../../src/core/linearizability/index.ts';

const historyVersion = 1;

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
