/** Reads HTTP request bodies, charging them to the node's client memory budget. */

import type { IncomingMessage } from 'node:http';
import { type ByteString, valueBytesMax } from '../../../core/base/index.ts';
import type { ClientMemory } from '../sockets/client-memory.ts';
import { type HttpAnswer, textAnswer } from './http-answer.ts';

const tooLarge = textAnswer(413, `a value can have at most ${valueBytesMax} bytes`);
const tooMany = textAnswer(503, 'too many large values at once; this one was not set; try again');

/** Body chunks are concatenated in groups of this many, because each Buffer has a memory overhead. */
const piecesJoinedMax = 1024;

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
  const joined: Buffer[] = [];
  const pieces: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const chunk of incoming.iterator({ destroyOnReturn: false })) {
      pieces.push(chunk);
      if (pieces.length === piecesJoinedMax) joined.push(Buffer.concat(pieces.splice(0)));
      memory.replace(bytes, bytes + chunk.length);
      bytes += chunk.length;
      if (bytes > valueBytesMax) return tooLarge;
      if (!memory.mayGrow(bytes)) return tooMany;
    }
    // Empty both lists, so that the body is not held twice while the command runs.
    return await run(Buffer.concat([...joined.splice(0), ...pieces.splice(0)]).toString('latin1'));
  } finally {
    memory.replace(bytes, 0);
  }
}
