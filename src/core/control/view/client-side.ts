/**
 * Samples of a node's client requests and keys, for display. core/telemetry/client-news.ts collects them, but only
 * while the cluster is watched.
 */

/** Samples of a node's client requests and keys. They are taken only while a UI is watching, and never recorded. */
export interface ClientSide {
  readonly requests?: RequestSample | null;
  /** A sample of the node's keys. Null while the node is dead. */
  readonly store?: StoreSample | null;
}

/** The latest requests of clients to one node. */
export interface RequestSample {
  /** The most recent pending requests and the most recent answered ones. */
  readonly notes: readonly RequestNote[];
  /** The total number of pending requests, including those left out of `notes`. */
  readonly waitingCount: number;
}

/** A summary of a command that reads or writes keys, for display. */
export interface RequestNote {
  /** The request's position in the order of arrival, counted across all nodes. */
  readonly number: number;
  /** A cluster-wide sequence number of the request's last change: its arrival, and later its reply. */
  readonly order: number;
  /** The Redis command as shortened, printable text, such as `SET lamp on`. */
  readonly command: string;
  /** The command's name and first key. A sample keeps only the latest answered request for each subject. */
  readonly subject: string;
  readonly isWrite: boolean;
  /** @internal The request's serial number in its client's session, if it has one. */
  readonly serial?: number;
  /**
   * After `refused` the command did not take effect, and after `uncertain` it may have. `forwarded`: the node
   * has passed it on to the leader, which reports it as a request too.
   */
  readonly state: 'waiting' | 'done' | 'refused' | 'uncertain' | 'forwarded';
  /** A few words, such as `OK`, `"on"` or `not leader, try n2`. Empty while the request waits. */
  readonly reply: string;
}

/** Some keys of database 0, as a node has applied them. */
export interface StoreSample {
  /** Keys and values as shortened, printable text. The most recently written keys come first. */
  readonly pairs: readonly { readonly key: string; readonly value: string }[];
  /** The number of keys in the database, including those left out of the sample. */
  readonly count: number;
  /** @internal The clients' sessions with their saved replies. Absent if there are none, or too many to show. */
  readonly sessions?: readonly { id: string; serial: number; reply: string }[];
}

/** Fails the pending requests of a node that has died, because their connections are lost. */
export function withConnectionsLost({ notes }: RequestSample): RequestSample {
  const lose = (note: RequestNote): RequestNote =>
    note.isWrite
      ? { ...note, state: 'uncertain', reply: 'no reply' }
      : { ...note, state: 'refused', reply: 'connection lost' };
  return {
    notes: notes.map((note) => (note.state === 'waiting' ? lose(note) : note)),
    waitingCount: 0,
  };
}
