/** Tests of rate limiters: clients get their full quota, and no more. */

import assert from 'node:assert/strict';
import Bottleneck from 'bottleneck';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { RedisStore } from 'rate-limit-redis';
import { RateLimiterRedis, type RateLimiterRes, RateLimiterValkey } from 'rate-limiter-flexible';
import { atEnd, endWithTest } from '../../helpers/resources.ts';
import { connect, connectNodeRedis, host, type Program, serve } from './target.ts';

const quota = { points: 10, duration: 600 };

export const rateLimiterFlexible: Program = (t, target) => {
  const storeClient = connect(t, target);
  return useQuota(new RateLimiterRedis({ storeClient, keyPrefix: 'login', ...quota }), target);
};

/** The script of this store calls `server.call`, which Redis 7.2 lacks. */
export const rateLimiterValkey: Program = (t, target) => {
  const storeClient = endWithTest(t, new Valkey(target.port, host));
  return useQuota(new RateLimiterValkey({ storeClient, keyPrefix: 'signup', ...quota }), target);
};

async function useQuota(
  limiter: RateLimiterRedis | RateLimiterValkey,
  target: Parameters<Program>[1],
): Promise<void> {
  const consume = async () => {
    try {
      return (await limiter.consume('alice')).remainingPoints;
    } catch (refusal) {
      assert.ok((refusal as RateLimiterRes).msBeforeNext > 500_000);
      return null;
    }
  };
  const before = [];
  for (let call = 0; call < 5; call += 1) before.push(await consume());
  assert.deepEqual(before, [9, 8, 7, 6, 5]);
  const open = Array.from({ length: 4 }, consume);
  await target.killLeader();
  assert.deepEqual(await Promise.all(open), [4, 3, 2, 1]);
  assert.deepEqual([await consume(), await consume(), await consume()], [0, null, null]);
  assert.equal((await limiter.get('alice'))?.consumedPoints, 12);
  assert.equal(await limiter.delete('alice'), true);
  assert.equal(await consume(), 9);
}

export const rateLimitRedis: Program = async (t, target) => {
  const client = await connectNodeRedis(t, target);
  const sendCommand = (...words: string[]) => client.sendCommand(words) as Promise<string>;
  const app = express();
  app.use(
    rateLimit({
      limit: 5,
      windowMs: 600_000,
      standardHeaders: 'draft-7',
      validate: false,
      store: new RedisStore({ sendCommand }),
    }),
  );
  app.get('/', (_, response) => void response.send('welcome'));
  const url = await serve(t, app);
  const visit = async () => (await fetch(url)).status;
  assert.deepEqual([await visit(), await visit()], [200, 200]);
  await target.killLeader();
  assert.deepEqual(
    [await visit(), await visit(), await visit(), await visit()],
    [200, 200, 200, 429],
  );
};

/**
 * Tests the Bottleneck rate limiter with two instances that share four job slots. Each instance runs one endless job,
 * because Bottleneck drops an instance that is idle for a second, and on Redis 7 it never comes back. The real jobs
 * share the other two slots.
 */
export const bottleneck: Program = async (t, { port, killLeader }) => {
  const open = () => {
    const limiter = new Bottleneck({
      id: 'printer',
      datastore: 'ioredis',
      Redis,
      clientOptions: { host, port },
      maxConcurrent: 4,
    });
    atEnd(t, () => limiter.disconnect());
    return limiter;
  };
  const limiters = [open(), open()];
  const beginEndlessJob = (limiter: Bottleneck) =>
    new Promise<void>((begun, failed) => {
      limiter.schedule(() => new Promise(() => begun())).catch(failed);
    });
  await Promise.all(limiters.map(beginEndlessJob));
  let runningCount = 0;
  const pages = Array.from({ length: 20 }, (_, page) =>
    (limiters[page % 2] as Bottleneck).schedule(async () => {
      runningCount += 1;
      assert.ok(runningCount <= 2, `${runningCount} jobs at once`);
      if (page === 6) await killLeader();
      else await new Promise((resolve) => setImmediate(resolve));
      runningCount -= 1;
      return page;
    }),
  );
  assert.deepEqual(
    await Promise.all(pages),
    pages.map((_, page) => page),
  );
};
