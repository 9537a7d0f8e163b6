import { type RefObject, useEffect, useRef, useState } from 'react';
import type { PixelSize } from './stage/stage-layout.ts';

/** Returns a ref to attach to an element, and that element's size in CSS pixels (0 until measured). */
export function useSize<T extends Element>(): [RefObject<T | null>, PixelSize] {
  const ref = useRef<T>(null);
  const [size, setSize] = useState<PixelSize>({ width: 0, height: 0 });
  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    const observer = new ResizeObserver(([entry]) => {
      if (!entry) return;
      const { width, height } = entry.contentRect;
      setSize({ width: Math.round(width), height: Math.round(height) });
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
