/** Takes replies apart for those who poll, and to whom a reply of another form is as good as an empty one. */

import type { RespReply } from './client-connection.js';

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
