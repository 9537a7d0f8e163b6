/**
 * The pending replies of one connection. They are sent in request order, even if they complete out of order. Replies
 * that a slow client has not read wait here as references to values, not as copies.
 */

import type { Socket } from 'node:net';
import { type ByteString, Fifo, type Reply } from '../../../core/base/index.ts';
import { longCopyBytesMin } from '../../../core/kv/index.ts';
import { encodeReply, encodeReplyPieces, longBulksOf, sizeOfReply } from '../../resp/index.ts';
import type { Protocol } from '../node-request.ts';
import type { LongCopies } from '../sockets/long-copies.ts';

/** The most pending replies per connection. At the limit, no more requests are read (backpressure). */
export const pipelineMax = 1024;
/** The byte limit for a connection's pending requests and replies. A single larger request is still served. */
const pipelineBytesMax = 8 * 1024 * 1024;
/**
 * The approximate size up to which answers are gathered for one write to the socket. A larger
 * answer is encoded and written in pieces, as fast as the client reads it.
 */
const writeBytesMax = 64 * 1024;

/** A request's position in the reply queue. */
export interface AnswerSlot {
  /** Null until the reply is known. */
  readonly reply: Reply | null;
  /** The protocol that the client spoke when its request arrived. */
  readonly protocol: Protocol;
  readonly requestBytes: number;
  /** The size of a reply allocated for this client; 0 if the reply only references a stored value. */
  readonly replyBytes: number;
}

export class AnswerQueue {
  readonly #slots = new Fifo<AnswerSlot>();
  /** The answers that the client does not want: see CLIENT REPLY. */
  readonly #unwanted = new Set<AnswerSlot>();
  #requestBytes = 0;
  #replyBytes = 0;
  /** What is left of a large answer that is being written. */
  #pieces: Iterator<ByteString, void> | null = null;
  /** The memory charged to the client for the large reply that is being written, released after its last piece. */
  #piecesBytes = 0;
  readonly #copies: LongCopies;

  constructor(copies: LongCopies) {
    this.#copies = copies;
  }

  get isEmpty(): boolean {
    return this.#slots.length === 0 && this.#pieces === null;
  }

  /** True when the next reply is known. */
  get hasReady(): boolean {
    return this.#pieces !== null || Boolean(this.#slots.first?.reply);
  }

  get isFull(): boolean {
    const bytes = this.#requestBytes + this.#replyBytes;
    return this.#slots.length >= pipelineMax || bytes >= pipelineBytesMax;
  }

  /** The total argument size of the unanswered requests. */
  get requestBytes(): number {
    return this.#requestBytes;
  }

  /** The memory allocated for this client's unsent replies. Replies that only reference stored values count as 0. */
  get replyBytes(): number {
    return this.#replyBytes;
  }

  add(slot: AnswerSlot, isWanted = true): void {
    this.#slots.add(slot);
    if (!isWanted) this.#unwanted.add(slot);
    this.#requestBytes += slot.requestBytes;
    this.#replyBytes += slot.replyBytes;
  }

  /** Returns a function that says whether the replies that are pending now have been sent. */
  mark(): () => boolean {
    return this.#slots.mark();
  }

  /** Accounts for a reply that arrived after its slot was added. Call once `replyBytes` is set. */
  replyArrived({ replyBytes }: AnswerSlot): void {
    this.#replyBytes += replyBytes;
  }

  /** Writes replies in request order, until it reaches one that is still pending or the socket's buffer is full. */
  writeTo(socket: Socket): void {
    let text = '';
    while (!socket.writableNeedDrain) {
      const encoded = this.#takeEncoded();
      if (encoded === null) break;
      text += encoded;
      if (text.length < writeBytesMax) continue;
      socket.write(text, 'latin1');
      text = '';
    }
    if (text !== '') socket.write(text, 'latin1');
  }

  /** Dequeues and encodes the next reply, or the next piece of a large one. Returns null if none is ready. */
  #takeEncoded(): ByteString | null {
    if (this.#copies.isPending) return null;
    const piece = this.#pieces?.next();
    if (piece && !piece.done) return piece.value;
    this.#pieces = null;
    this.#replyBytes -= this.#piecesBytes;
    this.#piecesBytes = 0;
    const slot = this.#slots.first;
    if (!slot?.reply) return null;
    this.#slots.take();
    this.#requestBytes -= slot.requestBytes;
    if (this.#unwanted.size > 0 && this.#unwanted.delete(slot)) {
      this.#replyBytes -= slot.replyBytes;
      return this.#takeEncoded();
    }
    if (sizeOfReply(slot.reply) <= writeBytesMax) {
      this.#replyBytes -= slot.replyBytes;
      return encodeReply(slot.reply, slot.protocol);
    }
    this.#piecesBytes = slot.replyBytes;
    this.#pieces = encodeReplyPieces(slot.reply, slot.protocol);
    this.#copies.flatten(longBulksOf(slot.reply, longCopyBytesMin));
    return this.#takeEncoded();
  }
}
