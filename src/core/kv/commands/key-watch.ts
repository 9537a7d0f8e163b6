/**
 * One key that a client watches, from WATCH to EXEC. It hands over from what this node has seen itself
 * (store/observed-keys.ts) to what all nodes can check when they apply the transaction (store/recent-writes.ts).
 */

import type { ByteString } from '../../base/index.ts';
import type { Keyspace } from '../store/keyspace.ts';
import type { ObservedKey, ObservedKeys } from '../store/observed-keys.ts';
import type { RecentWrites } from '../store/recent-writes.ts';
import {
  changedFingerprint,
  joinFingerprint,
  splitFingerprint,
  type WatchedKey,
} from './fingerprint.ts';

export class KeyWatch {
  /** If a snapshot replaces the keyspace, these two stand still, and so vouch only for the writes before it. */
  readonly #observedKeys: ObservedKeys;
  readonly #recentWrites: RecentWrites;
  readonly #observed: ObservedKey;
  readonly #observedFrom: number;
  /** The key's fingerprint, and how many writes to it this node had seen when that arrived. */
  #taken: { readonly fingerprint: ByteString; readonly writeCount: number } | null = null;

  /** Create it before asking for the key's fingerprint, and call `end` when the client no longer watches the key. */
  constructor({ observedKeys, recentWrites }: Keyspace, database: number, key: ByteString) {
    this.#observedKeys = observedKeys;
    this.#recentWrites = recentWrites;
    this.#observed = observedKeys.observe(database, key);
    this.#observedFrom = recentWrites.count;
  }

  /** Takes the key's fingerprint, which may come from another node. If the key is watched twice, the first counts. */
  begin(fingerprint: ByteString): void {
    this.#taken ??= { fingerprint, writeCount: this.#observed.last.writeCount };
  }

  /** Returns what an EXEC that is sent now must check. */
  forExec(): WatchedKey {
    return { key: this.#observed.key, fingerprint: this.#currentFingerprint() };
  }

  #currentFingerprint(): ByteString {
    if (this.#taken === null) return changedFingerprint;
    const { fingerprint, writeCount } = this.#taken;
    const { last } = this.#observed;
    const [position, rest] = splitFingerprint(fingerprint);
    // Before rule set 8, writes have no position, so any that this node has applied since WATCH counts.
    const isWritten = last.writtenAt > position || (position === 0 && last.writeCount > writeCount);
    if (isWritten) return changedFingerprint;
    if (this.#observedFrom > position) return fingerprint;
    return joinFingerprint(Math.max(position, this.#recentWrites.count), rest);
  }

  end(): void {
    this.#observedKeys.release(this.#observed);
  }
}
