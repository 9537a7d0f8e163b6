/** The limits of `lab up`. docs/teaching/lab-up.md lists them. */

export const liveLimits = {
  /** The lab has no snapshots, a restart sends the whole log as one line, and the judge reads all of it. */
  logEntriesMax: 10_000,
  /** Of the keys and values in it. */
  logBytesMax: 1024 * 1024,
  /** Of a key, and of a value. */
  textBytesMax: 1024,
  /** The open connections of one port. Each has one request in progress. */
  connectionsMax: 64,
  /** The requests that wait, at all nodes together. Those of clients that have left count too. */
  requestsMax: 256,
  /** The intents that wait for a node to answer. */
  intentsMax: 100,
  /** How long a request waits for a leader and its reply, in virtual time. A real cluster waits as long. */
  replyMsMax: 5000,
  /** How far the nodes may fall behind the clock, in virtual time. Beyond that, the clock waits for them. */
  lagMsMax: 20,
} as const;
