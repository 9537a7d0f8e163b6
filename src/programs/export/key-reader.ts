/** Reads keys from a server and yields the commands that recreate them. Many small keys share one round trip. */

import type { ByteString } from '../../core/base/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { readStream } from './read-stream.ts';
import { dateOfTime, errorTextOf, replyItems, replyNumber, replyText } from './replies.ts';
import {
  askAboutKey,
  checkKeyReply,
  KeyChanged,
  knowsCommand,
  probeKey,
  type Responder,
} from './responder.ts';
import {
  type CommandWords,
  copyError,
  longAgo,
  pieceBytesMax,
  pieceElementsMax,
  quotedName,
  type Steps,
} from './steps.ts';
import { type FoundKey, type PieceForm, valueForms, writingCommands } from './value-forms.ts';

interface SizedKey extends FoundKey {
  /** The estimated bytes that the first read of this key returns. A large value takes several reads. */
  readonly pieceBytes: number;
}

/** The first chunk of a key's value and its expiry time, prefetched in one pipeline with other keys. */
interface Head {
  readonly reply: RespReply | undefined;
  readonly expiry: ByteString | null;
}

/** How many times to try a key that changes its type, or loses a consumer group, while it is being read. */
const keyAttemptsMax = 5;
/** The assumed size of an element when the server does not answer MEMORY USAGE. */
const elementBytesDefault = 256;

export class KeyReader {
  /** True once a key changed its type or length while it was being read. One that vanished may have expired. */
  hasSeenChange = false;
  hasFieldTtls = false;
  #hasExpiryDates = false;
  readonly #source: Responder;

  private constructor(source: Responder) {
    this.#source = source;
  }

  static async of(source: Responder): Promise<KeyReader> {
    const reader = new KeyReader(source);
    reader.#hasExpiryDates = await knowsCommand(source, 'PEXPIRETIME', probeKey);
    reader.hasFieldTtls = await knowsCommand(source, 'HPTTL', probeKey, 'FIELDS', '1', 'field');
    return reader;
  }

  async *read(keys: readonly ByteString[], attempt = 1): Steps {
    const again: ByteString[] = [];
    for (const batch of inBatches(await this.#measure(keys))) {
      this.hasSeenChange ||= attempt > 1;
      const heads = await this.#readHeads(batch);
      for (const [at, found] of batch.entries()) {
        try {
          yield* this.#readKey(found, heads[at] as Head);
        } catch (error) {
          if (!(error instanceof KeyChanged)) throw error;
          yield [['PEXPIREAT', found.key, longAgo]];
          again.push(found.key);
        }
      }
    }
    if (again[0] === undefined) return;
    if (attempt < keyAttemptsMax) return yield* this.read(again, attempt + 1);
    const name = quotedName(again[0]);
    throw copyError(`${name} changes whenever it is read; stop the clients that write it`);
  }

  /** Fetches each key's type, length and size, to choose its chunk size. Skips keys that no longer exist. */
  async #measure(keys: readonly ByteString[]): Promise<SizedKey[]> {
    const source = this.#source;
    const types = await source.askAll(keys.map((key) => ['TYPE', key]));
    const typed = keys
      .map((key, at) => ({ key, type: replyText(checkKeyReply(source, ['TYPE'], types[at])) }))
      .filter(({ type }) => type !== 'none');
    const questions = typed.map(({ key, type }) => {
      const name = type === 'stream' ? 'XLEN' : (valueForms.get(type)?.lengthCommand ?? 'EXISTS');
      const usage = type === 'string' ? [] : [['MEMORY', 'USAGE', key]];
      return [[name, key], ...usage];
    });
    const replies = await source.askAll(questions.flat());
    let at = 0;
    return typed.map(({ key, type }, index) => {
      const [length, usage] = (questions[index] ?? []).map(() => replies[at++]);
      // A key that has changed its type fails in the same way when its value is read, and is handled there.
      if (!errorTextOf(length)?.startsWith('WRONGTYPE'))
        checkKeyReply(source, questions[index]?.[0] ?? [], length);
      const count = length?.type === 'integer' ? Number(length.value) : 0;
      const bytes = usage?.type === 'integer' ? Number(usage.value) : count * elementBytesDefault;
      const elementBytes = type === 'string' ? 1 : Math.max(1, bytes / Math.max(1, count));
      const fitting = Math.ceil(pieceBytesMax / elementBytes);
      const step = type === 'string' ? fitting : Math.min(fitting, pieceElementsMax);
      return { key, type, length: count, step, pieceBytes: Math.min(count, step) * elementBytes };
    });
  }

  async #readHeads(batch: readonly FoundKey[]): Promise<Head[]> {
    const requests = batch.map(
      (found) => valueForms.get(found.type)?.request(found, '0') ?? ['EXISTS', found.key],
    );
    const keys = batch.map(({ key }) => key);
    const replies = await this.#source.askAll([...requests, ...this.#expiryRequests(keys)]);
    const expiries = this.#expiriesIn(replies.slice(batch.length));
    return expiries.map((expiry, at) => ({ reply: replies[at], expiry }));
  }

  #expiryRequests(keys: readonly ByteString[]): CommandWords[] {
    const name = this.#hasExpiryDates ? 'PEXPIRETIME' : 'PTTL';
    return [['TIME'], ...keys.map((key) => [name, key])];
  }

  /** Converts replies to TIME and to PTTL or PEXPIRETIME into each key's expiry in Unix ms, or null for none. */
  #expiriesIn([time, ...replies]: readonly RespReply[]): (ByteString | null)[] {
    const startMs = BigInt(this.#hasExpiryDates ? 0 : dateOfTime(time));
    const [, request = []] = this.#expiryRequests(['']);
    return replies.map((reply) => {
      const ms = BigInt(replyText(checkKeyReply(this.#source, request, reply)));
      if (ms === -1n) return null;
      return ms < 0n ? longAgo : `${startMs + ms}`;
    });
  }

  async *#readKey(found: FoundKey, head: Head): Steps {
    const { key, type } = found;
    const form = valueForms.get(type);
    if (!form && type !== 'stream') return yield [{ what: `keys of type ${type}`, name: key }];
    yield [['DEL', key]];
    const { length, isHeadAll } = form
      ? yield* this.#readValue(found, form, head.reply)
      : { length: yield* readStream(this.#source, found), isHeadAll: false };
    const [expiry] = isHeadAll
      ? [head.expiry]
      : this.#expiriesIn(await this.#source.askAll(this.#expiryRequests([key])));
    this.hasSeenChange ||= length !== found.length && expiry !== longAgo;
    if (expiry) yield [['PEXPIREAT', key, expiry]];
  }

  /** Yields the commands that recreate a value, chunk by chunk. `isHeadAll` is true if it had only one chunk. */
  async *#readValue(
    found: FoundKey,
    form: PieceForm,
    first: RespReply | undefined,
  ): Steps<{ length: number; isHeadAll: boolean }> {
    const { key, type } = found;
    let reply = checkKeyReply(this.#source, form.request(found, '0'), first);
    let [cursor, count, isOmitted] = ['0', 0, false];
    for (;;) {
      const { words, next } = form.piece(found, cursor, reply);
      count += type === 'string' ? (words[0]?.length ?? 0) : words.length / form.wordsPerElement;
      if (type === 'hash' && !isOmitted && (await this.#haveTtls(key, words))) {
        isOmitted = true;
        yield [{ what: 'TTLs of hash fields', name: key }];
      }
      const isStart = type === 'string' && cursor === '0';
      yield isStart ? [['SET', key, ...words]] : writingCommands(form, key, words);
      if (next === null) break;
      cursor = next;
      reply = await askAboutKey(this.#source, form.request(found, cursor));
    }
    if (count === 0 && type !== 'string') throw new KeyChanged();
    return { length: count, isHeadAll: cursor === '0' };
  }

  async #haveTtls(key: ByteString, words: readonly ByteString[]): Promise<boolean> {
    if (!this.hasFieldTtls || words.length === 0) return false;
    const fields = words.filter((_, at) => at % 2 === 0);
    const request = ['HPTTL', key, 'FIELDS', `${fields.length}`, ...fields];
    const ttls = replyItems(await askAboutKey(this.#source, request));
    return ttls.some((ttl) => replyNumber(ttl) >= 0);
  }
}

function* inBatches(keys: readonly SizedKey[]): Generator<SizedKey[]> {
  let batch: SizedKey[] = [];
  let bytes = 0;
  for (const key of keys) {
    batch.push(key);
    bytes += key.pieceBytes;
    if (bytes < pieceBytesMax) continue;
    yield batch;
    [batch, bytes] = [[], 0];
  }
  if (batch.length > 0) yield batch;
}
