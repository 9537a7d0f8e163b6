/** Parses the integer arguments of server commands. Rounding beyond 2^53 is harmless for counts, IDs and timeouts. */

import type { ByteString } from '../../../core/base/index.ts';
import { parseInt64 } from '../../../core/kv/index.ts';

/** Returns null unless the text is a 64-bit integer in the strict form that Redis demands. */
export function parseInteger(text: ByteString): number | null {
  const value = parseInt64(text);
  return value === null ? null : Number(value);
}
