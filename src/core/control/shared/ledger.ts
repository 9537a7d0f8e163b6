/**
 * A node's ledger is a flight recorder for its latest log entries. It lives in memory shared with the supervisor, so it
 * survives the node's thread. It records what happened to each entry, and the commands of entries that may no longer be
 * in the log.
 *
 * Sending an event for each entry, or keeping these notes on disk, would slow down every write.
 */

import { newSharedMemory, type SharedMemory } from '../../base/index.ts';
import { EntryRing, entryRingBytes } from './entry-ring.ts';
import { isArrival, type Mark, type MarkKind, MarkRing, markRingBytes } from './mark-ring.ts';

/** The RESP reply types. */
const replyKinds = ['simple', 'error', 'integer', 'bulk', 'null', 'array', 'map'] as const;
export type ReplyKind = (typeof replyKinds)[number];

/** The client for which a leader appended an entry. */
export interface EntryClient {
  /** The client's source port. */
  readonly port: number;
  /** The RESP type of the reply. Null until the client is answered, or if it was told the outcome is UNCERTAIN. */
  readonly reply: ReplyKind | null;
}

/** What a node has recorded about the current and former entries at one log index. */
export interface LedgerExcerpt {
  /** The lowest log index whose history the node still has. Infinity if it has recorded none. */
  readonly firstIndex: number;
  /** The events at this log index (such as a sync or commit) and the node's starts and stops, oldest first. */
  readonly marks: readonly Mark[];
  /** The client that sent the latest entry that this node appended at this log index. */
  readonly client: EntryClient | null;
  /** The entries that were removed from the log at this index, as far as they are still on record. */
  readonly dropped: readonly DroppedEntry[];
  /** The latest entry that this node appended at this log index. Null if it is not on record. */
  readonly latest: { readonly term: number; readonly command: string } | null;
}

interface DroppedEntry {
  readonly term: number;
  readonly command: string;
  readonly client: EntryClient | null;
}

/** The shared memory that holds the history of a node's recent log entries. It can be posted to other threads. */
export type LedgerMemory = SharedMemory;

/** How many of the latest log entries have a record of the client that sent them. */
const clientsMax = 2 ** 14;
const droppedAt = markRingBytes;
const latestAt = droppedAt + entryRingBytes;
const portsAt = latestAt + entryRingBytes;
const repliesAt = portsAt + clientsMax * Uint16Array.BYTES_PER_ELEMENT;
const ledgerBytes = repliesAt + clientsMax;

/** The history of a node's recent log entries. Only the node's thread writes it; any thread may read it meanwhile. */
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

  /** Records an event, such as a commit, for log entries `from` to `to`. `nodes` is a bit set, with bit 0 for n1. */
  mark(kind: MarkKind, from: number, to: number, atMs: number, term = 0, nodes = 0): void {
    this.#marks.add(kind, from, to, atMs, term, nodes);
  }

  /** Records that the log entries `from` to `to` have no known client, until `setClient` names one. */
  clearClients(from: number, to: number): void {
    const count = Math.min(to - from + 1, clientsMax);
    const start = (to - count + 1) % clientsMax;
    this.#ports.fill(0, start, start + count);
    if (start + count > clientsMax) this.#ports.fill(0, 0, start + count - clientsMax);
  }

  /** Keeps the port of the client for which an entry was appended. */
  setClient(index: number, port: number): void {
    this.#ports[index % clientsMax] = port;
    this.#replies[index % clientsMax] = 0;
  }

  setReply(index: number, reply: ReplyKind): void {
    this.#replies[index % clientsMax] = 1 + replyKinds.indexOf(reply);
  }

  /** Saves the command of a newly appended entry, so that it can be shown even if the node dies. */
  keepLatest(index: number, term: number, command: string): void {
    this.#latest.add({ index, term, command, port: 0, reply: 0 });
  }

  /** Saves the command and client of an entry that is being removed from the log, so that they can be shown later. */
  keepDropped(index: number, term: number, command: string): void {
    const port = this.#ports[index % clientsMax] ?? 0;
    const reply = this.#replies[index % clientsMax] ?? 0;
    this.#dropped.add({ index, term, command, port, reply });
  }

  /** After a restart, records which entries were lost: those beyond `lastIndex`, where the recovered log ends. */
  keepLost(lastIndex: number): void {
    for (const { index, term, command } of this.#latest.find((one) => one > lastIndex)) {
      const isKept = this.#dropped.find((one) => one === index).some((one) => one.term === term);
      if (!isKept) this.keepDropped(index, term, command);
    }
  }

  /** How many entries have been recorded as truncated from the log or lost in a restart. */
  get droppedCount(): number {
    return this.#dropped.count;
  }

  /** Returns the log index of the nth entry that was recorded as truncated or lost, counting from 0. */
  droppedIndex(count: number): number {
    return this.#dropped.indexOf(count);
  }

  /** Returns everything recorded about the current and former entries at an index. */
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
    // Clients are kept in a ring buffer, so an old entry's slot has been reused by a newer entry.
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
