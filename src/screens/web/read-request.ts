/** Validates the WebSocket messages from a page, which are untrusted input. */

import * as v from 'valibot';
import { badOption } from '../../core/base/index.ts';
import { type Intent, parseVerbLine } from '../../core/control/index.ts';
import type { ConnectionOrder, Greeting, PageRequest } from './protocol.ts';

const whole = v.pipe(v.number(), v.safeInteger());
const bound = v.nullish(whole, null);
const node = v.string();
const line = v.string();

const greeting = v.object({
  type: v.literal('hello'),
  version: v.number(),
  token: v.fallback(v.string(), ''),
});

const question = v.variant('type', [
  v.object({ type: v.literal('why'), node: v.nullable(node), index: whole }),
  v.object({ type: v.literal('lines'), node }),
  v.object({ type: v.literal('log'), node, from: bound, to: bound }),
  v.object({ type: v.literal('keys'), node, prefix: v.string(), max: whole }),
]);

const lessonRequest = v.variant('type', [
  v.object({ type: v.literal('leave') }),
  v.object({ type: v.literal('continue') }),
  v.object({ type: v.literal('predict'), choice: whole }),
  v.object({ type: v.literal('join'), voter: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)) }),
  v.object({ type: v.literal('vote'), step: whole, choice: whole }),
  v.object({
    type: v.literal('begin'),
    name: v.string(),
    isWorkshop: v.optional(v.boolean()),
    step: v.optional(whole),
    predictions: v.optional(v.record(v.string(), whole)),
  }),
  v.object({ type: v.literal('ask'), request: v.picklist(['go', 'hint', 'repeat', 'back']) }),
]);

const request = v.variant('type', [
  v.object({ type: v.literal('act'), number: whole, line }),
  v.object({ type: v.literal('ask'), number: whole, question }),
  v.object({ type: v.literal('command'), number: whole, node, line }),
  v.object({ type: v.literal('lesson'), number: whole, action: lessonRequest }),
  v.object({ type: v.literal('connect'), connection: whole, node }),
  v.object({ type: v.literal('typed'), connection: whole, line }),
  v.object({ type: v.literal('disconnect'), connection: whole }),
]);

/** Parses a page's `hello`, or returns null. Accepts a missing token, so that a version mismatch can be reported. */
export function readGreeting(text: string): Required<Greeting> | null {
  return read(greeting, text);
}

/** Parses a request, or returns null if it is malformed. Range checks are left to the handlers. */
export function readRequest(text: string): PageRequest | ConnectionOrder | null {
  return read(request, text);
}

/** Parses and validates JSON, dropping unknown fields. Returns null if it is invalid. */
function read<S extends v.GenericSchema>(schema: S, text: string): v.InferOutput<S> | null {
  const json = v.pipe(v.string(), v.parseJson(), schema);
  const result = v.safeParse(json, text, { abortEarly: true });
  return result.success ? result.output : null;
}

/**
 * Parses a cluster command such as `kill n1`.
 * @throws {LetoError} LETO_BAD_OPTION, also if the command names a file on the server
 */
export function readIntent(line: string): Intent {
  const intent = parseVerbLine(line);
  if (intent.type !== 'record' || intent.file === undefined) return intent;
  throw badOption('the page cannot choose a file; write `record`, and the file gets a name');
}
