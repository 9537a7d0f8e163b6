/** The keys and the arguments of the sweep's calls, for values of `n` elements. A string has ten bytes for each. */

import { hash, randomBytes } from 'node:crypto';

type Words = readonly string[];

/** Where a call stands: `i` counts within its pipeline, and `serial` within its row. */
export interface Call {
  readonly n: number;
  readonly i: number;
  readonly serial: number;
}

type Picked = Call & { readonly r: number };

const bytesPerElement = 10;
/** A prime, so that the calls of a pipeline pick different elements, scattered over the value. */
const stride = 7919;
/** An element has up to three words, and none may be split. */
const partWordsMax = 30_000;
const noise = randomBytes(4 * 1024 * 1024).toString('latin1');

const member = (at: number) => `member:${String(at).padStart(6, '0')}`;
const score = (at: number) => String(1_700_000_000_000 + 250 * at);
/** Places lie about a kilometre apart, in a square that grows with their number. */
const place = (at: number, n: number) => {
  const side = Math.ceil(Math.sqrt(n));
  return [(13 + (at % side) / 70).toFixed(5), (48 + Math.floor(at / side) / 110).toFixed(5)];
};
/** Each call gets other bytes, because a repeated value would favour a server that compresses. */
const bytes = (length: number, serial: number) => {
  const start = (serial * (length + 1)) % (noise.length - length);
  return noise.slice(start, start + length);
};
/** Returns the words of all elements, in a scattered order. */
const each = (n: number, words: (at: number) => string | Words) =>
  Array.from({ length: n }, (_, at) => words((at * stride) % n)).flat();
const pairs = (n: number) => each(n, (at) => [`keys:${at + 1}`, String(1e9 + ((at * 31) % n))]);

const reader = "return redis.call('HGET', KEYS[1], ARGV[1])";
const writer = `local old = redis.call('HGET', KEYS[1], ARGV[1])
if old then redis.call('HSET', KEYS[1], ARGV[1], string.reverse(old)) end
return old`;
const library = `#!lua name=sweep
redis.register_function('write', function(KEYS, ARGV) ${writer} end)
redis.register_function{function_name='read', flags={'no-writes'}, callback=function(KEYS, ARGV) ${reader} end}`;

/** `r` is the index of the element that the call picks. In `{member+10}`, it is 10 higher, as is `n` in `{n+10}`. */
const placeholders: Record<string, (call: Picked, plus: number) => unknown> = {
  i: ({ i }) => i,
  key: ({ r }) => `keys:${r + 1}`,
  n: ({ n }, plus) => n + plus,
  r: ({ r }, plus) => r + plus,
  serial: ({ serial }) => 1e9 + serial,
  member: ({ r, n }, plus) => member(Math.min(r + plus, n - 1)),
  score: ({ r }, plus) => score(r + plus),
  id: ({ r }) => `${r + 1}-1`,
  idBefore: ({ r }) => `${r + 1}-0`,
  byte: ({ r }, plus) => r * bytesPerElement + plus,
  bit: ({ r }) => r * bytesPerElement * 8 + 3,
  bits: ({ n }) => n * bytesPerElement * 8,
  value: ({ serial }) => bytes(20, serial),
  text: ({ n, serial }) => bytes(n * bytesPerElement, serial),
  place: ({ r, n }) => place(r, n),
  pairs: ({ n }) => pairs(n),
  reader: () => reader,
  writer: () => writer,
  readerSha: () => hash('sha1', reader),
  writerSha: () => hash('sha1', writer),
  library: () => library,
};

/** Splits a command that adds more elements than a node takes in one request. */
function inParts(command: Words): Words[] {
  if (command.length <= partWordsMax) return [command];
  const head = command.slice(0, command[0] === 'MSET' ? 1 : 2);
  const parts = [command.slice(0, head.length + partWordsMax)];
  for (let at = head.length + partWordsMax; at < command.length; at += partWordsMax)
    parts.push([...head, ...command.slice(at, at + partWordsMax)]);
  return parts;
}

/** Parses a word of a row into a function that fills it in. A placeholder may stand for several words. */
function fillerOf(word: string): (call: Picked) => string | Words {
  const [, before, name = '', plus = '0', after] =
    /^(.*)\{(\w+)(?:\+(\d+))?\}(.*)$/.exec(word) ?? [];
  if (before === undefined) return () => word;
  const placeholder = placeholders[name];
  if (!placeholder) throw new Error(`${word} has an unknown placeholder`);
  return (call) => {
    const value = placeholder(call, Number(plus));
    return Array.isArray(value) ? value : `${before}${value}${after}`;
  };
}

/** Turns the text of a row into the commands of some calls. */
export function commandsOf(text: string, calls: readonly Call[]): Words[] {
  const templates = text.split('; ').map((command) => command.split(' ').map(fillerOf));
  const commands: Words[] = [];
  for (const { n, i, serial } of calls)
    for (const fillers of templates) {
      const picked = { n, i, serial, r: (serial * stride) % n };
      commands.push(...inParts(([] as string[]).concat(...fillers.map((fill) => fill(picked)))));
    }
  return commands;
}

/** A key whose name ends in 2 shares half of its elements with its namesake. A tiny one shares two of three. */
const keys: Record<string, (n: number) => Words[]> = {
  keys: (n) => [['MSET', ...pairs(n)]],
  text: (n) => [['SET', 'text', bytes(n * bytesPerElement, 1)]],
  text2: (n) => [['SET', 'text2', bytes(n * bytesPerElement, 2)]],
  phrase: () => [['SET', 'phrase', 'the quick brown fox jumps over']],
  bitmap: (n) => Array.from({ length: n }, (_, at) => ['SETBIT', 'bitmap', `${80 * at + 7}`, '1']),
  visitors: (n) => [['PFADD', 'visitors', ...each(n, member)]],
  visitors2: (n) => [['PFADD', 'visitors2', ...each(n, (at) => member(2 * at))]],
  places: (n) => [['GEOADD', 'places', ...each(n, (at) => [...place(at, n), member(at)])]],
  hash: (n) => [['HSET', 'hash', ...each(n, (at) => [member(at), bytes(20, at)])]],
  list: (n) => [['RPUSH', 'list', ...Array.from({ length: n }, (_, at) => member(at))]],
  numbers: (n) => [['RPUSH', 'numbers', ...each(n, (at) => `${at + 1}`)]],
  ids: (n) => [['SADD', 'ids', ...each(n, String)]],
  set: (n) => [['SADD', 'set', ...each(n, member)]],
  set2: (n) => [['SADD', 'set2', ...each(n, (at) => member(2 * at))]],
  tinyset: () => [['SADD', 'tinyset', member(3), member(14), 'other']],
  zset: (n) => [['ZADD', 'zset', ...each(n, (at) => [score(at), member(at)])]],
  zset2: (n) => [['ZADD', 'zset2', ...each(n, (at) => [`${at / 4}`, member(2 * at)])]],
  tinyzset: () => [['ZADD', 'tinyzset', '1', member(3), '2', member(14), '3', 'other']],
  names: (n) => [['ZADD', 'names', ...each(n, (at) => ['0', member(at)])]],
  stream: (n) => [
    ...Array.from({ length: n }, (_, at) => ['XADD', 'stream', `${at + 1}-1`, 'job', member(at)]),
    ['XGROUP', 'CREATE', 'stream', 'workers', '0'],
    ['XREADGROUP', 'GROUP', 'workers', 'ann', 'STREAMS', 'stream', '>'],
  ],
};

/** Returns the commands that fill the keys which `text` names. */
export function fillingsOf(text: string, n: number): Words[] {
  const names = new Set(text.replaceAll('{key}', 'keys').split(/[ ;:]/));
  return Object.entries(keys).flatMap(([name, fill]) =>
    names.has(name) ? fill(n).flatMap(inParts) : [],
  );
}
