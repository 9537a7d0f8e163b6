/**
 * Generates random calls of every command from its grammar in command-forms.ts, for the fuzzer and
 * for kv/any-commands.test.ts.
 */

import { assertPresent, type Prng } from '../../../src/core/base/index.ts';
import { findCommand } from '../../../src/core/kv/index.ts';
import { formsByName } from './command-forms.ts';
import { forgedCounters, places, wordKinds } from './command-words.ts';
import type { Words } from './fuzz-target.ts';

/** The size limits for generated commands. */
export interface Scale {
  /**
   * `wordBytes` is the length of the longest argument. `repeats` is how often a repeated part of a command's grammar
   * may occur.
   */
  readonly wordBytes: number;
  readonly repeats: number;
}

const smallScale: Scale = { wordBytes: 0, repeats: 3 };

/**
 * One element of a command's grammar: a literal word, a placeholder such as `<key>`, or a bracketed group with its
 * alternatives.
 */
export type Part = string | { readonly bracket: string; readonly choices: readonly Part[][] };

const awkwardShare = 0.12;
const longShare = 0.08;
const manyShare = 0.3;
/** The probability that one word of a call is dropped or replaced, in violation of the grammar. */
const mutatedShare = 0.05;
/** These limits keep a generated command small enough for the server to accept it as a request. */
const callWordsMax = 60_000;
const callBytesMax = 16 * 1024 * 1024;

/** Reads tokens up to the end of the bracket, and returns its alternatives. */
function parse(tokens: string[]): Part[][] {
  const choices: Part[][] = [[]];
  for (let token = tokens.shift(); token && !/^[\])}]$/.test(token); token = tokens.shift()) {
    if (token === '|') choices.push([]);
    else if (/^[[({]$/.test(token))
      choices.at(-1)?.push({ bracket: token, choices: parse(tokens) });
    else choices.at(-1)?.push(token);
  }
  return choices;
}

export const partsByName = new Map(
  [...formsByName].map(([name, form]) => [name, parse(form.split(' '))[0]]),
);
const names = [...formsByName.keys()];
const innerNames = names.filter((name) => !name.startsWith('transaction'));
const readNames = innerNames.filter((name) => findCommand(name)?.kind === 'read');
const calledNames = innerNames.filter((name) => findCommand(name)?.group !== 'scripting');

/** A script that runs the Redis command given in ARGV in a loop. KEYS[1] is the number of iterations. */
const callingScript =
  'local reply for i = 1, tonumber(KEYS[1]) do reply = redis.pcall(unpack(ARGV)) end return reply';

export function inScript(words: Words, count = 1): Words {
  return ['eval', callingScript, '1', `${count}`, ...words];
}

export function inTransaction(commands: readonly Words[]): Words {
  return ['transaction', '0', ...commands.flatMap((words) => [`${words.length}`, ...words])];
}

export class CommandGenerator {
  readonly #prng: Prng;
  readonly #scale: Scale;
  /** The words and bytes that the current call may still use. */
  #wordsLeft = 0;
  #bytesLeft = 0;

  constructor(prng: Prng, scale = smallScale) {
    this.#prng = prng;
    this.#scale = scale;
  }

  draw(name = this.#prng.pick(names)): Words {
    const prng = this.#prng;
    [this.#wordsLeft, this.#bytesLeft] = [callWordsMax, callBytesMax];
    const words = this.#call(name);
    if (words.length > 1 && prng.chance(mutatedShare)) {
      const replacement = prng.chance(0.5) ? [] : [this.#word('value')];
      words.splice(prng.between(1, words.length), 1, ...replacement);
    }
    return words;
  }

  #call(name: string): string[] {
    return [name, ...this.#parts(assertPresent(partsByName.get(name), `${name} has no form`))];
  }

  #parts(parts: readonly Part[]): string[] {
    return parts.flatMap((part) => {
      if (typeof part === 'string') return this.#token(part);
      const once = () => this.#parts(this.#prng.pick(part.choices));
      if (part.bracket === '{') return this.#repeated(once).flat();
      return part.bracket === '[' && this.#prng.chance(0.6) ? [] : once();
    });
  }

  #repeated<T>(once: () => T): T[] {
    const { repeats } = this.#prng.chance(manyShare) ? this.#scale : smallScale;
    const count = 1 + this.#prng.below(repeats);
    const drawn = [once()];
    while (drawn.length < count && this.#wordsLeft > 0 && this.#bytesLeft > 0) drawn.push(once());
    return drawn;
  }

  #token(token: string): readonly string[] {
    const prng = this.#prng;
    this.#wordsLeft -= 2;
    const [, counted, kind] = /^<(n:)?(\w+)>$/.exec(token) ?? [];
    if (kind === undefined) return [prng.chance(0.1) ? token.toUpperCase() : token];
    if (counted) {
      const words = this.#repeated(() => this.#token(`<${kind}>`)).flat();
      return [`${words.length}`, ...words];
    }
    if (kind === 'place') return prng.pick(places);
    if (kind === 'calling') return inScript(this.#call(prng.pick(calledNames))).slice(1);
    if (kind === 'command' || kind === 'read')
      return inTransaction([this.#call(prng.pick(kind === 'read' ? readNames : innerNames))]).slice(
        2,
      );
    if (kind !== 'streams') return [this.#word(kind)];
    const keys = this.#repeated(() => this.#token('<stream>')).flat();
    return [...keys, ...keys.map(() => (prng.chance(0.9) ? '0' : this.#word('id')))];
  }

  #word(kind: string): string {
    const prng = this.#prng;
    const { usual, awkward } = assertPresent(wordKinds[kind], `there is no kind ${kind}`);
    const isLong = this.#scale.wordBytes > 0 && this.#bytesLeft > 0 && prng.chance(longShare);
    const short = prng.pick(prng.chance(awkwardShare) ? awkward : usual);
    const word = isLong ? this.#longWord(kind, short) : short;
    this.#bytesLeft -= word.length;
    return word;
  }

  /**
   * Returns a very long argument. Such arguments share a prefix and a suffix, so that their hashes collide and a parser
   * reads most of one before it can reject it.
   */
  #longWord(kind: string, short: string): string {
    const prng = this.#prng;
    if (kind === 'index' || kind === 'count') return prng.pick(['-1048576', '-100000', '1000000']);
    if (kind === 'offset') return prng.pick(['1048576', '536870911', '#8000000']);
    const half = prng
      .pick(['x', 'x', '1', '0', '*', ' ', '[', '@', '+a '])
      .repeat(this.#scale.wordBytes / 6);
    return prng.chance(0.5) ? half + short + half : short + half + half + prng.pick(['', 'y', ')']);
  }
}

/** Returns commands that create the keys that generated commands use most often, so that those commands find data. */
export function firstCommands(prng: Prng): Words[] {
  return [
    ...[
      'mset string1 41 string2 text',
      'hset hash1 a 1 b 2.5 c text',
      'rpush list1 1 2 1 -3',
      'sadd set1 1 2 -3',
      'zadd zset1 1 a 2 b -inf c',
      'geoadd geo1 13.36 38.11 a 155 56 b',
      'pfadd hll1 a b',
      'xadd stream1 1-1 a 1',
      'xadd stream1 2-1 b 2',
      'xgroup create stream1 g1 0',
      'xreadgroup group g1 a count 1 streams stream1 >',
      'user_set secret nopass ann on ~* +@all',
    ].map((line) => line.split(' ')),
    ['set', 'hll2', prng.pick(forgedCounters)],
    ['script', 'load', prng.pick(wordKinds.script?.usual ?? [])],
    ['function', 'load', prng.pick(wordKinds.library?.usual ?? [])],
  ];
}
