// One error ends the loop of a worker. The process lives on, and takes no more jobs.

import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from './connect.js';

function queue(loop) {
  const [producer, consumer] = [connect(), connect({ maxRetriesPerRequest: 0 })];
  const done = [];
  const takeJob = async () => done.push((await consumer.brpop('jobs', 0))[1]);
  loop(takeJob, () => consumer.status !== 'end').catch(() => {});
  return { add: (job) => producer.lpush('jobs', job), done };
}

export const wrong = () =>
  queue(async (takeJob, isRunning) => {
    while (isRunning()) await takeJob();
  });

export const right = () =>
  queue(async (takeJob, isRunning) => {
    while (isRunning()) await takeJob().catch(() => sleep(100));
  });
