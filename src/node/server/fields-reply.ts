/** Builds the replies that are maps with named fields. */

import { bulkReply, integerReply, mapReply, type Reply } from '../../core/base/index.js';

/** A string is sent as a bulk string, and a number as an integer. */
type Field = Reply | string | number;

export function fieldsReply(fields: Readonly<Record<string, Field>>): Reply {
  return mapReply(Object.entries(fields).map(([name, field]) => [bulkReply(name), toReply(field)]));
}

function toReply(field: Field): Reply {
  if (typeof field === 'string') return bulkReply(field);
  return typeof field === 'number' ? integerReply(field) : field;
}
