/** All sets of processes that one check starts, so that they end together. */

import { type NodeProgramOptions, NodePrograms } from './node-programs.js';

export interface LabProgram {
  /** The program and its arguments, such as `['python3', 'raft.py']`. No shell reads them. */
  readonly command: readonly string[];
  /** The folder in which it runs. The default is the current one. */
  readonly cwd?: string | undefined;
  /** Kills the processes when it aborts. The call then rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

export class ProgramSets {
  readonly #program: LabProgram;
  readonly #sets: NodePrograms[] = [];

  private constructor(program: LabProgram) {
    this.#program = program;
  }

  /** No process is left when the result settles. */
  static async during<Result>(
    program: LabProgram,
    work: (sets: ProgramSets) => Promise<Result>,
  ): Promise<Result> {
    const sets = new ProgramSets(program);
    const close = () => Promise.all(sets.#sets.map((set) => set.close()));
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

  /** Returns a set that lasts as long as the work. */
  open(options: Pick<NodeProgramOptions, 'pauseMs'> = {}): NodePrograms {
    const { command, cwd, signal } = this.#program;
    signal?.throwIfAborted();
    const set = new NodePrograms({ command, cwd, ...options });
    this.#sets.push(set);
    return set;
  }

  /** Lends new processes to `use`. */
  async fresh<Result>(
    use: (set: NodePrograms) => Promise<Result>,
    options: Pick<NodeProgramOptions, 'pauseMs'> = {},
  ): Promise<Result> {
    const set = this.open(options);
    try {
      return await use(set);
    } finally {
      await set.close();
    }
  }
}
