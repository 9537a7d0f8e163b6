/**
 * Compares stream lengths after trimming with `~` with those in redis-server, for entries of many
 * shapes.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MachineClient, show } from '../../core/kv/transcript.ts';
import { fc } from '../../helpers/fast-check.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';

const entryCount = 300;

/** Strings and integers on both sides of each size at which Redis changes their encoding. */
const value = fc.oneof(
  fc.constantFrom(0, 20, 63, 64, 125, 126, 200).map((length) => 'x'.repeat(length)),
  fc.constantFrom(7n, 12n, 15n, 23n, 31n, 63n).chain((bits) => {
    const bound = 2n ** bits;
    return fc.constantFrom(bound - 1n, bound, -bound, -bound - 1n).map(String);
  }),
);
const name = fc.constantFrom('event', 'jobId', '7');
const fields = fc.oneof(
  { weight: 20, arbitrary: fc.array(fc.tuple(name, value), { minLength: 1, maxLength: 4 }) },
  { weight: 1, arbitrary: fc.nat(5000).map((length) => [['large', 'x'.repeat(length)]]) },
);
const trimming = fc
  .tuple(
    fc.constantFrom('maxlen', 'minid'),
    fc.nat(150).map(String),
    fc.oneof(
      fc.constant([]),
      fc.nat(120).map((limit) => ['limit', String(limit)]),
    ),
  )
  .map(([kind, bound, limit]) => [kind, '~', bound, ...limit]);
const stream = fc.record({
  shapes: fc.array(fields, { minLength: 1, maxLength: 5 }),
  stepMs: fc.constantFrom(1, 50, 100_000),
  trimming,
  trimsEvery: fc.constantFrom(1, 7, 140),
});

test('approximate stream trimming (~) keeps as many entries as Redis does', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  const property = fc.property(stream, async ({ shapes, stepMs, trimming, trimsEvery }) => {
    const commands = Array.from({ length: entryCount }, (_, at) => {
      const id = `${stepMs * (1 + Math.floor(at / 3))}-${(at + 1) % 3 || 3}`;
      const entry = [id, ...(shapes[at % shapes.length] ?? []).flat()];
      return [
        ['xadd', 's', ...(at % trimsEvery === 0 ? trimming : []), ...entry],
        ['xlen', 's'],
      ];
    }).flat();
    commands.push(['xtrim', 's', ...trimming], ['del', 's']);
    const client = new MachineClient();
    const ours = commands.flatMap(
      (words) => /^\(integer\) (\d+)/.exec(show(client.run(words)))?.[1] ?? [],
    );
    const theirs = (await redis.ask(commands)).flatMap(
      (reply) => ('line' in reply && /^:(\d+)/.exec(reply.line)?.[1]) || [],
    );
    assert.equal(ours.length, entryCount + 2);
    assert.deepEqual(ours, theirs);
  });
  await fc.assert(property, { numRuns: 200 });
});
