/** Lets a cluster have one exploration at a time, and ends one that has outlived its test. */

import { badOption, LetoError } from '../../../core/base/index.ts';
import { Exploration, type ExploreResult } from './exploration.ts';
import { type ExploreOptions, toExploreSettings } from './explore-options.ts';
import type { ExploredCluster, Scenario } from './scenario-run.ts';

export class Explorer {
  readonly #cluster: ExploredCluster;
  #running: { readonly controller: AbortController; readonly ended: Promise<unknown> } | null =
    null;

  constructor(cluster: ExploredCluster) {
    this.#cluster = cluster;
  }

  async explore(
    scenario: Scenario,
    options: ExploreOptions,
    nodeCount: number,
  ): Promise<ExploreResult> {
    if (typeof scenario !== 'function')
      throw badOption(
        'explore() needs a scenario, as in explore(async ({ url, underFaults }) => { ... })',
      );
    const settings = toExploreSettings(options);
    if (nodeCount < 2 && settings.faults.includes('demotion'))
      throw badOption(
        'a demotion needs two nodes; start more, or leave it out with the option faults',
      );
    const stopped = this.stop('explore');
    const controller = new AbortController();
    const exploration = new Exploration(this.#cluster, scenario, settings, controller.signal);
    const result = Promise.resolve(stopped).then(() => exploration.run());
    const running = { controller, ended: result.catch(() => {}) };
    this.#running = running;
    return result.finally(() => {
      if (this.#running === running) this.#running = null;
    });
  }

  /** Otherwise, after its test's timeout, an exploration would go on resetting the cluster under the next tests. */
  stop(method: string): Promise<unknown> | undefined {
    const message =
      `explore() was ended by a call of ${method}(); await it, give its test a longer timeout, ` +
      'and leave the resets between its runs to it';
    this.#running?.controller.abort(new LetoError('LETO_FAULT_MISSED', message));
    return this.#running?.ended;
  }
}
