/** Tests each limit with the last input that it accepts and the first that it refuses. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, findCommand, unknownCommand } from '../../../src/core/kv/index.ts';
import type { RuleSet } from '../../../src/core/kv/rule-sets.ts';
import { FunctionLibraries } from '../../../src/core/kv/store/function-libraries.ts';
import { ScriptCache } from '../../../src/core/kv/store/script-cache.ts';
import { inTransaction } from '../fuzz/command-generator.ts';
import { MachineClient, show } from './transcript.ts';

type Words = readonly string[];

interface Limit {
  readonly max: number;
  /** Lower limits than the real ones, where those would take long to reach. */
  readonly rules?: Partial<RuleSet>;
  readonly commands: (size: number) => readonly Words[];
  readonly error: RegExp;
}

const text = (length: number) => 'x'.repeat(length);
const script = (body: string, ...args: Words) => ['eval', body, '0', ...args];
const setOf = (size: number) => ['sadd', 's', ...Array.from({ length: size }, (_, at) => `${at}`)];

const limits: Readonly<Record<string, Limit>> = {
  'a bit offset': {
    max: 2 ** 29 - 1,
    commands: (size) => [['getbit', 'k', `${size}`]],
    error: /out of range/,
  },
  'a lifetime in milliseconds': {
    max: 2 ** 52,
    commands: (size) => [['psetex', 'k', `${size}`, 'v']],
    error: /invalid expire time/,
  },
  'the number of random members with repeats': {
    max: 2 ** 20,
    commands: (size) => [['srandmember', 'k', `${-size}`]],
    error: /out of range/,
  },
  'the length of a string that LCS compares with an empty one': {
    max: 2 ** 22 - 1,
    commands: (size) => [
      ['set', 'k', text(size)],
      ['lcs', 'none', 'k'],
    ],
    error: /Insufficient memory/,
  },
  'the number of elements that a command visits': {
    max: 50,
    rules: { visitsMax: 50 },
    commands: (size) => [setOf(size), ['smembers', 's']],
    error: /more than 50 elements/,
  },
  'the number of elements and arguments in a transaction': {
    max: 50,
    rules: { visitsMax: 50 },
    commands: (size) => [setOf(size - 1), inTransaction([['smembers', 's']])],
    error: /nothing of it has run/,
  },
  'the work of a transaction, with 4 elements for each reply,': {
    max: 50,
    rules: { visitsMax: 50 },
    commands: (size) => [
      setOf(size - 6),
      inTransaction([
        ['scard', 's'],
        ['smembers', 's'],
      ]),
    ],
    error: /more than 50 elements/,
  },
  'what a transaction has stored before a COPY': {
    max: 200,
    rules: { grownBytesMax: 200 },
    commands: (size) => [
      ['set', 'k', ''],
      inTransaction([
        ['append', 'k', text(size)],
        ['copy', 'k', 'to'],
      ]),
    ],
    error: /stored more than 200 bytes/,
  },
  'the length of a number for INCRBYFLOAT': {
    max: 5119,
    commands: (size) => [['incrbyfloat', 'k', '1.'.padEnd(size, '0')]],
    error: /not a valid float/,
  },
  'what a script publishes, with 64 bytes for each message,': {
    max: 200,
    rules: { publishedBytesMax: 200 },
    commands: (size) => [
      script(
        "redis.call('publish', 'a', '') redis.call('publish', 'b', ARGV[1])",
        text(size - 130),
      ),
    ],
    error: /published more than 200 bytes/,
  },
  'what a script stores': {
    max: 200,
    rules: { grownBytesMax: 200 },
    commands: (size) => [
      ['set', 'k', ''],
      script("redis.call('append', 'k', ARGV[1])", text(size)),
    ],
    error: /stored more than 200 bytes/,
  },
  "the nesting of a script's reply": {
    max: 200,
    commands: (size) => [script(`local t = {} for i = 1, ${size} do t = {t} end return t`)],
    error: /stack limit/,
  },
  'the number of results of unpack': {
    max: 8000,
    commands: (size) => [script(`unpack({}, 1, ${size})`)],
    error: /too many results/,
  },
  'the number of results of string.byte': {
    max: 8000,
    commands: (size) => [script('ARGV[1]:byte(1, -1)', text(size))],
    error: /slice too long/,
  },
  'the number of results of cmsgpack.unpack': {
    max: 8000,
    commands: (size) => [script('cmsgpack.unpack(ARGV[1])', text(size))],
    error: /too many return values/,
  },
};

for (const [what, { max, rules, commands, error }] of Object.entries(limits))
  test(`${what} may reach its limit, but not exceed it`, () => {
    const repliesAt = (size: number) => {
      const client = new MachineClient(allRuleSets.map((usual) => ({ ...usual, ...rules })));
      return commands(size)
        .map((words) => show(client.run(words)))
        .join();
    };
    assert.doesNotMatch(repliesAt(max), /\(error\)/);
    assert.match(repliesAt(max + 1), error);
  });

test('there may be 1,000 libraries of 16 MiB together, and a replaced library does not count', () => {
  const libraries = new FunctionLibraries();
  const library = (name: string, bytes: number) => ({
    name,
    code: text(bytes - name.length),
    functions: [],
  });
  libraries.set(library('flushed', 10));
  libraries.clear();
  for (let at = 0; at < 999; at += 1) libraries.set(library(`${at}`, 10));
  assert.equal(libraries.excessWith(library('last', 10)), null);
  libraries.set(library('last', 50));
  libraries.set(library('last', 10));
  assert.match(`${libraries.excessWith(library('more', 10))}`, /more than 1000 libraries/);
  assert.equal(libraries.excessWith(library('last', 2 ** 24 - 9990)), null);
  assert.match(`${libraries.excessWith(library('last', 2 ** 24 - 9989))}`, /larger than/);
});

test('the script cache holds 16 MiB, and evicts no more than it must', () => {
  const cache = new ScriptCache();
  const cached = () => [...'abc'].filter((sha) => cache.has(sha)).join('');
  cache.use('flushed', 'x');
  cache.clear();
  for (const sha of 'aba') cache.use(sha, text(2 ** 23));
  assert.equal(cached(), 'ab');
  assert.deepEqual([cache.isRecent('a', 2 ** 23), cache.isRecent('b', 2 ** 23)], [true, false]);
  cache.use('c', 'x');
  assert.equal(cached(), 'ac');
});

test('a transaction is expected to take long if it has over ten scripts, or one that cannot be undone', () => {
  const isLong = (...commands: Words[]) => {
    const [name = '', ...args] = inTransaction(commands);
    return (
      new MachineClient().machine.estimateUs({ spec: findCommand(name) ?? assert.fail(), args }) >
      1e6
    );
  };
  const ten = Array<Words>(10).fill(script(''));
  const swap = ['swapdb', '0', '1'];
  assert.equal(isLong(...ten, ['get', 'k']), false);
  assert.equal(isLong(swap), false);
  for (const more of [script(''), ['for_user', 'ann', ...script('')], ['script', 'LOAD', ''], swap])
    assert.equal(isLong(more, ...ten), true, more[0]);
  assert.equal(isLong(['function', 'load', '']), true);
  assert.equal(isLong(['for_user', 'ann', 'function', 'load', '']), true);
});

test('the error for an unknown command quotes 128 characters of its name and of its arguments', () => {
  assert.equal(
    show(unknownCommand(text(129), ['a\0b', text(125), 'c'])),
    `(error) ERR unknown command '${text(128)}', with args beginning with: 'a' '${text(124)}' `,
  );
});

test('KEYS accepts a database of 100,000 keys, and SETRANGE an end at 64 MiB, but no more', (t) => {
  const client = new MachineClient();
  let size = 100_000;
  t.mock.getter(client.machine.store, 'size', () => size);
  assert.equal(show(client.run(['keys', '*'])), '[]');
  size += 1;
  assert.match(show(client.run(['keys', '*'])), /at most 100000 keys; use SCAN/);
  const writeAt = (offset: number) => show(client.run(['setrange', 'k', `${offset}`, 'x']));
  assert.equal(writeAt(2 ** 26 - 1), `(integer) ${2 ** 26}`);
  assert.match(writeAt(2 ** 26), /exceeds maximum allowed size/);
});

test('past its limit, a transaction runs no script, and small writes only up to the limit once more', () => {
  const client = new MachineClient(allRuleSets.map((usual) => ({ ...usual, visitsMax: 100 })));
  const copy = ['sunionstore', 'to', 's'];
  const late = [script('return 1'), ...Array<Words>(12).fill(copy), ['set', 'k', 'v']];
  const reply = client.run(inTransaction([setOf(20), ['smembers', 's'], ...late]));
  assert.ok(reply.type === 'array');
  assert.match(
    reply.items
      .slice(2)
      .map(({ type }) => type)
      .join(' '),
    /^error (integer ){1,5}(error )+simple$/,
  );
});

test('a script is ended if it calls a command with more than 128 MiB of arguments', () => {
  const body =
    "local all = {} for i = 1, 128 do all[i] = ARGV[1] end redis.call('ping', unpack(all))";
  const reply = new MachineClient().run(script(body, text(2 ** 20)));
  assert.match(show(reply), /a command with more than 134217728 bytes/);
});
