/** Polls a node for its log output and its keys, which the inspector panel shows. */

import { isDeepStrictEqual } from 'node:util';
import type { ClusterHandle } from '../../../core/control/index.ts';
import type { Inspection } from '../scene.ts';

const askEveryMs = 1000;
/** The maximum number of keys fetched per poll. */
const keysMax = 100;

type InspectionTarget = Pick<Inspection, 'node' | 'prefix'>;

export class Inspector {
  readonly #ask: ClusterHandle['ask'];
  readonly #onInspected: (inspection: Inspection) => void;
  #timer: NodeJS.Timeout | null = null;
  #findTarget: (() => InspectionTarget | null) | null = null;
  #isAsking = false;

  constructor(ask: ClusterHandle['ask'], onInspected: (inspection: Inspection) => void) {
    this.#ask = ask;
    this.#onInspected = onInspected;
  }

  /** Polls the node that `findTarget` returns, immediately and then every second. Pass null to stop polling. */
  watch(findTarget: (() => InspectionTarget | null) | null): void {
    this.#findTarget = findTarget;
    if (this.#timer) clearInterval(this.#timer);
    this.#timer = findTarget && setInterval(() => void this.refresh(), askEveryMs).unref();
    void this.refresh();
  }

  /** Polls immediately, for example because the user has selected another node. */
  async refresh(): Promise<void> {
    const target = this.#findTarget?.();
    if (!target || this.#isAsking) return;
    this.#isAsking = true;
    const inspection = await this.#inspect(target);
    this.#isAsking = false;
    if (this.#findTarget) this.#onInspected(inspection);
    if (!isDeepStrictEqual(this.#findTarget?.(), target)) await this.refresh();
  }

  async #inspect({ node, prefix }: InspectionTarget): Promise<Inspection> {
    const [{ lines }, keys] = await Promise.all([
      this.#ask({ type: 'lines', node }).catch(() => ({ lines: [] })),
      this.#ask({ type: 'keys', node, prefix, max: keysMax }).catch(() => null),
    ]);
    return { node, prefix, lines, keys };
  }
}
