/** Extracts text, numbers, lists and fields from RESP2 replies. */

import type { ByteString } from '../../core/base/index.ts';
import { fieldsIn, type RespReply, stringIn } from '../../node/client/index.ts';
import { copyError } from './steps.ts';

type Given = RespReply | undefined;

export function errorTextOf(reply: Given): string | null {
  return reply?.type === 'error' ? reply.text : null;
}

/** Returns a string or integer reply as text. Integers keep their full precision. */
export function replyText(reply: Given): ByteString {
  if (reply?.type === 'bulk') return reply.bytes;
  if (reply?.type === 'simple') return reply.text;
  if (reply?.type === 'integer') return `${reply.value}`;
  throw unexpected(reply);
}

export function replyNumber(reply: Given): number {
  return Number(replyText(reply));
}

export function replyItems(reply: Given): readonly RespReply[] {
  if (reply?.type === 'array') return reply.items;
  if (reply?.type === 'map') return reply.pairs.flat();
  throw unexpected(reply);
}

/** Parses a reply of alternating names and values into a map. Null values are left out. */
export function replyFields(reply: Given): ReadonlyMap<string, RespReply> {
  const fields = fieldsIn({ type: 'array', items: replyItems(reply) });
  return new Map([...fields].filter(([, value]) => value.type !== 'null'));
}

export type InfoFields = ReadonlyMap<string, string>;

/** Parses the reply to INFO. A heading, such as `# Keyspace`, is an empty field. An error reply has no fields. */
export function infoFields(reply: Given): InfoFields {
  const lines = stringIn(reply).matchAll(/^([^:\r\n]+):?(.*)$/gm);
  return new Map([...lines].map(([, name = '', value = '']) => [name, value]));
}

/** Parses the reply to HELLO into the names and values that INFO uses. `modules` is JSON. */
export function helloFields(reply: Given): InfoFields {
  const fields = new Map<string, string>();
  for (const [name, value] of fieldsIn(reply)) {
    if (name === 'mode' || name === 'version') fields.set(`redis_${name}`, replyText(value));
    if (name === 'role') fields.set(name, replyText(value).replace('replica', 'slave'));
    if (name === 'modules') fields.set(name, JSON.stringify(value));
  }
  return fields;
}

/** Parses the reply to TIME as Unix milliseconds. Falls back to the local clock if TIME was refused. */
export function dateOfTime(reply: Given): number {
  if (reply?.type !== 'array') return Date.now();
  const [seconds, microseconds] = reply.items;
  return replyNumber(seconds) * 1000 + Math.floor(replyNumber(microseconds) / 1000);
}

function unexpected(reply: Given): Error {
  return copyError(`a server gave a reply that Redis would not give (${reply?.type ?? 'none'})`);
}
