/**
 * Runs the programs of an earlier build in a folder, for run-write-fixtures.ts. It uses only
 * features that all builds have.
 */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { until } from '../../helpers/leto.ts';
import { type CleanupScope, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import type { DataFixture } from './data-fixture.ts';
import { raftStatus, withConnection } from './stored-state.ts';

type ProgramName = DataFixture['program'];

export class EarlierBuild {
  /** The working directory of the programs. */
  readonly folder: string;
  readonly #scope: CleanupScope;
  readonly #build: string;
  readonly #options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv };
  readonly #kills: (() => Promise<unknown>)[] = [];

  constructor(scope: CleanupScope, build: string) {
    this.#scope = scope;
    this.#build = build;
    this.folder = temporaryFolder(scope);
    const env = { ...process.env, LETO_CLUSTER_HOME: temporaryFolder(scope) };
    this.#options = { cwd: this.folder, env };
  }

  /** Runs a program to completion, and rejects if it fails. */
  async run(program: ProgramName, line: string): Promise<void> {
    await promisify(execFile)(process.execPath, this.#argsOf(program, line), this.#options);
  }

  /** Resolves when the output of the program matches `ready`. */
  async start(program: ProgramName, line: string, ready: RegExp): Promise<void> {
    const child = spawn(process.execPath, this.#argsOf(program, line), this.#options);
    endWithTest(this.#scope, child);
    const closed = once(child, 'close');
    this.#kills.push(() => Promise.all([child.kill('SIGKILL'), closed]));
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk) => {
        output += chunk;
      });
    }
    await until(() => ready.test(output) || child.exitCode !== null);
    if (child.exitCode !== null) throw new Error(`${program} has ended: ${output}`);
  }

  /** Kills all programs with SIGKILL. */
  async kill(): Promise<void> {
    for (const kill of this.#kills.splice(0)) await kill();
  }

  #argsOf(program: ProgramName, line: string): string[] {
    return [join(this.#build, 'bin', `${program}.js`), ...line.split(' ')];
  }
}

/** Waits until one of the nodes at these ports leads, and returns its port. */
export async function leaderAmong(ports: readonly number[]): Promise<number> {
  let leader = -1;
  await until(async () => {
    const all = ports.map((port) => withConnection(port, raftStatus).catch(() => null));
    leader = (await Promise.all(all)).findIndex((status) => status?.role === 'leader');
    return leader >= 0;
  });
  return ports[leader] as number;
}
