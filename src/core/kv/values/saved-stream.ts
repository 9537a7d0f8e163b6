/** The snapshot encoding of a stream: a series of parts, each a list of byte strings that starts with a type tag. */

import type { ByteString } from '../../base/index.ts';
import { firstRuleSet } from '../rule-sets.ts';
import { ConsumerGroup } from './consumer-group.ts';
import { formatId, parseId } from './stream-id.ts';

export interface StreamEntry {
  readonly id: bigint;
  /** Alternating field names and values. */
  readonly fields: readonly ByteString[];
}

/** The subset of Stream (stream.ts) that saving and loading need. */
interface SavedStream {
  readonly size: number;
  readonly lastId: bigint;
  readonly deletedIdMax: bigint;
  readonly addedCount: bigint;
  readonly groupNames: readonly ByteString[];
  group(name: ByteString): ConsumerGroup | undefined;
  append(entry: StreamEntry): void;
  reset(lastId: bigint, deletedIdMax: bigint, addedCount: bigint): void;
  addGroup(name: ByteString, group: ConsumerGroup): boolean;
  changeGroup<T>(name: ByteString, change: (group: ConsumerGroup) => T): T;
}

type Parts = Generator<readonly ByteString[], undefined>;

/** How many of a consumer group's pending entries go into one snapshot record. */
const pendingPerPart = 64;

/**
 * Yields a stream's entries (`e`: the ID, field count and fields of each), its XSETID metadata (`s`), and for each
 * group its state (`g`), consumers (`c`) and pending entries (`p`).
 */
export function* savedParts(stream: SavedStream, entries: Iterable<readonly StreamEntry[]>): Parts {
  for (const part of entries)
    yield ['e', ...part.flatMap(({ id, fields }) => [formatId(id), `${fields.length}`, ...fields])];
  const { lastId, deletedIdMax, addedCount } = stream;
  yield ['s', formatId(lastId), formatId(deletedIdMax), `${addedCount}`];
  for (const name of stream.groupNames) {
    const group = stream.group(name);
    if (group) yield* savedGroup(name, group);
  }
}

function* savedGroup(name: ByteString, group: ConsumerGroup): Parts {
  yield ['g', name, formatId(group.lastId), `${group.entriesRead ?? ''}`];
  for (const consumer of group.consumers) yield ['c', name, consumer.name, `${consumer.seenMs}`];
  let part: ByteString[] = [];
  for (const { id, consumer, deliveredMs, deliveries } of group.pendingFrom(0n)) {
    part.push(formatId(id), consumer, `${deliveredMs}`, `${deliveries}`);
    if (part.length < 4 * pendingPerPart) continue;
    yield ['p', name, ...part];
    part = [];
  }
  if (part.length > 0) yield ['p', name, ...part];
}

/** Reads one snapshot record of a stream, and clears `isValid` if a field is missing or malformed. */
class PartFields {
  readonly fields: readonly ByteString[];
  isValid = true;
  #at = 0;

  constructor(fields: readonly ByteString[]) {
    this.fields = fields;
  }

  get left(): number {
    return this.fields.length - this.#at;
  }

  text(): ByteString {
    const field = this.fields[this.#at];
    this.#at += 1;
    this.isValid &&= field !== undefined;
    return field ?? '';
  }

  id(): bigint {
    return this.#known(parseId(this.text(), firstRuleSet)) ?? 0n;
  }

  integer(): bigint {
    const digits = this.text();
    return this.#known(/^(0|[1-9][0-9]{0,19})$/.test(digits) ? BigInt(digits) : null) ?? 0n;
  }

  #known<T>(value: T | null): T | null {
    this.isValid &&= value !== null;
    return value;
  }
}

/** Loads one snapshot record, as written by `savedParts`, into a stream. Returns false if it is malformed. */
export function loadPart(stream: SavedStream, part: readonly ByteString[]): boolean {
  const fields = new PartFields(part);
  const isSensible = loaders[fields.text()]?.(stream, fields) ?? false;
  return isSensible && fields.isValid && fields.left === 0;
}

type Loader = (stream: SavedStream, fields: PartFields) => boolean;

const loaders: Readonly<Record<ByteString, Loader | undefined>> = {
  e: (stream, fields) => {
    while (fields.left > 0 && fields.isValid) {
      const id = fields.id();
      const count = Number(fields.integer());
      if (count > fields.left || (stream.size > 0 && id <= stream.lastId)) return false;
      stream.append({ id, fields: Array.from({ length: count }, () => fields.text()) });
    }
    return true;
  },
  s: (stream, fields) => {
    stream.reset(fields.id(), fields.id(), fields.integer());
    return true;
  },
  g: (stream, fields) => {
    const [name, lastId] = [fields.text(), fields.id()];
    const entriesRead = fields.fields.at(-1) === '' ? null : fields.integer();
    if (entriesRead === null) fields.text();
    return stream.addGroup(name, new ConsumerGroup(lastId, entriesRead));
  },
  c: (stream, fields) => {
    const name = fields.text();
    if (!stream.group(name)) return false;
    return stream.changeGroup(name, (group) => group.see(fields.text(), Number(fields.integer())));
  },
  p: (stream, fields) => {
    const name = fields.text();
    if (!stream.group(name)) return false;
    return stream.changeGroup(name, (group) => loadPending(group, fields));
  },
};

function loadPending(group: ConsumerGroup, fields: PartFields): boolean {
  while (fields.left > 0 && fields.isValid) {
    const [id, consumer] = [fields.id(), fields.text()];
    if (!group.consumer(consumer) || group.find(id)) return false;
    const [deliveredMs, deliveries] = [Number(fields.integer()), Number(fields.integer())];
    group.deliver({ id, consumer, deliveredMs, deliveries });
  }
  return true;
}
