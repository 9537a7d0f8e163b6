/**
 * Faults that imitate a user who controls the cluster's clock. The user changes its speed, stops
 * it, steps through events, and aligns the election timers. shared-time.ts carries these actions
 * out.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { FaultKind, Settings } from './settings.ts';
import type { SharedTime } from './shared-time.ts';

const timeFaults = ['changeSpeed', 'stopTime', 'alignTimers'] as const satisfies FaultKind[];
export type TimeFault = (typeof timeFaults)[number];

/** The speeds that users may choose. The usual one is listed more often. */
const speeds = [0.01, 0.1, 0.5, 1, 1, 1, 2, 10];
/** The most events that a simulated user steps through, one at a time, while the clock is stopped. */
const stepsMax = 40;

/**
 * In some seeds, makes all nodes share one clock, and adds faults in which a simulated user changes its speed or stops
 * it.
 */
export function withTimeFaults(settings: Settings, prng: Prng): Settings {
  if (!prng.chance(0.25)) return settings;
  const others = settings.faults.kinds.filter((kind) => kind !== 'clockJump');
  const chosen = timeFaults.filter(() => prng.chance(0.6));
  const kinds = [...others, ...(chosen.length > 0 ? chosen : timeFaults)];
  return { ...settings, faults: { ...settings.faults, kinds } };
}

/**
 * Returns whether all nodes share one clock in a simulation with these kinds of faults. They do if any fault
 * manipulates time.
 */
export function sharesTime(kinds: readonly FaultKind[]): boolean {
  return timeFaults.some((kind) => kinds.includes(kind));
}

export function isTimeFault(kind: FaultKind): kind is TimeFault {
  return timeFaults.some((fault) => fault === kind);
}

/**
 * Applies one fault to the shared clock. `later` schedules a callback in the simulator's time,
 * which keeps running while the cluster's clock is stopped.
 */
export function disturbTime(
  kind: TimeFault,
  time: SharedTime,
  prng: Prng,
  later: (act: () => void) => void,
): void {
  if (kind === 'changeSpeed') {
    time.setSpeed(prng.pick(speeds));
    return;
  }
  time.setSpeed(0);
  if (kind === 'alignTimers') time.alignTimers();
  const stepCount = prng.below(stepsMax);
  for (let step = 0; step < stepCount; step += 1) {
    later(() => {
      if (time.isStopped) time.step();
    });
  }
  later(() => time.setSpeed(prng.pick(speeds)));
}
