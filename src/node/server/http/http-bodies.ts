/** Reads HTTP request bodies, charging them to the node's client memory budget. */

import type { IncomingMessage } from 'node:http';
import { type ByteString, valueBytesMax } from '../../../core/base/index.js';
import type { ClientMemory } from '../client/client-memory.js';
import { type HttpAnswer, textAnswer } from './http-answer.js';

const tooLarge = textAnswer(413, `a value can have at most ${valueBytesMax} bytes`);
const tooMany = textAnswer(503, 'too many large values at once; this one was not set; try again');

/** Body chunks are concatenated in groups of this many, because each Buffer has a memory overhead. */
const piecesJoinedMax = 1024;

/** Collects the chunks of an HTTP request body, compactly even if the client sends it byte by byte. */
class PartialBody {
  readonly #joined: Buffer[] = [];
  #pieces: Buffer[] = [];

  add(piece: Buffer): void {
    this.#pieces.push(piece);
    if (this.#pieces.length === piecesJoinedMax) this.#join();
  }

  takeBytes(): ByteString {
    this.#join();
    return Buffer.concat(this.#joined.splice(0)).toString('latin1');
  }

  #join(): void {
    this.#joined.push(Buffer.concat(this.#pieces));
    this.#pieces = [];
  }
}

/**
 * Reads the body and resolves to the result of `run`, or to an error response if the body exceeds a limit.
 * @throws when the client closes the connection before the end of the body
 */
export async function withBody(
  memory: ClientMemory,
  incoming: IncomingMessage,
  run: (body: ByteString) => Promise<HttpAnswer | null>,
): Promise<HttpAnswer | null> {
  if (Number(incoming.headers['content-length'] ?? 0) > valueBytesMax) return tooLarge;
  const body = new PartialBody();
  let bytes = 0;
  try {
    for await (const chunk of incoming.iterator({ destroyOnReturn: false })) {
      body.add(chunk);
      memory.replace(bytes, bytes + chunk.length);
      bytes += chunk.length;
      if (bytes > valueBytesMax) return tooLarge;
      if (!memory.mayGrow(bytes)) return tooMany;
    }
    return await run(body.takeBytes());
  } finally {
    memory.replace(bytes, 0);
  }
}
