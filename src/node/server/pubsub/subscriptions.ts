/**
 * The pub/sub subscriptions on this node. As in Redis, a message is delivered at most once, to the current subscribers;
 * it does not go through the log. The commands are in commands/pubsub-commands.ts.
 */

import {
  type ByteString,
  bulkReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../core/base/index.ts';
import { patternFinder } from '../../../core/kv/index.ts';
import type { Publication } from '../../transport/index.ts';

/** The subscriptions made by SUBSCRIBE, PSUBSCRIBE and SSUBSCRIBE, respectively. */
export type SubscriptionKind = 'channel' | 'pattern' | 'shard';

/** The part of a connection that pub/sub uses. */
export interface Subscriber {
  readonly client: { readonly subscribed: SubscribedNames };
  /** Queues a push message behind the connection's pending replies. */
  push(reply: Reply): void;
}

/** How many channels and patterns one client may listen to. */
export const subscriptionsMax = 10_000;

/** The memory that a subscription takes beyond the bytes of its name. */
const overheadBytes = 200;

/** The channels and patterns that one client is subscribed to. */
export class SubscribedNames {
  readonly channel = new Set<ByteString>();
  readonly pattern = new Set<ByteString>();
  readonly shard = new Set<ByteString>();
  #bytes = 0;

  get size(): number {
    return this.channel.size + this.pattern.size + this.shard.size;
  }

  /** The estimated memory used by these subscriptions. */
  get bytes(): number {
    return this.#bytes;
  }

  add(kind: SubscriptionKind, name: ByteString): void {
    if (this[kind].has(name)) return;
    this[kind].add(name);
    this.#bytes += name.length + overheadBytes;
  }

  delete(kind: SubscriptionKind, name: ByteString): void {
    if (this[kind].delete(name)) this.#bytes -= name.length + overheadBytes;
  }
}

/** What precedes `subscribe` and `unsubscribe` in a confirmation, for each kind of subscription. */
const prefixes = { channel: '', pattern: 'p', shard: 's' };

type Listeners = Map<ByteString, Set<Subscriber>>;

export class Subscriptions {
  readonly #listeners: Readonly<Record<SubscriptionKind, Listeners>> = {
    channel: new Map(),
    pattern: new Map(),
    shard: new Map(),
  };

  /** Adds a subscription, and sends the confirmation. */
  subscribe(subscriber: Subscriber, kind: SubscriptionKind, name: ByteString): void {
    const listeners = this.#listeners[kind];
    listeners.getOrInsertComputed(name, () => new Set()).add(subscriber);
    subscriber.client.subscribed.add(kind, name);
    subscriber.push(confirmation(subscriber, kind, `${prefixes[kind]}subscribe`, name));
  }

  unsubscribe(subscriber: Subscriber, kind: SubscriptionKind, names: readonly ByteString[]): void {
    const ended = names.length > 0 ? names : [...subscriber.client.subscribed[kind]];
    const word = `${prefixes[kind]}unsubscribe`;
    for (const name of ended) {
      this.#remove(subscriber, kind, name);
      subscriber.push(confirmation(subscriber, kind, word, name));
    }
    if (ended.length === 0) subscriber.push(confirmation(subscriber, kind, word, null));
  }

  /** Silently removes all of a client's subscriptions, on disconnect or RESET. */
  forget(subscriber: Subscriber): void {
    for (const kind of ['channel', 'pattern', 'shard'] as const)
      for (const name of subscriber.client.subscribed[kind]) this.#remove(subscriber, kind, name);
  }

  /** Delivers a message to this node's subscribers. Returns the number of deliveries. */
  deliver({
    isSharded,
    channel,
    text,
  }: Pick<Publication, 'isSharded' | 'channel' | 'text'>): number {
    const [name, message] = [bulkReply(channel), bulkReply(text)];
    const kind = isSharded ? 'shard' : 'channel';
    const word = bulkReply(isSharded ? 'smessage' : 'message');
    const direct = this.#listeners[kind].get(channel) ?? [];
    let count = give(direct, { type: 'array', resp3: 'push', items: [word, name, message] });
    if (isSharded) return count;
    const isMatch = patternFinder(channel);
    for (const [pattern, subscribers] of this.#listeners.pattern) {
      if (!isMatch(pattern)) continue;
      const items = [bulkReply('pmessage'), bulkReply(pattern), name, message];
      count += give(subscribers, { type: 'array', resp3: 'push', items });
    }
    return count;
  }

  /** Returns the channels or patterns that have a subscriber on this node. */
  names(kind: SubscriptionKind): readonly ByteString[] {
    return [...this.#listeners[kind].keys()];
  }

  countListeners(kind: SubscriptionKind, name: ByteString): number {
    return this.#listeners[kind].get(name)?.size ?? 0;
  }

  #remove(subscriber: Subscriber, kind: SubscriptionKind, name: ByteString): void {
    subscriber.client.subscribed.delete(kind, name);
    const listeners = this.#listeners[kind];
    const all = listeners.get(name);
    all?.delete(subscriber);
    if (all?.size === 0) listeners.delete(name);
  }
}

function give(subscribers: Iterable<Subscriber>, reply: Reply): number {
  let count = 0;
  for (const subscriber of subscribers) {
    subscriber.push(reply);
    count += 1;
  }
  return count;
}

/** Builds a subscribe or unsubscribe confirmation, with the client's current subscription count. */
function confirmation(
  { client: { subscribed } }: Subscriber,
  kind: SubscriptionKind,
  word: string,
  name: ByteString | null,
): Reply {
  const { channel, pattern, shard } = subscribed;
  const count = kind === 'shard' ? shard.size : channel.size + pattern.size;
  const items = [bulkReply(word), name === null ? nullReply : bulkReply(name), integerReply(count)];
  return { type: 'array', resp3: 'push', items };
}
