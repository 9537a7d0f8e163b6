/** Waits until a Redis server has run the commands that piled up in its sockets while it was paused. */

import { stringIn } from '../../node/client/index.ts';
import type { RedisHost } from './redis-host.ts';

/** In each turn of its event loop, Redis reads up to this much from every client, and runs the commands at once. */
const readBytesMax = 16 * 1024;
/** A client that keeps its socket full cannot be told from one with a backlog. */
const drainMsMax = 5000;

export async function drainClients(host: RedisHost): Promise<void> {
  const deadlineMs = performance.now() + drainMsMax;
  let before = Number.NEGATIVE_INFINITY;
  while (host.state === 'running' && performance.now() < deadlineMs) {
    const [info] = (await host.ask('server', [['INFO', 'stats']])) ?? [];
    const [, bytes] = /total_net_input_bytes:(\d+)/.exec(stringIn(info) ?? '') ?? [];
    if (bytes === undefined || Number(bytes) - before < readBytesMax) return;
    before = Number(bytes);
  }
}
