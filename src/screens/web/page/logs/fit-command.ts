/** Fits the command of an entry into its cell. */

import { cut, widthOf } from '../../../picture/index.ts';
import type { FittedCommand } from '../stage/log-cell.tsx';
import type { LogLayout } from './log-layout.ts';

/** The width of a character and the height of a line as shares of the font size, and other sizes of logs.css. */
const text = { pixelsMin: 12, charShare: 0.57, lineShare: 1.1, termEms: 1.4 } as const;
/** No theme draws a command larger than this, so one that fits at this size stays on one line. */
const commandEms = 0.88;

type CellSize = Pick<LogLayout, 'em' | 'columnWidth' | 'rowHeight'> &
  Partial<Pick<LogLayout, 'commandPixels'>>;

/**
 * Returns the command on one or two lines, broken after `=` or at a space. One that is too long even in the smallest
 * font is shortened on the dashboard, and left out in a lesson.
 */
export function fitCommand(
  command: string,
  size: CellSize,
  isDashboard: boolean,
): FittedCommand | null {
  const { em, columnWidth, rowHeight, commandPixels = 0 } = size;
  const gap = Math.min(0.4, rowHeight / 8);
  const [width, height] = [(columnWidth - gap) * em - 1, (rowHeight - text.termEms - gap) * em];
  const wanted = Math.max(text.pixelsMin, commandPixels || commandEms * em);
  const fitted = (lines: readonly string[]) => {
    const byWidth =
      width / (text.charShare * Math.max(isDashboard ? 'no-op'.length : 1, ...lines.map(widthOf)));
    const pixelsMax = Math.min(wanted, byWidth, height / (text.lineShare * lines.length));
    return { text: lines.join('\n'), pixelsMax };
  };
  const whole = fitted([command]);
  const broken = fitted(
    /^(.*?=|\S+ )(.+)$/
      .exec(command)
      ?.slice(1)
      .map((line) => line.trim()) ?? [command],
  );
  // A low cell still shows its command, in the font that it has room for.
  const pixelsMin = Math.max(text.pixelsMin, Math.min(commandPixels, height / text.lineShare));
  const charsMax = Math.floor(width / (text.charShare * pixelsMin));
  const forms = [
    broken.pixelsMax > whole.pixelsMax ? broken : whole,
    ...(isDashboard ? [fitted([cut(command, charsMax)])] : []),
  ];
  return forms.find(({ pixelsMax }) => pixelsMax >= pixelsMin) ?? null;
}
