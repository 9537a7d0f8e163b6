/**
 * The last phase of some runs. After the cluster has converged, faults hit everything except one majority of the voters
 * and the links among them. Those faults remain, and the cluster must still commit a write.
 */

import { hungWriteMs, majority } from '../../../src/core/raft/index.ts';
import { catchUpMsOf, flush, happensWithin, settle } from './convergence.ts';
import type { DisturbedCluster } from './disturbed-cluster.ts';
import { leaveBehind } from './health.ts';
import type { SimNode } from './node.ts';
import { violate } from './violation.ts';
import { leaderOf } from './workload.ts';

const share = 0.6;
/** The time that docs/reference/guarantees.md states, in maximum election timeouts. */
const commitTimeoutsMax = 40;
/** How long a faulty disk takes for a write, in maximum election timeouts. The last ones never complete it. */
const writeTimeouts = [0.5, 3, 9, 10.5, 14, 1e6, 1e6, 1e6];
/** How often a client sends its write again, in maximum election timeouts. */
const retryTimeouts = 2;

/** @throws {Violation} of `healthy-majority` */
export function checkHealthyMajority(world: DisturbedCluster): void {
  const { prng, settings, checkers } = world;
  const { preVote, checkQuorum, electionTimeoutMsMax } = settings.replica;
  if (!preVote || !checkQuorum || settings.mixesPreVote || !prng.chance(share)) return;
  const settled = settle(world);
  if (!settled) return;
  const { leader, voters } = settled;
  const healthy = prng.shuffle([...voters]).slice(0, majority(voters.length));
  const followers = healthy.filter((node) => node !== leader);
  if (prng.chance(0.3)) {
    const absent = followers.slice(0, voters.length - healthy.length);
    leaveBehind(world, leader, absent);
    for (const node of absent) world.revive(node);
  }
  const timeoutsMax = commitTimeoutsMax + catchUpMsOf(world) / electionTimeoutMsMax;
  breakOtherNodes(world, healthy);
  const isCut = breakOtherLinks(world, healthy);
  const { lastIndex } = checkers.committed;
  const hasCommitted = () =>
    checkers.committed.lastIndex > lastIndex &&
    checkers.committed.at(checkers.committed.lastIndex)?.entry.kind === 'command';
  for (let timeouts = 0; !hasCommitted(); timeouts += retryTimeouts) {
    if (timeouts >= timeoutsMax) {
      if (isLedThroughHungDisks(world, voters, isCut)) break;
      violate('healthy-majority', `no write commits, although ${healthy.map(({ id }) => id)} work`);
    }
    world.send(leaderOf(world.nodes) ?? leader, flush, 'linearizable');
    happensWithin(world, retryTimeouts, hasCommitted);
  }
  checkers.checkWhole(world.nodes);
}

type IsCut = (one: SimNode, other: SimNode) => boolean;

/** Kills some of the other nodes, and slows the disks of others. */
function breakOtherNodes(world: DisturbedCluster, healthy: readonly SimNode[]): void {
  const { prng, nodes, settings } = world;
  for (const node of nodes.filter((each) => !healthy.includes(each))) {
    const fault = prng.pick(['none', 'dead', 'disk', 'disk', 'disk']);
    if (fault === 'dead') world.stop(node);
    if (fault !== 'disk') continue;
    node.writeDelayMs = prng.pick(writeTimeouts) * settings.replica.electionTimeoutMsMax;
    // A read waits behind a write that hangs.
    if (hangs(world, node)) node.readDelayMs = node.writeDelayMs;
  }
}

/** Cuts links of the other nodes, or makes them slow or lossy. Returns which links are cut in some direction. */
function breakOtherLinks(world: DisturbedCluster, healthy: readonly SimNode[]): IsCut {
  const { prng, nodes, network, settings } = world;
  const cutChance = prng.pick([0.1, 0.25, 0.5]);
  const impairedChance = prng.pick([0, 0.3]);
  const cuts = new Set<string>();
  for (const from of nodes) {
    for (const to of nodes) {
      if (healthy.includes(from) && healthy.includes(to)) continue;
      if (prng.chance(impairedChance)) {
        const delayMs = prng.pick([0, 0.5, 2]) * settings.replica.electionTimeoutMsMax;
        network.impair(from.index, to.index, { dropChance: prng.pick([0, 0.3]), delayMs });
      }
      if (!prng.chance(cutChance)) continue;
      network.cut(from.index, to.index);
      cuts.add(`${from.id} ${to.id}`).add(`${to.id} ${from.id}`);
    }
  }
  return (one, other) => one !== other && cuts.has(`${one.id} ${other.id}`);
}

/**
 * True in the one case that the guarantees exclude. The leader's own disk works, and it hears from a majority, but that
 * majority needs a follower whose disk hangs. Neither CheckQuorum nor the rule for hung leaders ends such a term.
 */
function isLedThroughHungDisks(
  world: DisturbedCluster,
  voters: readonly SimNode[],
  isCut: IsCut,
): boolean {
  const leader = leaderOf(world.nodes);
  if (!leader || hangs(world, leader)) return false;
  const reached = voters.filter((node) => node.replica !== null && !isCut(leader, node));
  const working = reached.filter((node) => !hangs(world, node));
  const quorum = majority(voters.length);
  return reached.length >= quorum && working.length < quorum;
}

function hangs({ settings }: DisturbedCluster, { writeDelayMs }: SimNode): boolean {
  return writeDelayMs >= hungWriteMs(settings.replica);
}
