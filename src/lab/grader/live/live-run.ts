/**
 * Runs a cluster of a student's Raft nodes with faulty links, pauses and Redis clients, checking safety at each step.
 * Has no I/O and no clock: live-lab.ts supplies the time and the answers of the nodes' programs.
 */

import { type Reply, withVisibleControls } from '../../../core/base/index.ts';
import type { FaultyLink } from '../../../core/control/index.ts';
import {
  guarantees,
  heldEventsOf,
  intercepted,
  type LabAnswer,
  LabCluster,
  type LabInput,
  type LabMoment,
  type LabTask,
  type LabTurn,
  nameOfMessage,
  nextDueStep,
  type PlainStep,
  type ProgramFault,
  type RequestStep,
  SafetyJudge,
  type StepEffect,
  type WaitingMessage,
} from '../../harness/index.ts';
import type { LiveBoard } from './live-board.ts';
import { liveLimits } from './live-limits.ts';
import { LiveLinks } from './live-links.ts';
import { LiveRequests, type Routes } from './live-requests.ts';

interface StepOptions {
  /** Called once a node has handled a client request, so the caller can note the client id and match the reply. */
  readonly onSent?: (turn: LabTurn) => void;
  /** The state that the UIs show for a node after a kill. It is `stopped` if the kill implements a user's `stop`. */
  readonly end?: 'killed' | 'stopped';
}

export class LiveRun implements Routes {
  readonly proxies: boolean;
  readonly #board: LiveBoard;
  readonly #cluster: LabCluster;
  readonly #links: LiveLinks;
  readonly #requests = new LiveRequests((client) => this.#board.watcher.clientGaveUp(client));
  readonly #judge = new SafetyJudge();
  readonly #harms = new Map<string, string>();

  constructor(board: LiveBoard, nodes: number, seed: number, proxies = true) {
    this.proxies = proxies;
    this.#board = board;
    this.#cluster = new LabCluster(nodes, seed);
    this.#links = new LiveLinks(seed + 1);
  }

  get moment(): LabMoment {
    return this.#cluster.moment;
  }

  /** The current cluster state, without the paused nodes. */
  get unpaused(): LabMoment {
    const { moment } = this;
    return { ...moment, nodes: moment.nodes.filter(({ id }) => !this.isPaused(id)) };
  }

  /** Describes the first violation of each Raft safety guarantee, in the order in which they occurred. */
  get harms(): readonly string[] {
    return [...this.#harms.values()];
  }

  /** The virtual time of the next message, timer or request to handle. Infinity if nothing is scheduled. */
  get dueAtMs(): number {
    const due = this.#board.view.speed > 0 ? this.#dueStep() : null;
    return Math.min(due?.atMs ?? Number.POSITIVE_INFINITY, this.#requests.dueAtMs(this));
  }

  isPaused(node: string): boolean {
    return this.#board.view.nodes.some(({ id, state }) => id === node && state === 'paused');
  }

  connects(one: string, other: string): boolean {
    return this.#links.connects(one, other);
  }

  *start(): LabTask<readonly LabTurn[]> {
    const turns = yield* this.#cluster.start();
    this.#see(null, { turns, message: null });
    return turns;
  }

  request(asked: RequestStep, answer: (reply: Reply) => void): void {
    this.#requests.add(asked, answer);
  }

  /**
   * Advances time toward `untilMs`. Each call handles at most one client request and one message or timer, so that
   * neither kind of work can starve the other.
   */
  *advance(untilMs: number): LabTask<void> {
    const stepAtMs = this.#dueStep()?.atMs ?? untilMs;
    this.#cluster.passTimeTo(Math.min(untilMs, stepAtMs));
    const request = this.#requests.next(this);
    if (request) yield* this.take(request.step, request);
    const due = this.#board.view.speed > 0 ? this.#dueStep() : null;
    if (due && due.atMs <= this.moment.nowMs) yield* this.take(due.step);
    this.#requests.settle([], this);
  }

  /** Advances time until one message is delivered or one timer fires. Returns false if none is pending. */
  *step(): LabTask<boolean> {
    for (let due = this.#dueStep(); due; due = this.#dueStep()) {
      this.#cluster.passTimeTo(due.atMs);
      yield* this.take(due.step);
      if (due.step.type !== 'drop') return true;
    }
    return false;
  }

  /** Performs one action, such as a delivery or a kill, and then drops the messages lost on faulty links. */
  *take(step: PlainStep, { onSent, end }: StepOptions = {}): LabTask<readonly LabTurn[]> {
    const effect = yield* intercepted(this.#cluster.take(step), withBoundedLog);
    if (!effect) return [];
    for (const turn of effect.turns) onSent?.(turn);
    this.#see(step, effect, end);
    yield* this.#dropLost();
    this.#requests.settle(effect.turns, this);
    return effect.turns;
  }

  *setLinks(links: readonly FaultyLink[]): LabTask<void> {
    this.#links.setFaults(links, this.moment.messages);
    yield* this.#dropLost();
  }

  delay(message: WaitingMessage): void {
    this.#links.delay(message, this.moment.messages);
  }

  /** Sends the UIs the nodes' timers and, while time is stopped, the list of pending messages and timeouts. */
  refresh(): void {
    this.#board.see({ step: null, isSkipped: true, turns: [], message: null, after: this.moment });
    const isStopped = this.#board.view.speed === 0;
    const latencyOf = (message: WaitingMessage) => this.#links.latencyOf(message);
    this.#board.showHeld(isStopped ? heldEventsOf(this.unpaused, latencyOf) : []);
  }

  *#dropLost(): LabTask<void> {
    for (const message of this.moment.messages) {
      if (this.#links.latencyOf(message) !== null) continue;
      const step = { type: 'drop', ...nameOfMessage(this.moment.messages, message) } as const;
      const effect = yield* this.#cluster.take(step);
      if (effect) this.#see(step, effect);
    }
  }

  /** Returns the next message or timer, ignoring those for paused nodes. */
  #dueStep(): ReturnType<typeof nextDueStep> {
    return nextDueStep(this.unpaused, (message) =>
      this.isPaused(message.dest) ? Number.POSITIVE_INFINITY : this.#links.latencyOf(message),
    );
  }

  #see(step: PlainStep | null, effect: StepEffect, end?: StepOptions['end']): void {
    const after = this.moment;
    this.#board.see({ step, isSkipped: false, ...effect, after }, end);
    // A dropped message cannot break safety, so skip the check, which would scan every log.
    if (step?.type === 'drop') return;
    for (const { guarantee, text } of this.#judge.judge(effect.turns, after)) {
      if (this.#harms.has(guarantee)) continue;
      const { name, section } = guarantees[guarantee];
      const harm = withVisibleControls(`${name} (section ${section}) is broken: ${text}`);
      this.#harms.set(guarantee, harm);
      this.#board.showHarm(harm);
    }
  }
}

/**
 * A node whose log outgrows this is reported as faulty. Client requests are refused at half this length, which leaves a
 * correct node room for the no-op entries of later elections.
 */
const entriesMax = 2 * liveLimits.logEntriesMax;

function withBoundedLog({ dest: node }: LabInput, answer: LabAnswer | ProgramFault): typeof answer {
  const log = 'fault' in answer ? undefined : answer.done.log;
  if (!log || log.from + log.entries.length - 1 <= entriesMax) return answer;
  const text = `${node} has more than ${entriesMax} entries in its log. Append one for each request, and at most one for each election.`;
  return { fault: 'flood', text, stderr: answer.stderr };
}
