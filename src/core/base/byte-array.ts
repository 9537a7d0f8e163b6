/** Bytes outside of V8's heap, for pure code that runs in Node and in browsers. It holds no strings; bytes.ts does. */

import type { ByteString } from './bytes.js';

/** Only `newByteArray` makes one. */
export type ByteArray = Uint8Array & { readonly brand: 'ByteArray' };

interface NodeBuffer {
  toString(encoding: 'latin1', from: number, to: number): ByteString;
  write(text: ByteString, from: number, encoding: 'latin1'): number;
}

/** Node has it and browsers do not. The results are the same, but it converts strings many times faster. */
declare const Buffer: { alloc(length: number): NodeBuffer } | undefined;
const buffers = typeof Buffer === 'undefined' ? null : Buffer;

/** Returns so many zeros. */
export function newByteArray(length: number): ByteArray {
  return (buffers?.alloc(length) ?? new Uint8Array(length)) as unknown as ByteArray;
}

/** Returns a copy of bytes[from, to). */
export function sliceOf(bytes: ByteArray, from: number, to: number): ByteString {
  if (buffers) return (bytes as ByteArray & NodeBuffer).toString('latin1', from, to);
  return Array.from(bytes.subarray(from, to), (byte) => String.fromCharCode(byte)).join('');
}

/** Writes a string into `bytes` from `from` on, which must have room for it. */
export function copyInto(bytes: ByteArray, from: number, text: ByteString): void {
  if (buffers) (bytes as ByteArray & NodeBuffer).write(text, from, 'latin1');
  else for (let at = 0; at < text.length; at += 1) bytes[from + at] = text.charCodeAt(at);
}
