/**
 * The ledger of a node: what happened to the latest entries of its log, in memory that the node's
 * thread shares with the supervisor. Like a flight recorder it outlives the thread. It holds numbers, and
 * the commands of entries that the log may not have any more.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.js';
import { EntryRing, entryRingBytes } from './entry-ring.js';
import { isArrival, type Mark, type MarkKind, MarkRing, markRingBytes } from './mark-ring.js';

/** The types of replies to clients, as RESP has them. */
const replyKinds = ['simple', 'error', 'integer', 'bulk', 'null', 'array', 'map'] as const;
export type ReplyKind = (typeof replyKinds)[number];

/** The client for which a leader appended an entry. */
export interface EntryClient {
  /** The port from which it is connected. */
  readonly port: number;
  /** Null while it has no reply, and after an uncertain answer, which is a mark. */
  readonly reply: ReplyKind | null;
}

/** What a ledger holds about one index. */
export interface LedgerExcerpt {
  /** The lowest index that the ledger reaches back to. Infinity while it is empty. */
  readonly firstIndex: number;
  /** The marks about the index, the oldest first, and the start and the end of every life. */
  readonly marks: readonly Mark[];
  /** The client of the latest entry that this node appended there. */
  readonly client: EntryClient | null;
  /** The entries that have left the log from there, as far as they are kept. */
  readonly dropped: readonly DroppedEntry[];
  /** The command of the latest entry that this node appended there. Null when it is not kept. */
  readonly latest: { readonly term: number; readonly command: string } | null;
}

interface DroppedEntry {
  readonly term: number;
  readonly command: string;
  readonly client: EntryClient | null;
}

/** The memory of a ledger. It can be posted to other threads. */
export type LedgerMemory = SharedMemory;

/** How many latest entries have a place for their client. */
const clientsMax = 2 ** 14;
const droppedAt = markRingBytes;
const latestAt = droppedAt + entryRingBytes;
const portsAt = latestAt + entryRingBytes;
const repliesAt = portsAt + clientsMax * Uint16Array.BYTES_PER_ELEMENT;
const ledgerBytes = repliesAt + clientsMax;

/** One thread writes at a time: that of the node's present life. Others may read meanwhile. */
export class Ledger {
  readonly memory: LedgerMemory;
  readonly #marks: MarkRing;
  readonly #dropped: EntryRing;
  readonly #latest: EntryRing;
  readonly #ports: Uint16Array;
  readonly #replies: Uint8Array;

  constructor(memory: LedgerMemory = newSharedMemory(ledgerBytes)) {
    this.memory = memory;
    this.#marks = new MarkRing(memory, 0);
    this.#dropped = new EntryRing(memory, droppedAt);
    this.#latest = new EntryRing(memory, latestAt);
    this.#ports = new Uint16Array(memory, portsAt, clientsMax);
    this.#replies = new Uint8Array(memory, repliesAt, clientsMax);
  }

  /** Keeps what happened to the entries `from` to `to`; `term` and `nodes` are as in `Mark`. */
  mark(kind: MarkKind, from: number, to: number, atMs: number, term = 0, nodes = 0): void {
    this.#marks.add(kind, from, to, atMs, term, nodes);
  }

  /** Makes room for the clients of these entries. Without a call of `setClient` they have none. */
  clearClients(from: number, to: number): void {
    const count = Math.min(to - from + 1, clientsMax);
    const start = (to - count + 1) % clientsMax;
    this.#ports.fill(0, start, start + count);
    this.#ports.fill(0, 0, Math.max(0, start + count - clientsMax));
  }

  /** Keeps the port of the client for which an entry was appended. */
  setClient(index: number, port: number): void {
    this.#ports[index % clientsMax] = port;
    this.#replies[index % clientsMax] = 0;
  }

  setReply(index: number, reply: ReplyKind): void {
    this.#replies[index % clientsMax] = 1 + replyKinds.indexOf(reply);
  }

  /** Keeps the command of an entry that this node appends, for when its log is gone. */
  keepLatest(index: number, term: number, command: string): void {
    this.#latest.add({ index, term, command, port: 0, reply: 0 });
  }

  /** Keeps an entry that leaves the log, with its client. */
  keepDropped(index: number, term: number, command: string): void {
    const port = this.#ports[index % clientsMax] ?? 0;
    const reply = this.#replies[index % clientsMax] ?? 0;
    this.#dropped.add({ index, term, command, port, reply });
  }

  /** Keeps the entries that a new life lacks, since its log ends at `lastIndex`. */
  keepLost(lastIndex: number): void {
    for (const { index, term, command } of this.#latest.find((one) => one > lastIndex)) {
      const isKept = this.#dropped.find((one) => one === index).some((one) => one.term === term);
      if (!isKept) this.keepDropped(index, term, command);
    }
  }

  /** How many dropped entries have ever been kept. */
  get droppedCount(): number {
    return this.#dropped.count;
  }

  /** Returns the index of the dropped entry that was kept as number `count`, from 0. */
  droppedIndex(count: number): number {
    return this.#dropped.indexOf(count);
  }

  /** Returns what is known of the entries that have stood at an index. */
  read(index: number): LedgerExcerpt {
    let firstIndex = Number.POSITIVE_INFINITY;
    let lastIndex = 0;
    const marks = this.#marks.read((kind, from, to) => {
      if (isArrival(kind)) {
        firstIndex = Math.min(firstIndex, from);
        lastIndex = Math.max(lastIndex, to);
      }
      return kind === 'began' || kind === 'ended' || (from <= index && index <= to);
    });
    const isThere = (one: number) => one === index;
    const dropped = this.#dropped.find(isThere).map(({ term, command, port, reply }) => {
      return { term, command, client: toClient(port, reply) };
    });
    const latest = this.#latest.find(isThere).at(-1) ?? null;
    // The place of an older entry has the client of a newer one.
    const client = lastIndex - index < clientsMax ? this.#clientOf(index) : null;
    return { firstIndex, marks, client, dropped, latest };
  }

  #clientOf(index: number): EntryClient | null {
    const place = index % clientsMax;
    return toClient(this.#ports[place] ?? 0, this.#replies[place] ?? 0);
  }
}

function toClient(port: number, reply: number): EntryClient | null {
  return port === 0 ? null : { port, reply: replyKinds[reply - 1] ?? null };
}
