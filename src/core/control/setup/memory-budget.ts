/**
 * The memory that the data of a node may take: one budget, which follows from `--max-memory`, in a share
 * for each part. The parts count their own bytes, and refuse what exceeds their share.
 */

const mebibyte = 1024 * 1024;

/** Clients may always take this much, so that a few of the largest values can arrive at once. */
const clientBytesMin = 256 * mebibyte;
/** The largest values that were on the way when their limit was reached must fit in too. */
const logBytesMin = 512 * mebibyte;

interface MemoryBudget {
  /** The keys and values. */
  readonly valueBytes: number;
  /** The entries since the last snapshot. */
  readonly logBytes: number;
  /** What clients have sent and not yet read: requests, and answers in the buffers of sockets. */
  readonly clientBytes: number;
  /** All of these. */
  readonly totalBytes: number;
}

/** Returns the shares. `maxMemoryBytes` is that of the keys and values. */
export function memoryBudget(maxMemoryBytes: number): MemoryBudget {
  const valueBytes = maxMemoryBytes;
  // The next snapshot is due when the log is as large as the values. Writes go on until it is done.
  const logBytes = Math.max(logBytesMin, 2 * maxMemoryBytes);
  const clientBytes = Math.max(clientBytesMin, maxMemoryBytes);
  return { valueBytes, logBytes, clientBytes, totalBytes: valueBytes + logBytes + clientBytes };
}
