/**
 * Tests that the commands of `cluster.client()` take effect in order while faults are injected in a reproducible random
 * order, on ioredis 5 and 6.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import ioredis5 from 'ioredis5';
import { followerModes } from '../../../src/core/control/index.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { useIoredis5 } from './client-version.ts';

const valuesOf = (replies: [Error | null, unknown][] | null) =>
  (replies ?? []).map(([error, value]) => (error ? assert.fail(error) : value));
const script = "redis.call('rpush', KEYS[1], ARGV[1]) return redis.call('lindex', KEYS[1], -1)";

/**
 * The ways to send commands, such as a pipeline or a transaction. Each appends a number to the list `log` and then
 * reads the list's last item, which is the last value in its result.
 */
const forms = {
  commands: (client, n) => Promise.all([client.rpush('log', n), client.lindex('log', -1)]),
  pipeline: (client, n) =>
    client.pipeline().ping().rpush('log', n).lindex('log', -1).exec().then(valuesOf),
  transaction: (client, n) =>
    client.multi().rpush('log', n).lindex('log', -1).exec().then(valuesOf),
  'transaction without a pipeline': (client, n) =>
    Promise.all([
      client.multi({ pipeline: false }),
      client.rpush('log', n),
      client.lindex('log', -1),
      client.exec(),
    ]).then((replies) => valuesOf(replies[3])),
  script: (client, n) => Promise.all([client.eval(script, 1, 'log', n)]),
  'large write': (client, n) =>
    Promise.all([
      client.rpush('log', n),
      client.set('large', 'x'.repeat(20_000)),
      client.lindex('log', -1),
    ]),
} satisfies Record<string, (client: Redis, n: number) => Promise<unknown[]>>;

const untilReplaced =
  (verb: 'kill' | 'stop' | 'pause' | 'isolate') => (cluster: Cluster, leader: string) =>
    cluster.during(cluster[verb](leader), () =>
      cluster.waitForLeader({ not: leader }).then(() => sleep(100)),
    );

const faults = {
  kill: untilReplaced('kill'),
  stop: untilReplaced('stop'),
  pause: untilReplaced('pause'),
  isolate: untilReplaced('isolate'),
  transfer: (cluster, _, follower) => cluster.transfer(follower).catch(String),
  'failed transfer': (cluster, _, follower) =>
    cluster.during(cluster.isolate(follower), () => cluster.transfer(follower).catch(String)),
  'lost majority': (cluster, leader) =>
    cluster.during(cluster.partition(['n1'], ['n2'], ['n3']), () =>
      cluster.waitFor(() => cluster.node(leader).status().role !== 'leader'),
    ),
} satisfies Record<
  string,
  (cluster: Cluster, leader: string, follower: string) => Promise<unknown>
>;

const plans = await fc.sample(
  fc.record({
    order: fc.shuffledSubarray(Object.entries(faults), { minLength: Object.keys(faults).length }),
    sends: fc.iterator(fc.tuple(fc.constantFrom(...Object.entries(forms)), fc.nat(5)), {
      minLength: Number.POSITIVE_INFINITY,
    }),
  }),
  { numRuns: 2 * followerModes.length },
);

/**
 * Sends commands without waiting for replies until `fault` is over. Returns each acknowledged
 * number with the value read after it.
 */
async function sendDuring(
  client: Redis,
  sends: (typeof plans)[0]['sends'],
  fault: Promise<unknown>,
) {
  let isOver = false;
  const ended = fault.finally(() => {
    isOver = true;
  });
  const results = [];
  for (let n = 0; !isOver; n += 1) {
    const [[name, form], pauseMs] = sends.next().value ?? assert.fail('the plan has ended');
    const describe = (values: unknown[]) => ({ form: name, n, read: Number(values.at(-1)) });
    results.push(form(client, n).then(describe, ({ message }: Error) => message));
    if (pauseMs > 0) await sleep(pauseMs);
  }
  await ended;
  const settled = await Promise.all(results);
  assert.deepEqual(
    settled.filter((result) => typeof result === 'string' && !/^UNCERTAIN/.test(result)),
    [],
  );
  return settled.filter((result) => typeof result !== 'string');
}

for (const [at, { order, sends }] of plans.entries()) {
  const [follower = 'error', version] = [followerModes[at >> 1], 5 + (at % 2)];
  test(`cluster.client() keeps commands in order while faults are injected (ioredis ${version}, follower mode ${follower})`, async (t) => {
    if (version === 5) useIoredis5(t);
    const cluster = await endWithTest(
      t,
      startCluster({ follower, electionTimeoutMs: [300, 600], failover: 'timeout' }),
    );
    const client = cluster.client();
    assert.equal(client instanceof ioredis5.default, version === 5);
    const heard = new Set<string>();
    await client
      .duplicate()
      .on('message', (_, text) => heard.add(text))
      .subscribe('news');

    for (const [name, fault] of order) {
      const { id } = await cluster.leader();
      const done = sleep(30)
        .then((): Promise<unknown> => fault(cluster, id, id === 'n1' ? 'n2' : 'n1'))
        .then(() => cluster.waitForReady());
      const acknowledged = await sendDuring(client, sends, done);
      const log = (await client.lrange('log', 0, -1)).map(Number);
      const sorted = [...new Set(log)].sort((a, b) => a - b);
      const lost = acknowledged.filter(({ n }) => !log.includes(n));
      // A read whose reply was lost is resent, and may then see a later write.
      const maySeeLater = /kill|pause|stop/.test(name);
      const misread = acknowledged.filter(
        ({ n, read }) => read !== n && !(maySeeLater && read > n),
      );
      assert.deepEqual({ name, log, lost, misread }, { name, log: sorted, lost: [], misread: [] });
      await client.multi().del('log').publish('news', name).exec();
      await until(async () => heard.has(name));
    }
  });
}
