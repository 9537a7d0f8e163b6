/** The size of text in the picture. Its other lengths are in em, so the text grows with the picture. */

import type { CSSProperties } from 'react';
import { variables } from './variables.js';

/** The picture of a lesson is at most this many em wide, so that the last row of a class can read it. */
export const slideWidthEms = 53;

/** Returns the style that gives a part of the picture its font size, in pixels. */
export function fontOf(em: number): CSSProperties {
  return { fontSize: em, ...variables({ em }) };
}
