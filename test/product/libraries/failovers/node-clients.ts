/**
 * Runs ioredis or node-redis clients, as python-clients.py does for redis-py. Each client
 * alternates between a write and a read, awaits every call, and prints `<key> wrote <number>`,
 * `<key> read` or `<key> failed`. The test kills this process, because a stuck client cannot always
 * be closed.
 */

import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { Cluster, Redis } from 'ioredis';
import type { ClientTask } from './client-rows.ts';

const host = '127.0.0.1';
const roundIntervalMs = 50;

type Send = (key: string, member: string) => Promise<unknown>;

function openIoredis({ mode, options, ports }: ClientTask): { write: Send; read: Send } {
  const nodes = ports.map((port) => ({ host, port }));
  const client = {
    Sentinel: () => new Redis({ sentinels: nodes, name: 'mymaster', ...options }),
    Cluster: () => new Cluster(nodes, options),
    plain: () => new Redis({ ...nodes[1], ...options }),
  }[mode]();
  client.on('error', () => {});
  // Reconnect explicitly, because ioredis closes permanently if Sentinel's `+switch-master` event arrives while it is
  // connecting.
  if (options.failoverDetector) client.on('end', () => client.connect().catch(() => {}));
  return { write: (key, member) => client.sadd(key, member), read: (key) => client.scard(key) };
}

async function openNodeRedis({
  mode,
  options,
  ports,
}: ClientTask): Promise<{ write: Send; read: Send }> {
  const { createClient, createCluster, createSentinel } = await import('redis');
  const nodes = ports.map((port) => ({ host, port }));
  const client = {
    Sentinel: () => createSentinel({ sentinelRootNodes: nodes, name: 'mymaster', ...options }),
    Cluster: () => createCluster({ rootNodes: nodes.map((socket) => ({ socket })), ...options }),
    plain: () => createClient({ socket: { ...nodes[1] }, ...options }),
  }[mode]();
  client.on('error', () => {});
  await client.connect();
  return { write: (key, member) => client.sAdd(key, member), read: (key) => client.sCard(key) };
}

async function work(task: ClientTask): Promise<never> {
  const { key, library } = task;
  const { write, read } = library === 'ioredis' ? openIoredis(task) : await openNodeRedis(task);
  const say = (text: string) => process.stdout.write(`${key} ${text}\n`);
  for (let number = 1; ; number += 1) {
    try {
      await write(key, String(number));
      say(`wrote ${number}`);
      await read(key, String(number));
      say('read');
    } catch (error) {
      say(`failed ${String(error).split('\n')[0]}`);
    }
    await delay(roundIntervalMs);
  }
}

for await (const line of createInterface(process.stdin)) void work(JSON.parse(line));
// stdin closes even if the test is killed, so this process never outlives it.
process.exit();
