/**
 * Runs popular libraries, unchanged, against a cluster. Each program runs on Redis, if it is
 * installed, and then on a cluster whose leader is killed midway.
 */

import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { countRetry } from '../../helpers/retries.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { cacheManager, keyv, unstorage } from './caches.ts';
import { ioredis, iovalkey, nodeRedis, scanIterators, streams, watch } from './clients.ts';
import { beeQueue, bull, bullmq } from './job-queues.ts';
import { bottleneck, rateLimiterFlexible, rateLimiterValkey, rateLimitRedis } from './limiters.ts';
import { redisSemaphore, redlock4, redlock5 } from './locks.ts';
import { pubSub, socketIo } from './messages.ts';
import { connectRedis } from './sessions.ts';
import { host, type Program, runTogether, startRedis } from './target.ts';

const programs: Readonly<Record<string, Program>> = {
  ioredis,
  'node-redis': nodeRedis,
  iovalkey,
  WATCH: watch,
  'scan iterators': scanIterators,
  streams,
  'pub/sub': pubSub,
  'the Redis adapter of socket.io': socketIo,
  'connect-redis with express-session': connectRedis,
  'rate-limiter-flexible': rateLimiterFlexible,
  'rate-limit-redis': rateLimitRedis,
  bottleneck,
  'redlock 4': redlock4,
  'redlock 5': redlock5,
  'redis-semaphore': redisSemaphore,
  keyv,
  'cache-manager': cacheManager,
  unstorage,
  'bee-queue': beeQueue,
  bull,
  bullmq,
};

/** Only a cluster can also run the programs that are written for Valkey. */
const withValkey = { ...programs, 'the Valkey store of rate-limiter-flexible': rateLimiterValkey };

/** The library test programs that tolerate losing their connection when the leader dies. */
const reconnecting: Readonly<Record<string, Program>> = { bull, bullmq };

const file = fileScope();

async function runOnRedis() {
  const port = await startRedis(file);
  return runTogether(programs, { port, sentinels: null, killLeader: async () => {} });
}

/**
 * The longest election that the test accepts, about ten times the usual duration. A longer one means that the machine
 * is so busy that commands may time out without any fault of the library.
 */
const electionMsMax = 2000;
const attemptsMax = 2;

/** Runs the programs against a follower, which forwards commands to the leader. */
async function runAtFollower() {
  for (let attempt = 1; ; attempt += 1) {
    const cluster = await endWithTest(file, startCluster({ ...steadyTiming, follower: 'proxy' }));
    await cluster.waitForReady();
    const { leader, nodes } = cluster.status();
    const port = nodes.find(({ id }) => id !== leader)?.respPort;
    assert.ok(port);
    assert.ok(leader);
    const gap = new LeaderlessTime(() => cluster.status().leader !== null);
    // Kill the original leader, not the current one. The node that the programs are connected to may be leader by then,
    // and it must survive.
    const killLeader = () => cluster.kill(leader);
    const outcomes = await runTogether(withValkey, { port, sentinels: null, killLeader });
    const longestMs = gap.end();
    const hasFailed = [...outcomes.values()].some(({ status }) => status === 'rejected');
    if (!hasFailed || longestMs < electionMsMax || attempt === attemptsMax) return outcomes;
    countRetry('an election took too long');
    await cluster.close();
  }
}

/** Measures the longest time without a leader. */
class LeaderlessTime {
  #sinceMs: number | null = null;
  #longestMs = 0;
  readonly #timer: NodeJS.Timeout;

  constructor(hasLeader: () => boolean) {
    this.#timer = setInterval(() => {
      const nowMs = performance.now();
      this.#sinceMs = hasLeader() ? null : (this.#sinceMs ?? nowMs);
      this.#longestMs = Math.max(this.#longestMs, nowMs - (this.#sinceMs ?? nowMs));
    }, 20);
  }

  end(): number {
    clearInterval(this.#timer);
    return this.#longestMs;
  }
}

async function runWithSentinel() {
  const cluster = await endWithTest(file, startCluster({ ...steadyTiming, follower: 'readonly' }));
  await cluster.waitForReady();
  const { port } = await cluster.leader();
  const sentinels = cluster.status().nodes.map((node) => ({ host, port: node.respPort ?? 0 }));
  const killLeader = async () => (await cluster.leader()).kill();
  return runTogether(reconnecting, { port, sentinels, killLeader });
}

const servers = [
  ['works on a real Redis server', programs, missing('redis-server'), runOnRedis],
  ['keeps working through a follower when the leader is killed', withValkey, false, runAtFollower],
  ['finds the new leader through the Sentinel protocol', reconnecting, false, runWithSentinel],
] as const;

for (const [does, those, skip, runAll] of servers) {
  describe(`each library built on Redis ${does}`, { skip }, () => {
    let outcomes: Awaited<ReturnType<typeof runTogether>>;
    before(async () => {
      outcomes = await runAll();
    });
    for (const name of Object.keys(those)) {
      test(`a program that uses ${name} ${does}`, () => {
        const outcome = outcomes.get(name);
        if (outcome?.status === 'rejected') throw outcome.reason;
      });
    }
  });
}
