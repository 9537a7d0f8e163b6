/**
 * Parses replies that reply-scanner.ts has already found to be complete and valid. redis-parser is used only for
 * requests, because it does not support RESP3 types or distinguish simple strings.
 */

import {
  arrayReply,
  assert,
  type ByteString,
  bigNumberReply,
  booleanReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  nullArrayReply,
  nullReply,
  type Reply,
  textReply,
} from '../../core/base/index.ts';
import { carriageReturn } from './lines.ts';

/** Parses the reply at `start`, which `ReplyDecoder.split` has found. */
export function readReply(bytes: Buffer, start: number): Reply {
  return new ReplyReader(bytes.subarray(start)).read();
}

/** Parses consecutive RESP replies from a buffer that has already been validated. */
export class ReplyReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  read(): Reply {
    const type = String.fromCharCode(this.#bytes[this.#at] as number);
    const line = this.#readLine();
    const isNull = line.startsWith('-');
    switch (type) {
      case '+':
        return { type: 'simple', text: line };
      case '-':
        return errorReply(line);
      case '#':
        return booleanReply(line === 't');
      case '(':
        return bigNumberReply(line);
      case '=':
        return toText(this.#readBytes(Number(line)));
      case ':':
        return toInteger(line);
      case '$':
        return isNull ? nullReply : bulkReply(this.#readBytes(Number(line)));
      case ',':
        return doubleReply(line);
      case '_':
        return nullReply;
      case '*':
        return isNull ? nullArrayReply : arrayReply(this.#readItems(Number(line)));
      case '~':
        return arrayReply(this.#readItems(Number(line)), 'set');
      case '>':
        return arrayReply(this.#readItems(Number(line)), 'push');
      default:
        assert(type === '%', 'the scanner let an unknown type pass', type);
        return mapReply(this.#readPairs(Number(line)));
    }
  }

  /** Returns the current line without its leading type byte. */
  #readLine(): ByteString {
    const end = this.#bytes.indexOf(carriageReturn, this.#at);
    const line = this.#bytes.toString('latin1', this.#at + 1, end);
    this.#at = end + 2;
    return line;
  }

  #readBytes(length: number): ByteString {
    const start = this.#at;
    this.#at += length + 2;
    return this.#bytes.toString('latin1', start, start + length);
  }

  #readItems(count: number): Reply[] {
    const items: Reply[] = [];
    for (let at = 0; at < count; at += 1) items.push(this.read());
    return items;
  }

  #readPairs(count: number): [Reply, Reply][] {
    const pairs: [Reply, Reply][] = [];
    for (let at = 0; at < count; at += 1) pairs.push([this.read(), this.read()]);
    return pairs;
  }
}

function toText(bytes: ByteString): Reply {
  return textReply(bytes.slice('txt:'.length), bytes.slice(0, 'txt'.length));
}

function toInteger(digits: string): Reply {
  const value = Number(digits);
  return integerReply(Number.isSafeInteger(value) ? value : BigInt(digits));
}
