/** The Redis sorted set type, ordered by score and then by member. Its commands are in commands/sorted-sets. */

import type { ByteString } from '../../base/index.ts';
import { combine, digestOfNumber } from '../hashing/digest.ts';
import { formatAllDigits, parseDouble } from '../numbers/doubles.ts';
import { firstRuleSet } from '../rule-sets.ts';
import { bytesOfPart, Collection, compactPartBytesMax } from './collection.ts';
import { Dictionary, type DictionaryEntry, withValue } from './dictionary.ts';
import { Sequence } from './sequence.ts';
import { sortByNumber } from './sorting.ts';

/** The maximum number of members in the compact (listpack) encoding, as in Redis. */
const compactMembersMax = 128;
const scoreBytes = 24;

/** A member, which is the key, and its score, which is the value. */
export type Scored = DictionaryEntry<number>;

function bytesOf({ key }: Scored): number {
  return bytesOfPart(key) + scoreBytes;
}

function digestOfScored({ hash, value }: Scored): number {
  return combine(hash, digestOfNumber(value));
}

/** Normalizes -0 to 0, as Redis does in the compact (listpack) encoding. */
function compactScore(score: number): number {
  return score + 0;
}

function fitListpack(entries: readonly Scored[]): boolean {
  return (
    entries.length <= compactMembersMax &&
    entries.every(({ key }) => key.length <= compactPartBytesMax)
  );
}

export function inScoreOrder(entries: readonly Scored[]): readonly Scored[] {
  return sortByNumber(entries, ({ value }) => value);
}

export class SortedSet extends Collection {
  readonly type = 'zset';
  readonly #byMember: Dictionary<number>;
  /** The same entries as `#byMember`, sorted by score and then by member. */
  readonly #byScore: Sequence<Scored>;
  #isCompact: boolean;

  constructor(
    isCompact = true,
    byMember = new Dictionary<number>(),
    byScore = new Sequence<Scored>(),
  ) {
    super();
    this.#isCompact = isCompact;
    this.#byMember = byMember;
    this.#byScore = byScore;
  }

  /** Bulk-builds a sorted set from the entries of other sets. Members must be unique. */
  static of(found: readonly Scored[]): SortedSet {
    const entries = SortedSet.listed(found);
    const isCompact = fitListpack(found);
    // `found` is often in the dictionary's order already, but may have a score that `listed` has normalized.
    const byMember = Dictionary.of(isCompact ? entries : found);
    const set = new SortedSet(isCompact, byMember, new Sequence(entries));
    for (const entry of entries) set.changed(bytesOf(entry), digestOfScored(entry));
    return set;
  }

  /** Lists the members as the set `of(found)` would, without building it. */
  static listed(found: readonly Scored[]): readonly Scored[] {
    const entries = fitListpack(found)
      ? found.map((entry) => withValue(entry, compactScore(entry.value)))
      : found;
    return inScoreOrder(entries);
  }

  get encoding(): string {
    return this.#isCompact ? 'listpack' : 'skiplist';
  }

  get size(): number {
    return this.#byScore.size;
  }

  protected copy(): this {
    return new SortedSet(this.#isCompact, this.#byMember.fork(), this.#byScore.fork()) as this;
  }

  scoreOf(member: ByteString): number | undefined {
    return this.#byMember.get(member)?.value;
  }

  set(member: ByteString, score: number): void {
    const before = this.#byMember.get(member);
    if (before) this.#byScore.remove(this.#positionOf(before));
    else if (this.size >= compactMembersMax || member.length > compactPartBytesMax) this.expand();
    const entry = this.#byMember.set(member, this.#isCompact ? compactScore(score) : score);
    if (before) this.changed(0, digestOfScored(entry) - digestOfScored(before));
    else this.changed(bytesOf(entry), digestOfScored(entry));
    this.#byScore.insert(this.#positionOf(entry), entry);
  }

  /** Returns whether the member was there. */
  delete(member: ByteString): boolean {
    const entry = this.#byMember.get(member);
    if (entry) this.remove(this.#positionOf(entry), 1);
    return entry !== undefined;
  }

  /** Removes up to `count` members starting at `rank`, and returns them. */
  remove(rank: number, count: number): Scored[] {
    const removed = this.#byScore.slice(rank, rank + count);
    this.#byMember.deleteAll(removed.map(({ key }) => key));
    for (const entry of removed) this.changed(-bytesOf(entry), -digestOfScored(entry));
    this.#byScore.remove(rank, removed.length);
    return removed;
  }

  /** Switches the encoding from listpack to skiplist, which affects replies such as OBJECT ENCODING and ZSCAN. */
  override expand(): void {
    this.#isCompact = false;
  }

  rankOf(member: ByteString): number | undefined {
    const entry = this.#byMember.get(member);
    return entry && this.#positionOf(entry);
  }

  /** Counts the leading members, in score order, for which `isBefore` is true. */
  countBefore(isBefore: (entry: Scored) => boolean): number {
    return this.#byScore.countBefore(isBefore);
  }

  /** Returns the members from rank `from` up to but not including `to`. */
  slice(from?: number, to?: number): Scored[] {
    return this.#byScore.slice(from, to);
  }

  /** Like `slice`, but yields the members in batches, so that a caller can stop early. */
  parts(from: number, to: number): Generator<readonly Scored[], undefined> {
    return this.#byScore.parts(from, to);
  }

  *save(): Generator<readonly ByteString[], undefined> {
    for (const part of this.#byScore.parts())
      yield part.flatMap(({ key, value }) => [key, formatAllDigits(value)]);
  }

  load(fields: readonly ByteString[]): boolean {
    for (let at = 0; at + 1 < fields.length; at += 2) {
      const [member = '', digits = ''] = [fields[at], fields[at + 1]];
      // Older versions could store NaN as the GEO distance between antipodal points. Load it as infinity.
      const score =
        digits === '-nan' ? Number.POSITIVE_INFINITY : parseDouble(digits, firstRuleSet);
      if (score === null || this.scoreOf(member) !== undefined) return false;
      this.set(member, score);
    }
    return fields.length % 2 === 0;
  }

  /** Yields the members in batches, sorted by their hashes, so that all sets list common members in the same order. */
  entries(): Generator<readonly Scored[], undefined> {
    return this.#byMember.parts();
  }

  /** Returns a fast lookup function for this set. Members must be looked up in hash order, as in `entries()`. */
  finder() {
    return this.#byMember.finder();
  }

  pick(ranks: readonly number[]): Scored[] {
    return ranks.map((rank) => this.#byScore.at(rank) as Scored);
  }

  /** Returns one ZSCAN batch and the next cursor (see Dictionary). A compact set is returned in a single batch. */
  scan(cursor: number, countMin: number) {
    if (this.#isCompact) return { entries: this.slice(), next: 0 };
    return this.#byMember.scan(cursor, countMin);
  }

  #positionOf({ key, value }: Scored): number {
    return this.#byScore.countBefore((other) =>
      other.value === value ? other.key < key : other.value < value,
    );
  }
}
