/** A player's attempts at one challenge or table. Starting again sets the steps aside, and Undo brings them back. */

import type { LabStep } from '../harness/index.ts';

type Steps = readonly LabStep[];

export interface Attempts {
  readonly steps: Steps;
  /** The attempts that were set aside, oldest first. None is empty. */
  readonly earlier: readonly Steps[];
}

export const noAttempts: Attempts = { steps: [], earlier: [] };

export const earlierAttemptsMax = 20;

/** Goes on with `steps`, and sets the current attempt aside unless it is the same. */
export function turnedTo(attempts: Attempts, steps: Steps): Attempts {
  const isOther = (one: Steps) => one.length > 0 && JSON.stringify(one) !== JSON.stringify(steps);
  const earlier = [...attempts.earlier, attempts.steps].filter(isOther);
  return { steps, earlier: earlier.slice(-earlierAttemptsMax) };
}

export function undone({ steps, earlier }: Attempts): Attempts {
  if (steps.length > 0) return { steps: steps.slice(0, -1), earlier };
  return { steps: earlier.at(-1) ?? [], earlier: earlier.slice(0, -1) };
}
