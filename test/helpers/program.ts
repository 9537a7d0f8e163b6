/** Runs `leto-cluster` as a process for tests. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { shortPause } from './load.ts';
import { atEnd, type CleanupScope, endWithTest, temporaryFolder } from './resources.ts';

export const programFile = fileURLToPath(new URL('../../bin/leto-cluster.js', import.meta.url));

interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs `leto-cluster` with a temporary home folder, isolated from other tests and the user's
 * clusters.
 */
export class Program {
  readonly home: string;
  readonly #owner: CleanupScope;
  readonly #closings = new WeakMap<ChildProcess, Promise<unknown[]>>();

  private constructor(owner: CleanupScope, home: string) {
    this.#owner = owner;
    this.home = home;
  }

  /** When the test ends, its clusters are stopped and then its home folder is deleted. */
  static create(t: CleanupScope): Program {
    const program = new Program(t, temporaryFolder(t));
    atEnd(t, () => program.run('down', '--all'));
    return program;
  }

  get env(): NodeJS.ProcessEnv {
    return { ...process.env, LETO_CLUSTER_HOME: join(this.home, 'home'), NO_COLOR: '1' };
  }

  start(...args: string[]): ChildProcess {
    const command = spawn(process.execPath, [programFile, ...args], { env: this.env });
    const child = endWithTest(this.#owner, command);
    this.#closings.set(child, once(child, 'close'));
    return child;
  }

  /** Resolves with the exit code, once all output was read; null after a signal. */
  async ended(child: ChildProcess): Promise<number | null> {
    const [code] = (await this.#closings.get(child)) as [number | null];
    return code;
  }

  async run(...args: string[]): Promise<Outcome> {
    const child = this.start(...args);
    const output = { stdout: '', stderr: '' };
    child.stdout?.on('data', (chunk) => {
      output.stdout += chunk;
    });
    child.stderr?.on('data', (chunk) => {
      output.stderr += chunk;
    });
    return { code: await this.ended(child), ...output };
  }
}

export async function fileAppears(file: string): Promise<void> {
  while (!existsSync(file)) await shortPause();
}
