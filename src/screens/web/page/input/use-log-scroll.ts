/** Scrolls the logs sideways: by a wheel, a finger, or a click on a fold. */

import { type RefObject, useEffect, useRef, useState } from 'react';
import { type IndexRange, isFold, type LogGrid } from '../../../picture/index.js';

/** How far a wheel or a finger moves for one entry. */
const entryPixels = 24;

interface LogScroll {
  /** The index in the middle of what is shown. Null while the ends of the logs are followed. */
  readonly focus: number | null;
  /** Must be told each grid that is drawn. */
  readonly shown: (grid: LogGrid) => void;
  readonly unfold: (fold: IndexRange) => void;
  /** Null while the ends are followed. */
  readonly follow: (() => void) | null;
}

export function useLogScroll(ref: RefObject<HTMLElement | null>): LogScroll {
  const [focus, setFocus] = useState<number | null>(null);
  /** The last index that is folded while the ends are followed, and the end of the grid. */
  const limits = useRef({ folded: 0, end: 0 });
  useEffect(() => {
    const move = (by: number) =>
      setFocus((now) => {
        const { folded, end } = limits.current;
        const next = Math.max(1, (now ?? folded + 1) + by);
        return (now === null ? next > folded : next >= end) ? null : next;
      });
    return ref.current ? onSideways(ref.current, move) : undefined;
  }, [ref]);
  return {
    focus,
    shown: ({ columns }) => {
      const folded = columns.findLast(isFold)?.to ?? 0;
      const end = columns.at(-1)?.to ?? 0;
      limits.current = { folded, end };
      if (focus !== null && (folded === 0 || focus >= end)) setFocus(null);
    },
    unfold: ({ from, to }) => setFocus(focus !== null && focus < from ? from : to),
    follow: focus === null ? null : () => setFocus(null),
  };
}

/** Calls `move` with the number of entries to go forward. Returns a function that ends that. */
function onSideways(element: HTMLElement, move: (by: number) => void): () => void {
  const ending = new AbortController();
  const options = { signal: ending.signal, passive: false };
  let pixels = 0;
  let touchX = 0;
  const add = (more: number) => {
    const by = Math.trunc((pixels + more) / entryPixels);
    pixels += more - by * entryPixels;
    if (by !== 0) move(by);
  };
  const onWheel = (event: WheelEvent) => {
    const { deltaX, deltaY, shiftKey } = event;
    if (!shiftKey && Math.abs(deltaX) <= Math.abs(deltaY)) return;
    // A browser would take the gesture for "back".
    event.preventDefault();
    add(deltaX || deltaY);
  };
  const onTouch = ({ type, pointerType, clientX }: PointerEvent) => {
    if (type === 'pointermove' && pointerType === 'touch') add(touchX - clientX);
    touchX = clientX;
  };
  element.addEventListener('wheel', onWheel, options);
  element.addEventListener('pointerdown', onTouch, options);
  element.addEventListener('pointermove', onTouch, options);
  return () => ending.abort();
}
