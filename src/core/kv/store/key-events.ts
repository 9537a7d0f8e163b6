/**
 * Generates Redis keyspace notifications. The store records which keys a command changes, and the command's spec
 * supplies the event name. Nothing is recorded while notifications are off.
 */

import type { ByteString } from '../../base/index.js';

/** The letter by which Redis's parameter `notify-keyspace-events` chooses a kind of event. */
export type KeyEventKind = 'g' | '$' | 'l' | 's' | 'h' | 'z' | 't' | 'x' | 'n';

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

/**
 * The name of a command's keyspace event, or a [source, destination] pair for commands such as RENAME and LMOVE. Null
 * for consumer group commands that emit an event only when they create a consumer.
 */
export type EventName = string | readonly [taken: string, given: string] | null;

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

/** Events that already mean that the key was removed, so no extra `del` event follows them. */
const removals = new Set(['del', 'rename_from', 'move_from']);

/** The memory limit for one script's buffered keyspace events. Events beyond it are dropped to protect subscribers. */
const heldBytesMax = 256 * 1024 * 1024;
const eventBytes = 64;

export class KeyEvents {
  readonly #deliver: (event: KeyEvent) => void;
  /** Buffers the events of writes that may still be rolled back. Null when events are delivered immediately. */
  #held: KeyEvent[] | null = null;
  #heldBytes = 0;
  /** The running command's changes, keyed by database and key, in the order in which they happened. */
  readonly #changes = new Map<string, Change>();

  /** The streams in which the running command has created a consumer. */
  readonly #withNewConsumer: Pick<KeyEvent, 'database' | 'key'>[] = [];

  constructor(deliver: (event: KeyEvent) => void) {
    this.#deliver = deliver;
  }

  /** Starts buffering keyspace events, until `endHold` delivers them or discards them after a rollback. */
  hold(): void {
    this.#held = [];
    this.#heldBytes = 0;
  }

  endHold(delivers: boolean): void {
    const held = this.#held ?? [];
    this.#held = null;
    if (delivers) for (const event of held) this.#deliver(event);
    else this.#changes.clear();
  }

  /** Records a key's state for notifications. Call it before the key changes; repeats within a command are ignored. */
  noteChange(change: Change): void {
    const id = `${change.database} ${change.key}`;
    if (!this.#changes.has(id)) this.#changes.set(id, change);
  }

  /** Queues an `xgroup-createconsumer` event. Must be called when a command creates a stream consumer. */
  consumerMade(database: number, key: ByteString): void {
    this.#withNewConsumer.push({ database, key });
  }

  /** Emits the keyspace events for the keys that a command changed. Must be called after every command. */
  commandRan(spec: RanCommand, args: readonly ByteString[]): void {
    if (this.#changes.size === 0) return;
    const changes = [...this.#changes.values()];
    this.#changes.clear();
    const { event = spec.name } = spec;
    const name = typeof event === 'function' ? event(args) : event;
    if (name === null) {
      for (const stream of this.#withNewConsumer.splice(0))
        this.#emit({ ...stream, kind: 't', name: 'xgroup-createconsumer' });
      return;
    }
    // A command with its own event, such as XGROUP CREATECONSUMER, needs no separate event for a new consumer.
    this.#withNewConsumer.length = 0;
    if (typeof name === 'string') for (const change of changes) this.#notify(change, spec, name);
    else this.#notifyPair(changes, spec, args, name);
  }

  /** Emits the `expired` keyspace event. Must be called after an expired key is removed. */
  expired(database: number, key: ByteString): void {
    this.#changes.clear();
    this.#emit({ database, key, kind: 'x', name: 'expired' });
  }

  #emit(event: KeyEvent): void {
    if (this.#held === null) {
      this.#deliver(event);
      return;
    }
    this.#heldBytes += eventBytes + event.key.length;
    if (this.#heldBytes <= heldBytesMax) this.#held.push(event);
  }

  #notifyPair(
    changes: readonly Change[],
    spec: RanCommand,
    [first]: readonly ByteString[],
    [taken, given]: readonly [string, string],
  ): void {
    const isSource = ({ key, after }: Change) =>
      key === first && !(taken === 'move_from' && after().exists);
    const ordered = [...changes].sort((a, b) => Number(isSource(b)) - Number(isSource(a)));
    // As in Redis, a list move emits the push event before the pop event.
    if (spec.group === 'list') ordered.reverse();
    for (const change of ordered) this.#notify(change, spec, isSource(change) ? taken : given);
  }

  #notify({ database, key, before, after }: Change, spec: RanCommand, name: string): void {
    const now = after();
    if (!before.exists && !now.exists) return;
    if (!before.exists) this.#emit({ database, key, kind: 'n', name: 'new' });
    for (const event of eventsOf(before, now, spec, name))
      this.#emit({
        database,
        key,
        kind: event === name ? (kinds.get(spec.group) ?? 'g') : 'g',
        name: event,
      });
  }
}

function eventsOf(
  before: KeyFacts,
  now: KeyFacts,
  { group }: RanCommand,
  name: string,
): readonly string[] {
  if (!now.exists && name === 'expire') return ['del'];
  if (!now.exists) return removals.has(name) ? [name] : [name, 'del'];
  const hasNewDeadline = now.deadlineMs !== null && now.deadlineMs !== before.deadlineMs;
  if (name === 'expire' && now.deadlineMs === null)
    return before.deadlineMs === null ? [] : ['persist'];
  if (name === 'expire') return ['expire'];
  return hasNewDeadline && group === 'string' ? [name, 'expire'] : [name];
}
