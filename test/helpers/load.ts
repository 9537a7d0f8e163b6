/** Write load on a cluster, and the check that no acknowledged write is lost. */

import type { ConnectionOptions } from 'node:tls';
import { Redis } from 'ioredis';
import { leaderOf } from '../../src/core/control/index.ts';
import type { LocalCluster } from '../../src/engines/cluster/index.ts';
import { type CleanupScope, endWithTest } from './resources.ts';
import { retryUntil } from './retries.ts';

/** The writes that were acknowledged, and how many others were refused or are uncertain. */
export interface Tally {
  readonly acknowledged: Map<string, string>;
  unknown: number;
  refused: number;
}

/** The login and TLS options of a client, and the host if it is not 127.0.0.1. */
export interface ClientAccess {
  readonly host?: string;
  readonly username?: string;
  readonly password?: string;
  readonly tls?: ConnectionOptions;
}

/** Creates a client of one node as `openClient` does; it is closed when the test ends. */
export function connectTo(t: CleanupScope, port: number, access: ClientAccess = {}): Redis {
  return endWithTest(t, openClient(port, access));
}

/**
 * Creates a client of one node that neither retries nor waits for a connection. The caller closes it.
 */
export function openClient(port: number, access: ClientAccess = {}): Redis {
  const client = new Redis({
    host: '127.0.0.1',
    port,
    lazyConnect: true,
    retryStrategy: () => null,
    maxRetriesPerRequest: 0,
    enableOfflineQueue: false,
    enableReadyCheck: false,
    ...access,
  });
  client.on('error', () => {});
  return client;
}

/** Returns the RESP port of the leader; null when none is known. */
type FindLeader = () => number | null | Promise<number | null>;

export function leaderIn(cluster: LocalCluster): FindLeader {
  return () => leaderOf(cluster.view())?.respPort ?? null;
}

/**
 * Clients that write distinct keys to the leader until `stop` is called. After an error they look
 * for the leader again, as an application would.
 */
export class WriteLoad {
  readonly tally: Tally = { acknowledged: new Map(), unknown: 0, refused: 0 };
  readonly #findLeader: FindLeader;
  readonly #prefix: string;
  #isOn = true;
  readonly #writers: Promise<void>[];

  constructor(findLeader: FindLeader, writerCount: number, prefix = 'key') {
    this.#findLeader = findLeader;
    this.#prefix = prefix;
    this.#writers = Array.from({ length: writerCount }, (_, at) => this.#write(at));
  }

  async stop(): Promise<Tally> {
    this.#isOn = false;
    await Promise.all(this.#writers);
    return this.tally;
  }

  /** Resolves when `count` more writes have been acknowledged. */
  async acknowledged(count: number): Promise<void> {
    const goal = this.tally.acknowledged.size + count;
    while (this.tally.acknowledged.size < goal) await shortPause();
  }

  async #write(writer: number): Promise<void> {
    let sequence = 0;
    while (this.#isOn) {
      const port = await this.#findLeader();
      if (port === null) {
        await shortPause();
        continue;
      }
      const client = openClient(port);
      try {
        if (!(await isOpen(client))) continue;
        for (; this.#isOn; sequence += 1) {
          const key = `${this.#prefix}:${writer}:${sequence}`;
          await client.set(key, `value of ${key}`);
          this.tally.acknowledged.set(key, `value of ${key}`);
        }
      } catch (error) {
        sequence += 1;
        if (/not leader/.test(String(error))) this.tally.refused += 1;
        else this.tally.unknown += 1;
        await shortPause();
      } finally {
        client.disconnect();
      }
    }
  }
}

/**
 * Connects, or returns false if the port is closed. In that case no write was sent, so none counts
 * as uncertain.
 */
async function isOpen(client: Redis): Promise<boolean> {
  try {
    await client.connect();
    return true;
  } catch {
    await shortPause();
    return false;
  }
}

/** Resolves after 2 ms, so that other work can run before a condition is checked again. */
export function shortPause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 2));
}

const keysPerRead = 500;

/**
 * Returns the keys of acknowledged writes that linearizable reads at a node do not find. A refused read is an error,
 * unless `isSteady` is false: without the timeouts of timing.ts, a busy machine can cause an election at any time.
 */
export async function missingOn(
  port: number,
  tally: Tally,
  { isSteady = true } = {},
): Promise<string[]> {
  const client = openClient(port);
  const missing: string[] = [];
  const keys = [...tally.acknowledged.keys()];
  try {
    await client.connect();
    for (let at = 0; at < keys.length; at += keysPerRead) {
      const some = keys.slice(at, at + keysPerRead);
      const values = await (isSteady ? client.mget(some) : readWithRetry(client, some));
      missing.push(...some.filter((key, i) => values[i] !== tally.acknowledged.get(key)));
    }
    return missing;
  } finally {
    client.disconnect();
  }
}

async function readWithRetry(client: Redis, keys: string[]): Promise<(string | null)[]> {
  let values: (string | null)[] = [];
  await retryUntil('a read was refused', async () => {
    try {
      values = await client.mget(keys);
      return true;
    } catch (error) {
      if (!/not leader/.test(String(error))) throw error;
      return false;
    }
  });
  return values;
}
