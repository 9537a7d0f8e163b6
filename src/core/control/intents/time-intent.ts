/** Validates user requests to change the speed of the cluster's clock, or to single-step it. */

import { badOption, isWithin } from '../../base/index.js';
import type { TimeIntent } from './intents.js';

/** The slowest clock speed: a 50 ms heartbeat interval takes five seconds. Anything slower looks stopped. */
const speedMin = 0.01;
const speedMax = 1;

/** The maximum number of waiting messages and timers that one `leto-cluster step` may release. */
const stepsMax = 10_000;

/** @throws {LetoError} LETO_BAD_OPTION unless the clock speed is 0 (stopped) or from `speedMin` to `speedMax` */
export function checkSpeed(speed: number): void {
  if (speed === 0 || isWithin(speed, speedMin, speedMax)) return;
  throw badOption(
    `speed is ${speed}; it must be 0 (time is stopped), or from ${speedMin} to ${speedMax} (real time)`,
  );
}

/** @throws {LetoError} LETO_BAD_OPTION if the requested clock speed or number of single steps is out of range */
export function checkTimeIntent(intent: TimeIntent): void {
  if (intent.type === 'speed') checkSpeed(intent.factor);
  if (intent.type !== 'step') return;
  const { count } = intent;
  if (Number.isInteger(count) && count >= 1 && count <= stepsMax) return;
  throw badOption(`steps is ${count}; it must be a whole number from 1 to ${stepsMax}`);
}
