/**
 * Runs a student's nodes as a live cluster for the terminal UI, the web page and the control socket. A single loop
 * alternates between user actions and the next due message, timer or request, which live-run.ts chooses.
 */

import { randomInt } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { assertPresent, badOption, LetoError, type Reply } from '../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterEvent,
  type ClusterPlan,
  type ClusterView,
  type HostedCluster,
  type Intent,
  type Question,
  resolveNode,
  type Status,
  type Telemetry,
  toStatus,
} from '../../../core/control/index.ts';
import type { LabTask, RequestStep } from '../../harness/index.ts';
import { LabPort, labHost } from './lab-port.ts';
import { LiveBoard } from './live-board.ts';
import { LiveEngine } from './live-engine.ts';
import { liveLimits } from './live-limits.ts';
import { LiveNode } from './live-node.ts';
import { LiveRun } from './live-run.ts';
import { PacedClock } from './paced-clock.ts';

type LivePlan = Pick<ClusterPlan, 'name' | 'ids' | 'port' | 'speed'> & { readonly proxy?: boolean };

/** How often the UIs get timer updates while the cluster is idle, in real time. */
const refreshMs = 100;

export class LiveLab implements HostedCluster {
  readonly isTemporary = true;
  /** An empty folder. Every running cluster must register a data folder, but students' nodes keep data in memory. */
  readonly dataDir: string;
  readonly #plan: LivePlan;
  readonly #news = new EventEmitter<{ change: [Telemetry]; lines: [string, readonly string[]] }>();
  readonly #board: LiveBoard;
  readonly #run: LiveRun;
  readonly #engine: LiveEngine;
  readonly #clock = new PacedClock();
  readonly #nodes = new Map<string, LiveNode>();
  readonly #intents: (() => Promise<void>)[] = [];
  #wake = () => {};
  #isClosed = false;

  constructor(command: readonly string[], plan: LivePlan, dataDir: string) {
    this.dataDir = dataDir;
    this.#plan = plan;
    this.#news.setMaxListeners(0);
    this.#board = new LiveBoard({
      cluster: plan.name,
      dateMs: Date.now,
      onChange: (change) => this.#news.emit('change', change),
      onLines: (node, lines) => this.#news.emit('lines', node, lines),
    });
    this.#run = new LiveRun(this.#board, plan.ids.length, randomInt(2 ** 32), plan.proxy);
    this.#engine = new LiveEngine(this.#board, this.#run);
    for (const [at, id] of plan.ids.entries()) {
      const port = new LabPort(id, plan.port && plan.port + at, (asked) => this.#request(asked));
      this.#nodes.set(id, new LiveNode(command, port));
    }
  }

  /** Describes the first violation of each Raft guarantee by the student's nodes, oldest first. */
  get harms(): readonly string[] {
    return this.#run.harms;
  }

  /**
   * Opens the ports and starts the programs. Returns the error of a node that failed to start, or null.
   * @throws {LetoError} LETO_PORT_TAKEN; LETO_CLUSTER_GONE if the lab is closed meanwhile
   */
  async start(): Promise<{ readonly text: string; readonly stderr: string } | null> {
    const ports: number[] = [];
    for (const { port } of this.#nodes.values()) ports.push(await port.open());
    const turns = await this.#carryOut(this.#run.start());
    for (const [at, id] of this.#plan.ids.entries()) {
      const change = { host: labHost, respPort: ports[at] ?? null };
      this.#board.publish({ type: 'node', id, change });
    }
    this.#board.publish({ type: 'speed', speed: this.#plan.speed });
    return turns.find(({ fault }) => fault)?.fault ?? null;
  }

  /** Runs the main loop. Resolves after `close`. */
  async keepRunning(): Promise<void> {
    this.#restartClock();
    try {
      while (!this.#isClosed) {
        await this.#intents.shift()?.();
        const untilMs = this.#clock.read(performance.now(), this.#run.dueAtMs);
        await this.#carryOut(this.#run.advance(untilMs));
        await this.#rest();
      }
    } catch (error) {
      if (!this.#isClosed) throw error;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#wake();
    const refused = this.#intents.splice(0).map((carryOut) => carryOut());
    await Promise.all([...refused, ...[...this.#nodes.values()].map((node) => node.end())]);
  }

  view(): ClusterView {
    return this.#board.view;
  }

  status(): Status {
    return toStatus(this.view(), this.nowMs());
  }

  nowMs(): number {
    return Date.now();
  }

  async dispatch(intent: Intent): Promise<readonly string[]> {
    this.#checkOpen();
    if (this.#intents.length >= liveLimits.intentsMax) {
      throw new LetoError('LETO_NODE_STATE', 'a node is slow to answer; wait, and try again');
    }
    return new Promise((resolve, reject) => {
      this.#intents.push(() => this.#act(intent).then(resolve, reject));
      this.#wake();
    });
  }

  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.#board.watcher.answer(question);
  }

  async waitForReady(): Promise<void> {
    throw badOption('a node of the lab does not say when it is ready; wait for a leader');
  }

  watch(listener: (change: Telemetry) => void): () => void {
    this.#news.on('change', listener);
    return () => this.#news.off('change', listener);
  }

  onEvent(listener: (event: ClusterEvent) => void): () => void {
    return this.watch((change) => change.type === 'event' && listener(change.event));
  }

  onLines(node: string, listener: (lines: readonly string[]) => void): () => void {
    const id = resolveNode(this.view(), node);
    const forward = (from: string, lines: readonly string[]) => from === id && listener(lines);
    this.#news.on('lines', forward);
    return () => this.#news.off('lines', forward);
  }

  #request(asked: RequestStep): Promise<Reply> {
    return new Promise((resolve) => {
      this.#run.request(asked, resolve);
      this.#wake();
    });
  }

  /**
   * Runs a user action, then realigns simulated time with real time. The action may have changed the clock or its
   * speed, and real time spent starting a node's process must not count as simulated time.
   */
  async #act(intent: Intent): Promise<readonly string[]> {
    try {
      return await this.#carryOut(this.#engine.act(intent));
    } finally {
      this.#run.refresh();
      this.#restartClock();
    }
  }

  #restartClock(): void {
    this.#clock.set(this.#run.moment.nowMs, this.view().speed, performance.now());
  }

  async #carryOut<Result>(task: LabTask<Result>): Promise<Result> {
    this.#checkOpen();
    let next = task.next();
    while (!next.done) {
      const node = assertPresent(this.#nodes.get(next.value.dest), 'an input is for a node');
      const answer = await node.answer(next.value);
      this.#checkOpen();
      next = task.next(answer);
    }
    for (const { id, isRunning } of this.#run.moment.nodes) {
      if (!isRunning) void this.#nodes.get(id)?.end();
    }
    return next.value;
  }

  /** Sleeps until the next event is due, or until a user action or a client request arrives. */
  async #rest(): Promise<void> {
    const waitMs = this.#clock.waitMs(this.#run.dueAtMs, performance.now());
    if (waitMs === 0 || this.#intents.length > 0 || this.#isClosed) return;
    const isStopped = this.view().speed === 0;
    if (isStopped || waitMs > refreshMs / 2) this.#run.refresh();
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
      if (!isStopped) timer = setTimeout(resolve, Math.ceil(Math.min(waitMs, refreshMs)));
    });
    clearTimeout(timer);
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new LetoError('LETO_CLUSTER_GONE', 'the nodes have been stopped');
  }
}
