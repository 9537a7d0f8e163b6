/**
 * Compares the lengths and the nodes of streams with those in redis-server, for entries of many shapes, while entries are
 * trimmed with and without `~`, and deleted.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { restore, slicesOf } from '../../core/kv/machine-state.ts';
import { run } from '../../core/kv/transcript.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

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
const shapes = fc.array(fields, { minLength: 1, maxLength: 5 });
/** How many entries a step adds, deletes or keeps. Small counts matter as much as those around a node's size. */
const count = fc.oneof(fc.nat(3), fc.nat(150));
const step = fc.record({
  kind: fc.constantFrom(
    'add',
    'add',
    'capped',
    'maxlen',
    'minid',
    'delete',
    'deleteLast',
    'restore',
  ),
  count,
  back: count,
  sign: fc.constantFrom('~', '~', '='),
  limit: fc.option(fc.nat(120), { freq: 2 }),
});
const history = fc.record({
  shapes,
  stepMs: fc.constantFrom(1, 50, 100_000),
  steps: fc.array(step, { minLength: 10, maxLength: 25 }),
});
type History = typeof history extends fc.Arbitrary<infer T> ? T : never;

/** Returns the commands of each step. */
function commandsOf({ shapes, stepMs, steps }: History): string[][][] {
  let added = 0;
  const idOf = (at: number) => (at < 0 ? '0-1' : `${stepMs * (1 + Math.floor(at / 3))}-${at % 3}`);
  const add = (options: readonly string[]) => {
    added += 1;
    return ['xadd', 's', ...options, idOf(added), ...(shapes[added % shapes.length] ?? []).flat()];
  };
  return steps.map(({ kind, count, back, sign, limit }) => {
    const limited = sign === '~' && limit !== null ? ['limit', `${limit}`] : [];
    const byLength = ['maxlen', sign, `${back}`, ...limited];
    if (kind === 'add' || kind === 'capped')
      return Array.from({ length: count }, () => add(kind === 'add' ? [] : byLength));
    if (kind === 'maxlen') return [['xtrim', 's', ...byLength]];
    if (kind === 'minid') return [['xtrim', 's', 'minid', sign, idOf(added - back), ...limited]];
    const last = kind === 'delete' ? added - back : added;
    const ids = Array.from({ length: count + 1 }, (_, at) => idOf(last - at));
    return kind === 'restore' ? [] : [['xdel', 's', ...ids]];
  });
}

/** Nodes have no radix tree, and only estimate its size. */
const withoutTree = (reply: string) => reply.replace(/radix-tree-nodes\r\n:\d+/, '');

test('a stream keeps the same entries in the same number of nodes as in Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  const property = fc.property(history, async (drawn) => {
    await redis.ask([['del', 's']]);
    let machine = newMachine();
    for (const changes of commandsOf(drawn)) {
      if (changes.length === 0) {
        const digest = machine.digest();
        machine = restore(slicesOf(machine.beginSnapshot(), 9999));
        assert.equal(machine.digest(), digest);
      }
      const commands = [...changes, ['xinfo', 'stream', 's']];
      const ours = commands.map((words) => encodeReply(run(machine, words), 2));
      const theirs = (await redis.ask(commands)).map(sentText);
      assert.deepEqual(ours.map(withoutTree), theirs.map(withoutTree));
    }
  });
  await fc.assert(property, { numRuns: 200 });
});
