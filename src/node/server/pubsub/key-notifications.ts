/**
 * Tells subscribers at this node what happens to keys, as Redis does when `notify-keyspace-events` says so. Each
 * node applies all entries, so each can tell its own clients.
 */

import {
  type KeyEvent,
  type KeyEventKind,
  KeyEvents,
  type Keyspace,
} from '../../../core/kv/index.js';
import type { Subscriptions } from './subscriptions.js';

/** What `A` stands for, in Redis's order. Events of its other letters (e, m, d) do not happen here. */
const allKinds = 'g$lshzxetd';

/** Returns the letters in the form in which CONFIG GET shows them. */
function normalize(letters: string): string {
  const given = new Set(letters);
  if (given.has('A')) for (const letter of allKinds) given.add(letter);
  const hasAll = [...allKinds].every((letter) => given.has(letter));
  const among = (order: string) => [...order].filter((letter) => given.has(letter)).join('');
  return (hasAll ? `A${among('n')}` : among(`${allKinds}n`)) + among('KEm');
}

export class KeyNotifications {
  readonly #subscriptions: Subscriptions;
  readonly #events = new KeyEvents((event) => this.#tell(event));
  #letters = '';
  #kinds: ReadonlySet<KeyEventKind> = new Set();
  #tellsByKey = false;
  #tellsByEvent = false;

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
    this.#tellsByKey = chosen.includes('K');
    this.#tellsByEvent = chosen.includes('E');
  }

  /** Must be called with the keys by now, after each turn: a snapshot from the leader replaces them. */
  follow(keyspace: Keyspace): void {
    keyspace.events = this.#tellsByKey || this.#tellsByEvent ? this.#events : null;
  }

  #tell({ database, key, kind, name }: KeyEvent): void {
    if (!this.#kinds.has(kind)) return;
    const tell = (channel: string, text: string) =>
      this.#subscriptions.deliver({ isSharded: false, channel, text });
    if (this.#tellsByKey) tell(`__keyspace@${database}__:${key}`, name);
    if (this.#tellsByEvent) tell(`__keyevent@${database}__:${name}`, key);
  }
}
