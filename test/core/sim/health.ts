/** The last part of some runs: a follower of a cluster that has converged dies, and returns far behind. */

import { bestTransferTarget, ownHealthProblem } from '../../../src/core/raft/index.js';
import { newAdminRequest } from './admin-request.js';
import { flush, happens, limitOf, set, settle } from './convergence.js';
import type { DisturbedCluster } from './disturbed-cluster.js';
import type { SimNode } from './node.js';
import { violate } from './violation.js';

const share = 0.3;
/** How many entries a follower misses. */
const missedWrites = 6;
/** How long a snapshot chunk occupies a slow link, in minimum election timeouts. */
const chunkTimeouts = 2.5;
/** A larger snapshot would make the run too long on a slow link. */
const slowChunksMax = 40;

/** @throws {Violation} of `health` or `slow-links` */
export function judgeHealth(world: DisturbedCluster): void {
  const settled = world.prng.chance(share) ? settle(world) : null;
  if (!settled) return;
  const { leader, voters } = settled;
  const follower = world.prng.pick(voters.filter((node) => node !== leader));
  world.prng.pick([avoidDeadSuccessor, catchUp, crossSlowLink])(world, leader, follower);
  world.checkers.checkWhole(world.nodes);
}

/** A dead follower is not the leader's choice, although in an idle cluster its log is as long as any. */
function avoidDeadSuccessor(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  world.stop(follower);
  happens(world, 2, () => false);
  if (leader.replica && bestTransferTarget(leader.replica.raftState) === follower.id)
    violate('health', `${leader.id} would hand over to the dead ${follower.id}`);
}

/** A restarted follower becomes healthy, but only once it has applied what it missed. */
function catchUp(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  if (!leaveBehind(world, leader, [follower])) return;
  const missedIndex = leader.disk.snapshot.index;
  world.revive(follower);
  const raft = follower.replica?.raftState;
  if (!raft || !happens(world, timeoutsOfLimit(world), () => ownHealthProblem(raft) === null))
    violate('health', `${follower.id} does not become healthy`);
  if (raft.lastApplied < missedIndex)
    violate('health', `${follower.id} is healthy at ${raft.lastApplied} of ${missedIndex}`);
}

/** A snapshot crosses a slow link with fewer repeated chunks than it has. */
function crossSlowLink(world: DisturbedCluster, leader: SimNode, follower: SimNode): void {
  const { network, settings } = world;
  // The follower's election timer expires between two chunks, which must not depose the leader.
  if (!settings.replica.preVote || settings.mixesPreVote) return;
  if (!leaveBehind(world, leader, [follower])) return;
  const { chunks, snapshot } = leader.disk;
  if (chunks.length > slowChunksMax) return;
  network.chunkMs = chunkTimeouts * settings.replica.electionTimeoutMsMin;
  network.chunkCount = 0;
  world.revive(follower);
  const timeouts = 2 * chunks.length * chunkTimeouts + timeoutsOfLimit(world);
  const hasArrived = happens(world, timeouts, () => follower.disk.snapshot.index >= snapshot.index);
  if (leader.disk.snapshot.index !== snapshot.index) return;
  if (!hasArrived || network.chunkCount > 2 * chunks.length)
    violate(
      'slow-links',
      `${network.chunkCount} chunks were sent for a snapshot of ${chunks.length}`,
    );
}

/**
 * Stops the followers, and lets the leader compact entries that they lack. Returns whether they now need its snapshot,
 * which depends on the seed's limits.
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
    happens(world, timeoutsOfLimit(world), () => write.status !== 'open');
  }
  const request = newAdminRequest(leader, { type: 'snapshot' });
  world.sendAdmin(request);
  happens(world, timeoutsOfLimit(world), () => request.outcome !== null);
  // A heartbeat that is still on its way would tell a follower an old commit index.
  const { network, replica } = world.settings;
  happens(world, 1 + network.lateMsMax / replica.electionTimeoutMsMax, () => false);
  const raft = leader.replica?.raftState;
  if (!raft?.leadership || raft.leadership !== leadership) return false;
  return followers.every(({ disk }) => disk.lastIndex < raft.log.base.index);
}

function timeoutsOfLimit(world: DisturbedCluster): number {
  return limitOf(world) / world.settings.replica.electionTimeoutMsMax;
}
