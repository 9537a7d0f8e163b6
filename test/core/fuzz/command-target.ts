/**
 * Generates fuzz cases for Redis commands. A case creates some large keys, and then runs commands
 * directly, in transactions and in script loops.
 */

import { Prng } from '../../../src/core/base/index.ts';
import { transactionWordsMax } from '../../../src/core/kv/index.ts';
import { formsByName } from './command-forms.ts';
import {
  CommandGenerator,
  firstCommands,
  inScript,
  inTransaction,
  type Scale,
} from './command-generator.ts';
import type { FuzzTarget, Words } from './fuzz-target.ts';

interface Sizes extends Scale {
  /** `elements` is the size of a large collection. `loops` is how often a script or a transaction repeats its commands. */
  readonly elements: number;
  readonly loops: number;
}

const commandsPerCase = 12;
const transactionBytesMax = 32 * 1024 * 1024;
/** Lua's `unpack` cannot return many more values than this. */
const calledWordsMax = 7000;

function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at}`);
}

/** Returns an EVAL that calls a Redis command `count` times. The Lua expressions in `args` can use the loop counter `i`. */
function loop(count: number, args: string, ...words: Words): Words {
  return ['eval', `for i = 1, ${count} do redis.call(${args}) end`, '0', ...words];
}

/**
 * Returns lists of commands that each create one large key. Each list starts with the name of the grammar placeholder,
 * such as `hash`, that refers to that key.
 */
function largeKeys({ elements, wordBytes }: Sizes): (readonly [kind: string, ...Words[]])[] {
  const many = numbers(elements);
  const half = 'x'.repeat(wordBytes / 40);
  const long = numbers(20).map((number) => half + number + half);
  const pairs = (words: Words) => words.flatMap((word, at) => [`${at}`, word]);
  const read = 'xreadgroup group g1 a streams stream1 >'.split(' ');
  const spot = (at: number) => [`${13 + at / elements}`, '38', `${at}`];
  return [
    ['string', ['set', 'string1', 'x'.repeat(wordBytes)]],
    ['string', ['set', 'string1', '1'.repeat(wordBytes)], ['set', 'string2', '1e4900']],
    ['string', ['setbit', 'string1', `${8 * wordBytes}`, '1']],
    ['hll', ['pfadd', 'hll1', ...many]],
    ...[many, many.slice(0, 500), long].flatMap((words) => [
      ['hash', ['hset', 'hash1', ...words.flatMap((word) => [word, word])]] as const,
      ['list', ['rpush', 'list1', ...words]] as const,
      ['set', ['sadd', 'set1', ...words]] as const,
      ['zset', ['zadd', 'zset1', ...pairs(words)]] as const,
      ['key', ['mset', ...words.flatMap((word) => [word, word])]] as const,
    ]),
    ['geo', ['geoadd', 'geo1', ...many.flatMap((_, at) => spot(at))]],
    ['stream', loop(elements, "'xadd', 'stream1', '*', 'a', i"), read],
    ['stream', ['xadd', 'stream1', '3-1', ...pairs(many)], read],
    ['stream', loop(elements, "'xgroup', 'createconsumer', 'stream1', 'g1', i")],
    ['stream', loop(elements, "'xgroup', 'create', 'stream1', i, 0")],
    [
      'user',
      ['user_set', '', 'nopass', 'ann', 'resetkeys', ...many.slice(0, 5000).map((n) => `~${n}`)],
    ],
  ];
}

function repeatedInTransaction(commands: readonly Words[], loops: number): Words {
  const once = inTransaction(commands).slice(2);
  const bytes = once.reduce((sum, word) => sum + word.length, 0);
  const count = Math.min(loops, transactionWordsMax / once.length - 1, transactionBytesMax / bytes);
  return inTransaction(Array.from({ length: Math.max(1, count) }, () => commands).flat());
}

function drawCase(seed: number, sizesToPick: readonly Sizes[]): Words[] {
  const prng = new Prng(seed);
  const sizes = prng.pick(sizesToPick);
  const generator = new CommandGenerator(prng, sizes);
  const [kind, ...filling] = prng.pick(largeKeys(sizes));
  const fitting = [...formsByName]
    .filter(
      ([, form]) => form.includes(`${kind}>`) || form.includes('<key>') || !form.includes('<'),
    )
    .map(([name]) => name)
    .filter((name) => !name.startsWith('flush'));
  const draw = () => (prng.chance(0.8) ? generator.draw(prng.pick(fitting)) : generator.draw());
  const drawn = Array.from({ length: commandsPerCase }, () => {
    const words = draw();
    const way = prng.pick(['alone', 'script', 'transaction']);
    if (way === 'alone' || words.length > calledWordsMax) return words;
    if (way === 'script') return inScript(words, sizes.loops);
    return repeatedInTransaction(prng.chance(0.5) ? [words] : [words, draw()], sizes.loops);
  });
  return [...firstCommands(prng), ...filling, ...drawn];
}

const quickSizes: Sizes = { wordBytes: 24_000, repeats: 40, elements: 200, loops: 3 };
const largeSizes: readonly Sizes[] = [
  { wordBytes: 1200, repeats: 3, elements: 3000, loops: 1000 },
  { wordBytes: 120_000, repeats: 3000, elements: 3000, loops: 100 },
  { wordBytes: 4_800_000, repeats: 20, elements: 20_000, loops: 50 },
];

export const commandTarget: FuzzTarget = {
  name: 'commands',
  draw: (seed) => drawCase(seed, largeSizes),
  scriptStepsMax: () => 5_000_000,
};

/**
 * Like `commandTarget`, but with data small enough to run quickly under version 1 of the command rules, whose cost
 * limits ignore the sizes of values.
 */
export const quickCommandTarget: FuzzTarget = {
  name: 'small-commands',
  draw: (seed) => drawCase(seed, [quickSizes]),
};
