/**
 * Takes the measurements of a profile one after another. Each is taken in the middle of a steady
 * load, or over one full BullMQ run.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { ClientConnection } from '../../src/node/client/index.ts';
import { type BenchCell, type CellResult, runCell } from '../../src/programs/check/bench-cell.ts';
import type { CleanupScope } from '../../test/helpers/resources.ts';
import { type JobLoad, runJobLoad } from '../../test/product/libraries/job-load.ts';
import type { ProfiledProcess, ThreadResults } from './profiled-process.ts';
import { beginSyscalls, type Syscalls } from './syscalls.ts';

/**
 * The load continues this long after a measurement ends, so that it covers the whole measurement.
 */
const tailSeconds = 0.5;
const replyTimeoutMs = 10_000;

interface Durations {
  /**
   * How long the load runs before a measurement, to create the keys for GET, open connections and
   * let V8 optimize.
   */
  readonly leadSeconds: number;
  readonly seconds: number;
}

/** What was measured while the process handled `commands` commands. */
interface Measured<T> {
  readonly result: T;
  readonly commands: number;
  /** The throughput of the load, formatted for display. */
  readonly speed: string;
}

export type ProfileLoad = BenchCell | JobLoad;

export interface ProfileRun {
  readonly counts: Measured<ThreadResults<'counts'>>;
  readonly cpu: Measured<ThreadResults<'cpu'>>;
  readonly allocations: Measured<ThreadResults<'allocations'>>;
  readonly survivors: Measured<ThreadResults<'survivors'>>;
  /**
   * System calls of the leader's threads. Empty if system calls cannot be counted on this machine.
   */
  readonly syscalls: ReadonlyMap<string, Measured<Syscalls>>;
}

export class Profiler {
  readonly #process: ProfiledProcess;
  readonly #load: ProfileLoad;
  readonly #durations: Durations;

  constructor(process: ProfiledProcess, load: ProfileLoad, durations: Durations) {
    this.#process = process;
    this.#load = load;
    this.#durations = durations;
  }

  /** Takes all measurements. The strace processes are registered with `t` for cleanup. */
  async run(t: CleanupScope, countsSyscalls: boolean): Promise<ProfileRun> {
    const { leader } = this.#process;
    const counts = await this.#underLoad(() => this.#process.begin('counts'));
    const cpu = await this.#underLoad(() => this.#process.begin('cpu'));
    const allocations = await this.#underLoad(() => this.#process.begin('allocations'));
    const survivors = await this.#underLoad(() => this.#process.begin('survivors'));
    const syscalls = new Map<string, Measured<Syscalls>>();
    for (const thread of countsSyscalls ? [leader, `${leader}-disk`] : []) {
      const id = this.#process.linuxIdOf(thread);
      syscalls.set(thread, await this.#underLoad(() => beginSyscalls(t, id)));
    }
    return { counts, cpu, allocations, survivors, syscalls };
  }

  #underLoad<T>(begin: () => Promise<() => Promise<T>>): Promise<Measured<T>> {
    const load = this.#load;
    return 'jobCount' in load ? this.#underJobs(load, begin) : this.#underCell(load, begin);
  }

  /**
   * Takes a measurement over one whole BullMQ run. Part of a run would not be representative, because adding jobs and
   * completing them are different kinds of work.
   */
  async #underJobs<T>(load: JobLoad, begin: () => Promise<() => Promise<T>>): Promise<Measured<T>> {
    const end = await begin();
    const commandsBefore = await this.#commandsProcessed();
    const perSecond = await runJobLoad(this.#process.address, load);
    const commands = (await this.#commandsProcessed()) - commandsBefore;
    const speed = `${Math.round(perSecond)} jobs/s, ${(commands / load.jobCount).toFixed(1)} commands per job`;
    return { result: await end(), commands, speed };
  }

  /** @throws {Error} if any command was rejected, which means that the leader changed */
  async #underCell<T>(
    cell: BenchCell,
    begin: () => Promise<() => Promise<T>>,
  ): Promise<Measured<T>> {
    const { leadSeconds, seconds } = this.#durations;
    const { signal } = new AbortController();
    const loadSeconds = leadSeconds + seconds + tailSeconds;
    let isMeasured = false;
    const loadOn = async (): Promise<CellResult> => {
      const load = await runCell(async () => this.#process.address, cell, loadSeconds, signal);
      // Repeat the load until the measurement is done. On a busy machine it may start late, and the
      // process must not be idle then.
      return isMeasured || load.refused > 0 ? load : loadOn();
    };
    const running = loadOn();
    await pause(1000 * leadSeconds);
    const end = await begin();
    const commandsBefore = await this.#commandsProcessed();
    await pause(1000 * seconds);
    const commands = (await this.#commandsProcessed()) - commandsBefore;
    const result = await end();
    isMeasured = true;
    const { refused, opsPerSecond, p50Ms, p99Ms } = await running;
    if (refused > 0) throw new Error('the leader changed during the measurement; try again');
    const speed = `${opsPerSecond} commands/s, p50 ${p50Ms} ms, p99 ${p99Ms} ms`;
    return { result, commands, speed };
  }

  async #commandsProcessed(): Promise<number> {
    const connection = await ClientConnection.open(this.#process.address, replyTimeoutMs);
    const reply = await connection.ask(['INFO', 'stats']);
    connection.close();
    const text = reply.type === 'bulk' ? reply.bytes : '';
    return Number(/^total_commands_processed:(\d+)/m.exec(text)?.[1]);
  }
}
