/** Tests of job queues: each job completes once, including delayed, retried and dependent jobs. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import BeeQueue from 'bee-queue';
import Bull from 'bull';
import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';
import { closeAtEnd, host, leaderOptions, type Program, type Target } from './target.ts';

const numbers = Array.from({ length: 60 }, (_, at) => at);
/** The number of the job during which the test kills the leader. */
const fatalNumber = 20;
const listenersMax = 100;
const doubled = numbers.map((number) => number * 2);

/** Counts how often each job ran. */
class Runs {
  readonly #counts = new Map<string, number>();

  add(job: string): number {
    const count = (this.#counts.get(job) ?? 0) + 1;
    this.#counts.set(job, count);
    return count;
  }

  /**
   * Fails unless `retried` ran twice and every other job once. The check is skipped with Sentinel:
   * a client resends the commands that a dead leader did not answer, so a job may run twice, as it
   * can on Redis.
   */
  check(retried: string, { sentinels }: Target): void {
    const expected = [...this.#counts.keys()].map((job) => [job, job === retried ? 2 : 1]);
    if (!sentinels) assert.deepEqual([...this.#counts], expected);
  }
}

export const bullmq: Program = async (t, target) => {
  const connection = { ...leaderOptions(target), maxRetriesPerRequest: null };
  const runs = new Runs();
  const queue = closeAtEnd(t, new Queue('mail', { connection }));
  const events = closeAtEnd(t, new QueueEvents('mail', { connection }));
  await events.waitUntilReady();
  const work = async ({ name, data }: { name: string; data: { number: number } }) => {
    if (runs.add(name) === 1 && name === 'fails once') throw new Error('once');
    if (name === `${fatalNumber}`) await target.killLeader();
    return data.number * 2;
  };
  const worker = closeAtEnd(t, new Worker('mail', work, { connection, concurrency: 5 }));
  worker.on('error', () => {});
  // Raise the listener limit to avoid Node's warning, because each awaited job adds listeners.
  queue.setMaxListeners(listenersMax);
  events.setMaxListeners(listenersMax);
  const jobs = await queue.addBulk(
    numbers.map((number) => ({ name: `${number}`, data: { number } })),
  );
  const again = { attempts: 2, backoff: { type: 'fixed', delay: 50 } };
  jobs.push(await queue.add('fails once', { number: 100 }, again));
  jobs.push(await queue.add('later', { number: 101 }, { delay: 100 }));
  jobs.push(await queue.add('urgent', { number: 102 }, { priority: 1 }));
  const results = await Promise.all(jobs.map((job) => job.waitUntilFinished(events)));
  assert.deepEqual(results, [...doubled, 200, 202, 204]);

  const flows = closeAtEnd(t, new FlowProducer({ connection }));
  const child = (number: number) => ({
    name: `child ${number}`,
    queueName: 'mail',
    data: { number },
  });
  const { job: parent } = await flows.add({
    name: 'parent',
    queueName: 'mail',
    data: { number: 1 },
    children: [child(5), child(6)],
  });
  await parent.waitUntilFinished(events);
  assert.deepEqual(Object.values(await parent.getChildrenValues()).sort(), [10, 12]);
  runs.check('fails once', target);
  assert.deepEqual(await queue.getJobCounts('completed', 'failed'), {
    completed: jobs.length + 3,
    failed: 0,
  });
};

export const bull: Program = async (t, target) => {
  const runs = new Runs();
  const queue = closeAtEnd(t, new Bull('video', { redis: leaderOptions(target) }));
  queue.setMaxListeners(listenersMax);
  void queue.process('*', 5, async ({ name, data }) => {
    if (runs.add(`${name} ${data.number}`) === 1 && name === 'fails once') throw new Error('once');
    if (data.number === fatalNumber) await target.killLeader();
    return data.number * 2;
  });
  const jobs = await queue.addBulk(numbers.map((number) => ({ name: 'encode', data: { number } })));
  jobs.push(await queue.add('fails once', { number: 100 }, { attempts: 2, backoff: 50 }));
  jobs.push(await queue.add('later', { number: 101 }, { delay: 100 }));
  const results = await Promise.all(jobs.map((job) => job.finished()));
  assert.deepEqual(results, [...doubled, 200, 202]);
  runs.check('fails once 100', target);
  assert.equal(await queue.getCompletedCount(), jobs.length);
};

export const beeQueue: Program = async (t, target) => {
  const { port, killLeader } = target;
  const runs = new Runs();
  const settings = { redis: { host, port }, activateDelayedJobs: true };
  const queue = closeAtEnd(t, new BeeQueue<{ number: number }>('pictures', settings));
  queue.process(5, async ({ data: { number } }) => {
    if (runs.add(`${number}`) === 1 && number === 100) throw new Error('once');
    if (number === fatalNumber) await killLeader();
    return number * 2;
  });
  const results = [...numbers, 100, 101].map(async (number) => {
    const job = queue.createJob({ number }).retries(1);
    if (number === 101) job.delayUntil(Date.now() + 100);
    const succeeded = once(job as unknown as NodeJS.EventEmitter, 'succeeded');
    await job.save();
    return (await succeeded)[0];
  });
  assert.deepEqual(await Promise.all(results), [...doubled, 200, 202]);
  runs.check('100', target);
};
