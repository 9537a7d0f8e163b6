/**
 * Compares each reading of a server with the one before, by a digest of every key and function library. This finds
 * changes on a server that does not count its writes, and tells them apart from keys that merely expire.
 */

import { hash } from 'node:crypto';
import { claimDateAt } from './export-format.ts';
import { type CommandWords, type CopyStep, isCommandStep, longAgo } from './steps.ts';

/** An expiry time that is computed from a TTL differs a little from one reading to the next. */
const dateErrorMsMax = 1000;
/** Sums of two digests of this size are still exact as numbers. */
const digestBits = 52;
/** A Map holds at most 2 ** 24 entries, and a server may have more keys. */
const mapCount = 64;
const noExpiry = 0;

/** The words of one element, for the types whose order and pieces differ from one reading to the next. */
const unorderedWords = new Map([
  ['SADD', 1],
  ['HMSET', 2],
  ['ZADD', 2],
]);

/** Expiry times in Unix ms, by the digest of a key's database, name and value. */
type Reading = readonly Map<number, number>[];

function newReading(): Reading {
  return Array.from({ length: mapCount }, () => new Map());
}

interface KeyDigest {
  readonly name: string;
  /** The sum of the elements' digests. Where their order matters, each digest includes its position. */
  sum: number;
  position: number;
  expiryMs: number;
}

export class KeyDigests {
  /** What the previous reading had, and this one has not had yet. Null during the first reading. */
  #awaited: Reading | null = null;
  #found = newReading();
  #database = '';
  #key: KeyDigest | null = null;
  #hasChanged = false;

  /** Takes the next steps of a reading. Returns true once it is known to differ from the previous reading. */
  add(steps: readonly CopyStep[]): boolean {
    for (const step of steps) if (isCommandStep(step)) this.#addCommand(step);
    return this.#hasChanged;
  }

  /** Ends a reading at `nowMs` on the server's clock. Returns true if it differs from the previous one. */
  end(nowMs: number): boolean {
    this.#endKey();
    const isDue = (expiryMs: number) => expiryMs !== noExpiry && expiryMs <= nowMs + dateErrorMsMax;
    const hasLost = this.#awaited?.some((missing) => !missing.values().every(isDue)) ?? false;
    [this.#awaited, this.#found] = [this.#found, newReading()];
    return this.#hasChanged || hasLost;
  }

  #addCommand(command: CommandWords): void {
    const [name, first = '', second] = command;
    if (name === 'SELECT' || name === 'DEL') this.#endKey();
    if (name === 'SELECT') this.#database = first;
    else if (name === 'FUNCTION') this.#note(digestOf(command), noExpiry);
    else if (name === 'DEL') this.#key = { name: first, sum: 0, position: 0, expiryMs: noExpiry };
    else if (name === 'PEXPIREAT' && second === longAgo) this.#key = null;
    else if (this.#key) addToKey(this.#key, command);
  }

  #endKey(): void {
    const key = this.#key;
    this.#key = null;
    if (key) this.#note(digestOf([this.#database, key.name, `${key.sum}`]), key.expiryMs);
  }

  #note(digest: number, expiryMs: number): void {
    const [found, awaited] = [this.#found[digest % mapCount], this.#awaited?.[digest % mapCount]];
    // SCAN may list a key twice.
    const knownMs = awaited?.get(digest) ?? found?.get(digest);
    const isKnown = knownMs !== undefined && Math.abs(knownMs - expiryMs) <= dateErrorMsMax;
    if (awaited && !isKnown) this.#hasChanged = true;
    awaited?.delete(digest);
    found?.set(digest, expiryMs);
  }
}

function addToKey(key: KeyDigest, command: CommandWords): void {
  const [name = '', , date] = command;
  if (name === 'PEXPIREAT') {
    key.expiryMs = Number(date);
    return;
  }
  for (const element of elementsOf(command)) {
    if (!unorderedWords.has(name)) key.position += 1;
    key.sum = (key.sum + digestOf([name, `${key.position}`, ...element])) % 2 ** digestBits;
  }
}

/** Splits a command into the parts that do not depend on the pieces in which its value was read, nor on the time. */
function elementsOf(command: CommandWords): CommandWords[] {
  const [name = '', , ...words] = command;
  if (name === 'XCLAIM') return [command.with(claimDateAt, '')];
  if (name.startsWith('X')) return [command];
  const size = unorderedWords.get(name) ?? 1;
  return Array.from({ length: words.length / size }, (_, at) =>
    words.slice(at * size, (at + 1) * size),
  );
}

function digestOf(words: CommandWords): number {
  const text = words.map((word) => `${word.length}:${word}`).join('');
  return Number.parseInt(hash('sha256', text).slice(0, digestBits / 4), 16);
}
