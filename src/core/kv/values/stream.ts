/** A stream: entries in the order of their IDs, and the groups that consume them. */

import type { ByteString } from '../../base/index.ts';
import { digestOf, digestOfBigInt, keyTerm } from '../hashing/digest.ts';
import { bytesOfPart, Collection } from './collection.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import { added, type EntryTotals, noEntries, totalsOf } from './entry-totals.ts';
import { Named } from './named.ts';
import { loadPart, savedParts } from './saved-stream.ts';
import { Sequence } from './sequence.ts';
import { idMax } from './stream-id.ts';
import {
  filled,
  type InferredNode,
  inferredFrom,
  nodeEntriesMax,
  type StreamEntry,
  type StreamNode,
} from './stream-node.ts';
import { StreamNodes } from './stream-nodes.ts';

const zeroIdDigest = digestOfBigInt(0n);

/** Never changed: a stream copies its groups before it first changes them. */
const noGroups = new Named<ConsumerGroup>();

export class Stream extends Collection {
  readonly type = 'stream';
  readonly encoding = 'stream';
  #entries: Sequence<StreamEntry>;
  #groups = noGroups;
  /**
   * Copies of a stream share their consumer groups until one is modified (copy-on-write). This set holds the groups
   * that belong to this stream alone. It is null while the `#groups` map itself may be shared.
   */
  #ownedGroups: Set<ConsumerGroup> | null = null;
  #lastId = 0n;
  /** The share of `#lastId` in the stream's digest. */
  #lastIdDigest = zeroIdDigest;
  #deletedIdMax = 0n;
  #addedCount = 0n;
  #wideFields = 0;
  #memberBytes = 0;
  /** The nodes of the entries that were added from rule set 8 on. Any older entries come before them. */
  readonly #nodes: StreamNodes;
  /** What has been inferred of the first node. It is only a cache, which spares each capped XADD from measuring it again. */
  #firstInferred: InferredNode | null = null;

  constructor(entries = new Sequence<StreamEntry>(), nodes = new StreamNodes()) {
    super(zeroIdDigest);
    this.#entries = entries;
    this.#nodes = nodes;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Always false: as in Redis, a stream's key remains after its last entry is deleted. */
  override get isEmpty(): boolean {
    return false;
  }

  /** The last ID added to the stream, even if that entry has been deleted. */
  get lastId(): bigint {
    return this.#lastId;
  }

  /** The highest ID deleted by XDEL, as opposed to trimming; 0 when there is none. */
  get deletedIdMax(): bigint {
    return this.#deletedIdMax;
  }

  get addedCount(): bigint {
    return this.#addedCount;
  }

  /** For running time estimates: the total of field names and values after each entry's first few (`wideFieldsOf`). */
  get wideFields(): number {
    return this.#wideFields;
  }

  /** The estimated memory of the groups and their consumers, excluding pending entries. */
  get memberBytes(): number {
    return this.#memberBytes;
  }

  get first(): StreamEntry | undefined {
    return this.#entries.at(0);
  }

  get last(): StreamEntry | undefined {
    return this.#entries.at(this.size - 1);
  }

  /** How many nodes Redis would have. Those from before rule set 8 are estimated, to avoid reading all their entries. */
  get nodeCount(): number {
    return Math.ceil(this.#olderCount / nodeEntriesMax) + this.#nodes.size;
  }

  /** True if trimming could remove a node without removing an entry. */
  get hasEmptyNode(): boolean {
    return this.#nodes.first?.size === 0;
  }

  /** How many entries have no recorded node. */
  get #olderCount(): number {
    return this.size - this.#nodes.entryCount;
  }

  get groupCount(): number {
    return this.#groups.size;
  }

  /** The names of the consumer groups, sorted. */
  get groupNames(): readonly ByteString[] {
    return this.#groups.entries().map(({ name }) => name);
  }

  group(name: ByteString): ConsumerGroup | undefined {
    return this.#groups.get(name);
  }

  /** Adds an entry, whose ID must be higher than the last one. */
  append(entry: StreamEntry, recordsNode: boolean): void {
    this.#entries.insert(this.size, entry);
    this.#setLastId(entry.id);
    this.#addedCount += 1n;
    const totals = totalsOf(entry, this.#lastIdDigest);
    this.#count(totals, 1);
    if (recordsNode) this.#changeNodes((nodes) => nodes.append(entry, totals));
  }

  /** Adds a node from a snapshot, after all entries. Returns false if there are too few entries for it. */
  restoreNode(node: StreamNode): boolean {
    const totals = this.#totalsAt(this.countBefore(node.firstId), node.size);
    this.#changeNodes((nodes) => nodes.push(node, totals));
    return this.#olderCount >= 0;
  }

  /** Overwrites the stream's ID metadata and its count of added entries, as XSETID does. */
  reset(lastId: bigint, deletedIdMax: bigint, addedCount: bigint): void {
    this.#setLastId(lastId);
    this.#deletedIdMax = deletedIdMax;
    this.#addedCount = addedCount;
  }

  #setLastId(id: bigint): void {
    const digest = digestOfBigInt(id);
    this.changed(0, digest - this.#lastIdDigest);
    this.#lastId = id;
    this.#lastIdDigest = digest;
  }

  find(id: bigint): StreamEntry | undefined {
    const found = this.#entries.find((other) => other.id < id);
    return found?.id === id ? found : undefined;
  }

  /** Deletes the entry with this ID, and returns whether it existed. */
  delete(id: bigint): boolean {
    const position = this.countBefore(id);
    const entry = this.#entries.at(position);
    if (entry?.id !== id) return false;
    const totals = totalsOf(entry);
    if (position >= this.#olderCount) this.#changeNodes((nodes) => nodes.delete(id, totals));
    this.#remove(position, 1, totals);
    if (id > this.#deletedIdMax) this.#deletedIdMax = id;
    return true;
  }

  /** Removes the oldest entries. `keptId` is the lowest ID that the trim has to keep, if it goes by IDs. */
  removeFirst(count: number, keptId: bigint): void {
    const olderCount = this.#olderCount;
    let totals = this.#totalsAt(0, Math.min(count, olderCount));
    if (count >= olderCount)
      this.#changeNodes((nodes) => {
        const totalsOfLast = (last: number) => this.#totalsAt(count - last, last);
        totals = added(totals, nodes.removeFirst(count - olderCount, keptId, totalsOfLast));
      });
    if (count > 0) this.#remove(0, count, totals);
  }

  /** Returns the node whose first remaining entry is at `position`, which must exist. An inferred one has no `lastId`. */
  nodeAt(position: number): { readonly size: number; readonly lastId?: bigint } {
    const first = this.#entries.at(position) as StreamEntry;
    if (position >= this.#olderCount) return this.#nodes.holding(first.id);
    const known = (position === 0 && this.#firstInferred) || inferredFrom(first);
    const end = Math.min(position + nodeEntriesMax + 1, this.#olderCount);
    const node = known.open
      ? filled(known, this.#entries.parts(position + known.size, end))
      : known;
    if (position === 0) this.#firstInferred = node;
    return node;
  }

  countBefore(id: bigint): number {
    return id > idMax ? this.size : this.#entries.countBefore((other) => other.id < id);
  }

  countAfter(id: bigint): number {
    return this.size - this.countBefore(id + 1n);
  }

  /** Returns up to `countMax` entries with IDs from `start` to `end`: oldest first, or newest first if `fromEnd`. */
  range(start: bigint, end: bigint, countMax: number, fromEnd = false): StreamEntry[] {
    const [from, to] = [this.countBefore(start), this.countBefore(end + 1n)];
    return fromEnd
      ? this.#entries.slice(Math.max(from, to - countMax), to).reverse()
      : this.#entries.slice(from, Math.min(to, from + countMax));
  }

  /** Adds a group. Returns false when there is one with this name. */
  addGroup(name: ByteString, group: ConsumerGroup): boolean {
    if (this.#groups.get(name)) return false;
    this.#ownGroups().add(group);
    this.#groups.set(name, group);
    this.#memberBytes += group.memberBytes + bytesOfPart(name);
    this.changed(group.usedBytes + bytesOfPart(name), keyTerm(digestOf(name), group.digest));
    return true;
  }

  removeGroup(name: ByteString): boolean {
    const group = this.#groups.get(name);
    if (!group) return false;
    this.#ownGroups().delete(group);
    this.#groups.delete(name);
    this.#memberBytes -= group.memberBytes + bytesOfPart(name);
    this.changed(-group.usedBytes - bytesOfPart(name), -keyTerm(digestOf(name), group.digest));
    return true;
  }

  changeGroup<T>(name: ByteString, change: (group: ConsumerGroup) => T): T {
    const group = this.#ownGroup(name);
    const { usedBytes, digest, memberBytes } = group;
    const result = change(group);
    this.#memberBytes += group.memberBytes - memberBytes;
    this.changed(group.usedBytes - usedBytes, keyTerm(digestOf(name), group.digest - digest));
    return result;
  }

  save(): Generator<readonly ByteString[], undefined> {
    return savedParts(this, this.#entries.parts(), this.#nodes.parts());
  }

  load(fields: readonly ByteString[]): boolean {
    return loadPart(this, fields);
  }

  protected copy(): this {
    const copy = new Stream(this.#entries.fork(), this.#nodes.fork());
    copy.#groups = this.#groups;
    this.#ownedGroups = null;
    copy.#lastId = this.#lastId;
    copy.#lastIdDigest = this.#lastIdDigest;
    copy.#deletedIdMax = this.#deletedIdMax;
    copy.#addedCount = this.#addedCount;
    copy.#wideFields = this.#wideFields;
    copy.#memberBytes = this.#memberBytes;
    copy.#firstInferred = this.#firstInferred;
    return copy as this;
  }

  /** Copy-on-write: call before changing `#groups`. Returns the consumer groups that are safe to modify. */
  #ownGroups(): Set<ConsumerGroup> {
    if (this.#ownedGroups === null) this.#groups = this.#groups.fork();
    this.#ownedGroups ??= new Set();
    return this.#ownedGroups;
  }

  #ownGroup(name: ByteString): ConsumerGroup {
    const owned = this.#ownGroups();
    const group = this.#groups.get(name) as ConsumerGroup;
    if (owned.has(group)) return group;
    const copy = group.fork();
    this.#groups.set(name, copy);
    owned.add(copy);
    return copy;
  }

  #changeNodes(change: (nodes: StreamNodes) => void): void {
    const nodes = this.#nodes;
    const { usedBytes, digest } = nodes;
    change(nodes);
    if (nodes.usedBytes !== usedBytes || nodes.digest !== digest)
      this.changed(nodes.usedBytes - usedBytes, nodes.digest - digest);
  }

  #totalsAt(position: number, count: number): EntryTotals {
    const entries = this.#entries.slice(position, position + count);
    return entries.reduce((sum, entry) => added(sum, totalsOf(entry)), noEntries);
  }

  #count({ usedBytes, digest, wideFields }: EntryTotals, sign: 1 | -1): void {
    this.changed(sign * usedBytes, sign * digest);
    this.#wideFields += sign * wideFields;
  }

  #remove(position: number, count: number, totals: EntryTotals): void {
    // The entry just after the first node matters too, because its successor may fit where it did not.
    if (position <= (this.#firstInferred?.size ?? 0)) this.#firstInferred = null;
    this.#count(totals, -1);
    this.#entries.remove(position, count);
  }
}
