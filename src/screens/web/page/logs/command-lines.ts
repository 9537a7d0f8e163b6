/** Fits the command of an entry into its cell. */

import { cut, widthOf } from '../../../picture/index.js';
import type { LogLayout } from './log-layout.js';

/** The sizes of a cell's texts: in em, but at least `pixelsMin`. They must match logs.css. */
const text = {
  pixelsMin: 12,
  commandEms: 0.68,
  charShare: 0.57,
  lineShare: 1.1,
  termEms: 1.4,
} as const;
const linesMax = 2;

/**
 * Returns the command on one or two lines, broken after `=` or at a space. One that is too long is shortened if
 * `mayCut`, and otherwise left out.
 */
export function commandLines(command: string, layout: LogLayout, mayCut: boolean): string {
  const { em, columnWidth, rowHeight } = layout;
  const fontPixels = Math.max(text.pixelsMin, text.commandEms * em);
  const charsMax = Math.floor((columnWidth * em - 3) / (text.charShare * fontPixels));
  const room = ((rowHeight - text.termEms) * em - 2) / (text.lineShare * fontPixels);
  if (room < 1 || charsMax < 'no-op'.length) return '';
  if (widthOf(command) <= charsMax) return command;
  const lines = /^(.*?=|\S+) ?(.+)$/.exec(command)?.slice(1) ?? [];
  const fits = lines.length > 0 && lines.every((line) => widthOf(line) <= charsMax);
  if (fits && room >= linesMax) return lines.join('\n');
  return mayCut ? cut(command, charsMax) : '';
}
