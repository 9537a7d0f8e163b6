/** Runs Raft nodes on a simulated network and disks, with no faults but injected ones. world.ts is the public API. */

import { type ErrorData, toErrorData } from '../../core/base/index.ts';
import { type DiskFault, diskErrorTexts, diskFailedError } from '../../core/control/index.ts';
import { StateMachine } from '../../core/kv/index.ts';
import type { Message, NodeId, Persist, ReadMode } from '../../core/raft/index.ts';
import {
  type Effects,
  type Input,
  machineOn,
  type Replica,
  type ReplicaOptions,
} from '../../core/replica/index.ts';
import type { Behaviour } from './behaviours.ts';
import type { Scheduled } from './event-queue.ts';
import { type LinkMessage, Links } from './links.ts';
import { incarnationSeed } from './seeds.ts';
import { VirtualCluster } from './virtual-cluster.ts';
import type { Work } from './work.ts';
import type { WorldNode } from './world-node.ts';
import type { OpenRequest } from './world-request.ts';

interface ClusterSettings {
  readonly behaviour: Behaviour;
  readonly seed: number;
  readonly latencyMs: readonly [min: number, max: number];
  /** The default consistency of client reads. */
  readonly reads: ReadMode;
  readonly options: Omit<ReplicaOptions, 'id' | 'prngSeed'>;
}

/** Callbacks for node activity. A turn is one pass in which a node handles its inputs and produces effects. */
interface ClusterListener {
  /** Called before the node's effects (messages, replies, disk writes) are carried out. */
  turnTaken(node: WorldNode, effects: Effects): void;
  /** Called after a node has handled a batch of inputs and sent the resulting messages. */
  turnEnded(effects: Effects): void;
  /** Called when the replica throws or its disk fails. */
  crashed(node: WorldNode, error: ErrorData): void;
}

/** How long a disk takes for a write, or for reading a chunk of a snapshot. */
const diskMs = { min: 0.5, max: 1.5 } as const;

/** If a node's next deadline has already passed, its timers are scheduled to run after this delay. */
const overdueMs = 1;

/**
 * While a simulation is stopped, `pass` still advances its clock so that disk writes complete. It advances by at least
 * this much at a time, and stops this long before the next message or timer is due.
 */
const instantMs = 0.001;

type WorldEvent = Scheduled<WorldNode, string>;

type BrokenDisk = DiskFault & { readonly type: 'full' | 'failing' };

function isBroken(fault: DiskFault): fault is BrokenDisk {
  return fault.type === 'full' || fault.type === 'failing';
}

/** Runs the nodes of a simulated cluster on their links and disks. All times are simulated milliseconds. */
export class WorldCluster extends VirtualCluster<WorldNode> {
  readonly nodes = new Map<NodeId, WorldNode>();
  readonly links: Links;
  readonly settings: ClusterSettings;
  readonly #listener: ClusterListener;

  constructor(settings: ClusterSettings, listener: ClusterListener) {
    super();
    this.settings = settings;
    this.links = new Links(settings.seed, settings.latencyMs, settings.behaviour.endsDelays);
    this.reportsDiskWaits = settings.behaviour.reportsDiskWaits;
    this.#listener = listener;
  }

  /** The nodes that are neither dead nor paused. */
  get running(): readonly WorldNode[] {
    return [...this.nodes.values()].filter(({ state }) => state === 'running');
  }

  /** The running leader. If a deposed leader has not stepped down yet, the one with the highest term is chosen. */
  get leader(): WorldNode | null {
    const termOf = ({ replica }: WorldNode) => replica?.raftState.currentTerm ?? 0;
    const leaders = this.running.filter(({ replica }) => replica?.raftState.leadership);
    return leaders.reduce<WorldNode | null>(
      (best, node) => (best && termOf(best) >= termOf(node) ? best : node),
      null,
    );
  }

  /** Queues an input for the node. Unlike `deliver`, it may be called while the node is handling another input. */
  submit(node: WorldNode, input: Input): void {
    if (node.replica !== null && node.offer(input)) {
      this.queue.add(this.nowMs, 'wake', node, node.incarnation);
    }
  }

  /** Starts a new replica on the node, from the state on its disk. */
  begin(node: WorldNode): Replica {
    const { behaviour, seed, options } = this.settings;
    // A leader that stops may begin one more write in the turn that ends its handover.
    if (node.disk.writing) node.disk.finish();
    const own = { ...options, id: node.id, prngSeed: incarnationSeed(seed, node) };
    const replica = new behaviour.replicaClass(
      own,
      node.disk.load(),
      this.nowMs,
      machineOn(node.disk, new StateMachine(undefined, undefined, undefined, behaviour.ruleSets)),
    );
    const { clockMark } = node;
    if (clockMark && behaviour.countsDowntime)
      replica.resumeClock(clockMark, this.nowMs - clockMark.nowMs);
    node.replica = replica;
    this.scheduleTick(node, replica);
    return replica;
  }

  /** Kills a node: its open requests fail, and its peers are notified of the lost connection. */
  end(node: WorldNode): void {
    for (const request of node.openRequests) request.lose(this.nowMs);
    node.openRequests.clear();
    node.die();
    for (const peer of this.nodes.values()) {
      if (peer !== node) this.queue.add(this.nowMs, 'peerLost', peer, node.index);
    }
  }

  /** Keeps the node from handling anything until `resume`. */
  pause(node: WorldNode): void {
    node.isPaused = true;
    node.busyUntilMs = Number.POSITIVE_INFINITY;
  }

  resume(node: WorldNode): void {
    node.isPaused = false;
    node.busyUntilMs = this.nowMs;
    this.deliver(node, { type: 'tick' });
  }

  /** Replaces a disk's fault. As on a real node, what a slow disk was holding goes on at once, under the new fault. */
  setDiskFault(node: WorldNode, fault: DiskFault): void {
    const wasSlow = node.diskFault.type === 'slow';
    node.diskFault = fault;
    if (!wasSlow || !this.settings.behaviour.endsDelays) return;
    if (node.disk.writing && isBroken(fault)) {
      node.disk.forget();
      this.#failDisk(node, fault);
    }
    this.queue.bringForward(
      this.nowMs + diskMs.min,
      (event) => event.node === node && (event.kind === 'written' || event.kind === 'chunk'),
    );
  }

  /** Runs all events that are due by `untilMs`, and advances the clock to that time. */
  runUntil(untilMs: number): void {
    while (this.queue.nextAtMs <= untilMs) this.#runNext();
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Runs all events that are due by `untilMs`, and yields the simulated time after each. */
  *runningUntil(untilMs: number): Work<void, number> {
    while (this.queue.nextAtMs <= untilMs) {
      this.#runNext();
      yield this.nowMs;
    }
    this.runUntil(untilMs);
  }

  /** Runs the simulation through `count` message arrivals or timer expiries. Yields the time after every event. */
  *stepping(count: number): Work<void, number> {
    for (let taken = 0; taken < count && this.queue.size > 0;) {
      if (this.#runNext()) taken += 1;
      yield this.nowMs;
    }
  }

  /** Lets disk writes complete by advancing the clock up to `ms`. Stops before any message or timer is due. */
  pass(ms: number): void {
    const endMs = this.nowMs + ms;
    const limitMs = () => Math.min(endMs, this.#nextHeldAtMs() - instantMs);
    while (this.nowMs + instantMs <= limitMs()) {
      this.runUntil(Math.min(limitMs(), Math.max(this.queue.nextAtMs, this.nowMs + instantMs)));
    }
  }

  /** The messages in flight that will reach a running node. */
  get arriving(): readonly LinkMessage[] {
    return [...this.links.flights].filter(
      ({ isLost, message }) => !isLost && this.nodes.get(message.to)?.state === 'running',
    );
  }

  #nextHeldAtMs(): number {
    return Math.min(
      ...this.arriving.map(({ dueAtMs }) => dueAtMs),
      ...this.running.map((node) => this.timerAtMs(node)),
    );
  }

  /** Delivers a message in flight now. */
  run(flight: LinkMessage): void {
    flight.dueAtMs = this.nowMs;
    this.#arrive(flight.number);
  }

  /** Postpones a message until all others in flight have arrived. */
  delay(flight: LinkMessage): void {
    this.links.delay(flight);
    const to = this.nodes.get(flight.message.to);
    if (to) this.queue.add(flight.dueAtMs, 'message', to, flight.number);
  }

  /** When the next timer of the node expires. Infinity while it does not run. */
  timerAtMs({ state, replica }: WorldNode): number {
    return state === 'running' && replica ? replica.nextDeadlineMs : Number.POSITIVE_INFINITY;
  }

  /** Advances the clock to the node's next timer, and fires it ahead of any other due event. */
  runTimer(node: WorldNode): void {
    this.nowMs = Math.max(this.nowMs, this.timerAtMs(node));
    this.deliver(node, { type: 'tick' });
  }

  protected override takeTurn(node: WorldNode, replica: Replica): void {
    const effects = this.#effectsOf(node, replica);
    if (!effects) return;
    node.hasMore = effects.hasMore;
    this.#listener.turnTaken(node, effects);
    for (const message of effects.messages) this.#send(node, message);
    for (const request of effects.chunkRequests) this.read(node, request, this.#drawDiskMs(node));
    for (const { request } of effects.answers) node.openRequests.delete(request as OpenRequest);
    this.#listener.turnEnded(effects);
    if (effects.persist) this.#persist(node, effects.persist);
  }

  /**
   * Feeds the node its inputs and returns the effects, or null if the replica threw. That can happen after a disk has
   * lost synced writes: the log may then contradict committed entries, and Raft refuses to continue.
   */
  #effectsOf(node: WorldNode, replica: Replica): Effects | null {
    try {
      replica.handle({ type: 'clock', nowMs: this.nowMs });
      // Handle messages before timers, so that heartbeats queued during a pause reset the expired election timer.
      for (const input of node.takeInbox()) if (input.type !== 'tick') replica.handle(input);
      if (replica.nextDeadlineMs <= this.nowMs) replica.handle({ type: 'tick' });
      return replica.takeEffects();
    } catch (error) {
      this.#listener.crashed(node, toErrorData(error));
      return null;
    }
  }

  /** Fires a node's timers if due, or else schedules another check. A paused node is checked when it resumes. */
  protected override tick(node: WorldNode, replica: Replica): void {
    if (node.isPaused) return;
    if (replica.nextDeadlineMs <= this.nowMs) super.tick(node, replica);
    else this.scheduleTick(node, replica);
  }

  /** Schedules a check of the node's timers, unless an earlier one is pending: each check schedules the next. */
  protected override scheduleTick(node: WorldNode, { nextDeadlineMs }: Replica): void {
    const atMs = nextDeadlineMs > this.nowMs ? nextDeadlineMs : this.nowMs + overdueMs;
    if (atMs >= node.tickAtMs || atMs === Number.POSITIVE_INFINITY) return;
    node.tickAtMs = atMs;
    this.queue.add(atMs, 'tick', node, node.incarnation);
  }

  protected override busyMsAfter(): number {
    return 0;
  }

  protected override receive({ detail: number }: WorldEvent): void {
    this.#arrive(number);
  }

  #arrive(number: number): void {
    const flight = this.links.arrive(number, this.nowMs);
    const to = flight && this.nodes.get(flight.message.to);
    if (to && !flight.isLost) this.deliver(to, { type: 'message', message: flight.message });
  }

  #send(node: WorldNode, message: Message): void {
    const to = this.nodes.get(message.to);
    if (!to) return;
    const flight = this.links.send(message, node, to, this.nowMs);
    node.telemetry?.sent.add(message, flight.isLost);
    this.queue.add(flight.dueAtMs, 'message', to, flight.number);
  }

  #persist(node: WorldNode, persist: Persist): void {
    const { diskFault: fault } = node;
    if (isBroken(fault)) {
      this.#failDisk(node, fault);
      return;
    }
    const ms = this.#drawDiskMs(node);
    node.telemetry?.syncTimes.add(ms);
    this.write(node, persist, ms);
  }

  #failDisk(node: WorldNode, { type }: BrokenDisk): void {
    const error = diskFailedError(`the disk of ${node.id}`, diskErrorTexts[type]);
    this.#listener.crashed(node, toErrorData(error));
  }

  #drawDiskMs({ diskFault, diskPrng }: WorldNode): number {
    const extraMs = diskFault.type === 'slow' ? diskFault.delayMs : 0;
    return extraMs + diskMs.min + diskPrng.next() * (diskMs.max - diskMs.min);
  }

  /** Runs the next event. Returns true when a message has arrived or a timer has expired. */
  #runNext(): boolean {
    const event = this.queue.take();
    if (!event?.node) return false;
    this.nowMs = Math.max(this.nowMs, event.atMs);
    const { kind, node, detail } = event;
    const isTimer = kind === 'tick' && this.timerAtMs(node) <= this.nowMs;
    const isArrival = kind === 'message' && this.links.find(detail)?.isLost === false;
    this.dispatch(event, node);
    return isTimer || isArrival;
  }
}
