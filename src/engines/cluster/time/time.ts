/**
 * Controls a cluster's virtual clock: sets its speed and, while it is stopped, delivers messages and fires timers one
 * by one. Client and socket timeouts stay in real time. The clock itself is core/control/shared/cluster-clock.ts.
 */

import { isDeepStrictEqual } from 'node:util';
import { unreachable } from '../../../core/base/index.ts';
import {
  AlignmentTrigger,
  ClusterClock,
  checkTimeStopped,
  type HeldIntent,
  heldName,
  heldShownMax,
  type NodeId,
  nodeId,
  noTimeoutError,
  notHeldError,
  nothingHeldError,
  publishSpeed,
  type TimeIntent,
  timerError,
} from '../../../core/control/index.ts';
import { onSuspension } from '../../../node/platform/index.ts';
import type { NodeHandle } from '../threads/node-handle.ts';
import type { Board } from '../watch/board.ts';
import { splitVote } from './alignment.ts';
import {
  heldStepsIn,
  type StepReportById,
  type StepRequests,
  toHeldEvent,
} from './step-requests.ts';
import { Stepper } from './stepper.ts';

export class ClusterTime {
  readonly #board: Board;
  readonly #nodes: ReadonlyMap<NodeId, NodeHandle>;
  readonly #stepRequests: StepRequests;
  readonly #stepper: Stepper;
  /** Holds the split vote that the user scheduled (with `align`) for the next time the leader is lost. */
  readonly trigger: AlignmentTrigger;
  /** The nodes' virtual clock. It stops briefly while a split vote is forced, but the UIs do not show that. */
  readonly clock: ClusterClock;
  #lastChange: Promise<unknown> = Promise.resolve();
  #changesInProgress = 0;
  /** An update of the displayed messages and timers that has not started yet. Concurrent `refresh` calls share it. */
  #nextRefresh: Promise<void> | null = null;

  constructor(board: Board, nodes: ReadonlyMap<NodeId, NodeHandle>, stepRequests: StepRequests) {
    this.#board = board;
    this.#nodes = nodes;
    this.#stepRequests = stepRequests;
    this.clock = ClusterClock.create(board.view.speed, realNowMs);
    this.#stepper = new Stepper(stepRequests, this.clock);
    this.trigger = new AlignmentTrigger(board);
    board.onChange(() => {
      if (this.trigger.takeLeaderLoss()) void this.#enqueue(() => this.#expireTimers());
    });
  }

  /**
   * Executes an action that controls time, such as `speed` or `step`, after those already queued.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_NODE_STATE
   */
  async change(intent: TimeIntent): Promise<void> {
    await this.#enqueue(() => this.#carryOut(intent));
  }

  async #carryOut(intent: TimeIntent): Promise<void> {
    switch (intent.type) {
      case 'speed':
        return this.#setSpeed(intent.factor);
      case 'step':
        return this.#step(intent.count);
      case 'align':
        return this.#align();
      case 'timeout':
        return this.#expireTimer(nodeId(intent.target));
      case 'run':
      case 'lose':
      case 'delay':
        return this.#actOnHeld(intent);
      default:
        return unreachable(intent);
    }
  }

  /** Moves the stopped virtual clock forward by up to `ms`, without delivering a message or firing a timer. */
  pass(ms: number): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#board.view.speed !== 0) return;
      const reports = await this.#stepRequests.reportAll();
      const [next] = heldStepsIn(reports);
      if (next?.type === 'timer')
        this.clock.advanceTo(Math.min(this.clock.nowMs + ms, next.atMs - 1));
      this.#show(reports);
    });
  }

  /**
   * Updates the displayed list of pending messages and timers, if the cluster's clock is stopped. Does not wait for the
   * update if it is queued behind a user action such as `step`, which may be slow.
   */
  async refresh(): Promise<void> {
    if (this.#board.view.speed !== 0) return;
    this.#nextRefresh ??= this.#serialize(async () => {
      this.#nextRefresh = null;
      this.#show(await this.#stepRequests.reportAll());
    });
    if (this.#changesInProgress === 0) await this.#nextRefresh;
  }

  /**
   * Runs `act`, which may kill or pause the leader. If a split vote is scheduled, time is stopped until all election
   * timers have been expired, so that no follower starts an election before the others.
   */
  async maybeStopTimeDuring<T>(act: () => Promise<T>): Promise<T> {
    if (!this.trigger.isArmed) return act();
    this.#runNodesAt(0);
    try {
      return await act();
    } finally {
      await this.#enqueue(async () => this.#runNodesAt(this.#board.view.speed));
    }
  }

  /** Makes Ctrl-Z a hang, so that the nodes do not wake to expired timers. Returns a function that ends this. */
  hangWhileSuspended(): () => void {
    // A hang that `pause all` began must outlast the suspension.
    let isOwnHang = false;
    return onSuspension({
      leave: () => {
        isOwnHang ||= !this.clock.isHung;
        this.clock.setHung(true);
      },
      resume: () => {
        if (isOwnHang) this.clock.setHung(false);
        isOwnHang = false;
      },
    });
  }

  async #enqueue(change: () => Promise<void>): Promise<void> {
    this.#changesInProgress += 1;
    try {
      await this.#serialize(change);
    } finally {
      this.#changesInProgress -= 1;
    }
  }

  /** Runs `act` after all previously queued operations have finished. */
  #serialize(act: () => Promise<void>): Promise<void> {
    const done = this.#lastChange.then(act);
    this.#lastChange = done.catch(() => {});
    return done;
  }

  async #setSpeed(speed: number): Promise<void> {
    this.#runNodesAt(speed);
    publishSpeed(this.#board, speed);
    this.#show(await this.#stepRequests.reportAll());
  }

  #runNodesAt(speed: number): void {
    this.clock.setSpeed(speed);
    for (const node of this.#nodes.values()) node.post({ type: 'clockChanged' });
  }

  #show(reports: StepReportById): void {
    const { speed, held: before } = this.#board.view;
    const steps = speed === 0 ? heldStepsIn(reports).slice(0, heldShownMax) : [];
    const { nowMs } = this.clock;
    const held = steps.map((step) => toHeldEvent(step, nowMs));
    if (!isDeepStrictEqual(held, before)) this.#board.publish({ type: 'held', held });
  }

  async #step(count: number): Promise<void> {
    checkTimeStopped(this.#board.view);
    let reports = await this.#stepRequests.reportAll();
    for (let taken = 0; taken < count; taken += 1) {
      const [next] = heldStepsIn(reports);
      if (!next) throw nothingHeldError();
      reports = await this.#stepper.execute(next, reports);
      this.#show(reports);
    }
  }

  async #actOnHeld({ type, event }: HeldIntent): Promise<void> {
    checkTimeStopped(this.#board.view);
    const reports = await this.#stepRequests.reportAll();
    const { nowMs } = this.clock;
    const step = heldStepsIn(reports).find((one) => heldName(toHeldEvent(one, nowMs)) === event);
    if (!step) throw notHeldError(event);
    if (type === 'run') {
      this.#show(await this.#stepper.execute(step, reports));
      return;
    }
    if (step.type === 'timer') throw timerError(type);
    this.#show(await this.#stepper.force([step.node], { type, number: step.number }, reports));
  }

  async #expireTimer(id: NodeId): Promise<void> {
    const isLeader = this.#board.node(id)?.report?.role === 'leader';
    const report = isLeader
      ? null
      : await this.#stepRequests.force(id, { type: 'electionTimeout' });
    if (report) return;
    throw noTimeoutError(id, isLeader);
  }

  async #align(): Promise<void> {
    this.#board.record(null, { type: 'timersAligned' });
    this.trigger.arm();
    if (!this.trigger.isArmed) await this.#expireTimers();
  }

  /** Expires all followers' election timers, with time stopped so that no node gets ahead of the others. */
  async #expireTimers(): Promise<void> {
    const { speed } = this.#board.view;
    this.#runNodesAt(0);
    this.#show(await splitVote(this.#board, this.#stepRequests, this.#stepper, speed === 0));
    this.#runNodesAt(speed);
  }
}

/** Returns the time of the system's monotonic clock, in ms, which all threads share. */
function realNowMs(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1000 + nanoseconds / 1_000_000;
}
