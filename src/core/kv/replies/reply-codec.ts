/** Encodes the cached replies of client sessions for snapshots. The wire encoding is in src/node/resp. */

import {
  arrayReply,
  type ByteString,
  bigNumberReply,
  booleanReply,
  doubleReply,
  integerReply,
  mapReply,
  nullArrayReply,
  nullReply,
  type Reply,
  type Resp3Array,
  textReply,
  unreachable,
} from '../../base/index.ts';
import { parseInt64 } from '../numbers/integers.ts';

export const replyTypeBytes = 1;

/** The type tag for each RESP3 variant of an array reply. */
const arrayTypes = { plain: '*', set: '~', pairs: '=', map: '%', push: '>' } as const;

/** Likewise for a bulk string. The three characters of a verbatim string's format follow its tag. */
const bulkTypes = { plain: '$', double: ',', bigNumber: 'n', text: 'v' } as const;

/** The first byte of a reply that is a map in RESP3 and one flat list in RESP2. */
const mapType = '|';

/**
 * Encodes the reply to a write as a RESP3-like type tag followed by the content. Array items, map keys and map values
 * are each prefixed with `<length>:`, so the array [7] is `*2::7`.
 */
export function encodeSessionReply(reply: Reply): ByteString {
  switch (reply.type) {
    case 'simple':
      return `+${reply.text}`;
    case 'error':
      return `-${reply.text}`;
    case 'integer':
      if (reply.resp3) return `#${reply.value}`;
      return `${typeof reply.value === 'bigint' ? '(' : ':'}${reply.value}`;
    case 'bulk':
      return `${bulkTypes[reply.resp3 ?? 'plain']}${reply.format ?? ''}${reply.bytes}`;
    case 'null':
      return reply.replaces ? '_*' : '_';
    case 'array':
      return `${arrayTypes[reply.resp3 ?? 'plain']}${reply.items.map(encodeItem).join('')}`;
    case 'map':
      return `${mapType}${reply.pairs.flat().map(encodeItem).join('')}`;
    default:
      return unreachable(reply);
  }
}

/** Decodes what `encodeSessionReply` encoded. Null when the bytes are not a reply. */
export function decodeSessionReply(bytes: ByteString): Reply | null {
  const content = bytes.slice(1);
  switch (bytes.charAt(0)) {
    case '+':
      return { type: 'simple', text: content };
    case '-':
      return { type: 'error', text: content };
    // Integers are not limited to 64 bits here, because HyperLogLog estimates and stream counters can exceed that.
    case ':':
      return `${Number(content)}` === content ? integerReply(Number(content)) : null;
    case '(':
      return /^(0|-?[1-9][0-9]{0,38})$/.test(content) ? integerReply(BigInt(content)) : null;
    case '#':
      return content === '0' || content === '1' ? booleanReply(content === '1') : null;
    case bulkTypes.bigNumber:
      return bigNumberReply(content);
    case bulkTypes.text:
      return content.length < 3 ? null : textReply(content.slice(3), content.slice(0, 3));
    case bulkTypes.plain:
      return { type: 'bulk', bytes: content };
    case '_':
      if (content === '*') return nullArrayReply;
      return content === '' ? nullReply : null;
    case bulkTypes.double:
      return doubleReply(content);
    case mapType:
      return mapOf(content);
    case arrayTypes.plain:
      return arrayOf(content);
    case arrayTypes.set:
      return arrayOf(content, 'set');
    case arrayTypes.pairs:
      return arrayOf(content, 'pairs');
    case arrayTypes.map:
      return arrayOf(content, 'map');
    case arrayTypes.push:
      return arrayOf(content, 'push');
    default:
      return null;
  }
}

function encodeItem(item: Reply): ByteString {
  const bytes = encodeSessionReply(item);
  return `${bytes.length}:${bytes}`;
}

function mapOf(content: ByteString): Reply | null {
  const list = arrayOf(content);
  if (list?.type !== 'array' || list.items.length % 2 === 1) return null;
  const { items } = list;
  const keys = items.filter((_, at) => at % 2 === 0);
  return mapReply(keys.map((key, at) => [key, items[2 * at + 1] as Reply]));
}

function arrayOf(content: ByteString, resp3?: Resp3Array): Reply | null {
  const items: Reply[] = [];
  for (let at = 0; at < content.length;) {
    const start = content.indexOf(':', at) + 1;
    const end = start + Number(parseInt64(content.slice(at, start - 1)) ?? Number.NaN);
    const item = start > at && end <= content.length ? content.slice(start, end) : '';
    const reply = decodeSessionReply(item);
    if (reply === null) return null;
    items.push(reply);
    at = end;
  }
  return arrayReply(items, resp3);
}

/** Returns the total size of the strings in a reply. Stops counting once the total exceeds `bytesMax`. */
export function contentBytes(reply: Reply, bytesMax: number): number {
  if (reply.type === 'bulk') return reply.bytes.length;
  if ('text' in reply) return reply.text.length;
  const items =
    reply.type === 'array' ? reply.items : reply.type === 'map' ? reply.pairs.flat() : [];
  let bytes = 0;
  for (const item of items) {
    // Add 2 bytes per item, the minimum for its encoded type tag and length.
    bytes += 2 + contentBytes(item, bytesMax - bytes);
    if (bytes > bytesMax) return bytes;
  }
  return bytes;
}
