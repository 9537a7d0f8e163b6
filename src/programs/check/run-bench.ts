/** Implements `leto-cluster bench`: measures each workload several times, and then measures failover time. */

import { assertPresent, percentile } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import { type BenchCell, benchCells, type CellResult, runCell } from './bench-cell.ts';
import { measureFailover } from './bench-failover.ts';
import { type ClusterUnderTest, leaderAddressOf, untilReady } from './cluster-under-test.ts';
import type { FindServer } from './own-keys.ts';
import type { StressProgress } from './stress-progress.ts';

interface BenchOptions {
  readonly secondsPerCell: number;
  /** How many times each workload is measured. The measurement with the median throughput is reported. */
  readonly rounds: number;
  /** Another server that gets the same load, in turn with the cluster. Null for none. */
  readonly against: Address | null;
  /** The start of each key, on both servers alike. */
  readonly keyPrefix: string;
}

export interface BenchRun {
  readonly throughput: readonly CellResult[];
  /** The comparison server's results for the same loads; null if there is no such server. */
  readonly against: readonly CellResult[] | null;
  readonly failover: { readonly kills: number; readonly p50Ms: number; readonly maxMs: number };
}

const kills = 10;

/**
 * Unmeasured warm-up loads, so that the first measurements do not include V8's JIT compilation. A single client
 * exercises different code paths than many do, and needs a few thousand commands to warm them up.
 */
const warmUpCells = benchCells.filter(
  ({ clients, pipeline, valueBytes }) =>
    valueBytes === 64 && (clients === 1 || (clients === 50 && pipeline === 16)),
);
const warmUpRounds = 4;

/**
 * Measures a cluster that has no other load. Rejects with the signal's reason on abort.
 * @throws {LetoError} when the cluster does not recover, or a server refuses a command permanently
 */
export async function runBench(
  cluster: ClusterUnderTest,
  options: BenchOptions,
  signal: AbortSignal,
  observe: (progress: StressProgress) => void,
): Promise<BenchRun> {
  const { against } = options;
  const servers: FindServer[] = [async () => leaderAddressOf(await untilReady(cluster, signal))];
  if (against) servers.push(async () => against);
  for (const [at, cell] of warmUpCells.entries()) {
    observe({ step: 'warming up', done: at, total: warmUpCells.length });
    await compareServers(servers, cell, { ...options, rounds: warmUpRounds }, signal);
  }
  const results: CellResult[][] = servers.map(() => []);
  for (const [at, cell] of benchCells.entries()) {
    observe({ step: 'measuring SET and GET', done: at, total: benchCells.length });
    const medians = await compareServers(servers, cell, options, signal);
    for (const [server, median] of medians.entries()) results[server]?.push(median);
  }
  const failoversMs: number[] = [];
  while (failoversMs.length < kills) {
    observe({ step: 'killing leaders', done: failoversMs.length, total: kills });
    failoversMs.push(await measureFailover(cluster, signal));
  }
  const p50Ms = Math.round(percentile(failoversMs, 0.5) ?? 0);
  const failover = { kills, p50Ms, maxMs: Math.round(Math.max(...failoversMs)) };
  return { throughput: results[0] ?? [], against: results[1] ?? null, failover };
}

/**
 * Measures one load on each server, alternating between them so that changes in the machine's speed affect all alike.
 * Returns the median round of each server.
 */
async function compareServers(
  servers: readonly FindServer[],
  cell: BenchCell,
  { secondsPerCell, rounds, keyPrefix }: BenchOptions,
  signal: AbortSignal,
): Promise<CellResult[]> {
  const results: CellResult[][] = servers.map(() => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [at, findServer] of servers.entries()) {
      results[at]?.push(await runCell(findServer, cell, secondsPerCell, signal, keyPrefix));
    }
  }
  return results.map(medianOf);
}

/** Returns the round with the median throughput. Its count of failed pipelines (`refused`) covers all rounds. */
function medianOf(rounds: readonly CellResult[]): CellResult {
  const sorted = rounds.toSorted((a, b) => a.opsPerSecond - b.opsPerSecond);
  const median = assertPresent(sorted[Math.floor(rounds.length / 2)], 'a cell has no round');
  return { ...median, refused: rounds.reduce((sum, { refused }) => sum + refused, 0) };
}
