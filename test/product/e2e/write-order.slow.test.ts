/**
 * Pipelined writes that followers forward to the leader, during successful and failed leadership
 * transfers. Each client's writes must take effect exactly once, in the order in which they were
 * sent.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { shortPause } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { retryUntil } from '../../helpers/retries.ts';

/**
 * The number of writes that a client keeps in flight. It is more than a follower forwards at a time, so some are always
 * queued.
 */
const openMax = 400;

/** The outcome of a write: its reply, or the kind of error that its client got. */
type WriteOutcome = number | 'open' | 'refused' | 'uncertain';

/** A client that appends 0, 1, 2, ... to its own Redis list, with many writes in flight, until `check` is called. */
class Writer {
  readonly #client: Redis;
  readonly #list: string;
  readonly #outcomes: WriteOutcome[] = [];
  #openCount = 0;
  #isOn = true;
  readonly #done: Promise<void>;

  constructor(client: Redis, list: string) {
    this.#client = client;
    this.#list = list;
    this.#done = this.#write();
  }

  /** Resolves when `count` more writes have been answered. */
  async answered(count: number): Promise<void> {
    const goal = this.#outcomes.length - this.#openCount + count;
    while (this.#outcomes.length - this.#openCount < goal) await shortPause();
  }

  /** Stops writing, and checks the contents of the list. */
  async check(): Promise<void> {
    this.#isOn = false;
    await this.#done;
    const numbers = (await this.#client.lrange(this.#list, 0, -1)).map(Number);
    assert.equal(new Set(numbers).size, numbers.length, 'a write has taken effect twice');
    const certain = numbers.filter((number) => this.#outcomes[number] !== 'uncertain');
    const expected = [...this.#outcomes.keys()].filter(
      (n) => typeof this.#outcomes[n] === 'number',
    );
    // Report only the first difference, because the lists are too long to print.
    const wrongAt = expected.findIndex((number, at) => certain[at] !== number);
    const found = certain.slice(wrongAt, wrongAt + 5).join();
    assert.equal(wrongAt, -1, `${found} in ${this.#list} instead of ${expected[wrongAt]}`);
    assert.equal(certain.length, expected.length, 'a refused write has taken effect');
    for (const [at, number] of numbers.entries())
      if (this.#outcomes[number] !== 'uncertain') assert.equal(this.#outcomes[number], at + 1);
  }

  async #write(): Promise<void> {
    for (; this.#isOn || this.#openCount > 0; await shortPause())
      while (this.#isOn && this.#openCount < openMax) void this.#push();
  }

  async #push(): Promise<void> {
    const number = this.#outcomes.push('open') - 1;
    this.#openCount += 1;
    try {
      this.#outcomes[number] = await this.#client.rpush(this.#list, number);
    } catch (error) {
      const isRefused = /^(CLUSTERDOWN|BUSY)/.test((error as Error).message);
      this.#outcomes[number] = isRefused ? 'refused' : 'uncertain';
    }
    this.#openCount -= 1;
  }
}

/** Transfers leadership to a node. Retries, because a transfer may not finish within this test's short election timeout. */
function transferTo(cluster: LocalCluster, id: string): Promise<void> {
  const leads = async () => (await leaderAfter(cluster, null)) === id;
  return retryUntil('a transfer failed', async () => {
    if (!(await leads())) await cluster.transfer(id).catch(() => {});
    return leads();
  });
}

const failuresPerLeader = 3;

test('writes forwarded to the leader keep their order across leadership transfers', async (t) => {
  // Use short election timeouts, because each transfer that the test makes fail takes one whole timeout.
  const options = { port: 0, follower: 'proxy', electionTimeoutMs: [100, 200] } as const;
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady();
  const nodes = cluster.addresses();
  const writers = nodes.map(({ id, port }) => {
    const client = endWithTest(t, new Redis(port, '127.0.0.1', { maxRetriesPerRequest: 0 }));
    return new Writer(client, id);
  });
  for (const { id } of nodes) {
    await transferTo(cluster, id);
    for (let failures = 0; failures < failuresPerLeader; failures += 1) {
      const leader = await leaderAfter(cluster, null);
      const target = nodes.find((node) => node.id !== leader)?.id ?? '';
      await cluster.cut(leader, target);
      await cluster.transfer(target).catch(() => {});
      await cluster.heal();
      await Promise.all(writers.map((writer) => writer.answered(openMax)));
    }
  }
  for (const writer of writers) await writer.check();
});
