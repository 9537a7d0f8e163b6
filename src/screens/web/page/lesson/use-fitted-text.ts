/** Makes a text as large as its box allows: nobody scrolls what a projector shows. */

import { type RefObject, useLayoutEffect, useRef } from 'react';

/** A text that does not fit at this size scrolls. */
const pixelsMin = 13;
const scaleStep = 0.04;

/** Returns the ref for a box that scrolls. `content` changes when its text does. */
export function useFittedText(scaleMax: number, content: string): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another text needs another size.
  useLayoutEffect(() => {
    const box = ref.current;
    if (!box) return undefined;
    const refit = () => fit(box, scaleMax);
    refit();
    box.scrollTop = 0;
    // The next frame, because a box that grows with its text would be resized by its own observer.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(refit);
    });
    observer.observe(box);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [scaleMax, content]);
  return ref;
}

function fit(box: HTMLElement, scaleMax: number): void {
  const scaleMin =
    pixelsMin / Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  for (let scale = scaleMax; ; scale -= scaleStep) {
    box.style.fontSize = `${Math.max(scale, scaleMin)}rem`;
    if (scale <= scaleMin || box.scrollHeight <= box.clientHeight) return;
  }
}
