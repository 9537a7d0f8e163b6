/** Replies of commands, and functions to make them. Their RESP form is made in src/node/resp. */

import type { ByteString } from './bytes.js';

/** The reply of a command, independent of the protocol version. */
export type Reply =
  | { readonly type: 'simple'; readonly text: string }
  /** `text` begins with Redis's error word, as in `ERR syntax error`. */
  | { readonly type: 'error'; readonly text: string }
  | { readonly type: 'integer'; readonly value: number | bigint }
  /** RESP3 has a separate type for numbers with decimals. */
  | { readonly type: 'bulk'; readonly bytes: ByteString; readonly resp3?: 'double' }
  /** RESP2 has a separate null for replies that otherwise are arrays. */
  | { readonly type: 'null'; readonly replaces?: 'array'; readonly wait?: Wait }
  | { readonly type: 'array'; readonly items: readonly Reply[]; readonly resp3?: Resp3Array }
  | { readonly type: 'map'; readonly pairs: readonly (readonly [Reply, Reply])[] };

/** What a command waits for that may wait and has found nothing: see core/kv/commands/waiting.ts. */
export interface Wait {
  readonly keys: readonly ByteString[];
  /** The type that a key must hold, as TYPE names it. */
  readonly type: string;
  /** True when the command fails, rather than waits, once a key is gone or holds another type. */
  readonly needsKeys?: boolean;
  /** 0 forever. */
  readonly timeoutMs: number;
  /** The arguments with which the command is to be run again. */
  readonly args: readonly ByteString[];
  /** `Ownership.changeCount` when the command ran: a collection with a higher version came later. */
  readonly changeCount: number;
}

/**
 * What RESP3 makes of some arrays: a set; pairs, of which each is an array, instead of a flat list; a map,
 * of which each item is an array of a key and its value; or what a client receives without asking.
 */
export type Resp3Array = 'set' | 'pairs' | 'map' | 'push';

export const okReply: Reply = { type: 'simple', text: 'OK' };
export const nullReply = { type: 'null' } as const;
export const nullArrayReply = { type: 'null', replaces: 'array' } as const;
export const syntaxErrorReply: Reply = { type: 'error', text: 'ERR syntax error' };
export const notAnIntegerReply: Reply = {
  type: 'error',
  text: 'ERR value is not an integer or out of range',
};

export function bulkReply(bytes: ByteString): Reply {
  return { type: 'bulk', bytes };
}

/** `digits` are a number as Redis writes it. */
export function doubleReply(digits: ByteString): Reply {
  return { type: 'bulk', bytes: digits, resp3: 'double' };
}

export function integerReply(value: number | bigint): Reply {
  return { type: 'integer', value };
}

export function errorReply(text: string): Reply {
  return { type: 'error', text };
}

export function arrayReply(items: readonly Reply[], resp3?: Resp3Array): Reply {
  return resp3 ? { type: 'array', items, resp3 } : { type: 'array', items };
}

export function mapReply(pairs: readonly (readonly [Reply, Reply])[]): Reply {
  return { type: 'map', pairs };
}
