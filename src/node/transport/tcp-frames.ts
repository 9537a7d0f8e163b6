/**
 * Framing for TCP connections between nodes: each frame is a length, a checksum and a payload. The payloads are defined
 * in tcp-hello.ts, tcp-answers.ts and wire.ts.
 */

import { type ByteString, commandBytesMax, crc32c, LetoError } from '../../core/base/index.ts';

/** A header is the length and the CRC-32C of the payload, four bytes each, little-endian. */
const headerBytes = 8;

/**
 * The largest payload of a frame. It fits two Raft messages, one of which carries the largest possible entry: a command
 * of `commandBytesMax`, plus up to 2 MiB for the length prefixes of its arguments.
 */
export const frameBytesMax = commandBytesMax + 4 * 1024 * 1024;

/** Returns the header and the payload in one buffer, so that a single write sends both. */
export function encodeFrame(payload: ByteString | Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(headerBytes + payload.length);
  if (typeof payload === 'string') frame.write(payload, headerBytes, 'latin1');
  else frame.set(payload, headerBytes);
  frame.writeUInt32LE(payload.length, 0);
  frame.writeUInt32LE(crc32c(frame, headerBytes), 4);
  return frame;
}

export class FrameDecoder {
  public payloadBytesMax: number;
  #chunks: Buffer[] = [];
  #bytes = 0;
  #neededBytes = headerBytes;

  /** The frame size limit may be changed at any time. It is kept small until the peer completes the handshake. */
  constructor(payloadBytesMax: number) {
    this.payloadBytesMax = payloadBytesMax;
  }

  /** Returns the size of the partly received frame if `chunk` completes it, and otherwise 0. */
  bytesCompletedBy(chunk: Buffer): number {
    return this.#bytes + chunk.length < this.#neededBytes ? 0 : this.#neededBytes;
  }

  /**
   * Yields the payload of each frame that `chunk` completes. Payloads are valid until the next call. The caller may
   * raise the size limit, `payloadBytesMax`, between two payloads.
   * @throws {LetoError} LETO_DATA_DAMAGED for a frame that is too long or fails its checksum
   */
  *decode(chunk: Buffer): Generator<Buffer> {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#neededBytes) return;
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks, this.#bytes);
    let at = 0;
    for (; ; at += this.#neededBytes) {
      this.#neededBytes = this.#needed(bytes, at);
      if (at + this.#neededBytes > bytes.length) break;
      yield checkedPayload(bytes, at, at + this.#neededBytes);
    }
    this.#bytes = bytes.length - at;
    this.#chunks = this.#bytes === 0 ? [] : [bytes.subarray(at)];
  }

  #needed(bytes: Buffer, at: number): number {
    if (at + headerBytes > bytes.length) return headerBytes;
    const payloadBytes = bytes.readUInt32LE(at);
    if (payloadBytes > this.payloadBytesMax) throw damagedFrame('is too long');
    return headerBytes + payloadBytes;
  }
}

function checkedPayload(bytes: Buffer, from: number, to: number): Buffer {
  const payload = bytes.subarray(from + headerBytes, to);
  if (crc32c(payload) !== bytes.readUInt32LE(from + 4)) throw damagedFrame('fails its checksum');
  return payload;
}

function damagedFrame(what: string): LetoError {
  return new LetoError('LETO_DATA_DAMAGED', `a frame from a peer ${what}`);
}
