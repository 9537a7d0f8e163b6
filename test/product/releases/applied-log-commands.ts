/**
 * The commands in the saved Raft logs that replay-logs.ts replays. They cover every command and Lua library, small and
 * large keys, and commands that run into the resource limits.
 */

import { probeFiles, readProbes } from '../../core/lua/probes.ts';
import { fc } from '../../helpers/fast-check.ts';
import { bitmapCalls } from '../redis/bitmap-calls.ts';
import * as collections from '../redis/collection-calls.ts';
import { geoCalls, hyperLogLogCalls } from '../redis/estimate-calls.ts';
import { functionCalls } from '../redis/function-calls.ts';
import { streamCalls, streamGroupCalls } from '../redis/stream-calls.ts';
import * as strings from '../redis/string-calls.ts';

type Words = readonly string[];

const callsPerCommand = 12;
const fill = (body: string, count = 1500): Words => [
  'eval',
  `for i = 1, ${count} do ${body} end`,
  '0',
];

/**
 * Commands that create large keys. These are needed because the cost of a command is estimated differently on keys with
 * more than 1,024 elements.
 */
const largeKeys = [
  fill("redis.call('rpush', 'list1', i % 50) redis.call('sadd', 'set1', i)"),
  fill("redis.call('hset', 'hash1', i, i) redis.call('zadd', 'zset1', i % 7, i)"),
  fill("redis.call('xadd', 'stream1', i .. '-1', 'a', 'b')"),
  ['setrange', 'string1', '100000', 'x'],
];

const repeated = (count: number, ...words: string[]) => Array<string[]>(count).fill(words).flat();

/**
 * Commands that run until a resource limit aborts them. The resulting state shows exactly where that happened, so any
 * change to a limit is detected.
 */
const atLimits = [
  ...largeKeys,
  fill("redis.call('incr', 'until the steps end') local text = ('x'):rep(50000)", 1e9),
  [
    'eval',
    "local t = {} for i = 1, 1e9 do t[i] = ('x'):rep(1e6) .. i redis.call('incr', 'until memory ends') end",
    '0',
  ],
  fill("redis.call('sort', 'list1', 'get', '#', 'get', 'w_*') redis.call('incr', 'sorts')", 1e9),
  ['sunionstore', 'too many', ...repeated(2797, 'set1')],
  ['sort', 'list1', ...repeated(2796, 'get', '#'), 'store', 'too many'],
  ['transaction', '0', '2', 'incr', 'refused', ...repeated(2797, '2', 'smembers', 'set1')],
];

/** Returns the commands of each log, by the log's name. */
export async function commandsOfLogs(): Promise<Map<string, readonly Words[]>> {
  const logs = new Map<string, readonly Words[]>();
  const others = {
    bitmapCalls,
    geoCalls,
    hyperLogLogCalls,
    functionCalls,
    streamCalls,
    streamGroupCalls,
  };
  for (const [name, calls] of Object.entries({ ...strings, ...collections, ...others })) {
    const draw = async (count: number) => {
      const options = { numRuns: count * calls.length, seed: count };
      return fc.sample(fc.oneof(...calls), options);
    };
    logs.set(name, await draw(callsPerCommand));
    logs.set(`${name} on large keys`, [...largeKeys, ...(await draw(callsPerCommand / 4))]);
  }
  for (const file of probeFiles)
    logs.set(
      file,
      readProbes(file).map(({ words }) => words),
    );
  return logs.set('limits', atLimits);
}
