/** A map sorted by name, which holds the groups of a stream or the consumers of a group. */

import type { ByteString } from '../../base/index.ts';
import { Sequence } from './sequence.ts';

interface Entry<T> {
  readonly name: ByteString;
  readonly value: T;
}

/** A map sorted by name. It must be cheap to copy, because scripts copy each stream they change to allow rollback. */
export class Named<T> {
  readonly #entries: Sequence<Entry<T>>;

  constructor(entries = new Sequence<Entry<T>>()) {
    this.#entries = entries;
  }

  get size(): number {
    return this.#entries.size;
  }

  entries(): readonly Entry<T>[] {
    return this.#entries.slice();
  }

  /** Returns a shallow copy in constant time. */
  fork(): Named<T> {
    return new Named(this.#entries.fork());
  }

  get(name: ByteString): T | undefined {
    const found = this.#entries.find((other) => other.name < name);
    return found?.name === name ? found.value : undefined;
  }

  set(name: ByteString, value: T): void {
    const position = this.#entries.countBefore((other) => other.name < name);
    if (this.#entries.at(position)?.name === name) this.#entries.replace(position, { name, value });
    else this.#entries.insert(position, { name, value });
  }

  delete(name: ByteString): void {
    const position = this.#entries.countBefore((other) => other.name < name);
    if (this.#entries.at(position)?.name === name) this.#entries.remove(position);
  }
}
