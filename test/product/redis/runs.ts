/**
 * Arranges random commands into runs. A command is sent alone, from a script, from a function or in a transaction, and
 * every run ends by reading all keys.
 */

import assert from 'node:assert/strict';
import { findCommand, mayWait } from '../../../src/core/kv/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import type { Call } from './calls.ts';
import { comparable, isLoose } from './comparable.ts';
import { itemsOf, type ReplyTree, replyText } from './reply-text.ts';

/** A command to send, and how to print its reply for the comparison. */
export interface Line {
  readonly words: Call;
  readonly show: (reply: ReplyTree) => string;
}

/** Commands that are sent together, and how many of them are random. */
export interface Step {
  readonly lines: readonly Line[];
  readonly callCount: number;
}

const usualCallsPerRun = 40;
const batchRunsMax = 200;
/** Two values of SEED share no batch unless a test needs more batches than this. */
const batchesMax = 1000;

/** Prints a Lua value with its types, and with the fields of tables in a fixed order. */
const luaShow = `local function show(value)
  if type(value) ~= 'table' then return type(value) .. ' ' .. tostring(value) end
  local parts = {}
  for key, item in pairs(value) do parts[#parts + 1] = show(key) .. ' = ' .. show(item) end
  table.sort(parts)
  return '{' .. table.concat(parts, ', ') .. '}'
end`;

const scripts = {
  pcall: 'return redis.pcall(unpack(ARGV))',
  call: 'return redis.call(unpack(ARGV))',
  // Lua reads `nan` with a sign that depends on the C library.
  numbers: `for at, word in ipairs(ARGV) do ARGV[at] = word ~= 'nan' and tonumber(word) or word end
    return redis.pcall(unpack(ARGV))`,
  types: `${luaShow} return show(redis.pcall(unpack(ARGV)))`,
  resp3: `${luaShow} redis.setresp(3) return show(redis.pcall(unpack(ARGV)))`,
};

const library = `#!lua name=routes
  redis.register_function('call', function(keys, args) return redis.call(unpack(args)) end)`;

/** The words that go before a command to send it through a script or a function. */
const routes = {
  alone: [],
  pcall: ['eval', scripts.pcall, '0'],
  call: ['eval', scripts.call, '0'],
  readOnly: ['eval_ro', scripts.call, '0'],
  numbers: ['eval', scripts.numbers, '0'],
  types: ['eval', scripts.types, '0'],
  resp3: ['eval', scripts.resp3, '0'],
  function: ['fcall', 'call', '0'],
} as const;

type Route = keyof typeof routes;

const anyRoute = fc.oneof(
  { weight: 3, arbitrary: fc.constant<Route>('alone') },
  { weight: 2, arbitrary: fc.constantFrom(...(Object.keys(routes) as Route[])) },
);

export function lineOf(words: Call, call = words): Line {
  return { words, show: (reply) => comparable(call, reply) };
}

function mayBlock([name = '', ...args]: Call): boolean {
  const spec = findCommand(name);
  return spec !== undefined && mayWait({ spec, args });
}

/** Returns the lines that send a command by a route, or by the nearest route on which the replies can be compared. */
function routed(call: Call, wanted: Route, isQueued: boolean): Line[] {
  // Scripts may not call these. SWAPDB is forbidden only on a node.
  const [name = ''] = call;
  if (name === 'swapdb' || findCommand(name)?.group === 'scripting') return [lineOf(call)];
  const showsOrder = (wanted === 'types' || wanted === 'resp3') && isLoose(call);
  const staysOut = isQueued ? name === 'select' : mayBlock(call);
  const route = showsOrder || (wanted === 'alone' && staysOut) ? 'pcall' : wanted;
  const line = lineOf([...routes[route], ...call], call);
  // Redis's SORT fails if an earlier command has left `errno` set. Reading a score clears it.
  if (/^sort/i.test(name)) return [lineOf(['zadd', 'none', 'xx', '1', 'a']), line];
  // DBSIZE in Redis counts the expired keys that no command has met yet.
  return name === 'dbsize' ? [lineOf(['scan', '0', 'count', '1000']), line] : [line];
}

function transactionOf(queued: readonly Line[]): Line[] {
  const show = (reply: ReplyTree) =>
    'line' in reply
      ? replyText(reply)
      : itemsOf(reply)
          .map((item, at) => queued[at]?.show(item))
          .join('; ');
  return [
    lineOf(['multi']),
    ...queued.map(({ words }) => lineOf(words)),
    { words: ['exec'], show },
  ];
}

export function transactionsOf(calls: fc.Arbitrary<Call>): fc.Arbitrary<Step> {
  return fc.array(fc.tuple(calls, anyRoute), { minLength: 1, maxLength: 4 }).map((drawn) => ({
    lines: transactionOf(drawn.flatMap(([call, route]) => routed(call, route, true))),
    callCount: drawn.length,
  }));
}

export function stepsOf(calls: fc.Arbitrary<Call>): fc.Arbitrary<Step> {
  const single = fc
    .tuple(calls, anyRoute)
    .map(([call, route]) => ({ lines: routed(call, route, false), callCount: 1 }));
  return fc.oneof(
    { weight: 9, arbitrary: single },
    { weight: 1, arbitrary: transactionsOf(calls) },
  );
}

/** The commands that give a server the state in which every run starts. */
export const runStart: readonly Call[] = [
  ...['select 0', 'flushall', 'script flush', 'function flush'].map((line) => line.split(' ')),
  ['function', 'load', library],
];

/** Reads every key of the databases that runs use. ARGV[1] says whether to include times. */
const readingScript = `local readers = {
  string = {'get'}, list = {'lrange', 0, -1}, set = {'smembers'}, hash = {'hgetall'},
  zset = {'zrange', 0, -1, 'withscores'}, stream = {'xrange', '-', '+'},
}
${luaShow}
local found, hasTimes = {}, ARGV[1] == 'true'
redis.setresp(3)
for _, database in ipairs{0, 1, 2, 15} do
  redis.call('select', database)
  for _, key in ipairs(redis.call('keys', '*')) do
    local kind = redis.call('type', key).ok
    local value = redis.call(readers[kind][1], key, unpack(readers[kind], 2))
    -- PFCOUNT caches its result in the header, which a read cannot do on a node.
    if kind == 'string' and value:sub(1, 4) == 'HYLL' then value = value:sub(1, 8) .. value:sub(17) end
    if kind == 'stream' then
      value = {value, hasTimes and redis.call('xinfo', 'stream', key, 'full', 'count', 0) or redis.call('xinfo', 'groups', key)}
    end
    local ttl = redis.call('pttl', key)
    found[#found + 1] = database .. ' ' .. key .. ' ' .. (hasTimes and ttl or math.min(ttl, 0)) .. ' ' .. show(value)
  end
end
table.sort(found)
return found`;

export function runEnd(hasTimes: boolean): Line {
  return lineOf(['eval', readingScript, '0', String(hasTimes)]);
}

/** Prints each command with its reply, for an assertion whose failure shows the whole run. */
export function transcriptOf(lines: readonly Line[], replies: readonly ReplyTree[]): string[] {
  return lines.map(({ words, show }, at) => {
    const command = words.map((word) => JSON.stringify(word.slice(0, 80))).join(' ');
    return `${command} -> ${show(replies[at] ?? { line: 'no reply' })}`;
  });
}

/** The transcripts of both sides, and the steps that led to them. */
interface Played {
  readonly ours: readonly string[];
  readonly theirs: readonly string[];
  readonly steps: readonly Step[];
}

/** Plays random runs until they have had `callCount` random commands. Fails with the shortest run that differs. */
export async function compareRuns<Run>(
  runs: fc.Arbitrary<Run>,
  callCount: number,
  play: (run: Run) => Promise<Played>,
): Promise<void> {
  let left = callCount;
  const property = fc.property(runs, async (run) => {
    const { ours, theirs, steps } = await play(run);
    for (const step of steps) left -= step.callCount;
    assert.deepEqual(ours, theirs);
  });
  // fast-check takes a number of runs, and runs differ in length, so it gets them in batches with seeds of their own.
  const firstSeed = (fc.readConfigureGlobal().seed ?? 1) * batchesMax;
  for (let seed = firstSeed; left > 0; seed += 1) {
    const numRuns = Math.min(batchRunsMax, Math.ceil(left / usualCallsPerRun));
    await fc.assert(property, { seed, numRuns });
  }
}
