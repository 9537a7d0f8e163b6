/** Encodes the requests of this project's own clients. For replies see reply-encoder.ts. */

import type { ByteString } from '../../core/base/index.ts';

/** The approximate size of the pieces of a large request. */
const pieceBytesMax = 64 * 1024;

/** Returns a command as a RESP array of bulk strings. `args` begins with its name. */
export function encodeRequest(args: readonly ByteString[]): ByteString {
  let text = `*${args.length}\r\n`;
  for (const arg of args) text += `$${arg.length}\r\n${arg}\r\n`;
  return text;
}

/** Like `encodeRequest`, but lazy, so that a large request is not copied as a whole. A small one is a single piece. */
export function* encodeRequestPieces(args: readonly ByteString[]): Generator<ByteString, void> {
  let text = `*${args.length}\r\n`;
  for (const arg of args) {
    text += `$${arg.length}\r\n`;
    for (let at = 0; at < arg.length; at += pieceBytesMax) {
      text += arg.slice(at, at + pieceBytesMax);
      if (text.length < pieceBytesMax) continue;
      yield text;
      text = '';
    }
    text += '\r\n';
  }
  yield text;
}
