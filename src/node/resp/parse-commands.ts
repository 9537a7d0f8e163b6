/**
 * Parses array commands with redis-parser. Only whole, valid ones may be passed in: given a part of one the parser
 * may wait forever, and given garbage it may throw or grow without bound. request-scanner.ts checks the bytes first.
 */

/// <reference path="./redis-parser.d.ts" />
import Parser from 'redis-parser';
import { assert, type ByteString } from '../../core/base/index.ts';

/** A command's name and arguments. Null if the client sent a RESP array of negative length, such as `*-1`. */
type Words = readonly ByteString[] | null;

/** A longer first word is not kept for the next command. */
const nameBytesMax = 32;

let parsed: Words[] = [];
let isAtName = true;
let latestName: ByteString = '';

/** One parser serves all connections, because it keeps no state between whole commands. */
const parser = new Parser({
  returnBuffers: true,
  stringNumbers: true,
  returnReply: (words) => {
    parsed.push(words as Words);
    isAtName = true;
  },
  returnError: fail,
  returnFatalError: fail,
});

/** Returns copies of the words of each command in bytes[from, to). */
export function parseCommands(bytes: Buffer, from: number, to: number): readonly Words[] {
  try {
    parser.execute(Object.assign(bytes.subarray(from, to), { slice: copyWord }));
    return parsed;
  } finally {
    parsed = [];
    parser.reset();
  }
}

/** Replaces `Buffer.slice` for redis-parser. It copies each argument, as a slice would keep the whole chunk alive. */
function copyWord(this: Buffer, from: number, to: number): ByteString {
  if (!isAtName) return this.toString('latin1', from, to);
  isAtName = false;
  return copyName(this, from, to);
}

/** Clients repeat commands. Reusing the name's string saves copying it, and hashing it to find the command. */
function copyName(bytes: Buffer, from: number, to: number): ByteString {
  let isSame = latestName.length === to - from;
  for (let at = from; isSame && at < to; at += 1)
    isSame = bytes[at] === latestName.charCodeAt(at - from);
  if (isSame) return latestName;
  const name = bytes.toString('latin1', from, to);
  if (name.length <= nameBytesMax) latestName = name;
  return name;
}

function fail(error: Error): void {
  assert(false, error.message);
}
