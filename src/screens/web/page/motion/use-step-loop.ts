/** Gives React the frame of a lesson step that repeats its motion, and renders again when the next one is due. */

import { useEffect, useReducer, useState } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import { type Direction, type LoopFrame, StepLoop } from '../../../picture/index.ts';
import { prefersReducedMotion } from './use-paced-view.ts';

/** Returns null without a direction, and for a user who prefers reduced motion. */
export function useStepLoop(view: ClusterView, direction?: Direction | null): LoopFrame | null {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const [loop] = useState(() => new StepLoop());
  const frame =
    direction && !prefersReducedMotion() ? loop.at(view, direction, performance.now()) : null;
  useEffect(() => {
    if (!frame || frame.endMs === Infinity) return undefined;
    const timer = setTimeout(redraw, Math.max(0, Math.ceil(frame.endMs - performance.now())));
    return () => clearTimeout(timer);
  });
  return frame;
}
