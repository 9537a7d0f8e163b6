/**
 * Runs all clients of one mode (Sentinel, Cluster or plain) against one kind of server under each fault, and reports
 * each client's outcome.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { connectTo } from '../../../helpers/load.ts';
import type { CleanupScope } from '../../../helpers/resources.ts';
import { type RunningClient, startClientProcesses } from './client-processes.ts';
import { type ClientRow, clientRows } from './client-rows.ts';
import type { Setup, TableFault } from './servers.ts';

/**
 * A client counts as working after this many error-free write-and-read rounds, which is enough to reach every replica
 * that it may choose.
 */
const goodRoundsMin = 15;
const pollIntervalMs = 100;
const startMsMax = 120_000;

/** Returns how long after the failover a client is watched before it counts as stuck. */
export type RecoveryTimeout = (row: ClientRow, setup: Setup, fault: TableFault) => number;

export interface TableCell {
  readonly row: ClientRow;
  readonly setup: Setup;
  readonly fault: TableFault;
  readonly text: string;
}

/** Runs the faults concurrently, each on a separate set of servers. */
export async function runTrials(
  t: CleanupScope,
  setup: Setup,
  recoveryTimeoutMs: RecoveryTimeout,
): Promise<TableCell[]> {
  const starts = setup.faults.map(async (fault) => ({ fault, ...(await setup.start(t)) }));
  // Wait for every start, even after a failure, so that nothing starts after the test has ended.
  await Promise.allSettled(starts);
  const started = await Promise.all(starts);
  const startClient = startClientProcesses(t);
  const rows = clientRows.filter(({ mode }) => mode === setup.mode);
  const trials = started.map(async ({ fault, ports, inject }) => {
    const clients = rows.map((row) => startClient(row, ports));
    await untilWorking(clients);
    const master = connectTo(t, await inject(fault));
    await master.connect();
    // Leave out results that depend on timing. On Redis, those are whether a kill or a pause loses writes, and whether
    // a client leaves an isolated master.
    const isRedis = setup.server === 'Redis';
    const countsLoss = !isRedis || (fault !== 'kill' && fault !== 'pause');
    // On our nodes, it also depends on timing whether a Redis Cluster client leaves an isolated node, because that node
    // keeps reporting itself as the master.
    const countsRecovery = fault !== 'isolate' || (!isRedis && setup.mode !== 'Cluster');
    const cellOf = async (client: RunningClient): Promise<TableCell> => {
      const { row } = client;
      const words: string[] = [];
      if (countsRecovery) {
        const isBack = await recovers(client, master, recoveryTimeoutMs(row, setup, fault));
        words.push(isBack ? 'recovers' : 'stuck');
      }
      if (countsLoss && (await hasLostWrites(client, master))) words.push('**loses writes**');
      return { row, setup, fault, text: words.join(', ') || 'loses nothing' };
    };
    return Promise.all(clients.map(cellOf));
  });
  await Promise.allSettled(trials);
  return (await Promise.all(trials)).flat();
}

async function untilWorking(clients: readonly RunningClient[]): Promise<void> {
  const failing = () => clients.filter(({ goodRounds }) => goodRounds < goodRoundsMin);
  for (const endMs = performance.now() + startMsMax; failing().length > 0;) {
    await delay(pollIntervalMs);
    if (performance.now() < endMs) continue;
    const reasons = failing().map(({ row, lastFailure }) => ({ ...row, lastFailure }));
    throw new Error(`clients fail without a fault: ${JSON.stringify(reasons)}`);
  }
}

/** Resolves with true when the client works again, and its writes reach the master. */
async function recovers(client: RunningClient, master: Redis, msMax: number): Promise<boolean> {
  client.goodRounds = 0;
  for (const endMs = performance.now() + msMax; performance.now() < endMs;) {
    await delay(pollIntervalMs);
    if (client.goodRounds < goodRoundsMin) continue;
    if (await master.sismember(client.key, client.acknowledged.at(-1) ?? '')) return true;
  }
  return false;
}

async function hasLostWrites(
  { key, acknowledged }: RunningClient,
  master: Redis,
): Promise<boolean> {
  const expected = [...acknowledged];
  const stored = new Set(await master.smembers(key));
  return expected.some((member) => !stored.has(member));
}
