/** Lenient accessors for replies, for code that polls. A missing reply or one of another type reads as empty. */

import type { RespReply } from './client-connection.ts';

export function itemsIn(reply: RespReply | undefined): readonly RespReply[] {
  return reply?.type === 'array' ? reply.items : [];
}

export function stringIn(reply: RespReply | undefined): string {
  if (reply?.type === 'simple') return reply.text;
  return reply?.type === 'bulk' ? reply.bytes : '';
}

export function integerIn(reply: RespReply | undefined): number {
  return reply?.type === 'integer' ? Number(reply.value) : 0;
}

/** Reads an array of alternating names and values, which is how RESP2 sends a map. */
export function fieldsIn(reply: RespReply | undefined): ReadonlyMap<string, RespReply> {
  const items = itemsIn(reply);
  return new Map(
    items.flatMap((item, at) => (at % 2 === 1 ? [[stringIn(items[at - 1]), item]] : [])),
  );
}
