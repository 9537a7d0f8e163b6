/** Tests `explore()` with small applications, of which some are wrong. */

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis, type RedisOptions } from 'ioredis';
import {
  type Cluster,
  connectCluster,
  type ExploreContext,
  type ExploreError,
  type ExploreOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';

const scope = fileScope();
await endWithTest(scope, startCluster({ name: 'explored' }));
const cluster = await endWithTest(scope, connectCluster({ name: 'explored' }));

type Open = (options?: RedisOptions) => Promise<Redis>;
type Steps = (open: Open, underFaults: ExploreContext['underFaults']) => unknown;

function explore(steps: Steps, options: ExploreOptions = {}, explored: Cluster = cluster) {
  return explored.explore(async ({ url, underFaults }) => {
    using clients = new DisposableStack();
    const open: Open = async (given) => {
      const client = new Redis(url, {
        retryStrategy: () => 10,
        maxRetriesPerRequest: null,
        ...given,
      } as object);
      endWithTest(scope, client);
      await clients
        .adopt(client, () => client.disconnect())
        .on('error', () => {})
        .ping();
      return client;
    };
    await steps(open, underFaults);
  }, options);
}

const failureOf = (exploration: Promise<unknown>): Promise<ExploreError> =>
  exploration.then(
    () => assert.fail('the exploration has passed'),
    (error) => error,
  );
const runsOf = ({ failures }: ExploreError) =>
  failures.map(({ fault, command }) => `${fault} ${command}`);

for (const engine of ['raft', 'sentinel'] as const)
  test(`each fault does to each command what its name says (${engine})`, {
    skip: engine === 'sentinel' && skip,
  }, async (t) => {
    const explored = engine === 'raft' ? cluster : await endWithTest(t, startCluster({ engine }));
    const seen: string[] = [];
    const result = await explore(
      async (open, underFaults) => {
        const redis = await open({ retryStrategy: () => null });
        const sha = String(await redis.script('LOAD', 'return 1'));
        await explored.waitForReady();
        const settled = await underFaults(async () => [
          await redis.incr('a'),
          await redis.incr('b'),
        ]);
        const other = await open();
        const answer =
          settled.status === 'fulfilled' ? 'done' : settled.reason.message.split(' ')[0];
        seen.push(`${answer} ${await other.exists('a', 'b')} ${await other.script('EXISTS', sha)}`);
      },
      {},
      explored,
    );
    const ofCommand = (done: number) => [
      `Connection ${done} 1`,
      `Connection ${done + 1} 1`,
      `READONLY ${done} 0`,
      'done 2 1',
    ];
    const outages = ['Connection 0 0', 'Connection 1 0'];
    assert.deepEqual(seen, ['done 2 1', ...ofCommand(0), ...ofCommand(1), ...outages]);
    assert.deepEqual(result, { runs: 11, skipped: [] });
  });

test("a failure is told in the application's terms, and `only` repeats just its run, although the key is random", async () => {
  let runs = 0;
  const pay: Steps = async (open, underFaults) => {
    runs += 1;
    const [redis, key] = [await open(), `account:${randomUUID()}:balance`];
    const paid = await underFaults(() => redis.get(key).then(() => redis.incrby(key, 10)));
    if (paid.status === 'fulfilled') assert.equal(await redis.get(key), '10');
  };
  const error = await failureOf(explore(pay));
  const [{ only = '', error: cause } = {}] = error.failures;
  assert.match(runsOf(error).join(), /^lost-reply INCRBY account:[\w-]+:balance$/);
  assert.deepEqual([error.code, error.cause, error.runs], ['LETO_SCENARIO_FAILED', cause, 11]);
  assert.match(error.message, /when the reply to INCRBY account:\S+ was lost: .*'20' !== '10'/s);
  assert.ok(error.message.endsWith('only: "lost-reply INCRBY account:*:balance #1"'));
  runs = 0;
  assert.deepEqual([(await failureOf(explore(pay, { only }))).failures.length, runs], [1, 1]);
});

test('a transaction is one command, and a fault can come between the commands of a pipeline', async () => {
  const error = await failureOf(
    explore(
      async (open, underFaults) => {
        const redis = await open({ retryStrategy: () => null });
        await underFaults(async () => {
          await redis.multi().set('a', 1).set('b', 1).exec();
          await redis.pipeline().set('c', 1).set('d', 1).exec();
        });
        assert.equal((await cluster.client().dbsize()) % 2, 0);
      },
      { faults: ['lost-request', 'lost-reply'] },
    ),
  );
  assert.deepEqual([runsOf(error), error.runs], [['lost-request SET d'], 7]);
});

for (const [command, take] of Object.entries({
  BRPOP: async (redis: Redis) => (await redis.brpop('jobs', 0))?.[1],
  RPOP: async (redis: Redis) => (await redis.rpop('jobs')) ?? sleep(Math.random() * 10),
}))
  test(`a job that is lost on its way to a worker that uses ${command} in the background is found`, async () => {
    const error = await failureOf(
      explore(
        async (open, underFaults) => {
          const [producer, consumer] = [await open(), await open()];
          const done: unknown[] = [];
          const work = async () => {
            while (consumer.status !== 'end') done.push(await take(consumer));
          };
          work().catch(() => {});
          await underFaults(async () => {
            await producer.lpush('jobs', 'first');
            await until(async () => (await cluster.client().exists('jobs')) === 0);
          });
          await producer.lpush('jobs', 'last');
          await until(() => done.includes('last'));
          assert.ok(done.includes('first'));
        },
        { faults: ['lost-reply'] },
      ),
    );
    assert.deepEqual(runsOf(error), [`lost-reply ${command} jobs`]);
  });

test('an operation that never settles fails its run, even if the scenario catches that, but a long fault does not', async () => {
  const error = await failureOf(
    explore(
      async (open, underFaults) => {
        const redis = await open({ retryStrategy: () => null });
        await underFaults(
          () => new Promise((resolve) => redis.get('a').then(resolve, () => {})),
        ).catch(() => {});
      },
      { faults: ['lost-request', 'hang'], hangMs: 2500, timeoutMs: 2000 },
    ),
  );
  assert.deepEqual(runsOf(error), ['lost-request GET a']);
  assert.match(error.message, /GET a was lost on its way.*has not settled within 2 s/);
});

test('an assertion that fails in the operation fails its run', async () => {
  const count: Steps = async (open, underFaults) => {
    const redis = await open();
    await underFaults(async () => assert.equal(await redis.incr('a'), 1));
  };
  assert.deepEqual(
    runsOf(await failureOf(explore(count, { faults: ['lost-request', 'lost-reply'] }))),
    ['lost-reply INCR a'],
  );
});

test('a fault that does not hit is no pass: a repeated command is skipped, and any other fails', async () => {
  const firstRunAlso = (key: string): Steps => {
    let keys = ['a', key];
    return async (open, underFaults) => {
      const redis = await open();
      await underFaults(() => Promise.all(keys.map((one) => redis.set(one, 1))));
      keys = ['a'];
    };
  };
  const options = { faults: ['lost-request'] } as const;
  assert.deepEqual(await explore(firstRunAlso('a'), options), {
    runs: 2,
    skipped: [{ fault: 'lost-request', command: 'SET a', only: 'lost-request SET a #2' }],
  });
  const error = await failureOf(explore(firstRunAlso('b'), options));
  assert.deepEqual([runsOf(error), error.runs], [['lost-request SET b'], 2]);
  assert.match(error.message, /SET b did not come again/);
});

test('a scenario that cannot test anything is an error', async (t) => {
  const set = async (open: Open) => (await open()).set('a', 1);
  const scenes: readonly (readonly [Steps, RegExp, ExploreOptions?])[] = [
    [set, /has not called underFaults/],
    [
      (_, underFaults) => underFaults(() => cluster.client().set('a', 1)),
      /no command .* give the application that url/,
    ],
    [
      (_, underFaults) => underFaults(() => JSON.parse('a typo')),
      /operation failed without any fault: .*a typo/,
    ],
    [(_, underFaults) => underFaults(Promise.resolve() as never), /needs a function/],
    [(open, underFaults) => void underFaults(() => set(open)), /await underFaults/],
    [(_, underFaults) => underFaults(() => {}).then(() => underFaults(() => {})), /only once/],
    [() => assert.fail('as planned'), /failed without any fault: as planned/],
    [() => cluster.reset(), /ended by a call of reset/],
    [
      (open, underFaults) => underFaults(() => set(open)),
      /need \d+ runs, and maxRuns is 5/,
      { maxRuns: 5 },
    ],
  ];
  for (const [steps, message, options] of scenes)
    await assert.rejects(explore(steps, options), message);
  const single = await endWithTest(t, startCluster({ nodes: 1 }));
  await assert.rejects(explore(set, {}, single), /a demotion needs two nodes/);
});

test('an exploration that has outlived its test ends at the next reset(), even in the middle of an outage', async () => {
  const ended = failureOf(
    explore(
      async (open, underFaults) => {
        const redis = await open();
        await underFaults(() => redis.set('a', 1));
      },
      { faults: ['outage'], outageMs: 3_600_000 },
    ),
  );
  await cluster.waitFor(({ nodes }) => nodes.every(({ state }) => state === 'dead'));
  await cluster.reset();
  assert.match((await ended).message, /give its test a longer timeout/);
  assert.equal(await cluster.client().incr('a'), 1);
});

test('a long exploration shows its progress, with the first failure', async (t) => {
  const write = t.mock.method(process.stderr, 'write', () => true).mock;
  await failureOf(
    explore(
      async (open, underFaults) => {
        const redis = await open();
        const settled = await underFaults(() => redis.incr('a'));
        assert.deepEqual(settled, { status: 'fulfilled', value: 1 });
      },
      { faults: ['lost-reply', 'hang', 'lost-request'], hangMs: 5000 },
    ),
  );
  assert.match(
    String(write.calls.at(-1)?.arguments[0]),
    /has done 3 of 4 runs; 1 failed, first when the reply to INCR a was lost \(only: "lost-reply INCR a #1"\)\n$/,
  );
});
