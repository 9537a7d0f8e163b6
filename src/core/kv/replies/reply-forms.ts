/** Builds the forms of replies that many commands share. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  mapReply,
  nullReply,
  type Reply,
} from '../../base/index.ts';

export function simpleReply(text: string): Reply {
  return { type: 'simple', text };
}

export function bulkOrNull(bytes: ByteString | null | undefined): Reply {
  return typeof bytes === 'string' ? bulkReply(bytes) : nullReply;
}

export function helpReply(lines: readonly string[]): Reply {
  return arrayReply(lines.map(simpleReply));
}

/** A string is sent as a bulk string, and a number as an integer. */
type Field = Reply | string | number | bigint | null;

/** Returns a map with named fields. */
export function fieldsReply(fields: Readonly<Record<string, Field>>): Reply {
  return mapReply(Object.entries(fields).map(([name, field]) => [bulkReply(name), toReply(field)]));
}

function toReply(field: Field): Reply {
  if (typeof field === 'object') return field ?? nullReply;
  return typeof field === 'string' ? bulkReply(field) : integerReply(field);
}
