/**
 * Generates Redis keyspace notifications. The store records which keys a command changes, and the command's spec
 * supplies the event name. A command whose events do not follow from its changes announces them itself. Nothing is
 * recorded while notifications are off.
 */

import type { ByteString } from '../../base/index.ts';

/** The letter by which Redis's parameter `notify-keyspace-events` chooses a kind of event. */
export type KeyEventKind = 'g' | '$' | 'l' | 's' | 'h' | 'z' | 't' | 'x' | 'n' | 'm';

export interface KeyEvent {
  readonly database: number;
  readonly key: ByteString;
  readonly kind: KeyEventKind;
  /** The name of the keyspace event, such as `lpush`. */
  readonly name: string;
}

/** The state of a key before and after a command. */
interface Change {
  readonly database: number;
  readonly key: ByteString;
  readonly before: KeyFacts;
  readonly after: () => KeyFacts;
}

interface KeyFacts {
  readonly exists: boolean;
  readonly deadlineMs: number | null;
}

/** The name of a command's keyspace event. Null if the command calls `Store.announce` for all its events. */
export type EventName = string | null;

interface RanCommand {
  readonly name: string;
  readonly group: string;
  /** @internal */
  readonly event?: EventName | ((args: readonly ByteString[]) => EventName);
}

/** Maps a command group to its `notify-keyspace-events` letter. Other groups use `g` (generic). */
const kinds: ReadonlyMap<string, KeyEventKind> = new Map([
  ['string', '$'],
  ['bitmap', '$'],
  ['hyperloglog', '$'],
  ['list', 'l'],
  ['set', 's'],
  ['hash', 'h'],
  ['sorted-set', 'z'],
  ['geo', 'z'],
  ['stream', 't'],
]);

/** The events whose letter does not depend on the group of the command. */
const kindsByName: ReadonlyMap<string, KeyEventKind> = new Map([
  ['del', 'g'],
  ['expire', 'g'],
  ['persist', 'g'],
  ['sortstore', 'l'],
]);

/** The estimated memory of a buffered event, besides its key. */
export const eventBytes = 64;

export class KeyEvents {
  /** @internal Whether the event `keymiss` is wanted. It is the only one that costs reads anything. */
  reportsMisses = false;
  readonly #deliver: (event: KeyEvent) => void;
  /**
   * Buffers the events of writes that may still be rolled back. Null when events are delivered immediately. The limits
   * of a script, above all `writtenKeyBytesMax`, bound it.
   */
  #held: KeyEvent[] | null = null;
  /** The running command's changes, keyed by database and key, in the order in which they happened. */
  readonly #changes = new Map<string, Change>();

  /** The running command's missing keys, each with the number of `keymiss` events that it still needs. */
  readonly #misses = new Map<ByteString, number>();

  constructor(deliver: (event: KeyEvent) => void) {
    this.#deliver = deliver;
  }

  /** Starts buffering keyspace events, until `endHold` delivers them or discards them after a rollback. */
  hold(): void {
    this.#held = [];
  }

  endHold(delivers: boolean): void {
    const held = this.#held ?? [];
    this.#held = null;
    if (delivers) for (const event of held) this.#deliver(event);
    else this.#changes.clear();
  }

  /** Records a key's state for notifications. Call it before the key changes; repeats within a command are ignored. */
  noteChange(change: Change): void {
    const { database, key, before } = change;
    if (!before.exists) this.emit({ database, key, kind: 'n', name: 'new' });
    const id = `${database} ${key}`;
    if (!this.#changes.has(id)) this.#changes.set(id, change);
  }

  /** @internal Takes the missing keys that a command is about to look up. `endMisses` must follow the command. */
  expectMisses(keys: readonly ByteString[]): void {
    for (const key of keys) this.#misses.set(key, (this.#misses.get(key) ?? 0) + 1);
  }

  /** @internal Must be called when a lookup finds no key, so that a command that fails earlier reports no miss. */
  missed(database: number, key: ByteString): void {
    const count = this.#misses.size > 0 ? this.#misses.get(key) : 0;
    if (!count) return;
    this.#misses.set(key, count - 1);
    this.emit({ database, key, kind: 'm', name: 'keymiss' });
  }

  /** @internal A command that succeeded also reports the keys that it had no need to look up. */
  endMisses(database: number, hasSucceeded: boolean): void {
    for (const [key, count] of hasSucceeded ? this.#misses : [])
      for (let left = count; left > 0; left -= 1) this.missed(database, key);
    this.#misses.clear();
  }

  /** Emits an `xgroup-createconsumer` event. Must be called when a command creates a stream consumer. */
  consumerMade(database: number, key: ByteString): void {
    this.emit({ database, key, kind: 't', name: 'xgroup-createconsumer' });
  }

  /** Emits the keyspace events for the keys that a command changed. Must be called after every command. */
  commandRan(spec: RanCommand, args: readonly ByteString[]): void {
    if (this.#changes.size === 0) return;
    const changes = [...this.#changes.values()];
    this.#changes.clear();
    const { event = spec.name, group } = spec;
    const usual = typeof event === 'function' ? event(args) : event;
    if (usual === null) return;
    for (const { database, key, before, after } of changes)
      for (const name of eventsOf(before, after(), usual))
        this.emit({ database, key, kind: kindsByName.get(name) ?? kinds.get(group) ?? 'g', name });
  }

  /** Emits the `expired` keyspace event. Must be called after an expired key is removed. */
  expired(database: number, key: ByteString): void {
    this.#changes.clear();
    this.emit({ database, key, kind: 'x', name: 'expired' });
  }

  /** @internal Delivers an event, or buffers it while its write may still be rolled back. */
  emit(event: KeyEvent): void {
    if (this.#held === null) this.#deliver(event);
    else this.#held.push(event);
  }
}

function eventsOf(before: KeyFacts, now: KeyFacts, name: string): readonly string[] {
  if (!now.exists) return actsOnWholeKey(name) ? ['del'] : [name, 'del'];
  if (name === 'expire' && now.deadlineMs === null)
    return before.deadlineMs === null ? [] : ['persist'];
  return [name];
}

/** Returns whether an event concerns a key as a whole, and not its elements. If the key is gone, `del` replaces it. */
function actsOnWholeKey(name: string): boolean {
  return name === 'del' || name === 'expire' || name === 'set' || name.endsWith('store');
}
