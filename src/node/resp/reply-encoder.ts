/**
 * Encodes replies in RESP2 or RESP3. For the requests of our own clients see request-encoder.ts.
 */

import {
  arrayReply,
  assert,
  type ByteString,
  okReply,
  type Reply,
  unreachable,
} from '../../core/base/index.ts';
import { lineBytesMax } from './lines.ts';
import { replyBytesMax } from './reply-limits.ts';

/** The longest simple string or error, in chars. A longer one is truncated. */
const lineLengthMax = 1024;
/** Characters to replace in a simple string or error reply: control characters and code points above 0xFF. */
const unsafe = /[^ -~\x80-\xff]/;
const allUnsafe = /[^ -~\x80-\xff]/g;
/** Values beyond this size are encoded in pieces of this size. */
const pieceBytesMax = 64 * 1024;
/** The items of a long array are gathered into pieces of at least this size. */
const gatheredBytesMin = 8 * 1024;

/** The approximate framing overhead of one array item: its header and CR LF. */
const itemBytes = 10;

const tooLargeReply = '-ERR the reply is too large: ask for less at once\r\n';
const ok = '+OK\r\n';
const nulls = { 2: '$-1\r\n', 3: '_\r\n' } as const;
const nullArrays = { 2: '*-1\r\n', 3: '_\r\n' } as const;
const smallIntegers: readonly ByteString[] = Array.from(
  { length: 1024 },
  (_, value) => `:${value}\r\n`,
);

/** Building each header anew would double the time to encode a long list of short strings. */
const shortBulkHeaders: readonly ByteString[] = Array.from(
  { length: 256 },
  (_, length) => `$${length}\r\n`,
);

/**
 * Returns a reply in RESP2 or RESP3, to be written as latin1. A reply beyond the size limit becomes
 * an error: MGET can name one large value many times.
 */
export function encodeReply(reply: Reply, protocol: 2 | 3): ByteString {
  const text = encode(reply, protocol);
  return text.length <= replyBytesMax ? text : tooLargeReply;
}

/** Returns the approximate size of a reply, without encoding it. */
export function sizeOfReply(reply: Reply): number {
  switch (reply.type) {
    case 'bulk':
      return reply.bytes.length;
    case 'array':
      return sizeOfAll(reply.items);
    case 'map':
      return reply.pairs.reduce((sum, pair) => sum + sizeOfAll(pair), 0);
    case 'simple':
    case 'error':
      return reply.text.length;
    case 'integer':
    case 'null':
      return 0;
    default:
      return unreachable(reply);
  }
}

function sizeOfAll(replies: readonly Reply[]): number {
  let bytes = itemBytes * replies.length;
  for (const reply of replies) bytes += sizeOfReply(reply);
  return bytes;
}

/** Returns the strings of at least `bytesMin` bytes that encoding a reply would read. */
export function longBulksOf(reply: Reply, bytesMin: number): ByteString[] {
  const found: ByteString[] = [];
  const visit = (item: Reply): void => {
    if (item.type === 'bulk' && !item.chunks && item.bytes.length >= bytesMin)
      found.push(item.bytes);
    else if (item.type === 'array' || item.type === 'map') formOf(item, 2).items.forEach(visit);
  };
  const bytes = sizeOfReply(reply);
  if (bytes >= bytesMin && bytes <= replyBytesMax) visit(reply);
  return found;
}

/** Like `encodeReply`, but lazy, so that a large reply neither blocks the event loop nor is copied as a whole. */
export function* encodeReplyPieces(reply: Reply, protocol: 2 | 3): Generator<ByteString, void> {
  if (sizeOfReply(reply) > replyBytesMax) {
    yield tooLargeReply;
  } else if (reply.type === 'array' || reply.type === 'map') {
    const { header, items } = formOf(reply, protocol);
    yield header;
    yield* piecesOfItems(items, protocol);
  } else if (reply.type === 'bulk' && reply.bytes.length > pieceBytesMax) {
    yield headerOf(reply, protocol);
    if (reply.chunks) yield* reply.chunks;
    else
      for (let at = 0; at < reply.bytes.length; at += pieceBytesMax)
        yield reply.bytes.slice(at, at + pieceBytesMax);
    yield '\r\n';
  } else {
    yield encode(reply, protocol);
  }
}

/** Gathers small items into one piece, because a piece costs several times as much as encoding a short string. */
function* piecesOfItems(items: readonly Reply[], protocol: 2 | 3): Generator<ByteString, void> {
  let text = '';
  for (const item of items) {
    const isSmall = sizeOfReply(item) <= gatheredBytesMin;
    if (isSmall) text += encode(item, protocol);
    if (isSmall && text.length < gatheredBytesMin) continue;
    if (text !== '') yield text;
    text = '';
    if (!isSmall) yield* encodeReplyPieces(item, protocol);
  }
  if (text !== '') yield text;
}

function encode(reply: Reply, protocol: 2 | 3): ByteString {
  switch (reply.type) {
    case 'simple':
      return reply === okReply ? ok : `+${escapeLine(reply.text)}\r\n`;
    case 'error':
      return `-${escapeLine(reply.text)}\r\n`;
    case 'integer':
      if (reply.resp3 && protocol === 3) return reply.value ? '#t\r\n' : '#f\r\n';
      return encodeInteger(reply.value);
    case 'bulk':
      return `${headerOf(reply, protocol)}${reply.bytes}\r\n`;
    case 'null':
      return reply.replaces === 'array' ? nullArrays[protocol] : nulls[protocol];
    case 'array':
    case 'map': {
      const { header, items } = formOf(reply, protocol);
      return header + encodeAll(items, protocol);
    }
    default:
      return unreachable(reply);
  }
}

/** Returns what precedes the bytes of a bulk string. */
function headerOf(
  { bytes, resp3, format }: Extract<Reply, { readonly type: 'bulk' }>,
  protocol: 2 | 3,
): ByteString {
  // A node that forwards the reply could not read a big number that is longer than a line.
  const isTooLong = resp3 === 'bigNumber' && bytes.length >= lineBytesMax;
  if (!resp3 || protocol === 2 || isTooLong)
    return shortBulkHeaders[bytes.length] ?? `$${bytes.length}\r\n`;
  if (resp3 !== 'text') return resp3 === 'double' ? ',' : '(';
  const prefix = `${format}:`;
  return `=${prefix.length + bytes.length}\r\n${prefix}`;
}

function formOf(
  reply: Extract<Reply, { readonly type: 'array' | 'map' }>,
  protocol: 2 | 3,
): { readonly header: ByteString; readonly items: readonly Reply[] } {
  if (reply.type === 'map') {
    const { pairs } = reply;
    const header = protocol === 2 ? `*${2 * pairs.length}` : `%${pairs.length}`;
    // A loop is several times faster than `flat`.
    const items: Reply[] = [];
    for (const pair of pairs) items.push(pair[0], pair[1]);
    return { header: `${header}\r\n`, items };
  }
  const { items, resp3 } = reply;
  switch (protocol === 3 ? resp3 : undefined) {
    case undefined:
      return { header: `*${items.length}\r\n`, items };
    case 'set':
      return { header: `~${items.length}\r\n`, items };
    case 'push':
      return { header: `>${items.length}\r\n`, items };
    case 'pairs':
      return { header: `*${items.length / 2}\r\n`, items: inPairs(items) };
    case 'map': {
      const keysAndValues = items.flatMap((item) => (item.type === 'array' ? item.items : item));
      return { header: `%${items.length}\r\n`, items: keysAndValues };
    }
  }
}

function inPairs(items: readonly Reply[]): Reply[] {
  const pairs: Reply[] = [];
  for (let at = 0; at < items.length; at += 2) pairs.push(arrayReply(items.slice(at, at + 2)));
  return pairs;
}

function encodeAll(replies: readonly Reply[], protocol: 2 | 3): ByteString {
  let text = '';
  for (const reply of replies) {
    if (text.length > replyBytesMax) break;
    text += encode(reply, protocol);
  }
  return text;
}

function encodeInteger(value: number | bigint): ByteString {
  const small = smallIntegers[Number(value)];
  if (small !== undefined) return small;
  return `:${typeof value === 'number' && Number.isSafeInteger(value) ? value : toInt64(value)}\r\n`;
}

/**
 * Fits a value into RESP's 64-bit integers. As in Redis, an overflowing bigint (a stream counter) wraps around, and an
 * overflowing number (the estimate of a forged HyperLogLog) becomes the lowest integer.
 */
function toInt64(value: number | bigint): bigint {
  if (typeof value === 'bigint') return BigInt.asIntN(64, value);
  assert(Number.isInteger(value) || Math.abs(value) === Infinity, 'not an integer', value);
  return Math.abs(value) < 2 ** 63 ? BigInt(value) : -(2n ** 63n);
}

/**
 * Sanitizes a line that may echo client input. CR and LF would inject another reply, so they become spaces, as in
 * Redis. Other control characters become dots, because terminals would interpret them.
 */
function escapeLine(text: string): string {
  const line = text.length > lineLengthMax ? `${text.slice(0, lineLengthMax)}...` : text;
  if (!unsafe.test(line)) return line;
  return line.replace(allUnsafe, (char) => (char === '\r' || char === '\n' ? ' ' : '.'));
}
