/**
 * The last phase of some runs. After the cluster has converged, disk writes start to take longer
 * than an election timeout.
 */

import { majority } from '../../../src/core/raft/index.ts';
import { flush, happensWithin, settle } from './convergence.ts';
import type { DisturbedCluster } from './disturbed-cluster.ts';
import { leaveBehind } from './health.ts';
import type { SimNode } from './node.ts';
import { violate } from './violation.ts';
import { leaderOf } from './workload.ts';

/** An election on slow disks may take this many times the sum of the slowest disk write and one election timeout. */
const writesMax = 30;
/**
 * A leader whose disk hangs must be replaced within this many election timeouts, which allows for
 * failed transfers.
 */
const handoverTimeoutsMax = 80;

/** @throws {Violation} of `slow-disks`, when no leader is elected or leadership moves wrongly */
export function checkSlowDisks(world: DisturbedCluster): void {
  const settled = settle(world);
  if (!settled) return;
  const endings = [elect, elect, handOver, handOverWithoutSnapshot, stay];
  world.prng.pick(endings)(world, settled.leader, settled.voters);
  world.checkers.checkWhole(world.nodes);
}

/** Checks that any majority elects a leader that commits, however slow its disks are. */
function elect(world: DisturbedCluster, leader: SimNode, voters: readonly SimNode[]): void {
  const { prng, checkers } = world;
  const others = prng.shuffle(voters.filter((node) => node !== leader));
  const liveCount = prng.pick([majority(voters.length), others.length]);
  for (const node of [leader, ...others.slice(liveCount)]) world.stop(node);
  const timeouts = prng.pick([0.3, 1.2, 4, 15]);
  for (const node of others) slowDown(world, node, timeouts * prng.pick([0, 0.4, 1, 1]));
  const { lastIndex } = checkers.committed;
  if (
    !happensWithin(
      world,
      writesMax * (timeouts + 1),
      () => checkers.committed.lastIndex > lastIndex,
    )
  )
    violate('slow-disks', `no leader commits with writes of up to ${timeouts} election timeouts`);
}

/** Checks that a leader whose disk hangs is replaced. */
function handOver(world: DisturbedCluster, leader: SimNode): void {
  slowDown(world, leader, 2 * handoverTimeoutsMax);
  const isReplaced = () => (leaderOf(world.nodes) ?? leader) !== leader;
  for (let timeouts = 0; timeouts < handoverTimeoutsMax; timeouts += 4) {
    world.send(leader, flush, 'linearizable');
    if (happensWithin(world, 4, isReplaced)) return;
  }
  violate('slow-disks', `${leader.id} still leads although its disk hangs`);
}

/**
 * Checks that a leader whose disk hangs is replaced even when it cannot commit anything, which is the case while too
 * many voters are waiting for its snapshot.
 */
function handOverWithoutSnapshot(
  world: DisturbedCluster,
  leader: SimNode,
  voters: readonly SimNode[],
): void {
  const others = world.prng.shuffle(voters.filter((node) => node !== leader));
  const absent = others.slice(0, voters.length - majority(voters.length));
  if (!leaveBehind(world, leader, absent)) return;
  leader.readDelayMs = 2 * handoverTimeoutsMax * world.settings.replica.electionTimeoutMsMax;
  for (const node of absent) world.revive(node);
  handOver(world, leader);
}

/**
 * Checks that a leader whose disk hangs keeps its leadership when no majority could replace it. Either too many voters
 * are dead, or all their disks hang too, even if those are slightly faster.
 */
function stay(world: DisturbedCluster, leader: SimNode, voters: readonly SimNode[]): void {
  const others = voters.filter((node) => node !== leader);
  slowDown(world, leader, 16);
  if (world.prng.chance(0.5)) for (const node of others) slowDown(world, node, 12);
  else for (const node of others.slice(majority(voters.length) - 1)) world.stop(node);
  world.send(leader, flush, 'linearizable');
  const leaves = () => leader.replica?.raftState.leadership?.transfer !== null;
  if (happensWithin(world, 16, leaves))
    violate(
      'slow-disks',
      `${leader.id} gives up its leadership although no majority can replace it`,
    );
}

function slowDown({ settings }: DisturbedCluster, node: SimNode, timeouts: number): void {
  node.writeDelayMs = timeouts * settings.replica.electionTimeoutMsMax;
}
