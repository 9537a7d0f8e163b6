/** Tests of lock libraries: clients increment a counter with GET and SET, and no update is lost. */

/// <reference path="./redlock5.d.ts" />
import assert from 'node:assert/strict';
import type { Redis } from 'ioredis';
import { Mutex, Semaphore } from 'redis-semaphore';
import Redlock from 'redlock';
import Redlock5 from 'redlock5';
import type { CleanupScope } from '../../helpers/resources.ts';
import { connect, type Program, type Target } from './target.ts';

const clientCount = 4;
const rounds = 5;
/**
 * The expiry time of a lock. It is long because a lock stays held until all other test programs are ready for the
 * leader's kill, which is slow on a busy machine.
 */
const lockMs = 120_000;
const patient = { retryCount: 10_000, retryDelay: 10, retryJitter: 10 };

/** Runs `work` while holding the lock. */
type Exclusively = (work: () => Promise<void>) => Promise<unknown>;

/**
 * Has several clients increment a counter concurrently with GET and SET, and kills the leader
 * midway.
 */
async function countTogether(
  t: CleanupScope,
  target: Target,
  counter: string,
  lockOf: (client: Redis) => Exclusively,
): Promise<void> {
  let insideCount = 0;
  const count = async () => {
    const client = connect(t, target);
    const exclusively = lockOf(client);
    for (let round = 0; round < rounds; round += 1) {
      await exclusively(async () => {
        insideCount += 1;
        assert.equal(insideCount, 1, 'two clients have the lock');
        const number = Number(await client.get(counter));
        if (number === rounds) await target.killLeader();
        await client.set(counter, number + 1);
        insideCount -= 1;
      });
    }
  };
  const client = connect(t, target);
  await client.del(counter);
  await Promise.all(Array.from({ length: clientCount }, count));
  assert.equal(await client.get(counter), `${clientCount * rounds}`);
}

export const redlock4: Program = (t, target) =>
  countTogether(t, target, 'redlock 4', (client) => {
    const redlock = new Redlock([client as unknown as Redlock.CompatibleRedisClient], patient);
    return async (work) => {
      const lock = await redlock.lock('lock 4', lockMs);
      await work();
      await (await lock.extend(lockMs)).unlock();
    };
  });

export const redlock5: Program = (t, target) =>
  countTogether(t, target, 'redlock 5', (client) => {
    const redlock = new Redlock5([client], patient);
    return (work) => redlock.using(['lock 5', 'another'], lockMs, work);
  });

export const redisSemaphore: Program = async (t, target) => {
  const options = { lockTimeout: lockMs, acquireTimeout: lockMs, retryInterval: 10 };
  await countTogether(t, target, 'redis-semaphore', (client) => {
    const mutex = new Mutex(client, 'door', options);
    return async (work) => {
      await mutex.acquire();
      await work();
      await mutex.release();
    };
  });
  const places = Array.from(
    { length: 3 },
    () => new Semaphore(connect(t, target), 'seats', 2, { ...options, acquireAttemptsLimit: 1 }),
  );
  const taken = [];
  for (const place of places) taken.push(await place.tryAcquire());
  assert.deepEqual(taken, [true, true, false]);
  await Promise.all(places.map((place) => place.release()));
};
