/**
 * Decodes what clients send to a node: arrays of bulk strings and inline commands, cut anywhere.
 * Whether a command exists, and its arity, is checked in src/node/server.
 */

import { type ByteString, splitWords } from '../../core/base/index.ts';
import { bufferedBytesMax, LargeRequest } from './large-request.ts';
import { carriageReturn, findLineFeed, incomplete, invalid, lineFeed } from './lines.ts';
import { parseCommands } from './parse-commands.ts';
import { PendingBytes } from './pending-bytes.ts';
import * as errors from './protocol-errors.ts';
import type { RequestLimits } from './request-limits.ts';
import { RequestScanner } from './request-scanner.ts';

/** A command as it was sent: its name, then its arguments. It is never empty. */
export type RawRequest = readonly ByteString[];

export interface DecodedRequests {
  /** The valid commands that precede any protocol error. They must still be run and answered. */
  readonly requests: readonly RawRequest[];
  /** The text of the error reply after which the connection is closed. Null when there is none. */
  readonly error: string | null;
  /** True if the input looks like HTTP, as when a web page attacks this port. The sender is dropped with no reply. */
  readonly isAttack: boolean;
}

const star = 42;

/** Decodes the chunks of one connection. After an error nothing more is decoded. */
export class RequestDecoder {
  readonly #pending = new PendingBytes();
  readonly #scanner: RequestScanner;
  #requests: RawRequest[] = [];
  #error: string | null = null;
  #large: LargeRequest | null = null;

  constructor(limits: RequestLimits) {
    this.#scanner = new RequestScanner(limits);
  }

  /**
   * Changes the limits. A client may send AUTH and, in the same chunk, a command that exceeds the
   * pre-auth limits, so this clears the error that those limits caused. Call `decode` with an empty
   * chunk to retry that command.
   */
  set limits(limits: RequestLimits) {
    this.#scanner.limits = limits;
    if (errors.isPreAuthLimit(this.#error)) this.#error = null;
  }

  /** The memory that an incomplete command takes, in bytes. */
  get pendingBytes(): number {
    return this.#pending.capacity + (this.#large?.heldBytes ?? 0);
  }

  /** Returns the commands that `chunk` completes. They are copies, so `chunk` may be reused. */
  decode(chunk: Buffer): DecodedRequests {
    if (this.#error === null) {
      const bytes = this.#pending.join(chunk);
      this.#pending.keep(bytes, this.#decodeAll(bytes));
    }
    const requests = this.#requests;
    this.#requests = [];
    return { requests, error: this.#error, isAttack: this.#error === errors.crossProtocolAttack };
  }

  /** Decodes all complete commands in `bytes`, and returns the offset at which the undecoded rest begins. */
  #decodeAll(bytes: Buffer): number {
    let at = 0;
    while (at < bytes.length && this.#error === null) {
      const start = at;
      if (this.#large) at = this.#decodeLarge(this.#large, bytes, at);
      else at = bytes[at] === star ? this.#decodeArrays(bytes, at) : this.#decodeInline(bytes, at);
      if (at === start) break;
    }
    return at;
  }

  /** Parses consecutive complete commands in RESP array form as one batch, and returns the offset after the last. */
  #decodeArrays(bytes: Buffer, start: number): number {
    let end = start;
    let next = this.#scanner.scan(bytes, end);
    while (next >= 0) {
      end = next;
      next = bytes[end] === star ? this.#scanner.scan(bytes, end) : incomplete;
    }
    if (end > start) for (const words of parseCommands(bytes, start, end)) this.#take(words ?? []);
    if (next === invalid) this.#error ??= this.#scanner.error;
    else if (bytes[end] === star && bytes.length - end >= bufferedBytesMax) {
      this.#large = new LargeRequest(this.#scanner, this.#scanner.takeOver(bytes, end));
      return this.#scanner.headerEnd;
    }
    return end;
  }

  #decodeLarge(large: LargeRequest, bytes: Buffer, start: number): number {
    const end = large.read(bytes, start);
    if (large.isInvalid) this.#error = this.#scanner.error;
    if (!large.isComplete) return end;
    this.#large = null;
    this.#take(large.words);
    return end;
  }

  #decodeInline(bytes: Buffer, start: number): number {
    // Fast path, so that a flood of empty lines stays cheap.
    if (bytes[start] === lineFeed) return start + 1;
    if (bytes[start] === carriageReturn && bytes[start + 1] === lineFeed) return start + 2;
    const end = findLineFeed(bytes, start);
    if (end < 0) {
      if (end !== incomplete) this.#error = errors.inlineTooLong;
      return start;
    }
    const words = splitWords(bytes.toString('latin1', start, end));
    if (words) this.#take(words);
    else this.#error = errors.unbalancedQuotes;
    return end + 1;
  }

  /** Adds a command. Empty arrays and lines are ignored. */
  #take(request: RawRequest): void {
    const name = request[0];
    if (name === undefined || this.#error !== null) return;
    if (isCrossProtocol(name)) this.#error = errors.crossProtocolAttack;
    else this.#requests.push(request);
  }
}

/** True for words that begin the lines of an HTTP request and that no Redis client sends. */
function isCrossProtocol(name: ByteString): boolean {
  if (name.length !== 4 && name.length !== 5) return false;
  const word = name.toLowerCase();
  return word === 'post' || word === 'host:';
}
