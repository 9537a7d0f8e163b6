/** SHA-1, which Redis uses to identify scripts. It is not used for security. */

import { sha1 as digest } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { type ByteString, copyInto, newByteArray } from '../base/index.ts';

/** Returns the SHA-1 of bytes in 40 hexadecimal digits. Scripts also run in browsers, whose own SHA-1 is asynchronous. */
export function sha1(text: ByteString): string {
  const bytes = newByteArray(text.length);
  copyInto(bytes, 0, text);
  return bytesToHex(digest(bytes));
}
