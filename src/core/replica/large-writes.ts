/**
 * Writes that are too large for one entry of the log. A leader appends such a command in parts, a
 * few at a time, so that the writes of other clients are committed between them. How a command is
 * split and joined is in src/core/kv/machine/command-parts.ts; other writes are in pending-writes.ts.
 */

import type { ByteString } from '../base/index.ts';
import { type CommandMetadata, CommandSplitter, encodeInPieces, encodePart } from '../kv/index.ts';
import type { LogIndex } from '../raft/index.ts';
import type { AppendedWrite } from './pending-writes.ts';
import type { Request, RequestClient } from './request.ts';

/** A large write spans many log entries. Only this many may be uncommitted, so that small writes wait less. */
const partsInflightMax = 4;
/** Further writes are refused once the queued large commands reach this total size. */
const waitingBytesMax = 128 * 1024 * 1024;

/** The operations on the leader's log that are needed to append a large command as several entries. */
export interface PartLog {
  readonly commitIndex: LogIndex;
  /** True when no entry may be appended now. */
  isFull(): boolean;
  readonly logTimeMs: number;
  metadataOf(request: Request): CommandMetadata;
  append(data: ByteString): LogIndex;
}

/**
 * A queue of large writes, appended to the log one at a time. A connection's later requests are held until its large
 * write is in the log, which preserves their order.
 *
 * A write stays queued until its last part is appended. Until then it cannot take effect, so if it is dropped the
 * client can be given a definite failure.
 */
export class LargeWrites {
  readonly #partBytesMax: number;
  readonly #timeoutMs: number;
  readonly #queue: Request[] = [];
  #queuedBytes = 0;
  /** Splits the first queued write into log entries. Null until the first of them is appended. */
  #splitter: CommandSplitter | null = null;
  /** True if that write was encoded without its session's user, for which the rule set was too old. */
  #lacksOwner = false;
  /** The log indexes of the uncommitted pieces of split commands, in ascending order. */
  #inflight: LogIndex[] = [];
  #deadlineMs = Number.POSITIVE_INFINITY;
  readonly #held = new Map<RequestClient, Request[]>();

  constructor(partBytesMax: number, timeoutMs: number) {
    this.#partBytesMax = partBytesMax;
    this.#timeoutMs = timeoutMs;
  }

  /** The deadline of the queued large writes, or Infinity if there are none. It is extended when a piece commits. */
  get nextDeadlineMs(): number {
    return this.#deadlineMs;
  }

  isLarge(request: Request): boolean {
    return bytesOf(request) > this.#partBytesMax;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  get isFull(): boolean {
    return this.#queuedBytes >= waitingBytesMax;
  }

  add(request: Request, nowMs: number): void {
    if (this.#queue.length === 0) this.#deadlineMs = nowMs + this.#timeoutMs;
    this.#queue.push(request);
    this.#queuedBytes += bytesOf(request);
    if (!this.#held.has(request.client)) this.#held.set(request.client, []);
  }

  /** Defers a request if its client has a large write queued, to keep their order. Returns true if it did. */
  maybeHold(request: Request): boolean {
    if (this.#held.size === 0) return false;
    const held = this.#held.get(request.client);
    held?.push(request);
    return held !== undefined;
  }

  /**
   * Appends more pieces of the oldest queued large write, until the log is full or too many pieces are uncommitted.
   * @returns The write once all of it is in the log, or else null. After a write is returned, get the requests that
   * waited behind it from `release`, handle them, and call this again.
   */
  proceed(log: PartLog, nowMs: number): AppendedWrite | null {
    const [request] = this.#queue;
    if (!request) return null;
    const inflightBefore = this.#inflight.length;
    this.#inflight = this.#inflight.filter((index) => index > log.commitIndex);
    if (this.#inflight.length < inflightBefore) this.#deadlineMs = nowMs + this.#timeoutMs;
    // If the rule set has switched since, the default user would get the saved reply. Starting over discards the old parts.
    if (this.#lacksOwner && log.metadataOf(request).session?.owner !== undefined)
      this.#splitter = null;
    while (this.#inflight.length < partsInflightMax && !log.isFull()) {
      this.#splitter ??= this.#split(request, log);
      const index = log.append(encodePart(this.#splitter.take(log.logTimeMs)));
      this.#inflight.push(index);
      if (!this.#splitter.isDone) continue;
      this.#splitter = null;
      this.#queue.shift();
      this.#queuedBytes -= bytesOf(request);
      this.#deadlineMs = this.#queue.length > 0 ? nowMs + this.#timeoutMs : Infinity;
      return { request, index };
    }
    return null;
  }

  #split(request: Request, log: PartLog): CommandSplitter {
    const metadata = log.metadataOf(request);
    this.#lacksOwner = metadata.session?.owner !== request.session?.owner;
    return new CommandSplitter(encodeInPieces(request.command, metadata), this.#partBytesMax);
  }

  /** Removes and returns the requests that a connection sent while its large write was queued. */
  release(client: RequestClient): readonly Request[] {
    const held = this.#held.get(client) ?? [];
    this.#held.delete(client);
    return held;
  }

  /** Removes and returns all queued large writes, and the later requests of their connections. */
  takeAll(): readonly Request[] {
    const requests = [...this.#queue.splice(0), ...[...this.#held.values()].flat()];
    this.#held.clear();
    this.#queuedBytes = 0;
    this.#splitter = null;
    this.#inflight = [];
    this.#deadlineMs = Number.POSITIVE_INFINITY;
    return requests;
  }
}

function bytesOf({ command: { args } }: Request): number {
  return args.reduce((sum, arg) => sum + arg.length, 0);
}
