/** Tracks which step of a replay is shown. Buttons, keys and autoplay change it. */

import { useEffect, useState } from 'react';
import { useKeys } from '../../../screens/web/page/index.ts';

/** The autoplay delay per step: long enough to read its sentence and follow its messages. */
const stepMs = 1800;

export interface Playhead {
  readonly at: number;
  readonly last: number;
  readonly isPlaying: boolean;
  readonly goTo: (at: number) => void;
  /** Plays or pauses. At the last step, restarts from the beginning. */
  readonly toggle: () => void;
}

export function usePlayhead(last: number, start: Pick<Playhead, 'at' | 'isPlaying'>): Playhead {
  const [{ at, isPlaying }, set] = useState(start);
  useEffect(() => {
    if (!isPlaying) return;
    const next = { at: Math.min(last, at + 1), isPlaying: at + 1 < last };
    const timer = setTimeout(() => set(next), stepMs);
    return () => clearTimeout(timer);
  }, [at, isPlaying, last]);
  const goTo = (to: number) => set({ at: Math.max(0, Math.min(last, to)), isPlaying: false });
  const toggle = () => set({ at: at === last ? 0 : at, isPlaying: !isPlaying });
  useKeys((key) => {
    const to = new Map([
      ['ArrowLeft', at - 1],
      ['ArrowRight', at + 1],
      // A presentation remote sends these two.
      ['PageUp', at - 1],
      ['PageDown', at + 1],
      ['Home', 0],
      ['End', last],
    ]).get(key);
    if (to !== undefined) goTo(to);
    else if (key === ' ') toggle();
    return to !== undefined || key === ' ';
  });
  return { at, last, isPlaying, goTo, toggle };
}
