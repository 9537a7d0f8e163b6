// BRPOP deletes a job before the worker has it. If the reply is lost, so is the job.

import { connect } from './connect.js';

function queue(takeJob) {
  const [producer, consumer] = [connect(), connect()];
  const done = [];
  const work = async () => {
    while (consumer.status !== 'end') await takeJob(consumer, (job) => done.push(job));
  };
  work().catch(() => {});
  return { add: (job) => producer.lpush('jobs', job), done };
}

export const wrong = () => queue(async (redis, run) => run((await redis.brpop('jobs', 0))[1]));

// A job stays in this worker's own list until it is done.
export const right = () =>
  queue(async (redis, run) => {
    await redis.blmove('jobs', 'active', 'RIGHT', 'LEFT', 1);
    for (const job of await redis.lrange('active', 0, -1)) {
      run(job);
      await redis.lrem('active', 1, job);
    }
  });
