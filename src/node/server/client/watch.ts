/** The keys that a connection watches for its next EXEC. */

import { type ByteString, errorReply, type Reply } from '../../../core/base/index.ts';
import {
  type Keyspace,
  KeyWatch,
  transactionWordsMax,
  type WatchedKey,
} from '../../../core/kv/index.ts';
import { transactionBytesMax } from './transaction-queue.ts';

/** Each watched key takes two words of the transaction, so no EXEC could run with more. */
export const watchedKeysMax = transactionWordsMax / 2;
const keyOverheadBytes = 400;

const tooMany = errorReply(
  `ERR too many keys are watched: at most ${watchedKeysMax}, with ${transactionBytesMax} bytes together`,
);

export class Watch {
  /** True when a WATCH was refused, or the keys are no longer observed: then EXEC must not run anything. */
  isRefused = false;
  /** By database and key. Null until the first WATCH, as most transactions have none. */
  #keys: Map<string, KeyWatch> | null = null;
  #bytes = 0;

  /** The estimated memory of the watched keys, in bytes. */
  get usedBytes(): number {
    return this.#bytes + (this.#keys?.size ?? 0) * keyOverheadBytes;
  }

  /** Adds the keys that are not watched yet. Returns an error if there are too many, and otherwise null. */
  add(keyspace: Keyspace, database: number, keys: readonly ByteString[]): Reply | null {
    this.#keys ??= new Map();
    for (const key of keys) {
      if (this.find(database, key)) continue;
      if (this.#keys.size === watchedKeysMax || this.#bytes + key.length > transactionBytesMax)
        return tooMany;
      this.#bytes += key.length;
      this.#keys.set(idOf(database, key), new KeyWatch(keyspace, database, key));
    }
    return null;
  }

  find(database: number, key: ByteString): KeyWatch | undefined {
    return this.#keys?.get(idOf(database, key));
  }

  forExec(): WatchedKey[] {
    return Array.from(this.#keys?.values() ?? [], (watch) => watch.forExec());
  }

  /** Must be called when the keys are no longer watched, because the keyspace refers to them until then. */
  end(): void {
    for (const watch of this.#keys?.values() ?? []) watch.end();
    this.#keys = null;
    this.isRefused = true;
  }
}

function idOf(database: number, key: ByteString): string {
  return `${database} ${key}`;
}
