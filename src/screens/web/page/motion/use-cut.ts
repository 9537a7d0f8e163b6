/** Cuts to a new scene, as a film does. If the parts of the picture glided there, time would seem to run backwards. */

import { type RefObject, useLayoutEffect, useRef } from 'react';
import { prefersReducedMotion } from './use-paced-view.ts';

const fadeMs = 450;
/** The picture measures itself again in the first frames of a scene, which starts more transitions. */
const settlingFrames = 4;

/** Returns a ref for the picture. It cuts whenever `scene` changes, unless that is null. */
export function useCut(scene: string | null): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const picture = ref.current;
    if (!picture || scene === null || prefersReducedMotion()) return undefined;
    let frame = 0;
    const settle = (framesLeft: number) => {
      for (const one of picture.getAnimations({ subtree: true })) if (isLayout(one)) one.finish();
      if (framesLeft > 0) frame = requestAnimationFrame(() => settle(framesLeft - 1));
    };
    settle(settlingFrames);
    picture.animate([{ opacity: 0 }, { opacity: 0, offset: 0.15 }, { opacity: 1 }], fadeMs);
    return () => cancelAnimationFrame(frame);
  }, [scene]);
  return ref;
}

/** Messages and entries that travel are left to arrive. */
function isLayout(animation: Animation): boolean {
  const target = (animation.effect as KeyframeEffect | null)?.target;
  const isOfStyles = animation instanceof CSSTransition || animation instanceof CSSAnimation;
  return isOfStyles || Boolean(target?.hasAttribute('data-flip'));
}
