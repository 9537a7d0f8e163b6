/** The commands with which export and import copy a value chunk by chunk, for each Redis type except streams. */

import type { ByteString } from '../../core/base/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { replyItems, replyText } from './replies.ts';
import { KeyChanged } from './responder.ts';
import { bytesOfWords, type CommandWords, pieceBytesMax } from './steps.ts';

/** A key with its type and length, measured just before its value is read. */
export interface FoundKey {
  readonly key: ByteString;
  readonly type: string;
  /** The number of elements in a collection, or of bytes in a string. */
  readonly length: number;
  /** The chunk size for reading the value: in elements for a collection, in bytes for a string. */
  readonly step: number;
}

interface ValuePiece {
  /** The elements, flattened into arguments in the order that the write command expects. */
  readonly words: readonly ByteString[];
  /** The SCAN cursor or offset of the value's next chunk. Null after the last chunk. */
  readonly next: string | null;
}

export interface PieceForm {
  readonly lengthCommand: string;
  readonly writeCommand: string;
  readonly wordsPerElement: number;
  /** Returns the command that reads the piece of the value at `cursor`, which starts at 0. */
  request(found: FoundKey, cursor: string): CommandWords;
  piece(found: FoundKey, cursor: string, reply: RespReply): ValuePiece;
}

function rangeRequest(name: string, { key, step }: FoundKey, cursor: string): CommandWords {
  return [name, key, cursor, `${Number(cursor) + step - 1}`];
}

function afterRange({ step }: FoundKey, cursor: string, count: number): string | null {
  return count < step ? null : `${Number(cursor) + count}`;
}

/** Returns a reader that uses HSCAN, SSCAN or ZSCAN. Paging by index could miss elements during concurrent writes. */
function scanned(name: string, arrange = (words: ByteString[]) => words) {
  return {
    request: ({ key, step }: FoundKey, cursor: string) => [name, key, cursor, 'COUNT', `${step}`],
    piece: (_found: FoundKey, _cursor: string, reply: RespReply): ValuePiece => {
      const [cursor, elements] = replyItems(reply);
      const next = replyText(cursor);
      const words = arrange(replyItems(elements).map(replyText));
      return { words, next: next === '0' ? null : next };
    },
  };
}

/** Swaps ZSCAN's member-score pairs into ZADD's order. Scores stay strings, so no precision is lost. */
function withScoresFirst(words: ByteString[]): ByteString[] {
  return words.map((_, at) => words[at % 2 === 0 ? at + 1 : at - 1] as ByteString);
}

/** How to copy a string. This covers bitmaps and HyperLogLogs, which Redis and leto encode identically. */
const stringForm: PieceForm = {
  lengthCommand: 'STRLEN',
  writeCommand: 'APPEND',
  wordsPerElement: 1,
  request: (found, cursor) =>
    found.length <= found.step ? ['GET', found.key] : rangeRequest('GETRANGE', found, cursor),
  piece: (found, cursor, reply) => {
    if (reply.type === 'null') throw new KeyChanged();
    const text = replyText(reply);
    const isWhole = found.length <= found.step;
    return { words: [text], next: isWhole ? null : afterRange(found, cursor, text.length) };
  },
};

const listForm: PieceForm = {
  lengthCommand: 'LLEN',
  writeCommand: 'RPUSH',
  wordsPerElement: 1,
  request: (found, cursor) => rangeRequest('LRANGE', found, cursor),
  piece: (found, cursor, reply) => {
    const words = replyItems(reply).map(replyText);
    // Stop at the initial length, so that reading ends even if the list grows faster than it is read.
    const isAll = Number(cursor) + words.length >= found.length;
    return { words, next: isAll ? null : afterRange(found, cursor, words.length) };
  },
};

export const valueForms: ReadonlyMap<string, PieceForm> = new Map(
  Object.entries({
    string: stringForm,
    list: listForm,
    // Use HMSET, because HSET accepts several fields only from Redis 4 on.
    hash: { lengthCommand: 'HLEN', writeCommand: 'HMSET', wordsPerElement: 2, ...scanned('HSCAN') },
    set: { lengthCommand: 'SCARD', writeCommand: 'SADD', wordsPerElement: 1, ...scanned('SSCAN') },
    zset: {
      lengthCommand: 'ZCARD',
      writeCommand: 'ZADD',
      wordsPerElement: 2,
      ...scanned('ZSCAN', withScoresFirst),
    },
  }),
);

/** The most arguments in one write command. Needed because HSCAN and SSCAN can return far more than COUNT items. */
const commandWordsMax = 2048;

/** Returns the commands, such as RPUSH, that add the elements in `words` to a key, split to limit their size. */
export function writingCommands(
  { writeCommand, wordsPerElement }: PieceForm,
  key: ByteString,
  words: readonly ByteString[],
): CommandWords[] {
  const commands: ByteString[][] = [];
  let bytes = 0;
  for (let at = 0; at < words.length; at += wordsPerElement) {
    const element = words.slice(at, at + wordsPerElement);
    const elementBytes = bytesOfWords(element);
    const last = commands.at(-1);
    if (last && last.length < commandWordsMax && bytes + elementBytes <= pieceBytesMax) {
      last.push(...element);
      bytes += elementBytes;
    } else {
      commands.push([writeCommand, key, ...element]);
      bytes = elementBytes;
    }
  }
  return commands;
}
