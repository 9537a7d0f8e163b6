/** Tracks all processes of a student's program that one grading run starts, so that they can be killed together. */

import { LetoError } from '../../core/base/index.ts';
import type { LabTask } from '../harness/index.ts';
import { NodePrograms, type RepeatOptions } from './node-programs.ts';
import { ProgramTerms } from './program-terms.ts';

export interface LabProgram {
  /** The program and its arguments, such as `['python3', 'raft.py']`, run without a shell. */
  readonly command: readonly string[];
  /** The program's working folder. The default is the current one. */
  readonly cwd?: string | undefined;
  /** Turns cut messages off, for a library that cannot take them. A pass then shows less. The default is false. */
  readonly wholeMessages?: boolean | undefined;
  /** Aborting this signal kills the processes, and the call rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** One process for each node of a cluster. */
export type ProgramSet = Pick<NodePrograms, 'run' | 'close'>;

export class ProgramSets {
  readonly terms: ProgramTerms;
  readonly #program: LabProgram;
  readonly #sets: NodePrograms[] = [];
  isClosed = false;

  private constructor(program: LabProgram) {
    this.#program = program;
    this.terms = new ProgramTerms(program.wholeMessages ?? false);
  }

  /** Runs `work`, and kills every process that it started before the returned promise settles. */
  static async during<Result>(
    program: LabProgram,
    work: (sets: ProgramSets) => Promise<Result>,
  ): Promise<Result> {
    const sets = new ProgramSets(program);
    const close = () => sets.close();
    program.signal?.addEventListener('abort', close);
    try {
      return await work(sets);
    } catch (error) {
      program.signal?.throwIfAborted();
      throw error;
    } finally {
      program.signal?.removeEventListener('abort', close);
      await close();
    }
  }

  /** Kills all processes, so that running and later tasks reject. */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all(this.#sets.map((set) => set.close()));
  }

  /** Returns a new cluster of node processes. They are killed when the enclosing `ProgramSets.during` call ends. */
  open(options: RepeatOptions = {}): ProgramSet {
    const { command, cwd, signal } = this.#program;
    signal?.throwIfAborted();
    if (this.isClosed) throw new LetoError('LETO_CLUSTER_GONE', 'the nodes have been stopped');
    const set = new NodePrograms({ command, cwd, ...options });
    this.#sets.push(set);
    return { run: (task) => set.run(this.terms.appliedTo(task)), close: () => set.close() };
  }

  /** Runs `task` on a new set of node processes, and kills them afterwards. */
  async runFresh<Result>(task: LabTask<Result>, options?: RepeatOptions): Promise<Result> {
    const set = this.open(options);
    try {
      return await set.run(task);
    } finally {
      await set.close();
    }
  }
}
