/**
 * A consumer group of a stream: what it has read, and which entries are pending, that is delivered to a
 * consumer and not acknowledged yet. Only the stream lets it be changed: see `Stream.changeGroup`.
 */

import type { ByteString } from '../../base/index.js';
import { bytesOfPart } from '../collections/collection.js';
import { Sequence } from '../collections/sequence.js';
import { combine, digestOf, digestOfBigInt } from '../digest.js';

/** A delivered entry. It never changes, since copies of the group share it. */
export interface Pending {
  readonly id: bigint;
  readonly consumer: ByteString;
  /** The latest delivery in ms of log time, and the number of deliveries. */
  readonly deliveredMs: number;
  readonly deliveries: number;
}

interface Consumer {
  readonly name: ByteString;
  /** When it was last heard, in ms of log time. */
  readonly seenMs: number;
  /** The IDs of its pending entries, in their order. */
  readonly ids: Sequence<bigint>;
}

const groupBytes = 500;
const consumerBytes = 300;
const pendingBytes = 120;

function digestOfPending({ id, consumer, deliveries }: Pending): number {
  return combine(combine(digestOfBigInt(id), digestOf(consumer)), deliveries);
}

export class ConsumerGroup {
  lastId: bigint;
  /** How many entries of the stream it has read. Null when that cannot be known. */
  entriesRead: bigint | null;
  #pending = new Sequence<Pending>();
  #pendingDigest = 0;
  #consumers = new Map<ByteString, Consumer>();
  #consumersBytes = 0;

  constructor(lastId: bigint, entriesRead: bigint | null) {
    this.lastId = lastId;
    this.entriesRead = entriesRead;
  }

  get usedBytes(): number {
    return this.memberBytes + this.#pending.size * pendingBytes;
  }

  /** The estimated memory of the group itself and of its consumers. */
  get memberBytes(): number {
    return groupBytes + this.#consumersBytes;
  }

  get digest(): number {
    return combine(digestOfBigInt(this.lastId), this.#pendingDigest);
  }

  get pendingCount(): number {
    return this.#pending.size;
  }

  get first(): Pending | undefined {
    return this.#pending.at(0);
  }

  get last(): Pending | undefined {
    return this.#pending.at(this.#pending.size - 1);
  }

  /** The consumers in the order of their names. */
  get consumers(): readonly Consumer[] {
    return [...this.#consumers.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  fork(): ConsumerGroup {
    const copy = new ConsumerGroup(this.lastId, this.entriesRead);
    copy.#pending = this.#pending.fork();
    copy.#consumersBytes = this.#consumersBytes;
    copy.#pendingDigest = this.#pendingDigest;
    for (const [name, consumer] of this.#consumers)
      copy.#consumers.set(name, { ...consumer, ids: consumer.ids.fork() });
    return copy;
  }

  consumer(name: ByteString): Consumer | undefined {
    return this.#consumers.get(name);
  }

  get consumerCount(): number {
    return this.#consumers.size;
  }

  /** Notes that a consumer was heard. Returns whether it is new. */
  see(name: ByteString, nowMs: number): boolean {
    const known = this.#consumers.get(name);
    const ids = known?.ids ?? new Sequence<bigint>();
    this.#consumers.set(name, { name, seenMs: nowMs, ids });
    if (!known) this.#consumersBytes += consumerBytes + bytesOfPart(name);
    return known === undefined;
  }

  /** Removes a consumer with its pending entries, and returns their number. */
  removeConsumer(name: ByteString): number {
    const ids = this.#consumers.get(name)?.ids.slice() ?? [];
    for (const id of ids) this.acknowledge(id);
    if (this.#consumers.delete(name)) this.#consumersBytes -= consumerBytes + bytesOfPart(name);
    return ids.length;
  }

  find(id: bigint): Pending | undefined {
    const found = this.#pending.find((other) => other.id < id);
    return found?.id === id ? found : undefined;
  }

  /** Makes an entry pending for a consumer that was seen, and for no other. */
  deliver(pending: Pending): void {
    const position = this.#pending.countBefore((other) => other.id < pending.id);
    const before = this.#pending.at(position);
    const replaced = before?.id === pending.id ? digestOfPending(before) : 0;
    this.#pendingDigest = (this.#pendingDigest + digestOfPending(pending) - replaced) | 0;
    if (before?.id !== pending.id) this.#pending.insert(position, pending);
    else this.#pending.replace(position, pending);
    if (before?.id === pending.id && before.consumer === pending.consumer) return;
    if (before?.id === pending.id) this.#disown(before);
    const ids = this.#consumers.get(pending.consumer)?.ids;
    ids?.insert(
      ids.countBefore((other) => other < pending.id),
      pending.id,
    );
  }

  /** Returns whether the entry was pending. */
  acknowledge(id: bigint): boolean {
    const pending = this.find(id);
    if (!pending) return false;
    this.#pending.remove(this.#pending.countBefore((other) => other.id < id));
    this.#pendingDigest = (this.#pendingDigest - digestOfPending(pending)) | 0;
    this.#disown(pending);
    return true;
  }

  /** Yields the pending entries from an ID on, or those of one consumer. They must not change meanwhile. */
  *pendingFrom(id: bigint, consumer?: Consumer): Generator<Pending, undefined> {
    const { ids } = consumer ?? {};
    if (ids) {
      const start = ids.countBefore((other) => other < id);
      for (const part of ids.parts(start))
        for (const each of part) yield this.find(each) as Pending;
      return;
    }
    const start = this.#pending.countBefore((other) => other.id < id);
    for (const part of this.#pending.parts(start)) yield* part;
  }

  /** Returns the IDs of at most `countMax` pending entries from an ID on. */
  pendingIds(from: bigint, countMax: number): bigint[] {
    const start = this.#pending.countBefore((other) => other.id < from);
    return this.#pending.slice(start, start + countMax).map(({ id }) => id);
  }

  #disown({ id, consumer }: Pending): void {
    const ids = this.#consumers.get(consumer)?.ids;
    ids?.remove(ids.countBefore((other) => other < id));
  }
}
