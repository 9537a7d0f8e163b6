/** Reads and writes byte ranges of string values, for the bitmap commands. */

import type { ByteString } from '../../../base/index.ts';
import type { Store } from '../../store/store.ts';
import { ChunkedString, textLengthOf, wholeBytesMax } from '../../values/chunked-string.ts';

/** Returns `count` bytes of a key's string, starting at `position`. Bytes past the end read as zero. */
export function readBitmapBytes(
  store: Store,
  key: ByteString,
  position: number,
  count: number,
): ByteString {
  const value = store.value(key);
  const bytes =
    value instanceof ChunkedString
      ? value.read(position, count)
      : (store.get(key) ?? '').slice(position, position + count);
  return bytes.padEnd(count, '\0');
}

/** Returns whether a write at `position` would make a key's string longer, or create it. */
export function isPastEnd(store: Store, key: ByteString, position: number): boolean {
  return position >= textLengthOf(store.value(key));
}

/** Writes bytes into a key's string, padding the string with zeros if it is too short. */
export function writeBytes(
  store: Store,
  key: ByteString,
  position: number,
  bytes: ByteString,
): void {
  const value = store.value(key);
  const text = value instanceof ChunkedString ? null : (store.get(key) ?? '');
  const end = position + bytes.length;
  if (text !== null && Math.max(text.length, end) <= wholeBytesMax) {
    const start = text.slice(0, position).padEnd(position, '\0');
    store.set(key, start + bytes + text.slice(end), store.deadlineMs(key));
    return;
  }
  if (text !== null) {
    const chunked = new ChunkedString();
    chunked.write(0, text);
    store.set(key, chunked, store.deadlineMs(key));
  }
  store.update(key, ChunkedString, (chunked) => chunked.write(position, bytes));
}
