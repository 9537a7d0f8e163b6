/**
 * Derives a node's memory budget from `--max-memory` and divides it among values, log and client buffers. Each of these
 * tracks its own usage and rejects whatever would exceed its share.
 */

const mebibyte = 1024 * 1024;

/** The minimum share for client buffers, so that a few maximum-size values can arrive concurrently. */
const clientBytesMin = 256 * mebibyte;
/** The minimum share for the log. It leaves room for maximum-size values still in flight when the limit is hit. */
const logBytesMin = 512 * mebibyte;

interface MemoryBudget {
  /** The memory allowed for stored keys and values. */
  readonly valueBytes: number;
  /** The memory allowed for the log entries since the last snapshot. */
  readonly logBytes: number;
  /** Client buffers: pending requests, and replies that clients have not read yet. */
  readonly clientBytes: number;
  readonly totalBytes: number;
}

/** Computes the shares from `maxMemoryBytes`, the limit on keys and values. */
export function memoryBudget(maxMemoryBytes: number): MemoryBudget {
  const valueBytes = maxMemoryBytes;
  // Doubled because a snapshot starts when the log is as large as the values, and writes continue meanwhile.
  const logBytes = Math.max(logBytesMin, 2 * maxMemoryBytes);
  const clientBytes = Math.max(clientBytesMin, maxMemoryBytes);
  return { valueBytes, logBytes, clientBytes, totalBytes: valueBytes + logBytes + clientBytes };
}
