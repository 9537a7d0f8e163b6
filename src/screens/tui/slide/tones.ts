/** The styles that several parts of a slide share. */

import type { SlideRow } from '../../picture/index.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { alert, quiet } from '../text/format.ts';

/** A dimmed node loses all its colours, so that the eye goes to the nodes that the step is about. */
export function withEmphasis(line: Line, emphasis: SlideRow['emphasis']): Line {
  return emphasis === 'dimmed' ? line.map(({ text }) => quiet(text)) : line;
}

export function answerSpan(text: string, isYes: boolean): Span {
  return isYes ? { text, tone: 'good' } : alert(text);
}
