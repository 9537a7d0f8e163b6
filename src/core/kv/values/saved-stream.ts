/** The snapshot encoding of a stream: a series of parts, each a list of byte strings that starts with a type tag. */

import type { ByteString } from '../../base/index.ts';
import { firstRuleSet } from '../rule-sets.ts';
import { ConsumerGroup } from './consumer-group.ts';
import { formatId, parseId } from './stream-id.ts';
import type { StreamEntry, StreamNode } from './stream-node.ts';

/** The subset of Stream (stream.ts) that saving and loading need. */
interface SavedStream {
  readonly size: number;
  readonly lastId: bigint;
  readonly deletedIdMax: bigint;
  readonly addedCount: bigint;
  readonly groupNames: readonly ByteString[];
  group(name: ByteString): ConsumerGroup | undefined;
  append(entry: StreamEntry, recordsNode: boolean): void;
  restoreNode(node: StreamNode): boolean;
  reset(lastId: bigint, deletedIdMax: bigint, addedCount: bigint): void;
  addGroup(name: ByteString, group: ConsumerGroup): boolean;
  changeGroup<T>(name: ByteString, change: (group: ConsumerGroup) => T): T;
}

type Parts = Generator<readonly ByteString[], undefined>;

/** How many of a consumer group's pending entries go into one snapshot record. */
const pendingPerPart = 64;

/**
 * Yields a stream's entries (`e`: the ID, field count and fields of each), its nodes (`n`), its XSETID metadata
 * (`s`), and for each group its state (`g`), consumers (`c`) and pending entries (`p`). Nodes, and a consumer's second
 * time, came with snapshot version 13. They are written only where they exist, which is from rule set 8 on.
 */
export function* savedParts(
  stream: SavedStream,
  entries: Iterable<readonly StreamEntry[]>,
  nodes: Iterable<readonly StreamNode[]>,
): Parts {
  for (const part of entries)
    yield ['e', ...part.flatMap(({ id, fields }) => [formatId(id), `${fields.length}`, ...fields])];
  for (const part of nodes) yield ['n', ...part.flatMap(savedNode)];
  const { lastId, deletedIdMax, addedCount } = stream;
  yield ['s', formatId(lastId), formatId(deletedIdMax), `${addedCount}`];
  for (const name of stream.groupNames) {
    const group = stream.group(name);
    if (group) yield* savedGroup(name, group);
  }
}

function savedNode({ firstId, lastId, size, addedCount, bytes, names }: StreamNode): ByteString[] {
  const counts = [size, addedCount, bytes, names.length].map(String);
  return [formatId(firstId), formatId(lastId), ...counts, ...names];
}

function* savedGroup(name: ByteString, group: ConsumerGroup): Parts {
  yield ['g', name, formatId(group.lastId), `${group.entriesRead ?? ''}`];
  for (const { name: consumer, seenMs, activeMs } of group.consumers)
    yield ['c', name, consumer, `${seenMs}`, ...(activeMs === seenMs ? [] : [`${activeMs ?? ''}`])];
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

  number(): number {
    return Number(this.integer());
  }

  /** Reads a time on the cluster's clock. XCLAIM can set one before the cluster's start, which is negative. */
  time(): number {
    const digits = this.text();
    return this.#known(/^(0|-?[1-9][0-9]{0,19})$/.test(digits) ? Number(digits) : null) ?? 0;
  }

  /** Reads an integer, or an empty field as null. */
  optionalInteger(): bigint | null {
    if (this.fields[this.#at] !== '') return this.integer();
    this.#at += 1;
    return null;
  }

  /** Reads a count, and that many fields. */
  list(): ByteString[] {
    const count = this.number();
    this.isValid &&= count <= this.left;
    this.#at += count;
    return this.fields.slice(this.#at - count, this.#at);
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
      if (stream.size > 0 && id <= stream.lastId) return false;
      stream.append({ id, fields: fields.list() }, false);
    }
    return true;
  },
  n: (stream, fields) => {
    while (fields.left > 0 && fields.isValid) {
      const [firstId, lastId] = [fields.id(), fields.id()];
      const [size, addedCount, bytes] = [fields.number(), fields.number(), fields.number()];
      const names = fields.list();
      if (!stream.restoreNode({ firstId, lastId, size, addedCount, bytes, names })) return false;
    }
    return true;
  },
  s: (stream, fields) => {
    stream.reset(fields.id(), fields.id(), fields.integer());
    return true;
  },
  g: (stream, fields) => {
    const [name, lastId] = [fields.text(), fields.id()];
    return stream.addGroup(name, new ConsumerGroup(lastId, fields.optionalInteger()));
  },
  c: (stream, fields) => {
    const name = fields.text();
    if (!stream.group(name)) return false;
    const [consumer, seenMs] = [fields.text(), fields.number()];
    const active = fields.left > 0 ? fields.optionalInteger() : seenMs;
    const activeMs = active === null ? null : Number(active);
    return stream.changeGroup(name, (group) => group.see(consumer, seenMs, activeMs));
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
    const [deliveredMs, deliveries] = [fields.time(), fields.number()];
    group.deliver({ id, consumer, deliveredMs, deliveries });
  }
  return true;
}
