/** Something that travels once across the picture, such as an entry on its way to a follower's log. */

import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { distance, type Point } from './geometry.ts';

/** How a traveller's size changes. A copy is faint as it leaves its original, and a little smaller until it lands, to hide less. */
const growths = {
  onLanding: {
    scale: ['0.85', '0.85', '0.85', '0.85', '1'],
    opacity: [0, 0, 1, 1, 1],
    offset: [0, 0.2, 0.35, 0.75, 1],
  },
  fromNothing: { scale: ['0', '1.3', '1'], offset: [0, 0.55, 1] },
};

interface TravellerProps {
  /** Returns the points to pass. It is called once the picture is laid out, so it may measure it. */
  readonly way: (picture: Element) => readonly (Point & { width?: number; height?: number })[];
  readonly durationMs: number;
  readonly growth?: keyof typeof growths;
  readonly children: ReactNode;
}

export function Traveller({ way, durationMs, growth, children }: TravellerProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each journey has a traveller of its own.
  useLayoutEffect(() => {
    const picture = ref.current?.closest('.picture');
    const points = picture ? way(picture) : [];
    const end = points.at(-1);
    if (!ref.current || !end || points.length < 2) return;
    // A cell takes the size of the place where it lands.
    if (end.width)
      Object.assign(ref.current.style, { width: `${end.width}px`, height: `${end.height}px` });
    const legs = points.map((point, at) => distance(points[at - 1] ?? point, point));
    const lengthTo = (at: number) => legs.slice(0, at + 1).reduce((sum, leg) => sum + leg, 0);
    const frames = points.map((point, at) => ({
      translate: translation(point),
      offset: at === 0 ? 0 : lengthTo(at) / lengthTo(legs.length) || 1,
      visibility: 'visible',
    }));
    if (growth) ref.current.firstElementChild?.animate(growths[growth], durationMs);
    ref.current.animate(frames, { duration: durationMs, easing: 'ease-in-out', fill: 'forwards' });
  }, []);
  return (
    <div ref={ref} className="traveller" aria-hidden="true">
      {children}
    </div>
  );
}

export function translation({ x, y }: Point): string {
  return `${x}px ${y}px`;
}
