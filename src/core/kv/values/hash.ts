/**
 * The Redis hash type. Its commands are in commands/hashes.
 *
 * A node that was restored from a snapshot must give the same replies as any other node. Large Redis hashes and sets
 * therefore list their elements by hash code, an order that does not depend on when each element was written. Small
 * hashes keep insertion order, as in Redis. Whether a hash is stored in the small or the large form thus affects
 * replies, and is part of the replicated state.
 */

import type { ByteString } from '../../base/index.ts';
import { combine, digestOf } from '../hashing/digest.ts';
import { bytesOfPart, Collection, compactPartBytesMax } from './collection.ts';
import { Dictionary, type DictionaryEntry } from './dictionary.ts';
import { joinParts } from './sequence.ts';

/** The maximum number of fields in the compact (listpack) encoding, as in Redis. */
const compactFieldsMax = 512;

export type Field = readonly [name: ByteString, value: ByteString];

type Fields = Map<ByteString, ByteString> | Dictionary<ByteString>;

/**
 * Copy-on-write state for copies of a compact hash that share one Map. The first copy to write keeps the Map, and saves
 * the old fields as arrays for the others. This is much faster than cloning a Map, and the others are rarely read: most
 * exist only so that a script can be rolled back.
 */
interface Sharing {
  saved: SavedFields | null;
}

interface SavedFields {
  readonly names: ByteString[];
  readonly values: ByteString[];
}

/**
 * A small (compact) hash is a Map, which keeps insertion order as Redis users expect. A larger one is converted to a
 * Dictionary, and never converted back.
 */
export class Hash extends Collection {
  readonly type = 'hash';
  #stored: Fields;
  /** Set while a copy of this hash may share its Map, and null otherwise. */
  #sharing: Sharing | null = null;

  constructor(fields: Fields = new Map()) {
    super();
    this.#stored = fields;
  }

  get #fields(): Fields {
    const saved = this.#sharing?.saved;
    return saved ? this.#restore(saved) : this.#stored;
  }

  #restore(saved: SavedFields): Fields {
    this.#stored = new Map(saved.names.map((name, at) => [name, saved.values[at] as ByteString]));
    this.#sharing = null;
    return this.#stored;
  }

  get encoding(): string {
    return this.#fields instanceof Map ? 'listpack' : 'hashtable';
  }

  get size(): number {
    return this.#fields.size;
  }

  protected copy(): this {
    const fields = this.#fields;
    if (fields instanceof Map) this.#sharing ??= { saved: null };
    const copy = new Hash(fields instanceof Map ? fields : fields.fork());
    copy.#sharing = this.#sharing;
    return copy as this;
  }

  get(name: ByteString): ByteString | undefined {
    const found = this.#fields.get(name);
    return typeof found === 'object' ? found.value : found;
  }

  /** Sets the value of a field. Returns whether the field is new. */
  set(name: ByteString, value: ByteString): boolean {
    const before = this.get(name);
    const named = digestOf(name);
    const digest = combine(named, digestOf(value));
    if (before === undefined) this.changed(bytesOfPart(name) + bytesOfPart(value), digest);
    else this.changed(value.length - before.length, digest - combine(named, digestOf(before)));
    const fields = this.#ownFields();
    fields.set(name, value);
    const isLong = Math.max(name.length, value.length) > compactPartBytesMax;
    if (isLong || fields.size > compactFieldsMax) this.expand();
    return before === undefined;
  }

  /** Deletes a field. Returns whether it existed. */
  delete(name: ByteString): boolean {
    const value = this.get(name);
    if (value === undefined) return false;
    this.changed(
      -bytesOfPart(name) - bytesOfPart(value),
      -combine(digestOf(name), digestOf(value)),
    );
    this.#ownFields().delete(name);
    return true;
  }

  #ownFields(): Fields {
    const fields = this.#fields;
    if (this.#sharing && fields instanceof Map) this.#sharing.saved = savedFieldsOf(fields);
    this.#sharing = null;
    return fields;
  }

  /** Converts a compact hash from a Map to a Dictionary. */
  override expand(): void {
    if (!(this.#fields instanceof Map)) return;
    const dictionary = new Dictionary<ByteString>();
    for (const [name, value] of this.#fields) dictionary.set(name, value);
    this.#stored = dictionary;
    this.#sharing = null;
  }

  all(): Field[] {
    const fields = this.#fields;
    return fields instanceof Map ? Array.from(fields) : joinParts(fields.parts()).map(fieldOf);
  }

  /** Yields all fields in batches. */
  *parts(): Generator<readonly Field[], undefined> {
    if (this.#fields instanceof Map) yield [...this.#fields];
    else for (const part of this.#fields.parts()) yield part.map(fieldOf);
  }

  *save(): Generator<readonly ByteString[], undefined> {
    for (const part of this.parts()) yield part.flat();
  }

  load(fields: readonly ByteString[]): boolean {
    for (let at = 0; at + 1 < fields.length; at += 2)
      if (!this.set(fields[at] as ByteString, fields[at + 1] as ByteString)) return false;
    return fields.length % 2 === 0;
  }

  /** Returns the field at each given index in the hash's iteration order, for HRANDFIELD. */
  pick(positions: readonly number[]): Field[] {
    const fields = this.#fields;
    if (fields instanceof Map) {
      // Listing the names alone is several times faster than listing pairs.
      const names = Array.from(fields.keys());
      return positions.map((at) => [names[at] ?? '', fields.get(names[at] ?? '') ?? '']);
    }
    return positions.map((position) => fieldOf(fields.at(position)));
  }

  /** Returns one HSCAN batch and the next cursor (see Dictionary). A compact hash is returned in a single batch. */
  scan(cursor: number, countMin: number): { readonly fields: Field[]; readonly next: number } {
    if (this.#fields instanceof Map) return { fields: [...this.#fields], next: 0 };
    const { entries, next } = this.#fields.scan(cursor, countMin);
    return { fields: entries.map(fieldOf), next };
  }
}

function savedFieldsOf(fields: Map<ByteString, ByteString>): SavedFields {
  return { names: Array.from(fields.keys()), values: Array.from(fields.values()) };
}

function fieldOf(entry: DictionaryEntry<ByteString> | undefined): Field {
  return [entry?.key ?? '', entry?.value ?? ''];
}
