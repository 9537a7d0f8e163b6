/**
 * Publishes keyspace notifications to this node's subscribers, as configured by `notify-keyspace-events`. Every node
 * applies every entry, so each can notify its own clients.
 */

import {
  type KeyEvent,
  type KeyEventKind,
  KeyEvents,
  type Keyspace,
} from '../../../core/kv/index.ts';
import type { Subscriptions } from './subscriptions.ts';

/** The event classes that `A` expands to, in Redis's order. Events of classes e and d never occur here. */
const allKinds = 'g$lshzxetd';

/** Returns `notify-keyspace-events` flags in the canonical form that CONFIG GET shows. */
function normalize(letters: string): string {
  const given = new Set(letters);
  if (given.has('A')) for (const letter of allKinds) given.add(letter);
  const hasAll = [...allKinds].every((letter) => given.has(letter));
  const among = (order: string) => [...order].filter((letter) => given.has(letter)).join('');
  return (hasAll ? `A${among('n')}` : among(`${allKinds}n`)) + among('KEm');
}

export class KeyNotifications {
  readonly #subscriptions: Subscriptions;
  readonly #events = new KeyEvents((event) => this.#notify(event));
  #letters = '';
  #kinds: ReadonlySet<KeyEventKind> = new Set();
  #notifiesByKey = false;
  #notifiesByEvent = false;

  constructor(subscriptions: Subscriptions) {
    this.#subscriptions = subscriptions;
  }

  /** The value of `notify-keyspace-events`. */
  get letters(): string {
    return this.#letters;
  }

  choose(letters: string): void {
    const chosen = normalize(letters);
    this.#letters = chosen;
    const kinds = chosen.startsWith('A') ? allKinds + chosen : chosen;
    this.#kinds = new Set(kinds as Iterable<KeyEventKind>);
    this.#events.reportsMisses = chosen.includes('m');
    this.#notifiesByKey = chosen.includes('K');
    this.#notifiesByEvent = chosen.includes('E');
  }

  /** Subscribes to key events. Call it again whenever a snapshot from the leader may have replaced the keyspace. */
  follow(keyspace: Keyspace): void {
    keyspace.events = this.#notifiesByKey || this.#notifiesByEvent ? this.#events : null;
  }

  #notify({ database, key, kind, name }: KeyEvent): void {
    if (!this.#kinds.has(kind)) return;
    const publish = (channel: string, text: string) =>
      this.#subscriptions.deliver({ isSharded: false, channel, text });
    if (this.#notifiesByKey) publish(`__keyspace@${database}__:${key}`, name);
    if (this.#notifiesByEvent) publish(`__keyevent@${database}__:${name}`, key);
  }
}
