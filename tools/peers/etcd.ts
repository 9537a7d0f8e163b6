/**
 * A three-member etcd cluster on loopback, tuned for fast startup and failover, with a client for
 * its JSON gateway.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ReplicatedStore } from './replicated-store.ts';

/**
 * A follower keeps a request waiting while its leader is dead, so the client times out early and
 * retries.
 */
const replyTimeoutMs = 50;
const retryMs = 2;

interface EtcdReply {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly kvs?: readonly { readonly value: string }[];
}

/** Sends a POST with `body`, or a GET if there is none. Resolves with null on any failure. */
async function call(url: string, body?: object): Promise<EtcdReply | null> {
  const sent = request(url, { method: body ? 'POST' : 'GET', timeout: replyTimeoutMs });
  sent.on('timeout', () => sent.destroy()).end(body && JSON.stringify(body));
  try {
    const [response] = await once(sent, 'response');
    const reply = (await json(response)) as EtcdReply;
    return response.statusCode === 200 ? reply : null;
  } catch {
    return null;
  }
}

/** Retries forever. The parent process enforces a time limit on the whole job. */
async function callUntilAnswered(url: () => string, body?: object): Promise<EtcdReply> {
  for (; ; await sleep(retryMs)) {
    const reply = await call(url(), body);
    if (reply) return reply;
  }
}

async function kill(member: ChildProcess): Promise<void> {
  if (member.kill('SIGKILL')) await once(member, 'exit');
}

/** Starts the cluster on six consecutive ports, beginning with `port`. */
export async function startEtcd(folder: string, port: number): Promise<ReplicatedStore> {
  const urlOf = (offset: number) => `http://127.0.0.1:${port + offset}`;
  const nodes = [0, 1, 2].map((at) => ({ name: `e${at}`, url: urlOf(at), peer: urlOf(at + 3) }));
  const members = new Map<string, ChildProcess>();
  for (const { name, url, peer } of nodes) {
    const flags = [
      `--name=${name}`,
      `--data-dir=${folder}/${name}`,
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${nodes.map((node) => `${node.name}=${node.peer}`).join(',')}`,
      '--election-timeout=200',
      '--heartbeat-interval=20',
    ];
    members.set(url, spawn('etcd', flags, { stdio: 'ignore' }));
    // Start the members one at a time. Members that start together wait two seconds for each
    // other's reply.
    await callUntilAnswered(() => `${peer}/version`);
  }
  const base64 = (text: string) => Buffer.from(text).toString('base64');
  const ask = (path: string, body: object) =>
    callUntilAnswered(() => `${[...members.keys()][0]}/v3/${path}`, body);
  return {
    write: (key, value) => ask('kv/put', { key: base64(key), value: base64(value) }),
    read: async (key) => {
      const value = (await ask('kv/range', { key: base64(key) })).kvs?.[0]?.value;
      return value === undefined ? null : Buffer.from(value, 'base64').toString();
    },
    killLeader: async () => {
      for (;;) {
        for (const [url, member] of members) {
          const status = await call(`${url}/v3/maintenance/status`, {});
          if (!status || status.leader !== status.header.member_id) continue;
          members.delete(url);
          return kill(member);
        }
      }
    },
    close: () => Promise.all([...members.values()].map(kill)),
  };
}
