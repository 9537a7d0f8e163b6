/** Replaces the cluster's view and the lesson's direction while a step repeats its motion. */

import { useEffect, useReducer, useState } from 'react';
import { StepLoop } from '../picture/index.ts';
import { wantsPanels } from './layout/focus.ts';
import type { GuideText } from './panels/guide.ts';
import type { Scene } from './scene.ts';

export function useStepLoop(scene: Scene, text: GuideText | null): [Scene, GuideText | null] {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const [loop] = useState(() => new StepLoop());
  const direction = wantsPanels(scene.ui) ? null : text?.direction;
  const frame = direction && loop.at(scene.view, direction, performance.now());
  useEffect(() => {
    if (!frame || frame.endMs === Infinity) return undefined;
    const timer = setTimeout(redraw, Math.max(0, Math.ceil(frame.endMs - performance.now())));
    return () => clearTimeout(timer);
  });
  if (!frame || !text) return [scene, text];
  const heading = frame.isReplay ? `${text.heading}  ↻ replay` : text.heading;
  return [
    { ...scene, view: frame.view },
    { ...text, heading, direction: frame.direction },
  ];
}
