/** Injects the faults of faults.ts into a cluster at random times, and undoes every one of them. */

import { setMaxListeners } from 'node:events';
import { LetoError, type Prng } from '../../core/base/index.ts';
import type { Intent } from '../../core/control/index.ts';
import type { ClusterUnderTest } from './cluster-under-test.ts';
import { type FaultName, faultGenerators } from './faults.ts';
import { sleep } from './sleep.ts';

const idleMsMin = 300;
/** The maximum pause between faults grows by this much per enabled fault kind, to let the cluster make progress. */
const idleMsMaxPerKind = 1000;
const faultMsMin = 200;
const faultMsMax = 2500;

type BreakableCluster = Pick<ClusterUnderTest, 'status' | 'dispatch' | 'supports'>;

/** Injects each kind of fault independently of the others. */
export class FaultRunner {
  /** How often each kind of fault was injected. */
  readonly counts: Partial<Record<FaultName, number>>;
  readonly #cluster: BreakableCluster;
  readonly #names: readonly FaultName[];
  readonly #prng: Prng;
  readonly #sleep: typeof sleep;

  constructor(
    cluster: BreakableCluster,
    names: readonly FaultName[],
    prng: Prng,
    sleepFor = sleep,
  ) {
    this.#cluster = cluster;
    this.#names = names;
    this.#prng = prng;
    this.#sleep = sleepFor;
    this.counts = Object.fromEntries(names.map((name) => [name, 0]));
  }

  /** Injects faults until the signal aborts. Resolves when all faults are undone. */
  async run(signal: AbortSignal): Promise<void> {
    // Every kind of fault listens to this signal, so raise the limit to avoid Node's leak warning.
    setMaxListeners(this.#names.length, signal);
    await Promise.all(this.#names.map((name) => this.#runKind(name, signal)));
  }

  async #runKind(name: FaultName, signal: AbortSignal): Promise<void> {
    const idleMsMax = idleMsMaxPerKind * this.#names.length;
    for (;;) {
      await this.#sleep(this.#prng.between(idleMsMin, idleMsMax), signal);
      if (signal.aborted) return;
      const status = await this.#cluster.status();
      const injection = faultGenerators[name](this.#prng, status, this.#cluster);
      if (injection === null) continue;
      const [first, ...others] = injection.intents;
      if (first === undefined || !(await this.#dispatch(first))) continue;
      for (const intent of others) await this.#dispatch(intent);
      this.counts[name] = (this.counts[name] ?? 0) + 1;
      await this.#sleep(this.#prng.between(faultMsMin, faultMsMax), signal);
      if (injection.undo) await this.#dispatch(injection.undo);
    }
  }

  /** Runs a cluster action, such as a kill. Resolves with false if its node has since changed state or gone. */
  async #dispatch(intent: Intent): Promise<boolean> {
    try {
      await this.#cluster.dispatch(intent);
      return true;
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      // Count a timeout as success: an action that found no quorum in time may still take effect.
      if (error.code === 'LETO_TIMED_OUT') return true;
      if (error.code === 'LETO_NODE_STATE' || error.code === 'LETO_NO_SUCH_NODE') return false;
      throw error;
    }
  }
}
