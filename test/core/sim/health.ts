/**
 * The last phase of some runs, which checks member health. After the cluster has converged, a
 * follower dies, and may return far behind.
 */

import { bestTransferTarget, ownHealthProblem } from '../../../src/core/raft/index.ts';
import { newAdminRequest } from './admin-request.ts';
import { flush, happensWithin, limitOf, set, settle } from './convergence.ts';
import type { DisturbedCluster } from './disturbed-cluster.ts';
import type { SimNode } from './node.ts';
import { violate } from './violation.ts';

const share = 0.3;
/** How many writes a follower misses while it is stopped. */
const missedWrites = 6;
/** How long a snapshot chunk occupies a slow link, in minimum election timeouts. */
const chunkTimeouts = 2.5;
/** The slow-link check is skipped for a snapshot with more chunks than this, because sending it would take too long. */
const slowChunksMax = 40;

/** @throws {Violation} of `health` or `slow-links` */
export function checkHealth(world: DisturbedCluster): void {
  const settled = world.prng.chance(share) ? settle(world) : null;
  if (!settled) return;
  const { leader, voters } = settled;
  const follower = world.prng.pick(voters.filter((node) => node !== leader));
  world.prng.pick([avoidDeadSuccessor, catchUp, crossSlowLink])(world, leader, follower);
  world.checkers.checkWhole(world.nodes);
}

/**
 * Checks that a leader would not hand over to a dead follower, although in an idle cluster its log
 * is up to date.
 */
function avoidDeadSuccessor(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  world.stop(follower);
  happensWithin(world, 2, () => false);
  if (leader.replica && bestTransferTarget(leader.replica.raftState) === follower.id)
    violate('health', `${leader.id} would hand over to the dead ${follower.id}`);
}

/**
 * Checks that a restarted follower becomes healthy, but only after it has applied what it missed.
 */
function catchUp(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  if (!leaveBehind(world, leader, [follower])) return;
  const missedIndex = leader.disk.snapshot.index;
  world.revive(follower);
  const raft = follower.replica?.raftState;
  if (!raft || !happensWithin(world, timeoutsOfLimit(world), () => ownHealthProblem(raft) === null))
    violate('health', `${follower.id} does not become healthy`);
  if (raft.lastApplied < missedIndex)
    violate('health', `${follower.id} is healthy at ${raft.lastApplied} of ${missedIndex}`);
}

/**
 * Checks that sending a snapshot over a slow link takes at most twice as many messages as it has
 * chunks.
 */
function crossSlowLink(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  const { network, settings } = world;
  // On the slow link, the follower's election timer expires between two chunks. Without PreVote that would depose the
  // leader, so such runs skip this check.
  if (!settings.replica.preVote || settings.mixesPreVote) return;
  if (!leaveBehind(world, leader, [follower])) return;
  const { chunks, snapshot } = leader.disk;
  if (chunks.length > slowChunksMax) return;
  network.chunkMs = chunkTimeouts * settings.replica.electionTimeoutMsMin;
  network.chunkCount = 0;
  world.revive(follower);
  const timeouts = 2 * chunks.length * chunkTimeouts + timeoutsOfLimit(world);
  const hasArrived = happensWithin(
    world,
    timeouts,
    () => follower.disk.snapshot.index >= snapshot.index,
  );
  if (leader.disk.snapshot.index !== snapshot.index) return;
  if (!hasArrived || network.chunkCount > 2 * chunks.length)
    violate(
      'slow-links',
      `${network.chunkCount} chunks were sent for a snapshot of ${chunks.length}`,
    );
}

/**
 * Stops the followers, and makes the leader write more entries and take a snapshot. Returns whether the followers now
 * need that snapshot, which depends on how many old entries the leader keeps in this run.
 */
export function leaveBehind(
  world: DisturbedCluster,
  leader: SimNode,
  followers: readonly SimNode[],
): boolean {
  const leadership = leader.replica?.raftState.leadership;
  for (const node of followers) world.stop(node);
  for (const command of [flush, ...Array(missedWrites).fill(set)]) {
    const write = world.send(leader, command, 'linearizable');
    happensWithin(world, timeoutsOfLimit(world), () => write.status !== 'open');
  }
  const request = newAdminRequest(leader, { type: 'snapshot' });
  world.sendAdmin(request);
  happensWithin(world, timeoutsOfLimit(world), () => request.outcome !== null);
  // Waits for heartbeats that are still in flight, because they would give a follower an old commit
  // index.
  const { network, replica } = world.settings;
  happensWithin(world, 1 + network.lateMsMax / replica.electionTimeoutMsMax, () => false);
  const raft = leader.replica?.raftState;
  if (!raft?.leadership || raft.leadership !== leadership) return false;
  return followers.every(({ disk }) => disk.lastIndex < raft.log.base.index);
}

function timeoutsOfLimit(world: DisturbedCluster): number {
  return limitOf(world) / world.settings.replica.electionTimeoutMsMax;
}
