/** Mutable byte arrays outside V8's heap that work in both Node and browsers. Byte strings are in bytes.ts. */

import type { ByteString } from './bytes.ts';

/** A Uint8Array created by `newByteArray`, which in Node is always a Buffer. */
export type ByteArray = Uint8Array & { readonly brand: 'ByteArray' };

interface NodeBuffer {
  toString(encoding: 'latin1', from: number, to: number): ByteString;
  write(text: ByteString, from: number, encoding: 'latin1'): number;
}

/** Buffer exists only in Node. It converts strings many times faster than the fallback for browsers. */
declare const Buffer: { alloc(length: number): NodeBuffer } | undefined;
const buffers = typeof Buffer === 'undefined' ? null : Buffer;

/** Returns a zero-filled array of `length` bytes. */
export function newByteArray(length: number): ByteArray {
  return (buffers?.alloc(length) ?? new Uint8Array(length)) as unknown as ByteArray;
}

/** Returns a copy of bytes[from, to). */
export function sliceOf(bytes: ByteArray, from: number, to: number): ByteString {
  if (buffers) return (bytes as ByteArray & NodeBuffer).toString('latin1', from, to);
  return Array.from(bytes.subarray(from, to), (byte) => String.fromCharCode(byte)).join('');
}

/** Writes `text` into `bytes` at offset `from`. The array must be large enough. */
export function copyInto(bytes: ByteArray, from: number, text: ByteString): void {
  if (buffers) (bytes as ByteArray & NodeBuffer).write(text, from, 'latin1');
  else for (let at = 0; at < text.length; at += 1) bytes[from + at] = text.charCodeAt(at);
}
