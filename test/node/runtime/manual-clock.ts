import { ClusterClock } from '../../../src/core/control/index.ts';

/** A clock whose time passes only when the test advances it. */
export class ManualClock extends ClusterClock {
  /**
   * Called after each advance, because the driver's timers run in real time and would not notice
   * it.
   */
  onAdvance: () => void = () => {};
  readonly #real: { ms: number };

  constructor() {
    const real = { ms: 0 };
    super(ClusterClock.create(1, () => real.ms).memory, () => real.ms);
    this.#real = real;
  }

  advance(ms: number): void {
    this.#real.ms += ms;
    this.onAdvance();
  }
}
