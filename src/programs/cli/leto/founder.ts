/** Decides when a node listens for old peers before it serves. src/node/runtime/founder.ts says why it does. */

import {
  type FounderState,
  listenForOldPeers,
  readFounderState,
  storeIdIn,
  writeFounderState,
} from '../../../node/runtime/index.ts';
import { type LetoPlan, toLetoNodeSettings } from './plan.ts';

/** A node that founds its cluster, or has founded it, only because its folder was empty. */
export class Founder {
  readonly #folder: string;
  /** Null for a node without data. */
  readonly #stored: FounderState | null;
  /** Resolves when a dispute is on the disk. */
  written: Promise<void> = Promise.resolve();

  private constructor(folder: string, stored: FounderState | null) {
    this.#folder = folder;
    this.#stored = stored;
  }

  /**
   * Resolves when the node may open its data, with null if it is no founder. With -cluster-id it is none, because the
   * operator has said which cluster is the right one.
   * @throws as `listenForOldPeers` does
   */
  static async beforeStart(
    plan: LetoPlan,
    clusterId: string,
    signal: AbortSignal,
  ): Promise<Founder | null> {
    const { folder, join, cluster } = plan;
    if (plan.clusterId) return null;
    const storeId = await storeIdIn(folder);
    const stored = storeId === null ? null : await readFounderState(folder);
    const foundsNow = storeId === null && !join && (cluster?.members.size ?? 1) === 1;
    if (!foundsNow && stored === null) return null;
    if (stored !== 'undisputed')
      await listenForOldPeers(toLetoNodeSettings(plan, clusterId), storeId, signal);
    return new Founder(folder, stored);
  }

  /** Must complete before the node serves. */
  async dataOpened(): Promise<void> {
    if (this.#stored !== 'undisputed') await writeFounderState(this.#folder, 'undisputed');
  }

  /** Makes the next start listen first, or a service that restarts the node would serve the wrong data each time. */
  dispute(): void {
    // The node stops for its old peer in any case, and a failing disk must not hide that cause.
    this.written = writeFounderState(this.#folder, 'disputed').catch(() => {});
  }
}
