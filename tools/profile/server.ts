/**
 * The process under test: either a cluster or a single `leto` node. It relays messages between the
 * profiling process and the probes in its own threads.
 */

import { BroadcastChannel } from 'node:worker_threads';
import type { TransportKind } from '../../src/core/control/index.ts';
import { LocalCluster } from '../../src/engines/cluster/local-cluster.ts';
import { runLeto } from '../../src/programs/cli/index.ts';
import { channelName, type ProbeReply, type ProbeRequest, thread } from './probe.ts';

/** The process's options, passed as one JSON argument. */
export type ServerOptions =
  | { readonly type: 'cluster'; readonly nodes: number; readonly transport: TransportKind }
  | { readonly type: 'leto'; readonly args: readonly string[] };

/**
 * The message that a cluster's process sends once it is serving clients. `port` is the leader's
 * port.
 */
export interface ServerReady {
  readonly leader: string;
  readonly port: number;
}

const threads = {
  node: new URL('./node-thread.ts', import.meta.url),
  disk: new URL('../../src/node/storage/disk-worker.ts', import.meta.url),
};

/**
 * V8 pauses a thread for a long time when a profile begins or ends. Long timeouts keep that from
 * causing an election.
 */
const electionTimeoutMs = [5000, 10_000] as const;

function connectProbes(): void {
  const channel = new BroadcastChannel(channelName);
  process.on('message', (request: ProbeRequest) => channel.postMessage(request));
  channel.onmessage = (event: unknown) => {
    process.send?.((event as { readonly data: ProbeReply }).data);
  };
}

async function serve(options: ServerOptions): Promise<void> {
  connectProbes();
  if (options.type === 'leto') {
    thread.name = 'n1';
    await runLeto(['node', 'leto', ...options.args]);
    return;
  }
  const { nodes, transport } = options;
  const settings = {
    name: 'profile',
    port: 0,
    nodes,
    transport,
    electionTimeoutMs,
    flush: true,
  } as const;
  const cluster = await LocalCluster.start(settings, threads);
  process.once('disconnect', () => void cluster.close().then(() => process.exit()));
  await cluster.waitForReady();
  const { leader, nodes: members } = cluster.status();
  const port = members.find(({ id }) => id === leader)?.respPort ?? 0;
  const ready: ServerReady = { leader: leader ?? '', port };
  process.send?.(ready);
}

await serve(JSON.parse(process.argv[2] ?? '') as ServerOptions);
