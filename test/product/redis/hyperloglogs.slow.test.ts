/** Compares the bytes and the counts of HyperLogLogs with those in redis-server, while they are filled and merged. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { run } from '../../core/kv/transcript.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

const keys = ['a', 'b', 'c'];
const key = fc.constantFrom(...keys);
const elements = fc
  .tuple(fc.nat(5000), fc.oneof(fc.nat(3), fc.nat(300), fc.nat(1800)))
  .map(([first, count]) => Array.from({ length: count }, (_, at) => `${first + at}`));

/** A sparse value whose runs of equal registers could be joined, and whose header may hold a count, as one from Redis does. */
const imported = fc
  .tuple(
    fc.constantFrom('\x07\x01\0\0\0\0\0\0', '\x07\0\0\0\0\0\0\x80'),
    fc.array(fc.constantFrom(0x00, 0x01, 0x80, 0x81, 0x82, 0x84, 0x85), {
      minLength: 1,
      maxLength: 9,
    }),
    fc.nat(330),
  )
  .map(([cached, pattern, count]) => {
    const runs = Array.from({ length: count }, () => pattern).flat();
    const rest = runs.reduce((left, each) => left - (each & 3) - 1, 16_383);
    return `HYLL\x01\0\0\0${cached}${String.fromCharCode(...runs, 0x40 | (rest >> 8), rest & 255)}`;
  });

const command = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(key, elements).map((words) => ['pfadd', ...words.flat()]) },
  {
    weight: 2,
    arbitrary: fc.array(key, { minLength: 1, maxLength: 3 }).map((names) => ['pfmerge', ...names]),
  },
  { weight: 2, arbitrary: fc.tuple(fc.constant('set'), key, imported) },
  fc.tuple(fc.constant('del'), key),
);

/** Redis's PFCOUNT writes its result into the value, so it counts a copy. */
const checks = keys.flatMap((name) => [
  ['get', name],
  ['copy', name, 'copy'],
  ['pfcount', 'copy'],
  ['pfcount', 'copy'],
  ['pfcount', name, 'a'],
  ['del', 'copy'],
]);

test('a HyperLogLog has the same bytes and counts as in Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  const property = fc.property(
    fc.array(command, { minLength: 8, maxLength: 20 }),
    async (changes) => {
      const machine = newMachine();
      const commands = [['flushall'], ...changes.flatMap((words) => [words, ...checks])];
      const ours = commands.map((words) => encodeReply(run(machine, words), 2));
      assert.deepEqual(ours, (await redis.ask(commands)).map(sentText));
    },
  );
  await fc.assert(property, { numRuns: 200 });
});
