/**
 * The servers that the programs of this folder run on: a Redis, which says what is right, and a cluster
 * whose leader dies while the program runs.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Express } from 'express';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import type { Address } from '../../../src/core/control/index.js';
import { reservePorts } from '../../helpers/ports.js';
import { atEnd, type Ending, Endings, endWithTest } from '../../helpers/resources.js';

export const host = '127.0.0.1';

export interface Target {
  /** Where a client that knows of no other node connects. */
  readonly port: number;
  /** Set when clients find the leader by Redis Sentinel, and so lose their connection to a dead one. */
  readonly sentinels: readonly Address[] | null;
  /** Ends the leader, if there is one. Each program calls it once, while it has work under way. */
  readonly killLeader: () => Promise<void>;
}

/** A target whose leader dies as soon as it is told. */
type KillableTarget = Omit<Target, 'killLeader'> & {
  readonly killLeader: () => Promise<unknown>;
};

/** A program that does with a library what its users do, and throws when the outcome is wrong. */
export type Program = (t: Ending, target: Target) => Promise<void>;

export async function startRedis(t: Ending): Promise<number> {
  const port = await reservePorts(1);
  const flags = ['--port', `${port}`, '--save', '', '--appendonly', 'no'];
  endWithTest(t, spawn('redis-server', flags, { stdio: 'ignore' }));
  const client = endWithTest(t, new Redis(port, host, { retryStrategy: () => 20 }));
  client.on('error', () => {});
  await client.ping();
  return port;
}

/**
 * How long all programs of a server may take. Clients connect again for ever, so that a program may hang; and the
 * three servers of libraries.slow.test.ts must be through before the file times out.
 */
const programsMsMax = 140_000;

/**
 * Runs all programs at once on one server. When each has called `killLeader` or ended, the leader
 * is killed, once for all of them. Resolves with the outcomes; a program that hangs has failed.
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
    const endings = new Endings();
    const perform = async () => {
      try {
        await program(endings, { port, sentinels, killLeader: arrive });
      } finally {
        void arrive();
        await endings.run();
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

/** Closes what has an orderly end beside an abrupt one, which `endWithTest` would choose. */
export function closeAtEnd<R extends { close(): unknown }>(t: Ending, resource: R): R {
  atEnd(t, () => resource.close());
  return resource;
}

/** Returns how ioredis finds the leader, with the options that its documentation gives for Sentinel. */
export function leaderOptions({ port, sentinels }: Target) {
  if (!sentinels) return { host, port };
  const reconnectOnError = ({ message }: Error) => (message.startsWith('READONLY') ? 2 : false);
  return { sentinels: [...sentinels], name: 'any', reconnectOnError };
}

/** Opens ioredis with its defaults. */
export function connect(t: Ending, { port }: Target): Redis {
  return endWithTest(t, new Redis(port, host));
}

/** Opens node-redis with its defaults. */
export async function connectNodeRedis(t: Ending, target: Target) {
  const client = createClient({ url: urlOf(target) });
  endWithTest(t, client);
  client.on('error', () => {});
  await client.connect();
  return client;
}

/** Starts a web server, lets `prepare` add to it, and returns its URL. */
export async function listen(t: Ending, prepare: (server: Server) => unknown): Promise<string> {
  const server = endWithTest(t, createServer());
  prepare(server);
  server.listen(0, host);
  await once(server, 'listening');
  return `http://${host}:${(server.address() as AddressInfo).port}`;
}

export function serve(t: Ending, app: Express): Promise<string> {
  return listen(t, (server) => server.on('request', app));
}
