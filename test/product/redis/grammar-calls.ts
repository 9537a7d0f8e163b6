/** Generates calls of every command from the fuzzer's grammar, which has more options and stranger arguments. */

import { Prng } from '../../../src/core/base/index.ts';
import { findCommand } from '../../../src/core/kv/index.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import { formsByName } from '../../core/fuzz/command-forms.ts';
import { CommandGenerator, firstCommands } from '../../core/fuzz/command-generator.ts';
import { wordKinds } from '../../core/fuzz/command-words.ts';
import { fc } from '../../helpers/fast-check.ts';
import type { Call } from './calls.ts';
import { isLoose } from './comparable.ts';

const names = [...formsByName.keys()].filter((name) => findCommand(name)?.since !== undefined);

/** Calls whose replies cannot be compared. Each pattern is matched against the words of a call, joined by spaces. */
const incomparable: readonly RegExp[] = [
  // Each server chooses its own random numbers and cursors. The other groups ask for all elements instead.
  /\b(spop|.randmember|hrandfield|randomkey|[hsz]?scan) |randomkey$/i,
  // Redis defines ranges of members only if all scores are equal, as they are in a group of their own.
  /bylex|zlexcount/i,
  // Help, statistics, and what a node refuses.
  /\b(object|script|function|xinfo|xgroup) (help|idletime|dump|refcount|encoding)/i,
  // An error quotes a name without its control characters, and shortens a long one.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters in question
  /\b(x[a-z]+|object|script|function) .*([\0-\x1f]|x{500})/is,
  /pcall.* swapdb/is,
  // A mistake can turn the number of a script's rounds into one that Redis would never finish.
  /return reply (?!1 1 )/,
  // The order of equal weights or distances is open, and here it would be stored or cut.
  /sort(?=.* by )(?=.* alpha|.* by [^* ]*( |$))(?=.* (store|limit) )|geo(?=.*store).* count /is,
  // A stored distance shows its last digits, which depend on the C library.
  /storedist/i,
  // The grammar's long strings exceed the limits of LCS, which the group of strings covers.
  /\blcs /i,
  // Redis fails to allocate room for so many entries.
  /xautoclaim .* count \d{9}/is,
  // Offsets and times beyond a node's limits, and indexes and counts that overflow in Redis.
  /\b([gs]etbit|setrange|bitfield(_ro)?|lset) .*\d{9}/is,
  /entries(added|read) \d{19}|retrycount \d{16}/i,
  /\b(p?expire(at)?|p?setex|[ep]x(at)?) .*\d{16}/is,
  /\bb[lrz]\w+ .*1e-?4\d\d/is,
];

/** The scripts that show a random number or the microseconds, or whose reply exceeds a node's limits, and their hashes. */
const { usual = [], awkward = [] } = wordKinds.script ?? {};
const incomparableScripts = [...usual, ...awkward]
  .filter((script) => /random|t\[1\] = t|rep\(9000/.test(script))
  .flatMap((script) => [script, sha1(script)]);

function isComparable(call: Call): boolean {
  const text = call.join(' ');
  // A reply is put in order by the name of its command, which a script hides.
  if (text.includes('return reply') && isLoose(call.slice(4))) return false;
  if (call.some((word) => incomparableScripts.includes(word.trim()))) return false;
  return !incomparable.some((pattern) => pattern.test(text));
}

/** The share of calls that get two mistakes, which shows whether the same one is reported. */
const spoiledShare = 0.15;
const mistakes = ['x', '-1', '0', '', 'hash1', 'string1', 'none'];

function drawCall(name: string, seed: number): Call {
  const prng = new Prng(seed);
  const drawn = new CommandGenerator(prng).draw(name);
  // The server, not the state machine, caches the script of EVAL_RO. A blank keeps EVALSHA from asking for it.
  const words =
    name === 'eval_ro' ? drawn.map((word, at) => (at === 1 ? `${word} ` : word)) : drawn;
  if (words.length === 1 || !prng.chance(spoiledShare)) return words;
  const spoil = (call: Call) => call.with(1 + prng.below(call.length - 1), prng.pick(mistakes));
  return spoil(spoil(words));
}

export const grammarCalls = fc
  .tuple(fc.constantFrom(...names), fc.noBias(fc.nat()))
  .map(([name, seed]) => drawCall(name, seed))
  .filter(isComparable);

export const grammarStart = firstCommands(new Prng(1)).filter(
  ([name = '', key]) => findCommand(name)?.since !== undefined && key !== 'hll2',
);
