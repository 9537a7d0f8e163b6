/**
 * Parses a command of many words with redis-parser. Only a whole, valid one may be passed in: given a part of
 * one the parser may wait forever, and given garbage it may throw or grow without bound.
 * request-scanner.ts checks the bytes before, and knows the words of a short command by then.
 */

/// <reference path="./redis-parser.d.ts" />
import Parser from 'redis-parser';
import { assert, assertPresent, type ByteString } from '../base/index.js';

/** Returns copies of the words of the command in bytes[from, to). */
export function parseCommand(bytes: Buffer, from: number, to: number): readonly ByteString[] {
  let words: readonly ByteString[] | undefined;
  const fail = (error: Error) => assert(false, error.message);
  const parser = new Parser({
    returnBuffers: true,
    stringNumbers: true,
    returnReply: (value) => {
      words = value as readonly ByteString[];
    },
    returnError: fail,
    returnFatalError: fail,
  });
  parser.execute(Object.assign(bytes.subarray(from, to), { slice: sliceWord }));
  return assertPresent(words, 'the parser returned no command');
}

/** The parser calls `slice` of its buffer for each word. This one makes no short-lived Buffer. */
function sliceWord(this: Buffer, from: number, to: number): ByteString {
  return this.toString('latin1', from, to);
}
