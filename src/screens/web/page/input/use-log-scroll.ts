/** Scrolls the log table horizontally by wheel, by touch, or by a click on a collapsed range. */

import { type RefObject, useEffect, useRef, useState } from 'react';
import { type IndexRange, isFold, type LogGrid } from '../../../picture/index.ts';

/** The wheel or touch distance that scrolls by one entry. */
const entryPixels = 24;

export function useLogScroll(ref: RefObject<HTMLElement | null>) {
  /** The log index at the centre of the table. Null while the table follows the newest entries. */
  const [focus, setFocus] = useState<number | null>(null);
  /** The log indexes that bound scrolling. `folded` ends the last collapsed range, and `end` ends the table. */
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
    /** Updates the scroll bounds from the log table's columns. Must be called after every render. */
    shown: ({ columns }: LogGrid) => {
      const folded = columns.findLast(isFold)?.to ?? 0;
      const end = columns.at(-1)?.to ?? 0;
      limits.current = { folded, end };
      if (focus !== null && (folded === 0 || focus >= end)) setFocus(null);
    },
    unfold: ({ from, to }: IndexRange) => setFocus(focus !== null && focus < from ? from : to),
    /** Scrolls back to the newest entries. Null if the table already follows them. */
    follow: focus === null ? null : () => setFocus(null),
  };
}

/** Reports horizontal scrolling to `move`, as a distance in log entries. Returns a function that stops listening. */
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
    // Keep the browser from treating the swipe as back navigation.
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
