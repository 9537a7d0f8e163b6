/** Tracks changes to the keys that clients are blocked on. See commands/waiting.ts for how commands block. */

import type { ByteString } from '../../base/index.ts';
import type { Value } from './store-snapshot.ts';

/** The keys that this node's clients are blocked on. Not replicated. */
export class AwaitedKeys {
  readonly #keys = new Set<ByteString>();
  #changed = new Set<ByteString>();

  awaitKey(key: ByteString): void {
    this.#keys.add(key);
  }

  forget(key: ByteString): void {
    this.#keys.delete(key);
  }

  /** Marks a key so that clients blocked on it retry. Must be called when its collection is stored or modified. */
  changed(key: ByteString): void {
    if (this.#keys.size > 0 && this.#keys.has(key)) this.#changed.add(key);
  }

  /**
   * Must be called when a key's value is deleted or overwritten. Removing a stream also removes its consumer groups, so
   * clients blocked in XREADGROUP must be woken.
   */
  released(key: ByteString, value: Value): void {
    if (typeof value !== 'string' && value.type === 'stream') this.changed(key);
  }

  /** Makes all blocked clients retry. Must be called when any key may have changed, as after FLUSHDB or SWAPDB. */
  allChanged(): void {
    for (const key of this.#keys) this.#changed.add(key);
  }

  get changedCount(): number {
    return this.#changed.size;
  }

  /** Forgets all but the first `count` changed keys, so that rolled-back writes do not wake blocked clients. */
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
