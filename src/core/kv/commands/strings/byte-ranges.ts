/** Reads and writes byte ranges of a key's string, whether it is plain or stored in chunks. */

import { type ByteString, bulkReply, nullReply, type Reply } from '../../../base/index.ts';
import type { Store } from '../../store/store.ts';
import type { Value } from '../../store/store-snapshot.ts';
import {
  ChunkedString,
  type StringValue,
  sliceOfText,
  spliced,
  wholeBytesMax,
} from '../../values/chunked-string.ts';

/** Like `Store.get`, but does not join the chunks of a long string. */
export function stringAt(store: Store, key: ByteString): StringValue | undefined {
  const value = store.value(key);
  return typeof value !== 'object' ? value : store.read(key, ChunkedString);
}

/** Replies with a whole string, or with null if the value is missing or no string. */
export function stringReply(value: Value | undefined): Reply {
  if (typeof value === 'string') return bulkReply(value);
  return value instanceof ChunkedString
    ? { type: 'bulk', bytes: value.text, chunks: value.chunkTexts }
    : nullReply;
}

/** Returns `count` bytes starting at `position`. Bytes past the end read as zero. */
export function readBytes(value: StringValue, position: number, count: number): ByteString {
  return sliceOfText(value, position, position + count).padEnd(count, '\0');
}

/** Writes bytes into a key's string, which is `value` now, padding it with zeros if it is too short. */
export function writeBytes(
  store: Store,
  key: ByteString,
  value: StringValue,
  position: number,
  bytes: ByteString,
): void {
  if (typeof value === 'string') {
    if (Math.max(value.length, position + bytes.length) <= wholeBytesMax) {
      const text = spliced(value.padEnd(position, '\0'), position, bytes);
      store.set(key, text, store.deadlineMs(key));
      return;
    }
    store.set(key, ChunkedString.of([value]), store.deadlineMs(key));
  }
  store.update(key, ChunkedString, (chunked) => chunked.write(position, bytes));
}
