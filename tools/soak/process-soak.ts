/** The soak test for `leto` processes. soak.ts has the one for nodes in threads. */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Prng } from '../../src/core/base/prng.ts';
import { LetoNodes, type LetoProcess, until } from '../../test/helpers/leto.ts';
import { missingOn, WriteLoad } from '../../test/helpers/load.ts';
import type { CleanupScope } from '../../test/helpers/resources.ts';
import type { SoakOptions, SoakResult } from './soak.ts';

/**
 * The longest random pause before a kill. A process needs most of this time to start, so about half of the kills hit it
 * before it serves clients.
 */
const killGapMsMax = 2000;
/** The fraction of kills before which the test waits for writes to succeed again. */
const loadedShare = 0.4;
const loadedWritesMax = 200;
/** The fraction of rounds that replace a node and interrupt its join. */
const joinShare = 0.1;
/**
 * The longest pause before a joining node is killed. It is short, so that the kill usually comes while the node is
 * still catching up.
 */
const joinGapMsMax = 100;
const numbers = [1, 2, 3] as const;

/**
 * Kills one, two or all `leto` processes with SIGKILL under write load, including during their
 * first start and while they join. Returns the acknowledged writes that were lost, and throws if a
 * join never finishes.
 */
export async function soakProcesses(
  t: CleanupScope,
  { kills, seed, onProgress }: Omit<SoakOptions, 'transport'>,
): Promise<SoakResult> {
  // With long election timeouts, few elections would finish between two kills.
  const servers = new ServerProcesses(await LetoNodes.create(t, { isSteady: false }));
  const load = new WriteLoad(() => servers.leaderPort(), 6);
  const prng = new Prng(seed);
  for (let done = 0; done < kills;) {
    servers.restartDead();
    await pause(prng.below(killGapMsMax));
    if (prng.chance(loadedShare)) await load.acknowledged(1 + prng.below(loadedWritesMax));
    done += await (prng.chance(joinShare) ? servers.interruptJoin(prng) : servers.killSome(prng));
    onProgress?.(done, load.tally);
  }
  servers.restartDead();
  await servers.untilAllAreVoters();
  await load.acknowledged(1);
  const tally = await load.stop();
  const missing: string[] = [];
  for (const port of servers.ports)
    missing.push(...(await missingOn(port, tally, { isSteady: false })));
  return { tally, missing, crashes: [...servers.crashes] };
}

/**
 * Three `leto` processes that are restarted with the same `-join` flag every time, as a startup
 * script would do.
 */
class ServerProcesses {
  readonly #nodes: LetoNodes;
  readonly #processes = new Map<number, LetoProcess>();
  /** The last log line of each process that ended without being killed. */
  readonly crashes: string[] = [];

  constructor(nodes: LetoNodes) {
    this.#nodes = nodes;
  }

  get ports(): number[] {
    return numbers.map((number) => this.#nodes.respPort(number));
  }

  restartDead(): void {
    for (const number of numbers) {
      if (!this.#processes.has(number)) this.#start(number);
    }
  }

  #start(number: number): LetoProcess {
    const flags = number === 1 ? [] : ['-join', `:${this.#nodes.respPort(1)}`];
    const process = this.#nodes.run(number, ...flags);
    this.#processes.set(number, process);
    void process.ended().then(() => {
      if (this.#processes.get(number) !== process) return;
      this.#processes.delete(number);
      this.crashes.push(`id${number}: ${process.log.trimEnd().split('\n').at(-1)}`);
    });
    return process;
  }

  /**
   * Replaces a node, and kills it while it joins. Kills the leader too, which would otherwise finish the join by itself.
   * Returns how many processes it has killed.
   */
  async interruptJoin(prng: Prng): Promise<number> {
    await this.untilAllAreVoters();
    const number = prng.pick([2, 3]);
    await this.#kill(number);
    await this.#nodes.commandWithRetry(1, 'leave', `id${number}`);
    await rm(join(this.#nodes.folder, `id${number}`), { recursive: true });
    const leader = await this.#nodes.leader(1);
    await this.#start(number).waitForLog(/to join its cluster/);
    await pause(prng.below(joinGapMsMax));
    await Promise.all([this.#kill(number), this.#kill(leader)]);
    return 3;
  }

  /** Returns how many processes it has killed. */
  async killSome(prng: Prng): Promise<number> {
    const count = prng.pick([1, 1, 1, 1, 2, 3]);
    const alive = [...this.#processes.keys()];
    const first = prng.below(numbers.length);
    const victims = alive.filter((number) => (number + first) % numbers.length < count);
    await Promise.all(victims.map((number) => this.#kill(number)));
    await pause(prng.below(killGapMsMax / 4));
    return victims.length;
  }

  async #kill(number: number): Promise<void> {
    const process = this.#processes.get(number);
    this.#processes.delete(number);
    await process?.end('SIGKILL');
  }

  /** Returns the leader's port, according to the first node that knows a leader. */
  async leaderPort(): Promise<number | null> {
    for (const number of numbers) {
      const leader = await this.#nodes.ask(number, 'raft', 'leader').catch(() => null);
      if (Array.isArray(leader)) return this.#nodes.respPort(Number(leader[0].replace('id', '')));
    }
    return null;
  }

  async untilAllAreVoters(): Promise<void> {
    await until(async () => {
      const sizes = numbers.map(async (number) => {
        const status = (await this.#nodes.ask(number, 'raft', 'status')) as unknown[];
        return (status[status.indexOf('voters') + 1] as string[]).length;
      });
      const known = await Promise.all(sizes).catch(() => []);
      return known.length > 0 && known.every((size) => size === numbers.length);
    });
  }
}
