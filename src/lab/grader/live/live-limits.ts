/** The limits of `lab up`. docs/teaching/lab-up.md lists them. */

export const liveLimits = {
  /**
   * Entries per log. Low, as there are no snapshots, a restart sends the log as one line, and checks scan all of it.
   */
  logEntriesMax: 10_000,
  /** The total size of the keys and values in the log. */
  logBytesMax: 1024 * 1024,
  /** The size of a single key or value. */
  textBytesMax: 1024,
  /** The maximum number of client connections per node. Each runs one request at a time. */
  connectionsMax: 64,
  /** Pending requests across all nodes, including those of clients that have disconnected. */
  requestsMax: 256,
  /** User actions that may queue up while a node is slow to answer. */
  intentsMax: 100,
  /** The timeout for a request to find a leader and get a reply, in virtual time. The same as in a real cluster. */
  replyMsMax: 5000,
  /** How far the nodes may fall behind the clock, in virtual time. Beyond that, the clock waits for them. */
  lagMsMax: 20,
} as const;
