/**
 * Converts between text and UTF-8. It avoids TextEncoder, because `leto-cluster/world` also runs where only the
 * language itself is available, as in a `vm` context.
 */

import type { ByteString } from './bytes.ts';

const loneSurrogate = /\p{Surrogate}/gu;

export function toUtf8(text: string): ByteString {
  return encodeURIComponent(text.replace(loneSurrogate, '\ufffd')).replace(
    /%([0-9A-F]{2})/g,
    (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/** Decodes a byte string as UTF-8. Returns null if it is invalid. */
export function fromUtf8(bytes: ByteString): string | null {
  const escaped = bytes.replace(/[\s\S]/g, (byte) => {
    return `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
  });
  try {
    return decodeURIComponent(escaped);
  } catch {
    return null;
  }
}
