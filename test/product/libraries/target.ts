/**
 * The servers that the programs in this folder run against: a real Redis as the reference, and a
 * cluster whose leader is killed while the program runs.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Express } from 'express';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import type { Address } from '../../../src/core/control/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, type CleanupScope, Cleanups, endWithTest } from '../../helpers/resources.ts';

export const host = '127.0.0.1';

export interface Target {
  /** The port for clients that connect to a single node. */
  readonly port: number;
  /**
   * Set if clients find the leader through Redis Sentinel. They lose their connection when it dies.
   */
  readonly sentinels: readonly Address[] | null;
  /** Kills the leader, if there is one. Each program calls this once, with work in flight. */
  readonly killLeader: () => Promise<void>;
}

/**
 * A `Target` whose `killLeader` kills the leader immediately, instead of waiting until all test programs have asked for
 * it.
 */
type KillableTarget = Omit<Target, 'killLeader'> & {
  readonly killLeader: () => Promise<unknown>;
};

/** A program that uses a library in a typical way, and throws if the outcome is wrong. */
export type Program = (t: CleanupScope, target: Target) => Promise<void>;

export async function startRedis(t: CleanupScope): Promise<number> {
  const port = await reservePorts(1);
  const flags = ['--port', `${port}`, '--save', '', '--appendonly', 'no'];
  endWithTest(t, spawn('redis-server', flags, { stdio: 'ignore' }));
  const client = endWithTest(t, new Redis(port, host, { retryStrategy: () => 20 }));
  client.on('error', () => {});
  await client.ping();
  return port;
}

/**
 * The time limit for all programs on one server. Clients reconnect forever, so a program may hang,
 * and the three servers of libraries.slow.test.ts must finish before the file times out.
 */
const programsMsMax = 140_000;

/**
 * Runs all programs concurrently on one server. The leader is killed once, when every program has
 * called `killLeader` or ended. Resolves with the outcomes. A program that hangs counts as failed.
 */
export async function runTogether(
  programs: Readonly<Record<string, Program>>,
  { port, sentinels, killLeader }: KillableTarget,
): Promise<Map<string, PromiseSettledResult<void>>> {
  let waitingCount = Object.keys(programs).length;
  let kill = () => {};
  const killed = new Promise<void>((resolve) => {
    kill = () => resolve(killLeader().then(() => {}));
  });
  const run = async ([name, program]: readonly [string, Program]) => {
    let isCounted = false;
    const arrive = () => {
      if (isCounted) return killed;
      isCounted = true;
      waitingCount -= 1;
      if (waitingCount === 0) kill();
      return killed;
    };
    const cleanups = new Cleanups();
    const perform = async () => {
      try {
        await program(cleanups, { port, sentinels, killLeader: arrive });
      } finally {
        void arrive();
        await cleanups.run();
      }
    };
    let timer: NodeJS.Timeout | undefined;
    const hangs = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(hangError(name, isCounted)), programsMsMax);
    });
    await Promise.race([perform(), hangs]).finally(() => clearTimeout(timer));
  };
  const outcomes = await Promise.allSettled(Object.entries(programs).map(run));
  return new Map(
    Object.keys(programs).map((name, at) => [name, outcomes[at] as PromiseSettledResult<void>]),
  );
}

function hangError(name: string, hasArrived: boolean): Error {
  const what = hasArrived ? 'ended' : 'called killLeader, for which all others wait';
  return new Error(`${name} has not ${what} within ${programsMsMax / 1000} s`);
}

export function urlOf({ port }: Target): string {
  return `redis://${host}:${port}`;
}

/** Calls the resource's graceful `close` when the test ends. `endWithTest` would call its abrupt shutdown method instead. */
export function closeAtEnd<R extends { close(): unknown }>(t: CleanupScope, resource: R): R {
  atEnd(t, () => resource.close());
  return resource;
}

/**
 * Returns the ioredis options for connecting to the leader. With Sentinel, the client reconnects on a READONLY error,
 * as the ioredis documentation recommends.
 */
export function leaderOptions({ port, sentinels }: Target) {
  if (!sentinels) return { host, port };
  const reconnectOnError = ({ message }: Error) => (message.startsWith('READONLY') ? 2 : false);
  return { sentinels: [...sentinels], name: 'any', reconnectOnError };
}

/** Opens ioredis with its defaults. */
export function connect(t: CleanupScope, { port }: Target): Redis {
  return endWithTest(t, new Redis(port, host));
}

/** Opens node-redis with its defaults. */
export async function connectNodeRedis(t: CleanupScope, target: Target) {
  const client = createClient({ url: urlOf(target) });
  endWithTest(t, client);
  client.on('error', () => {});
  await client.connect();
  return client;
}

/** Starts a web server, lets `prepare` add to it, and returns its URL. */
export async function listen(
  t: CleanupScope,
  prepare: (server: Server) => unknown,
): Promise<string> {
  const server = endWithTest(t, createServer());
  prepare(server);
  server.listen(0, host);
  await once(server, 'listening');
  return `http://${host}:${(server.address() as AddressInfo).port}`;
}

export function serve(t: CleanupScope, app: Express): Promise<string> {
  return listen(t, (server) => server.on('request', app));
}
