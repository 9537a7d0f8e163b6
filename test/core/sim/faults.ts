/** The faults of a simulation: what each kind does to the nodes, links, disks and clocks. */

import type { Prng } from '../../../src/core/base/prng.ts';
import { majority } from '../../../src/core/raft/quorum.ts';
import { nodeIdOf, noMembers } from '../../../src/engines/world/virtual-node.ts';
import type { Network } from './network.ts';
import type { SimNode } from './node.ts';
import type { FaultKind, FaultSettings } from './settings.ts';
import type { SharedTime } from './shared-time.ts';
import { disturbTime, isTimeFault, type TimeFault } from './time-faults.ts';
import { leaderOf } from './workload.ts';

/** The operations on the simulated cluster that faults can use. */
interface FaultTarget {
  readonly nowMs: number;
  readonly nodes: readonly SimNode[];
  readonly network: Network;
  /** Kills the node. It restarts after `deadMs`, by default a random time. */
  crash(node: SimNode, deadMs?: number): void;
  /** Keeps the node from handling input until `untilMs`. */
  pause(node: SimNode, untilMs: number): void;
  jumpClock(node: SimNode, byMs: number): void;
  notifyPeerLost(node: SimNode, peer: SimNode): void;
  /** Returns whether the node has certainly left the cluster, in which case wiping its disk is safe. */
  mayWipe(node: SimNode): boolean;
  wipe(node: SimNode): void;
  /**
   * Kills the node and removes some synced entries from its disk, but only if enough other nodes
   * hold them.
   */
  loseTail(node: SimNode): void;
  /** Suppresses other faults until `untilMs`. */
  suspendFaults(untilMs: number): void;
  /** Starts a leadership transfer, and isolates the leader just before the target starts its election. */
  transferAndCut(leader: SimNode, target: SimNode): void;
  /** Makes the node's election timer expire now. */
  campaign(node: SimNode): void;
  /** The clock that all nodes share. Null when each node has a separate clock. */
  readonly time: SharedTime | null;
  /** Schedules a call of `Faults.runDueSteps` for `atMs`. */
  scheduleDelayedStep(atMs: number): void;
}

/** A step of a fault that is scheduled for later. */
interface DelayedStep {
  readonly atMs: number;
  readonly act: () => void;
}

/** Applies the kinds of fault that the seed has chosen, one at a time. */
export class Faults {
  readonly #prng: Prng;
  readonly #settings: FaultSettings;
  #delayedSteps: DelayedStep[] = [];

  constructor(settings: FaultSettings, prng: Prng) {
    this.#settings = settings;
    this.#prng = prng;
  }

  draw(): FaultKind {
    return this.#prng.pick(this.#settings.kinds);
  }

  strike(kind: FaultKind, world: FaultTarget): void {
    const prng = this.#prng;
    const victim = this.#pickVictim(world.nodes);
    const other = prng.pick(world.nodes);
    switch (kind) {
      case 'crash':
      case 'crashInStep':
      case 'crashAtInstall':
      case 'crashAll':
        this.#crash(kind, world, victim);
        break;
      case 'leaveBehind':
        this.#leaveBehind(world);
        break;
      case 'wipe':
        this.#wipe(world);
        break;
      case 'loseTail':
        world.loseTail(other);
        break;
      case 'pause':
        world.pause(victim, world.nowMs + this.#drawLastsMs());
        break;
      case 'slowDisk':
        victim.diskSlowness = victim.diskSlowness > 1 ? 1 : prng.pick([3, 10, 40]);
        break;
      case 'clockJump':
        world.jumpClock(victim, prng.next() * this.#settings.jumpMsMax);
        break;
      case 'peerLost':
        world.notifyPeerLost(victim, other);
        break;
      case 'clog':
        world.network.clog(victim.index, other.index, world.nowMs + this.#drawLastsMs());
        break;
      case 'depose':
        this.#depose(world);
        break;
      case 'transferAndCut':
        this.#transferAndCut(world);
        break;
      case 'electDuringLease':
        this.#electDuringLease(world);
        break;
      case 'electAtLeaseEnd':
        this.#electAtLeaseEnd(world);
        break;
      case 'lateReplies':
        this.#restartImmediately(world, victim);
        break;
      case 'lateTimeoutNow':
        // There is nothing to do here. In a run with this fault, cluster.ts sends a late copy of
        // each TimeoutNow.
        break;
      case 'heal':
        heal(world);
        break;
      default:
        if (isTimeFault(kind)) this.#disturbTime(kind, world);
        else this.#cut(kind, world, victim.index, other.index);
    }
  }

  #crash(kind: FaultKind, world: FaultTarget, victim: SimNode): void {
    if (kind === 'crash') world.crash(victim);
    else if (kind === 'crashInStep') victim.effectsUntilCrash = this.#prng.below(4);
    else if (kind === 'crashAll') for (const node of world.nodes) world.crash(node);
    else for (const node of world.nodes) node.crashesAtInstall = true;
  }

  #drawLastsMs(): number {
    return this.#prng.next() * this.#settings.lastsMsMax;
  }

  #wipe(world: FaultTarget): void {
    const outside = world.nodes.filter((node) => node.disk.lastIndex > 0 && world.mayWipe(node));
    for (const node of outside) world.wipe(node);
  }

  /** Kills or pauses a follower for long enough that the others compact entries that it lacks. */
  #leaveBehind(world: FaultTarget): void {
    const leader = leaderOf(world.nodes);
    const node = this.#prng.pick(world.nodes);
    if (node === leader) return;
    const untilMs = this.#settings.electionMsMax * (1 + this.#prng.next() * 7);
    if (this.#prng.chance(0.5)) world.crash(node, untilMs);
    else world.pause(node, world.nowMs + untilMs);
  }

  /** Isolates the leader, and gives the others enough time to elect another one. */
  #depose(world: FaultTarget): void {
    const leader = leaderOf(world.nodes)?.index;
    if (leader === undefined) return;
    const { learners } = leaderOf(world.nodes)?.replica?.raftState.configuration ?? noMembers;
    const keepsLearners = learners.length > 0 && this.#prng.chance(0.5);
    const isKept = (at: number) => keepsLearners && learners.includes(nodeIdOf(at));
    world.network.heal();
    world.network.cutWhere(
      (from, to) => (from === leader && !isKept(to)) || (to === leader && !isKept(from)),
    );
    world.suspendFaults(world.nowMs + this.#settings.electionMsMax * (1 + this.#prng.next()));
  }

  /**
   * Restarts a node immediately, while replies to its previous incarnation are still in flight.
   * Later the node either campaigns or has its incoming links delayed.
   */
  #restartImmediately(world: FaultTarget, node: SimNode): void {
    const { network, nowMs, nodes } = world;
    const { electionMsMax } = this.#settings;
    network.heal();
    world.crash(node, 0);
    const leads = this.#prng.chance(0.5);
    const atMs = nowMs + electionMsMax * this.#prng.next();
    this.#schedule(world, atMs, () => {
      if (leads) world.campaign(node);
      else for (const { index } of nodes) network.clog(index, node.index, atMs + electionMsMax);
    });
  }

  #transferAndCut(world: FaultTarget): void {
    const leader = leaderOf(world.nodes);
    const voters = leader?.replica?.raftState.configuration.voters ?? [];
    const targets = world.nodes.filter((node) => node !== leader && voters.includes(node.id));
    if (!leader || targets.length === 0) return;
    world.network.heal();
    world.transferAndCut(leader, this.#prng.pick(targets));
    world.suspendFaults(world.nowMs + this.#settings.electionMsMax);
  }

  /**
   * Tries to elect another leader while the old one still trusts its lease. One follower is cut off
   * from the leader, while a majority still hears it. Just before that follower's election timeout,
   * the leader is isolated. Other voters then restart or lose their connection, which could make
   * them forget that they have heard from the leader.
   */
  #electDuringLease(world: FaultTarget): void {
    const { nodes, network, nowMs } = world;
    const leader = leaderOf(nodes);
    const voters = leader?.replica?.raftState.configuration.voters ?? [];
    const others = nodes.filter((node) => node !== leader && voters.includes(node.id));
    const [candidate, ...helpers] = this.#prng.shuffle(others).slice(0, majority(voters.length));
    const raft = candidate?.replica?.raftState;
    if (!leader || !raft) return;
    network.heal();
    network.cut(leader.index, candidate.index);
    network.cut(candidate.index, leader.index);
    const untilDueMs = Math.max(candidate.clock.worldMsUntil(raft.electionDeadlineMs, nowMs), 0);
    // Skips the rest of this fault if the follower's election timeout is too far away, which happens when the shared
    // clock is stopped or very slow.
    if (untilDueMs > this.#settings.electionMsMax * 2) return;
    const strikeAtMs = nowMs + untilDueMs * (1 - this.#prng.next() * 0.1);
    this.#schedule(world, strikeAtMs, () => {
      network.cutWhere((from, to) => from === leader.index || to === leader.index);
      const restarts = this.#prng.chance(0.5);
      for (const helper of helpers) {
        if (restarts) world.crash(helper, 0);
        else world.notifyPeerLost(helper, leader);
      }
    });
    world.suspendFaults(strikeAtMs + this.#settings.electionMsMax);
  }

  /**
   * Cuts off the leader after a heartbeat, and lets another node campaign at the first moment when
   * followers would vote again. The leader's lease must have ended by then. The replies to the
   * heartbeat may be delayed.
   */
  #electAtLeaseEnd(world: FaultTarget): void {
    const { nodes, network, nowMs, time } = world;
    // If users can change the speed of the clock, the simulator cannot predict when a lease ends.
    if (time) return;
    const leader = leaderOf(nodes);
    const raft = leader?.replica?.raftState;
    const voters = raft?.configuration.voters ?? [];
    const others = nodes.filter((node) => node !== leader && voters.includes(node.id));
    if (!leader || !raft?.leadership) return;
    const { electionTimeoutMsMin, heartbeatIntervalMs } = raft.options;
    const { heartbeatDeadlineMs } = raft.leadership;
    network.heal();
    const isLate = this.#prng.chance(0.5);
    const answeredAtMs = nowMs + this.#prng.next() * electionTimeoutMsMin;
    for (const { index } of isLate ? others : []) network.clog(index, leader.index, answeredAtMs);
    const untilBeatMs = Math.max(leader.clock.worldMsUntil(heartbeatDeadlineMs, nowMs), 0);
    const cutAtMs = nowMs + untilBeatMs + heartbeatIntervalMs * this.#prng.next() * 0.5;
    this.#schedule(world, cutAtMs, () => {
      network.cutWhere((from) => from === leader.index);
      this.#electSoonest(world, others, majority(voters.length));
    });
    // The leader's incoming links are cut later than its outgoing ones, so that the replies to its last heartbeat still
    // arrive.
    const deafAtMs = cutAtMs + electionTimeoutMsMin / 4;
    if (!isLate)
      this.#schedule(world, deafAtMs, () => network.cutWhere((_, to) => to === leader.index));
    world.suspendFaults(cutAtMs + this.#settings.electionMsMax * 2);
  }

  /**
   * Lets a follower campaign at the first moment when it can win (4.2.3). That is when a majority,
   * including the candidate, has not heard from the leader for the minimum election timeout.
   */
  #electSoonest(world: FaultTarget, followers: readonly SimNode[], votes: number): void {
    const { nowMs } = world;
    const free = followers.flatMap((node) => {
      if (!node.replica) return [];
      const { leaderHeardAtMs, options } = node.replica.raftState;
      const freeAtMs = leaderHeardAtMs + options.electionTimeoutMsMin;
      return [{ node, atMs: nowMs + node.clock.worldMsUntil(freeAtMs, nowMs) }];
    });
    free.sort((a, b) => a.atMs - b.atMs);
    const candidate = free[votes - 1];
    if (!candidate) return;
    this.#schedule(world, Math.max(candidate.atMs, nowMs), () => world.campaign(candidate.node));
  }

  #disturbTime(kind: TimeFault, world: FaultTarget): void {
    if (!world.time) return;
    disturbTime(kind, world.time, this.#prng, (act) =>
      this.#schedule(world, world.nowMs + this.#prng.next() * this.#settings.electionMsMax, act),
    );
  }

  #schedule(world: FaultTarget, atMs: number, act: () => void): void {
    this.#delayedSteps.push({ atMs, act });
    world.scheduleDelayedStep(atMs);
  }

  /** Runs the scheduled fault steps that are due. */
  runDueSteps(world: FaultTarget): void {
    const due = this.#delayedSteps.filter(({ atMs }) => atMs <= world.nowMs);
    this.#delayedSteps = this.#delayedSteps.filter(({ atMs }) => atMs > world.nowMs);
    for (const { act } of due) act();
  }

  #cut(kind: FaultKind, { nodes, network }: FaultTarget, victim: number, other: number): void {
    const prng = this.#prng;
    if (kind === 'isolate') {
      network.cutWhere((from, to) => from === victim || to === victim);
    } else if (kind === 'oneWay') {
      const scope = prng.below(3);
      network.cutWhere((from, to) => {
        if (scope === 0) return from === victim;
        if (scope === 1) return to === victim;
        return from === victim && to === other;
      });
    } else {
      const side = nodes.map(() => prng.chance(0.5));
      const bridge = kind === 'bridge' ? victim : -1;
      network.cutWhere((from, to) => side[from] !== side[to] && from !== bridge && to !== bridge);
    }
  }

  /** Picks the leader more often than any other node. */
  #pickVictim(nodes: readonly SimNode[]): SimNode {
    const leader = this.#prng.chance(0.7) ? leaderOf(nodes) : null;
    return leader ?? this.#prng.pick(nodes);
  }
}

function heal({ network, nodes }: FaultTarget): void {
  network.heal();
  for (const node of nodes) node.diskSlowness = 1;
}
