/** The size of text in the picture. Its other lengths are in em, so the text grows with the picture. */

import type { CSSProperties } from 'react';
import { variables } from './variables.ts';

/** The picture of a lesson is at most this many em wide, so that the last row of a class can read it. */
export const slideWidthEms = 53;

/** What the dashboard asks of its picture. The picture follows as far as it has room. */
export interface WantedFont {
  readonly em: number;
  /** True if text that does not fit is shortened rather than shrunk. */
  readonly isProjected: boolean;
}

/** The width of the dashboard's picture in em. A larger font would leave the messages no room for their labels. */
const dashboardWidthEms = { projector: 58, controller: 61 } as const;
/** On a projector, a narrow picture gives up some of that room to keep a font of this many pixels. */
const projectorEmMin = 16;

export function dashboardFont(pictureWidth: number, isProjected: boolean): WantedFont {
  if (!isProjected) return { em: pictureWidth / dashboardWidthEms.controller, isProjected };
  const least = Math.min(projectorEmMin, pictureWidth / slideWidthEms);
  return { em: Math.max(least, pictureWidth / dashboardWidthEms.projector), isProjected };
}

/** Returns the style that gives a part of the picture its font size, in pixels. */
export function fontOf(em: number): CSSProperties {
  return { fontSize: em, ...variables({ em }) };
}
