/** Runs the grader's test scenarios against a student's Raft program, with one child process for each node. */

import { setTimeout as pause } from 'node:timers/promises';
import { assert, LetoError } from '../../core/base/index.ts';
import type { LabAnswer, LabInput, LabTask, ProgramFault } from '../harness/index.ts';
import { NodeProcess, type NodeProcessOptions } from './node-process.ts';

const defaultAnswerMsMax = 5000;
/** The timeout for a process's first answer, which may include compiling the program. */
const startMsMax = 20_000;

/** How a run is repeated, to find out whether a program is deterministic. */
export interface RepeatOptions {
  /** How long to wait before sending a node its next input, so that stray output is not mistaken for the answer. */
  readonly pauseMs?: number;
  /** Starts a new process for each `Init`, so that no state can survive a restart. */
  readonly restartsProcesses?: boolean;
}

interface NodeProgramOptions extends RepeatOptions {
  /** The program and its arguments, run without a shell. */
  readonly command: readonly string[];
  readonly cwd?: string | undefined;
  /** A node that takes longer than this to answer is reported as hung. */
  readonly answerMsMax?: number;
}

export class NodePrograms {
  readonly #options: Pick<NodeProcessOptions, 'command' | 'cwd' | 'answerMsMax'>;
  readonly #pauseMs: number;
  readonly #restartsProcesses: boolean;
  readonly #processes = new Map<string, NodeProcess>();
  readonly #endings = new Set<Promise<void>>();
  #lastRun: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(options: NodeProgramOptions) {
    const { command, cwd, answerMsMax = defaultAnswerMsMax } = options;
    this.#pauseMs = options.pauseMs ?? 0;
    this.#restartsProcesses = options.restartsProcesses ?? false;
    this.#options = { command, cwd: cwd ?? process.cwd(), answerMsMax };
  }

  /**
   * Queues a task to run on the nodes. A node's process starts at its first `Init` input, and is reused until it fails.
   * @throws {LetoError} LETO_CLUSTER_GONE after `close`; LETO_DATA_UNWRITABLE without a temporary folder
   */
  run<Result>(task: LabTask<Result>): Promise<Result> {
    const result = this.#lastRun.then(() => this.#carryOut(task));
    this.#lastRun = result.catch(() => {});
    return result;
  }

  /** Kills the processes and their descendants, and resolves when they are gone. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const running of this.#processes.values()) running.kill();
    await Promise.all(this.#endings);
  }

  async #carryOut<Result>(task: LabTask<Result>): Promise<Result> {
    let next = task.next();
    while (!next.done) {
      const input = next.value;
      if (this.#pauseMs > 0) await pause(this.#pauseMs);
      this.#checkOpen();
      const answer = await this.#ask(input);
      this.#checkOpen();
      if ('fault' in answer) this.#processes.delete(input.dest);
      next = task.next(answer);
    }
    return next.value;
  }

  #ask(input: LabInput): Promise<LabAnswer | ProgramFault> {
    const running = this.#processes.get(input.dest);
    if (running && !(this.#restartsProcesses && input.body.type === 'Init'))
      return running.ask(input);
    running?.kill();
    assert(input.body.type === 'Init', 'a node gets Init first, and after a fault');
    const started = new NodeProcess({ ...this.#options, startMsMax }, input.body);
    this.#processes.set(input.dest, started);
    this.#endings.add(started.ended);
    void started.ended.then(() => this.#endings.delete(started.ended));
    return started.ask(input);
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new LetoError('LETO_CLUSTER_GONE', 'the nodes have been stopped');
  }
}
