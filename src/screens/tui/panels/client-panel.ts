/** The panel of commands sent to nodes and their replies, as redis-cli shows them. */

import { withVisibleControls } from '../../../core/base/index.ts';
import { cut, type Exchange, wrap } from '../../picture/index.ts';
import { type Scene, selectedNode } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { alert, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import type { Panel } from './panel.ts';
import { scrollLabel, visibleItems } from './visible-items.ts';

export const clientPanel: Panel = { draw };

function draw({ view, ui, isReadOnly }: Scene, columns: number, rows: number): Frame {
  const back = ui.scroll.client ?? 0;
  const node = selectedNode(view, ui)?.id ?? 'a node';
  const usage = cut(`: sends a command to ${node}, for example :set a 1`, columns);
  const hint: Line[] = [[quiet(usage)]];
  const lines = ui.transcript.flatMap((exchange) => exchangeLines(exchange, columns));
  return {
    title: [strong(`Client${scrollLabel(back, 'lines')}`)],
    lines: visibleItems(lines.length > 0 || isReadOnly ? lines : hint, rows, back),
  };
}

/** The maximum number of lines shown per reply. The rest appear as "and N more lines". */
const replyLinesMax = 200;

function exchangeLines(exchange: Exchange, columns: number): Line[] {
  const { command, reply, isFailure, isWaiting } = exchange;
  const prompt = command.slice(0, command.indexOf('> ') + 2);
  const words = withVisibleControls(command.slice(prompt.length));
  const shown = reply.slice(0, replyLinesMax);
  const missing = reply.length - shown.length;
  const more: Line[] = missing > 0 ? [[quiet(`and ${missing} more lines`)]] : [];
  return [
    ...(command === '' ? [] : [[strong(prompt), { text: cut(words, columns - prompt.length) }]]),
    ...shown
      .flatMap((line, at) => replyLines(line, isFailure && at === 0, columns))
      .map((text): Line => [isFailure ? alert(text) : { text }]),
    ...more,
    ...(isWaiting ? [[quiet(cut('waiting for an answer … Esc cancels', columns))]] : []),
  ];
}

/** The maximum number of rows per line of a reply. A longer line is cut. */
const rowsPerReplyLineMax = 3;

function replyLines(line: string, isMarked: boolean, columns: number): string[] {
  const indent = cut(/^ */.exec(line)?.[0] ?? '', Math.floor(columns / 2));
  const texts = wrap(
    withVisibleControls(line).trim(),
    columns - indent.length - failureMark.length,
    rowsPerReplyLineMax,
  );
  return texts.map((text, at) => (isMarked && at === 0 ? failureMark : '') + indent + text);
}

const failureMark = '✗ ';
