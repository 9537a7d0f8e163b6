/** The soak test for nodes in threads. process-soak.ts has the one for `leto` processes. */

import { setTimeout as pause } from 'node:timers/promises';
import { Prng } from '../../src/core/base/prng.ts';
import { isReady, type TransportKind } from '../../src/core/control/index.ts';
import { LocalCluster } from '../../src/engines/cluster/index.ts';
import { leaderIn, missingOn, type Tally, WriteLoad } from '../../test/helpers/load.ts';
import { clusterPorts } from '../../test/helpers/ports.ts';

export interface SoakOptions {
  readonly kills: number;
  readonly seed: number;
  readonly transport: TransportKind;
  readonly onProgress?: (kills: number, tally: Tally) => void;
}

export interface SoakResult {
  readonly tally: Tally;
  /** Acknowledged writes that are missing on some node at the end. */
  readonly missing: readonly string[];
  readonly crashes: readonly string[];
}

/** Short timeouts, so that there is a leader to kill most of the time. */
const shortTimeouts = { electionTimeoutMs: [80, 160], heartbeatMs: 20 } as const;
/** The longest random pause before a kill or a restart. It is short, so that some kills hit a node while it is starting. */
const killGapMsMax = 40;
/** The fraction of kills before which the test waits for writes to succeed again. */
const loadedShare = 0.4;
const loadedWritesMax = 200;
/** The fraction of kills that hit all nodes at the same time. */
const killAllShare = 0.05;
const recoveryTimeoutMs = 120_000;

/** Kills nodes under write load; returns the acknowledged writes that were lost. */
export async function soak({
  kills,
  seed,
  transport,
  onProgress,
}: SoakOptions): Promise<SoakResult> {
  await using cluster = await LocalCluster.start({
    ...(await clusterPorts()),
    transport,
    flush: true,
    ...shortTimeouts,
  });
  await cluster.waitForReady(recoveryTimeoutMs);
  const crashes: string[] = [];
  cluster.onEvent(({ event, node, reason }) => {
    if (event === 'crashed') crashes.push(`${node}: ${reason}`);
  });
  const load = new WriteLoad(leaderIn(cluster), 6);
  const prng = new Prng(seed);
  for (let done = 0; done < kills;) {
    if (prng.chance(loadedShare)) await load.acknowledged(1 + prng.below(loadedWritesMax));
    done += await killSome(cluster, prng);
    onProgress?.(done, load.tally);
  }
  await restartDead(cluster);
  await cluster.waitUntil(isReady, recoveryTimeoutMs, 'the last recovery');
  await load.acknowledged(1);
  const tally = await load.stop();
  const missing: string[] = [];
  for (const { port } of cluster.addresses())
    missing.push(...(await missingOn(port, tally, { isSteady: false })));
  return { tally, missing, crashes };
}

/** Returns how many nodes it has killed. Does not wait for restarts, so kills can hit them. */
async function killSome(cluster: LocalCluster, prng: Prng): Promise<number> {
  await pause(prng.below(killGapMsMax));
  const alive = cluster.view().nodes.filter(({ state }) => state !== 'dead');
  if (alive.length === 0) {
    await restartDead(cluster);
    return 0;
  }
  const all = prng.chance(killAllShare);
  await cluster.kill(all ? 'all' : prng.pick(alive).id);
  await pause(prng.below(killGapMsMax));
  const restarts = cluster.view().nodes.filter(({ state }) => state === 'dead');
  for (const { id } of restarts) cluster.restart(id).catch(() => {});
  return all ? alive.length : 1;
}

async function restartDead(cluster: LocalCluster): Promise<void> {
  const dead = cluster.view().nodes.filter(({ state }) => state === 'dead');
  await Promise.all(dead.map(({ id }) => cluster.restart(id)));
}
