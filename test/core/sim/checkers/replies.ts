/** Compares and prints replies. */

import type { Reply, Wait } from '../../../../src/core/base/index.ts';
import { keptReplyBytesMax } from '../../../../src/core/kv/machine/sessions.ts';
import { encodeSessionReply, replyTypeBytes } from '../../../../src/core/kv/replies/reply-codec.ts';

export function isSameReply(a: Reply, b: Reply): boolean {
  switch (a.type) {
    case 'simple':
    case 'error':
      return b.type === a.type && b.text === a.text;
    case 'integer':
      return b.type === 'integer' && BigInt(a.value) === BigInt(b.value);
    case 'bulk':
      return b.type === 'bulk' && b.bytes === a.bytes;
    case 'null':
      return b.type === 'null' && isSameWait(a.wait, b.wait);
    case 'array':
      return b.type === 'array' && isSameList(a.items, b.items);
    case 'map':
      return b.type === 'map' && isSameList(a.pairs.flat(), b.pairs.flat());
  }
}

/** Returns whether a command such as BLPOP has found nothing, so that its client waits. */
export function isWaiting(reply: Reply): boolean {
  return reply.type === 'null' && reply.wait !== undefined;
}

function isSameWait(a: Wait | undefined, b: Wait | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/**
 * Returns whether two answers to the same write of a session agree. Sessions do not store long
 * replies, so a retry of such a write gets an error instead.
 */
export function isSameAnswer(a: Reply, b: Reply): boolean {
  const isTooLong = (reply: Reply) =>
    encodeSessionReply(reply).length - replyTypeBytes > keptReplyBytesMax;
  if (a.type === 'error' && b.type !== 'error') return isTooLong(b);
  if (b.type === 'error' && a.type !== 'error') return isTooLong(a);
  return isSameReply(a, b);
}

function isSameList(a: readonly Reply[], b: readonly Reply[]): boolean {
  return a.length === b.length && a.every((item, at) => isSameReply(item, b[at] as Reply));
}

export function replyText(reply: Reply): string {
  switch (reply.type) {
    case 'simple':
    case 'error':
      return reply.text;
    case 'integer':
      return String(reply.value);
    case 'bulk':
      return JSON.stringify(reply.bytes);
    case 'null':
      return reply.wait ? `waits for ${reply.wait.keys.join(' ')}` : 'null';
    case 'array':
      return `[${reply.items.map(replyText).join(' ')}]`;
    case 'map':
      return `{${reply.pairs.flat().map(replyText).join(' ')}}`;
  }
}
