/** Notes which of the keys change for which clients wait. What they wait for is in waiting.ts. */

import type { ByteString } from '../../base/index.js';
import type { Value } from './store-snapshot.js';

/** Keys for which clients wait. They are not part of the state: each node has its own. */
export class AwaitedKeys {
  readonly #counts = new Map<ByteString, number>();
  #changed = new Set<ByteString>();

  awaitKey(key: ByteString): void {
    this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1);
  }

  forget(key: ByteString): void {
    const count = (this.#counts.get(key) ?? 0) - 1;
    if (count > 0) this.#counts.set(key, count);
    else this.#counts.delete(key);
  }

  /** Must be called when a key holds another collection, or a changed one. */
  changed(key: ByteString): void {
    if (this.#counts.size > 0 && this.#counts.has(key)) this.#changed.add(key);
  }

  /**
   * Must be called when a key gives up what it held. A consumer group is gone with its stream, so those who
   * wait for its entries must hear of it.
   */
  released(key: ByteString, value: Value): void {
    if (typeof value !== 'string' && value.type === 'stream') this.changed(key);
  }

  /** Must be called when all keys may hold something else. */
  allChanged(): void {
    for (const key of this.#counts.keys()) this.#changed.add(key);
  }

  get changedCount(): number {
    return this.#changed.size;
  }

  /** Forgets the changes since `changedCount` was `count`, because they were undone. */
  forgetChangesAfter(count: number): void {
    if (this.#changed.size > count) this.#changed = new Set([...this.#changed].slice(0, count));
  }

  /** Returns the awaited keys that have changed since the last call. */
  takeChanged(): ReadonlySet<ByteString> {
    const changed = this.#changed;
    if (changed.size > 0) this.#changed = new Set();
    return changed;
  }
}
