/** The types and constructors of Redis command replies. src/node/resp encodes them as RESP. */

import type { ByteString } from './bytes.ts';

/** The reply of a command, independent of the protocol version. */
export type Reply =
  | { readonly type: 'simple'; readonly text: string }
  /** `text` begins with Redis's error word, as in `ERR syntax error`. */
  | { readonly type: 'error'; readonly text: string }
  /** With `resp3: 'boolean'` the value is 0 or 1, which RESP3 clients receive as false or true. */
  | { readonly type: 'integer'; readonly value: number | bigint; readonly resp3?: 'boolean' }
  /** A bulk string. RESP3 clients may receive it as a double, a big number or a verbatim string. */
  | {
      readonly type: 'bulk';
      readonly bytes: ByteString;
      readonly resp3?: 'double' | 'bigNumber' | 'text';
      /** The three characters that name the format of a verbatim string. */
      readonly format?: ByteString;
      /** @internal The parts of `bytes`, if it is stored in chunks. Sending them saves joining them first. */
      readonly chunks?: readonly ByteString[];
    }
  /**
   * A null reply. With `replaces: 'array'`, RESP2 encodes it as a null array instead of a null bulk string. `wait` is
   * set when a blocking command such as BLPOP found no data.
   */
  | { readonly type: 'null'; readonly replaces?: 'array'; readonly wait?: Wait }
  | { readonly type: 'array'; readonly items: readonly Reply[]; readonly resp3?: Resp3Array }
  | { readonly type: 'map'; readonly pairs: readonly (readonly [Reply, Reply])[] };

/** Describes the data that a blocked command, such as BLPOP, is waiting for. See core/kv/commands/waiting.ts. */
export interface Wait {
  readonly keys: readonly ByteString[];
  /** The Redis type, such as `list`, that a key must hold to unblock the command. */
  readonly type: string;
  /** How many elements the command takes from a key at most. The default is 1. */
  readonly countMax?: number;
  /** For XREADGROUP, the consumer group whose unread entries it takes. */
  readonly group?: ByteString;
  /** For XREAD, the ID of each key after which it reads. */
  readonly afterIds?: readonly ByteString[];
  /** How long to block; 0 means forever. */
  readonly timeoutMs: number;
  /** The arguments with which to retry the blocked command. */
  readonly args: readonly ByteString[];
}

/**
 * How an array is encoded in RESP3: as a set, as nested pairs instead of a flat list, as a map (each item is a [key,
 * value] array), or as an out-of-band push message.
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

/** Returns a floating-point reply. `digits` is the number, already formatted as Redis formats it. */
export function doubleReply(digits: ByteString): Reply {
  return { type: 'bulk', bytes: digits, resp3: 'double' };
}

/** Returns a text for people to read, such as that of INFO. */
export function textReply(text: ByteString, format = 'txt'): Reply {
  return { type: 'bulk', bytes: text, resp3: 'text', format };
}

export function bigNumberReply(digits: ByteString): Reply {
  return { type: 'bulk', bytes: digits, resp3: 'bigNumber' };
}

export function booleanReply(value: boolean): Reply {
  return { type: 'integer', value: Number(value), resp3: 'boolean' };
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
