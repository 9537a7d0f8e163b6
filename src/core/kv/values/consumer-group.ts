/**
 * A stream's consumer group: its read position, and its pending entries (delivered but not yet acknowledged). Modify a
 * group only through `Stream.changeGroup`.
 */

import type { ByteString } from '../../base/index.ts';
import { combine, digestOf, digestOfBigInt } from '../hashing/digest.ts';
import { bytesOfPart } from './collection.ts';
import { Named } from './named.ts';
import { Sequence } from './sequence.ts';

/** A delivered but unacknowledged entry. It is immutable, because copies of the group share it. */
export interface Pending {
  readonly id: bigint;
  readonly consumer: ByteString;
  /** When the stream entry was last delivered to a consumer, in ms on the cluster's replicated clock. */
  readonly deliveredMs: number;
  readonly deliveries: number;
}

export interface Consumer {
  readonly name: ByteString;
  /** When the consumer last tried to read or claim, in ms on the cluster's replicated clock. */
  readonly seenMs: number;
  /** When an entry last became pending for the consumer, on the same clock. Null if none ever has. */
  readonly activeMs: number | null;
  /** The IDs of the consumer's pending entries, in ascending order. */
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
  /** How many entries of the stream the group has read, or null if unknown. */
  entriesRead: bigint | null;
  #pending = new Sequence<Pending>();
  #pendingDigest = 0;
  #consumers = new Named<Consumer>();
  /** The consumers' pending ID lists that no copy of this group shares, and that can be modified in place. */
  readonly #ownedIds = new Set<Sequence<bigint>>();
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
    return this.#consumers.entries().map(({ value }) => value);
  }

  fork(): ConsumerGroup {
    const copy = new ConsumerGroup(this.lastId, this.entriesRead);
    copy.#pending = this.#pending.fork();
    copy.#consumersBytes = this.#consumersBytes;
    copy.#pendingDigest = this.#pendingDigest;
    copy.#consumers = this.#consumers.fork();
    this.#ownedIds.clear();
    return copy;
  }

  consumer(name: ByteString): Consumer | undefined {
    return this.#consumers.get(name);
  }

  get consumerCount(): number {
    return this.#consumers.size;
  }

  /** Sets a consumer's times, creating the consumer if needed. Returns whether it was created. */
  see(name: ByteString, seenMs: number, activeMs: number | null): boolean {
    const known = this.#consumers.get(name);
    if (known?.seenMs === seenMs && known.activeMs === activeMs) return false;
    const ids = known?.ids ?? new Sequence<bigint>();
    this.#consumers.set(name, { name: known?.name ?? name, seenMs, activeMs, ids });
    if (!known) this.#consumersBytes += consumerBytes + bytesOfPart(name);
    return known === undefined;
  }

  /** Removes a consumer and its pending entries, and returns how many entries were pending. */
  removeConsumer(name: ByteString): number {
    const owned = this.#ownIds(name);
    if (!owned) return 0;
    const ids = owned.slice();
    for (const id of ids) this.acknowledge(id);
    this.#consumers.delete(name);
    this.#ownedIds.delete(owned);
    this.#consumersBytes -= consumerBytes + bytesOfPart(name);
    return ids.length;
  }

  find(id: bigint): Pending | undefined {
    const found = this.#pending.find((other) => other.id < id);
    return found?.id === id ? found : undefined;
  }

  /** Marks an entry as pending for an existing consumer, taking it away from any previous owner. */
  deliver(given: Pending): void {
    // Share one name string among all of a consumer's pending entries, because the memory estimate counts it only once.
    const consumer = this.#consumers.get(given.consumer)?.name ?? given.consumer;
    const pending = { ...given, consumer };
    const position = this.#pending.countBefore((other) => other.id < pending.id);
    const before = this.#pending.at(position);
    const replaced = before?.id === pending.id ? digestOfPending(before) : 0;
    this.#pendingDigest = (this.#pendingDigest + digestOfPending(pending) - replaced) | 0;
    if (before?.id !== pending.id) this.#pending.insert(position, pending);
    else this.#pending.replace(position, pending);
    if (before?.id === pending.id && before.consumer === pending.consumer) return;
    if (before?.id === pending.id) this.#disown(before);
    const ids = this.#ownIds(pending.consumer);
    ids?.insert(
      ids.countBefore((other) => other < pending.id),
      pending.id,
    );
  }

  /** Returns whether the entry was pending. */
  acknowledge(id: bigint): boolean {
    const position = this.#pending.countBefore((other) => other.id < id);
    const pending = this.#pending.at(position);
    if (pending?.id !== id) return false;
    this.#pending.remove(position);
    this.#pendingDigest = (this.#pendingDigest - digestOfPending(pending)) | 0;
    this.#disown(pending);
    return true;
  }

  /** Yields pending entries starting at `id`, optionally for one consumer. Do not modify the group meanwhile. */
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
    const ids = this.#ownIds(consumer);
    ids?.remove(ids.countBefore((other) => other < id));
  }

  /** Returns a consumer's pending IDs for modification, copying the list first if it may be shared. */
  #ownIds(name: ByteString): Sequence<bigint> | undefined {
    const consumer = this.#consumers.get(name);
    if (!consumer || this.#ownedIds.has(consumer.ids)) return consumer?.ids;
    const ids = consumer.ids.fork();
    this.#consumers.set(name, { ...consumer, ids });
    this.#ownedIds.add(ids);
    return ids;
  }
}
