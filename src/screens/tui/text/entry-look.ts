/** How the log panel and the slides draw an entry: filled if its node knows that it is committed, and otherwise hollow. */

import type { Line, Span } from '../terminal/paint.ts';
import { quiet } from './format.ts';

/** The style of a log cell's text, and its two ends. The brackets appear only where there can be no fill. */
export function entryLook(term: number, isCommitted: boolean) {
  const style = { term, fill: isCommitted ? 'solid' : 'tint' } as const;
  const end = (text: string): Span => ({ ...style, text, standsForFill: isCommitted });
  return { style, open: end(isCommitted ? '[' : '('), close: end(isCommitted ? ']' : ')') };
}

export const entryLegend: Line = [
  { text: '[ ]', tone: 'quiet', fill: 'solid', standsForFill: true },
  quiet(' committed'),
  { text: '  ( )' },
  quiet(' maybe not yet'),
];

export const hollowLegend: Line = [{ text: '( )' }, quiet(' maybe uncommitted')];
