/**
 * Derives a node's memory budget from `--max-memory` and divides it among values, log and client buffers. Each of these
 * tracks its own usage and rejects whatever would exceed its share.
 */

const mebibyte = 1024 * 1024;

/** The minimum memory budget for client buffers, so that a few maximum-size values can arrive concurrently. */
const clientBytesMin = 256 * mebibyte;
/** The log's minimum memory budget. It leaves room for maximum-size writes still in flight when the store fills up. */
const logBytesMin = 512 * mebibyte;

export interface MemoryBudget {
  /** The memory allowed for stored keys and values. */
  readonly valueBytes: number;
  /** The memory allowed for the log entries since the last snapshot. */
  readonly logBytes: number;
  /** Client buffers: pending requests, and replies that clients have not read yet. */
  readonly clientBytes: number;
  readonly totalBytes: number;
}

/** Computes a node's memory limits for its log and client buffers from `maxMemoryBytes`, the limit on stored data. */
export function memoryBudget(maxMemoryBytes: number): MemoryBudget {
  const valueBytes = maxMemoryBytes;
  // The log gets twice the data limit: a snapshot starts only when the log is as large as the data, and the log keeps
  // growing while the snapshot is written.
  const logBytes = Math.max(logBytesMin, 2 * maxMemoryBytes);
  const clientBytes = Math.max(clientBytesMin, maxMemoryBytes);
  return { valueBytes, logBytes, clientBytes, totalBytes: valueBytes + logBytes + clientBytes };
}
