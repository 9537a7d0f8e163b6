import type { ByteString } from '../../core/base/index.ts';
import type { Operation } from '../../core/linearizability/index.ts';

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
