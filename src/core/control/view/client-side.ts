/**
 * What watchers are told about the side of a node that faces its clients: a few of their requests, and a
 * few of its keys. core/telemetry/client-news.ts collects both, only while the cluster is watched.
 */

/** Each part is absent or null while nobody watches, and in recordings. */
export interface ClientSide {
  readonly requests?: RequestSample | null;
  /** Null while the node is dead, too. */
  readonly store?: StoreSample | null;
}

/** The latest requests of clients to one node. */
export interface RequestSample {
  /** The latest that wait, and the latest that were answered. */
  readonly notes: readonly RequestNote[];
  /** The number of waiting requests, including those without a note. */
  readonly waitingCount: number;
}

/** A command that reads or writes keys, described for a watcher. */
export interface RequestNote {
  /** Rises with the time of arrival, across all nodes. */
  readonly number: number;
  /** Rises with the time of the arrival or, once there is one, of the reply, across all nodes. */
  readonly order: number;
  /** Printable and shortened, as in `SET lamp on`. */
  readonly command: string;
  /** The name of the command and its first key. Of answered requests with one subject, only the last is kept. */
  readonly subject: string;
  readonly isWrite: boolean;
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
  /** Printable and shortened. The keys that were written last come first. */
  readonly pairs: readonly { readonly key: string; readonly value: string }[];
  /** The number of all keys. */
  readonly count: number;
}

/** Returns the requests of a node that has died: the connections of those that waited are gone. */
export function withConnectionsLost({ notes }: RequestSample): RequestSample {
  const lose = (note: RequestNote): RequestNote =>
    note.isWrite
      ? { ...note, state: 'uncertain', reply: 'UNCERTAIN' }
      : { ...note, state: 'refused', reply: 'connection lost' };
  return {
    notes: notes.map((note) => (note.state === 'waiting' ? lose(note) : note)),
    waitingCount: 0,
  };
}
