/** Converts floats and integers to and from big-endian bytes. */

import type { ByteString } from '../base/index.ts';

const view = new DataView(new ArrayBuffer(8));

/** Canonical NaN bytes (those of 0/0). V8's own NaN bits vary with JIT optimization, so they cannot be used. */
const nanBytes = { 4: '\xff\xc0\0\0', 8: '\xff\xf8\0\0\0\0\0\0' } as const;

export function floatBytes(value: number, size: 4 | 8): ByteString {
  if (Number.isNaN(value)) return nanBytes[size];
  if (size === 4) view.setFloat32(0, value);
  else view.setFloat64(0, value);
  let bytes = '';
  for (let at = 0; at < size; at += 1) bytes += String.fromCharCode(view.getUint8(at));
  return bytes;
}

export function floatFrom(bytes: ByteString): number {
  for (let at = 0; at < bytes.length; at += 1) view.setUint8(at, bytes.charCodeAt(at));
  return bytes.length === 4 ? view.getFloat32(0) : view.getFloat64(0);
}

/** Returns the low `size` bytes of an integer, big-endian. */
export function integerBytes(value: bigint, size: number): ByteString {
  let bytes = '';
  for (let rest = BigInt.asUintN(8 * size, value), at = 0; at < size; at += 1, rest >>= 8n) {
    bytes = String.fromCharCode(Number(rest & 0xffn)) + bytes;
  }
  return bytes;
}

export function integerFrom(bytes: ByteString, isSigned: boolean): bigint {
  let value = 0n;
  for (let at = 0; at < bytes.length; at += 1) value = (value << 8n) | BigInt(bytes.charCodeAt(at));
  return isSigned ? BigInt.asIntN(8 * bytes.length, value) : value;
}
