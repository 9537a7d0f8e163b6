/**
 * The keys that this node's own clients watch, with the last write to each. It is not replicated, and no command reads
 * it. Every node applies every write, so the node that holds a connection can vouch for a watched key however long the
 * client takes, and however many other keys are written meanwhile.
 */

import type { ByteString } from '../../base/index.ts';

/** What has happened to a key since it was first observed. */
interface Sighting {
  readonly writeCount: number;
  /** The position (recent-writes.ts) after the last write, or 0. */
  readonly writtenAt: number;
}

export interface ObservedKey {
  readonly database: number;
  readonly key: ByteString;
  last: Sighting;
  watcherCount: number;
}

export class ObservedKeys {
  /** Indexed by database number. */
  readonly #keys: (Map<ByteString, ObservedKey> | undefined)[] = [];
  #size = 0;
  /** What a rollback would put back. Null while none is possible. */
  #saved: Map<ObservedKey, Sighting> | null = null;

  get size(): number {
    return this.#size;
  }

  /** Starts observing a key. Each call must be followed by one of `release`. */
  observe(database: number, key: ByteString): ObservedKey {
    this.#keys[database] ??= new Map();
    const keys = this.#keys[database];
    let observed = keys.get(key);
    if (!observed) {
      observed = { database, key, last: { writeCount: 0, writtenAt: 0 }, watcherCount: 0 };
      keys.set(key, observed);
      this.#size += 1;
    }
    observed.watcherCount += 1;
    return observed;
  }

  release(observed: ObservedKey): void {
    observed.watcherCount -= 1;
    if (observed.watcherCount > 0) return;
    this.#keys[observed.database]?.delete(observed.key);
    this.#size -= 1;
  }

  keysIn(database: number): Iterable<ByteString> {
    return this.#keys[database]?.keys() ?? [];
  }

  written(database: number, key: ByteString, position: number): void {
    const observed = this.#keys[database]?.get(key);
    if (!observed) return;
    if (this.#saved?.has(observed) === false) this.#saved.set(observed, observed.last);
    observed.last = { writeCount: observed.last.writeCount + 1, writtenAt: position };
  }

  beginUndo(): void {
    if (this.#size > 0) this.#saved = new Map();
  }

  endUndo(outcome: 'keep' | 'undo'): void {
    if (outcome === 'undo') for (const [observed, last] of this.#saved ?? []) observed.last = last;
    this.#saved = null;
  }
}
