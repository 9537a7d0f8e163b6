/** Checks what a page sends before anything acts on it: it may come from anybody. */

import { type ByteString, LetoError, splitWords } from '../base/index.js';
import { type Intent, parseVerbLine, type Question } from '../control/index.js';
import type { LessonRequest, LessonWish } from '../lesson/index.js';
import type { Greeting, PageRequest } from './protocol.js';

type Fields = Readonly<Record<string, unknown>>;

/** Returns null for anything that is not a greeting. One of another version may have no token. */
export function readGreeting(text: string): Required<Greeting> | null {
  const { type, version = 1, token } = parse(text) ?? {};
  if (type !== 'hello' || typeof version !== 'number') return null;
  return { type, version, token: typeof token === 'string' ? token : '' };
}

/** Returns null for anything that no page of ours sends. Bounds are checked by who answers. */
export function readRequest(text: string): PageRequest | null {
  const fields = parse(text);
  if (!fields || !isWhole(fields.number)) return null;
  const { type, number, line, node } = fields;
  if (type === 'act' && typeof line === 'string') return { type, number, line };
  if (type === 'command' && typeof line === 'string' && typeof node === 'string') {
    return { type, number, line, node };
  }
  if (type === 'lesson') {
    const wish = toWish(fields.wish);
    return wish && { type, number, wish };
  }
  const question = type === 'ask' ? toQuestion(fields.question) : null;
  return question && { type: 'ask', number, question };
}

const lessonRequests: readonly unknown[] = ['go', 'hint', 'repeat', 'back'];

function toWish(value: unknown): LessonWish | null {
  if (!isObject(value)) return null;
  const { type, name, request } = value;
  if (type === 'leave') return { type };
  if (type === 'begin' && typeof name === 'string') return { type, name };
  const isKnown = type === 'ask' && lessonRequests.includes(request);
  return isKnown ? { type, request: request as LessonRequest } : null;
}

function toQuestion(value: unknown): Question | null {
  if (!isObject(value)) return null;
  const { type, node, from = null, to = null, index, prefix, max } = value;
  if (type === 'why') {
    const isKnown = node === null || typeof node === 'string';
    return isKnown && isWhole(index) ? { type, node, index } : null;
  }
  if (typeof node !== 'string') return null;
  if (type === 'lines') return { type, node };
  if (type === 'log' && isBound(from) && isBound(to)) return { type, node, from, to };
  const isList = type === 'keys' && typeof prefix === 'string' && isWhole(max);
  return isList ? { type, node, prefix, max } : null;
}

/**
 * Returns what a verb line asks for.
 * @throws {LetoError} LETO_BAD_OPTION, also for a line that would choose a file on this machine
 */
export function readIntent(line: string): Intent {
  const intent = parseVerbLine(line);
  if (intent.type !== 'record' || intent.file === undefined) return intent;
  throw badOption('the page cannot choose a file; write `record`, and the file gets a name');
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function readWords(line: string): ByteString[] {
  const words = splitWords(Buffer.from(line).toString('latin1'));
  if (words && words.length > 0) return words;
  throw badOption(words ? 'write a command, such as set a 1' : 'a quote is not closed');
}

function parse(text: string): Fields | null {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : null;
  } catch {
    return null;
  }
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value);
}

function isBound(value: unknown): value is number | null {
  return value === null || isWhole(value);
}

function badOption(message: string): LetoError {
  return new LetoError('LETO_BAD_OPTION', message);
}
