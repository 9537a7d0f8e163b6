/**
 * The nodes of a simulation and the events between them. disturbed-cluster.ts adds clients, admin commands and faults,
 * and driver.ts makes one node handle its queued inputs.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import type { DurableState, Message, NodeId, SnapshotDrop } from '../../../src/core/raft/index.ts';
import {
  type Input,
  machineOn,
  Replica,
  type ReplicaOptions,
} from '../../../src/core/replica/index.ts';
import { VirtualCluster } from '../../../src/engines/world/virtual-cluster.ts';
import { nodeIdOf, noMembers } from '../../../src/engines/world/virtual-node.ts';
import { Checkers } from './checkers/checkers.ts';
import { Driver } from './driver.ts';
import { exponential, Network } from './network.ts';
import { SimNode } from './node.ts';
import { type NodeClock, PrivateClock } from './node-clock.ts';
import type { Operation } from './operation.ts';
import { type DiskSettings, firstMachine, type Settings, timerLateMsMax } from './settings.ts';
import { SharedTime } from './shared-time.ts';
import { sharesTime } from './time-faults.ts';
import type { Trace } from './trace.ts';
import { leaderOf } from './workload.ts';

export type CreateReplica = (
  options: ReplicaOptions,
  durable: DurableState,
  nowMs: number,
  machine: StateMachine,
) => Replica;

export const createRealReplica: CreateReplica = (options, durable, nowMs, machine) =>
  new Replica(options, durable, nowMs, machine);

export interface SimOptions {
  readonly trace: Trace | null;
  readonly createReplica: CreateReplica;
}

/** The kinds of events that the simulator adds to those of VirtualCluster. */
type SimEventKind =
  | 'resume'
  | 'clockChanged'
  | 'restart'
  | 'crash'
  | 'client'
  | 'echo'
  | 'operator'
  | 'fault'
  | 'trap';

export type SimQueue = Cluster['queue'];
/** An event of a simulation. */
type SimEvent = NonNullable<ReturnType<SimQueue['take']>>;

/** The probability that a peer of a crashed node notices the broken connection. */
const peerLostChance = 0.7;
const snapshotDropChance = 0.4;

/**
 * Runs nodes on faulty virtual disks, links and clocks, and checks the invariants after each step.
 */
export abstract class Cluster extends VirtualCluster<SimNode, SimEventKind> {
  readonly settings: Settings;
  readonly prng: Prng;
  readonly nodes: readonly SimNode[];
  readonly network: Network;
  readonly checkers: Checkers;
  readonly trace: Trace | null;
  /** The length of the run so far: the number of input batches that nodes have handled, plus the number of faults. */
  steps = 0;
  crashes = 0;
  wipes = 0;
  disk: DiskSettings;
  /**
   * The clock that all nodes share. Null when each node has a separate clock, as on separate
   * machines.
   */
  readonly time: SharedTime | null;
  /** True once all faults have ended. */
  protected isCalm = false;
  /**
   * The leader that will be isolated when its TimeoutNow reaches the transfer target. Null when no such fault is
   * planned.
   */
  protected leaderToCutOff: SimNode | null = null;
  readonly #byId: ReadonlyMap<NodeId, SimNode>;
  readonly #createReplica: CreateReplica;
  readonly #driver: Driver;

  constructor(settings: Settings, prng: Prng, { trace, createReplica }: SimOptions) {
    super();
    this.settings = settings;
    this.prng = prng;
    this.trace = trace;
    this.disk = settings.disk;
    this.#createReplica = createReplica;
    const { nodeCount, voterCount } = settings;
    const voters = Array.from({ length: voterCount }, (_, index) => nodeIdOf(index));
    const first = { voters, learners: [] };
    this.nodes = Array.from(
      { length: nodeCount },
      (_, index) => new SimNode(index, index < voterCount ? first : noMembers),
    );
    this.#byId = new Map(this.nodes.map((node) => [node.id, node]));
    this.network = new Network(settings.nodeCount, settings.network, prng);
    const { kinds } = settings.faults;
    this.time = sharesTime(kinds) ? new SharedTime(this, settings.network.delayMsMean) : null;
    this.checkers = new Checkers(this.nodes, first, settings, {
      jump: kinds.includes('clockJump'),
      driftMax: this.time ? 0 : settings.driver.clockDriftMax,
      timerLateMsMax: timerLateMsMax(settings),
      nowMs: () => this.time?.nowMs ?? this.nowMs,
    });
    this.#driver = new Driver(this);
    for (const node of this.nodes) this.start(node);
  }

  /** Called when a client has received its answer. */
  abstract answered(operation: Operation): void;

  /**
   * Returns the longest delay for a late duplicate of this message, or 0 if no duplicate is sent.
   */
  lateCopyMsMax({ type }: Message): number {
    const { kinds, electionMsMax } = this.settings.faults;
    if (this.isCalm) return 0;
    if (type === 'TimeoutNow') return kinds.includes('lateTimeoutNow') ? electionMsMax * 6 : 0;
    const isReply = type === 'ReadIndexReply' || type === 'AppendEntriesReply';
    return isReply && kinds.includes('lateReplies') ? electionMsMax * 3 : 0;
  }

  get drainsEffects(): boolean {
    return this.settings.driver.drainsEffects;
  }

  get workTakesTime(): boolean {
    return this.settings.driver.msPerByte > 0;
  }

  /** A hash of everything that has happened. Equal hashes mean that two runs were equal. */
  get hash(): number {
    return this.#driver.hash;
  }

  nodeOf(id: NodeId): SimNode | undefined {
    return this.#byId.get(id);
  }

  /**
   * Kills the node, either between two inputs or midway through sending its messages and writes. It restarts after
   * `deadMs`.
   */
  crash(node: SimNode, deadMs = this.#drawDeadMs()): void {
    if (node.replica === null) return;
    const isWritten = node.disk.writing !== null && this.prng.chance(0.5);
    this.trace?.add(this.nowMs, node.id, `crashes${isWritten ? ', its write completes' : ''}`);
    this.crashes += 1;
    if (isWritten) this.finishWrite(node);
    else node.disk.forget();
    node.die();
    this.checkers.afterCrash(node);
    if (deadMs < Number.POSITIVE_INFINITY) {
      this.queue.add(this.nowMs + deadMs, 'restart', node, node.incarnation);
    }
    for (const peer of this.nodes) {
      if (peer !== node && this.prng.chance(peerLostChance)) this.notifyPeerLost(peer, node);
    }
  }

  pause(node: SimNode, untilMs: number): void {
    if (node.replica === null) return;
    this.time?.countChange();
    this.queue.add(untilMs, 'resume', node, node.incarnation);
    node.pausedUntilMs = Math.max(node.pausedUntilMs, untilMs);
    this.keepBusy(node, untilMs);
  }

  /** Kills the node, which stays dead until `revive`. */
  stop(node: SimNode): void {
    this.crash(node, Number.POSITIVE_INFINITY);
  }

  revive(node: SimNode): void {
    if (node.replica === null) this.start(node);
  }

  /** Kills the node and lets it restart with an empty disk, as a new server. */
  wipe(node: SimNode): void {
    this.wipes += 1;
    this.crash(node);
    this.trace?.add(this.nowMs, node.id, 'loses its disk');
    node.wipe(this.queue.sequence);
  }

  jumpClock(node: SimNode, byMs: number): void {
    if (!(node.clock instanceof PrivateClock)) return;
    node.clock.jump(byMs);
    // No real time passes in a clock jump, so the deadlines by which the node must answer its open requests move with
    // the clock.
    for (const operation of node.openOperations)
      if (operation.dueAtMs !== null) operation.dueAtMs += byMs;
    if (node.replica) this.scheduleTick(node, node.replica);
  }

  notifyPeerLost(node: SimNode, peer: SimNode): void {
    const delayMs = exponential(this.prng, this.settings.network.delayMsMean);
    this.queue.add(this.nowMs + delayMs, 'peerLost', node, peer.index);
  }

  /** Fires the node's election timer, if `mayTimeOut` allows it. */
  campaign(node: SimNode): void {
    if (this.mayTimeOut(node)) this.deliver(node, { type: 'electionTimeout' });
  }

  /**
   * Returns whether the node's election timer may fire now. With a shared clock, a user can force
   * it at any time. Otherwise it never fires before the minimum election timeout, and leases rely
   * on that (6.4.1).
   */
  mayTimeOut(node: SimNode): boolean {
    const raft = node.replica?.raftState;
    if (!raft) return false;
    if (this.time) return true;
    return node.clock.at(this.nowMs) - raft.leaderHeardAtMs >= raft.options.electionTimeoutMsMin;
  }

  protected start(node: SimNode): void {
    node.clock = this.time?.begin(node) ?? this.#newPrivateClock(node);
    const { replica: limits, mixesPreVote } = this.settings;
    // The spread `...limits` is deliberately not the first property. If it were, V8 would give each options object a
    // different hidden class, which is slow.
    const options = {
      id: node.id,
      prngSeed: this.prng.below(Number.MAX_SAFE_INTEGER),
      ...limits,
      peersRunSameVersion: true,
      preVote: limits.preVote !== (mixesPreVote && node.index % 2 === 1),
    };
    this.trace?.add(this.nowMs, node.id, `starts with ${node.disk.lastIndex} entries`);
    const nowMs = node.clock.at(this.nowMs);
    const replica = this.#createReplica(
      options,
      node.disk.load(),
      nowMs,
      machineOn(node.disk, firstMachine(this.settings)),
    );
    if (node.clockMark)
      replica.resumeClock(node.clockMark, node.clock.msSince(node.clockMark, this.nowMs));
    node.replica = replica;
    this.checkers.afterStart(node, replica);
    this.scheduleTick(node, replica);
  }

  #newPrivateClock(node: SimNode): NodeClock {
    const { clockDriftMax, driftsMost } = this.settings.driver;
    const share = this.prng.next() * 2 - 1;
    const rate = 1 + (driftsMost ? Math.sign(share) : share) * clockDriftMax;
    const startMs = this.prng.next() * 1000;
    node.dateErrorMs ??= startMs;
    return new PrivateClock(this.nowMs, startMs, rate, node.dateErrorMs);
  }

  /** Ends all faults of the node, and restarts it if it is dead. */
  protected repair(node: SimNode): void {
    node.effectsUntilCrash = -1;
    node.diskSlowness = 1;
    node.writeDelayMs = 0;
    node.crashesAtInstall = false;
    if (node.disk.writing) this.queue.add(this.nowMs, 'written', node, node.disk.writeNumber);
    if (node.replica === null) {
      this.start(node);
    } else {
      node.busyUntilMs = this.nowMs;
      this.queue.add(this.nowMs, 'wake', node, node.incarnation);
    }
  }

  protected override takeTurn(node: SimNode, replica: Replica): void {
    this.steps += 1;
    this.#driver.takeTurn(node, replica);
    this.checkers.afterStep(this.nodes, this.nowMs);
  }

  protected override busyMsAfter({ turnBytes, longTurnMs }: SimNode): number {
    return this.#drawBusyMs() + turnBytes * this.settings.driver.msPerByte + longTurnMs;
  }

  /** Returns a random time for which a node stays busy with other work after it has handled a batch of inputs. */
  #drawBusyMs(): number {
    const { busyChance, busyMsMax } = this.settings.driver;
    const isBusy = !this.isCalm && busyChance > 0 && this.prng.chance(busyChance);
    return isBusy ? this.prng.next() * busyMsMax : 0;
  }

  /** Returns a random time for which a crashed node stays dead. It is often 0. */
  #drawDeadMs(): number {
    return this.prng.chance(0.3) ? 0 : this.prng.next() * this.settings.faults.lastsMsMax;
  }

  protected override finishWrite(node: SimNode): void {
    node.snapshotDrop = this.#maybeDropSnapshot(node);
    if (node.disk.writing) this.checkers.beforeWritten(node, node.disk.writing);
    super.finishWrite(node);
  }

  /**
   * Sometimes makes a slow disk skip the node's own snapshot and write only the log entries. Returns the reason to
   * report to the node, or null if nothing was skipped.
   */
  #maybeDropSnapshot({ disk, diskSlowness }: SimNode): SnapshotDrop | null {
    if (diskSlowness === 1 || !disk.writing?.snapshot?.isOptional) return null;
    if (!this.prng.chance(snapshotDropChance)) return null;
    disk.writing = { ...disk.writing, snapshot: null };
    return this.prng.chance(0.5) ? 'failed' : 'busy';
  }

  override deliver(node: SimNode, input: Input): void {
    const { snapshotDrop } = node;
    super.deliver(node, input.type === 'persisted' ? { type: 'persisted', snapshotDrop } : input);
  }

  protected override receive({ detail: from, message, sequence }: SimEvent, node: SimNode): void {
    if (!this.network.arrive(from, node.index) || message === null) return;
    const isOfOldServer =
      sequence <= Math.max(node.wipedAtSequence, this.nodes[from]?.wipedAtSequence ?? 0);
    if (isOfOldServer) return;
    if (message.type === 'TimeoutNow' && this.#isLate(message)) this.#cutOffTheLeader();
    if (message.type === 'TimeoutNow' && from === this.leaderToCutOff?.index)
      this.#cutOffLeader(from);
    if (!this.time?.maybeHold(node, message)) this.deliver(node, { type: 'message', message });
  }

  /** Returns whether a message is from an older term than the current leader's. */
  #isLate({ term }: Message): boolean {
    return term < (leaderOf(this.nodes)?.replica?.raftState.currentTerm ?? 0);
  }

  /**
   * Isolates the leader, so that it does not learn of an election that a late TimeoutNow may start.
   */
  #cutOffTheLeader(): void {
    const leader = leaderOf(this.nodes);
    if (leader && this.settings.faults.kinds.includes('lateTimeoutNow'))
      this.#cutOffLeader(leader.index);
  }

  #cutOffLeader(leader: number): void {
    this.leaderToCutOff = null;
    if (!this.isCalm) this.network.cutWhere((from, to) => from === leader || to === leader);
  }

  protected override continueIncarnation(event: SimEvent, node: SimNode): void {
    const { kind } = event;
    if (kind === 'restart') this.revive(node);
    else if (kind === 'crash') this.#crashNow(node);
    else if (kind === 'clockChanged') this.#noticeClock(node);
    else if (kind === 'resume') this.time?.countChange();
    else super.continueIncarnation(event, node);
  }

  /**
   * Notifies a node that the speed of the shared clock has changed, as soon as the node is not
   * busy.
   */
  #noticeClock(node: SimNode): void {
    if (this.nowMs < node.busyUntilMs) {
      this.queue.add(node.busyUntilMs, 'clockChanged', node, node.incarnation);
      return;
    }
    if (this.time?.isStopped) return;
    this.time?.release(node);
    node.tickAtMs = Number.POSITIVE_INFINITY;
    if (node.replica) this.scheduleTick(node, node.replica);
  }

  #crashNow(node: SimNode): void {
    if (!this.isCalm) this.crash(node);
  }

  protected override tick(node: SimNode, replica: Replica): void {
    if (!this.time?.isStopped) super.tick(node, replica);
  }

  /**
   * Schedules the node's next timer tick for shortly after its next deadline. Ticking at regular intervals would waste
   * simulation steps on ticks with nothing to do.
   */
  protected override scheduleTick(node: SimNode, replica: Replica): void {
    const { tickMsMax } = this.settings.driver;
    const waits = node.openOperations.size > 0 || node.openAdminRequests.size > 0;
    const dueMs = this.time ? replica.nextDeadlineMs : deadlineMs(replica);
    const untilDueMs = Math.max(node.clock.worldMsUntil(dueMs, this.nowMs), 0);
    const waitMs = waits && !this.time ? Math.min(untilDueMs, tickMsMax) : untilDueMs;
    if (this.nowMs + waitMs + tickMsMax >= node.tickAtMs) return;
    node.tickAtMs = this.nowMs + waitMs + this.prng.next() * tickMsMax;
    this.queue.add(node.tickAtMs, 'tick', node, node.incarnation);
  }
}

/** Returns when the next tick of Raft is due, by the node's clock. */
function deadlineMs({ raftState: raft }: Replica): number {
  return raft.leadership?.heartbeatDeadlineMs ?? raft.electionDeadlineMs;
}
