/** Parses the integer arguments of server commands. Rounding beyond 2^53 is harmless for counts, IDs and timeouts. */

import { type ByteString, errorReply, type Reply } from '../../../core/base/index.ts';
import { parseInt64 } from '../../../core/kv/index.ts';

/** Returns null unless the text is a 64-bit integer in the strict form that Redis demands. */
export function parseInteger(text: ByteString): number | null {
  const value = parseInt64(text);
  return value === null ? null : Number(value);
}

/** Returns a timeout in ms, or the error. As in Redis, its end must fit into 64 bits. */
export function parseTimeout(text: ByteString): number | Reply {
  const ms = parseInteger(text);
  if (ms === null) return errorReply('ERR timeout is not an integer or out of range');
  if (ms < 0) return errorReply('ERR timeout is negative');
  return Date.now() + ms >= 2 ** 63 ? errorReply('ERR timeout is out of range') : ms;
}
