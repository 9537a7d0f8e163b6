/** Types for the recorded client operations (a history) that the linearizability checker takes as input. */

import type { ByteString } from '../base/index.ts';

export type OperationKind = 'get' | 'set' | 'cas' | 'del' | 'incr' | 'append';

/** The time window in which a key with a TTL must expire. */
export interface Expiry {
  readonly fromNs: number;
  /** The time by which the key must have expired. Null when the history ends before then. */
  readonly toNs: number | null;
}

/** One operation on one key, as its client saw it. */
export interface Operation {
  /**
   * The id of the logical process, which runs one operation at a time. After an unknown outcome the client continues as
   * a new process, because the operation may still be in flight.
   */
  readonly process: number;
  /** `expire` is a synthetic operation that the checker adds for a TTL; see expiries.ts. */
  readonly op: OperationKind | 'expire';
  readonly key: ByteString;
  /** The value to set or append; null for other operations. */
  readonly value: ByteString | null;
  /** For `cas`: the value that the key must hold, or null when it must be absent. */
  readonly expected: ByteString | null;
  /**
   * True when the operation completed with `result`, and false when it definitely failed. Null when the outcome is
   * unknown: it may take effect at any time after its start, or never.
   */
  readonly ok: boolean | null;
  /**
   * `get`: the value, or null for an absent key. `set`: OK. `cas`: OK, or null when the key held
   * something else. `del`, `incr`, `append`: the number that Redis returns, or its error text.
   */
  readonly result: ByteString | null;
  /** When the request was sent, in whole nanoseconds on a clock shared by all processes. */
  readonly startNs: number;
  /** When the reply arrived, on the same clock as `startNs`. Meaningless for an unknown outcome. */
  readonly endNs: number;
  /** The TTL that a write sets, if any. */
  readonly ttlMs?: number;
  /** The expiry window of a write with a TTL. Filled in after the workload has finished. */
  readonly expiry?: Expiry;
}
