/**
 * Lets elements glide to their new places when the layout changes, by the FLIP technique: each is laid out at its new
 * place, and an animation starts it from the old one. An element takes part through a unique `data-flip`.
 */

import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { Box } from './geometry.ts';
import { prefersReducedMotion } from './use-paced-view.ts';

const glide = { duration: 420, easing: 'ease-in-out', composite: 'add' } as const;

/** Returns where an element is laid out in the picture, whatever animation is moving it. */
export function boxInPicture(element: HTMLElement): Box {
  const { offsetWidth: width, offsetHeight: height } = element;
  let [x, y] = [width / 2, height / 2];
  for (let at: Element | null = element; at instanceof HTMLElement; at = at.offsetParent) {
    if (at.matches('.picture')) break;
    x += at.offsetLeft;
    y += at.offsetTop;
  }
  return { x, y, width, height };
}

/**
 * Measures only when `layout` changes, which must describe all that decides the places. New elements come from
 * `entersFromX` pixels further right. Returns the boxes from before the latest change.
 */
export function useFlip(
  root: RefObject<HTMLElement | null>,
  layout: string,
  entersFromX: number,
): RefObject<ReadonlyMap<string, Box>> {
  const boxes = useRef<ReadonlyMap<string, Box>>(new Map());
  const earlier = useRef(boxes.current);
  const scrolledAtMs = useRef(Number.NEGATIVE_INFINITY);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `layout` stands for what was rendered.
  useLayoutEffect(() => {
    if (prefersReducedMotion()) return;
    const elements = [...(root.current?.querySelectorAll<HTMLElement>('[data-flip]') ?? [])];
    const measured = elements.map((element) => ({ element, box: boxInPicture(element) }));
    earlier.current = boxes.current;
    boxes.current = new Map(measured.map(({ element, box }) => [element.dataset.flip ?? '', box]));
    // While a list scrolls faster than a glide lasts, old and new elements would slide over each other.
    const isHurried = entersFromX > 0 && performance.now() < scrolledAtMs.current + glide.duration;
    if (entersFromX > 0) scrolledAtMs.current = performance.now();
    if (isHurried) {
      for (const animation of elements.flatMap((one) => one.getAnimations())) animation.finish();
      return;
    }
    for (const { element, box } of measured) {
      const before = earlier.current.get(element.dataset.flip ?? '');
      moveFrom(element, before ?? { ...box, x: box.x + entersFromX }, box);
    }
  }, [layout]);
  return earlier;
}

function moveFrom(element: HTMLElement, before: Box, box: Box): void {
  const [x, y] = [before.x - box.x, before.y - box.y];
  if (Math.abs(x) + Math.abs(y) < 1) return;
  const scale = Math.min(before.height / (box.height || 1), 2) || 1;
  element.animate({ transform: [`translate(${x}px, ${y}px) scale(${scale})`, 'none'] }, glide);
}
