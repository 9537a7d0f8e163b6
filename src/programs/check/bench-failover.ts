/** Measures how long a cluster takes to acknowledge a write after its leader was killed. */

import { LetoError } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import { ClientConnection } from '../../node/client/index.ts';
import { addressesOf, type ClusterUnderTest, untilReady } from './cluster-under-test.ts';
import { Inserter } from './inserter.ts';
import { sleep } from './sleep.ts';

const writers = 4;
const replyTimeoutMs = 10_000;
const retryMs = 2;
const failoverMsMax = 30_000;

/**
 * Kills the leader while clients write, and restarts it afterwards. Resolves with the milliseconds
 * from the kill command to the first acknowledged write on another node.
 * @throws {LetoError} LETO_TIMED_OUT when no write is acknowledged within 30 s
 */
export async function measureFailover(
  cluster: ClusterUnderTest,
  signal: AbortSignal,
): Promise<number> {
  const status = await untilReady(cluster, signal);
  const nodes = addressesOf(status);
  const survivors = nodes.filter(({ id }) => id !== status.leader).map(({ address }) => address);
  const stopping = new AbortController();
  const stopSignal = AbortSignal.any([signal, stopping.signal, AbortSignal.timeout(failoverMsMax)]);
  const addresses = nodes.map(({ address }) => address);
  const inserters = Array.from({ length: writers }, () => new Inserter(addresses, stopSignal));
  await Promise.all(inserters.map(write));
  // An interrupted writer rejects before it is awaited below, which would crash the process.
  const writes = Promise.allSettled(inserters.map((inserter) => writeUntil(inserter, stopSignal)));
  try {
    const beganMs = performance.now();
    const [endMs] = await Promise.all([
      timeOfFirstWrite(survivors, stopSignal),
      cluster.dispatch({ type: 'kill', target: status.leader ?? 'leader' }),
    ]);
    return endMs - beganMs;
  } finally {
    stopping.abort();
    await writes;
    await cluster.dispatch({ type: 'restart', target: 'all' });
  }
}

function write(inserter: Inserter): Promise<void> {
  return inserter.insert([{ key: 'failover', value: 'under load' }]);
}

async function writeUntil(inserter: Inserter, signal: AbortSignal): Promise<void> {
  try {
    while (!signal.aborted) await write(inserter);
  } finally {
    inserter.close();
  }
}

/** @throws {LetoError} LETO_TIMED_OUT when none of the nodes acknowledges a write in time */
async function timeOfFirstWrite(nodes: readonly Address[], signal: AbortSignal): Promise<number> {
  try {
    await Promise.any(nodes.map((node) => untilAcknowledgesWrite(node, signal)));
    return performance.now();
  } catch {
    const message = `no write was acknowledged within ${failoverMsMax / 1000} s of the kill`;
    throw new LetoError('LETO_TIMED_OUT', message);
  }
}

async function untilAcknowledgesWrite(address: Address, signal: AbortSignal): Promise<void> {
  using connection = await ClientConnection.open(address, replyTimeoutMs);
  for (;;) {
    signal.throwIfAborted();
    const { type } = await connection.ask(['SET', 'failover', 'is over']);
    if (type !== 'error') return;
    await sleep(retryMs, signal);
  }
}
