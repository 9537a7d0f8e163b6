/** Gives React the moment to show, and renders again when a transition ends. */

import { useEffect, useReducer, useRef } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import { type PacedView, Pacer, type Readings } from './pacer.ts';
import type { Drawn } from './transition.ts';

let reducedMotion: MediaQueryList | undefined;

export function prefersReducedMotion(): boolean {
  reducedMotion ??= matchMedia('(prefers-reduced-motion: reduce)');
  return reducedMotion.matches;
}

/** `course` must change whenever the view jumps, as after a rewind, because nothing travelled there. */
export function usePacedView(
  actual: ClusterView,
  course: string,
  drawn: Drawn,
  readings?: Readings,
): PacedView & Pick<Pacer, 'catchUp'> {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const ref = useRef<{ course: string; pacer: Pacer } | null>(null);
  if (ref.current?.course !== course || prefersReducedMotion())
    ref.current = { course, pacer: new Pacer(actual, readings) };
  const { pacer } = ref.current;
  const paced = pacer.at(actual, performance.now(), drawn, readings);
  useEffect(() => {
    if (!paced.transition) return undefined;
    const timer = setTimeout(redraw, Math.max(0, Math.ceil(paced.endMs - performance.now())));
    return () => clearTimeout(timer);
  });
  return { ...paced, catchUp: pacer.catchUp };
}
