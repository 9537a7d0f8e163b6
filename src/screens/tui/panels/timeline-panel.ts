/** The panel that shows who led when, with the gap of each failover, and the rate of writes below. */

import { inEngineWords } from '../../../core/control/index.ts';
import { type LeaderTimeline, tallyText } from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { alert, quiet, strong } from '../text/format.ts';
import { type Frame, frameColumns } from '../text/frame.ts';
import { shortNumber } from '../text/quantities.ts';
import type { Panel } from './panel.ts';

export const timelinePanel: Panel = { draw };

const labelColumns = 'leader '.length;

/** Returns how many columns of time fit into a panel that is `columns` wide with its frame. */
export function timelineColumns(columns: number): number {
  return Math.max(1, columns - frameColumns - labelColumns);
}

function draw(scene: Scene, _columns: number, rows: number): Frame {
  const { view, timeline } = scene;
  const { spanMs, runs, rates, perSecond } = timeline;
  const label = (text: string) => quiet(text.padEnd(labelColumns));
  const isLeaderless = runs.flatMap((run) => Array<boolean>(run.columns).fill(!run.leader));
  const chart = rateLines(rates, isLeaderless, rows - 1);
  return {
    title: [strong(`Last ${spanMs / 1000} seconds`)],
    topRight: perSecond > 0 ? [quiet(`writes: ${shortNumber(perSecond)}/s`)] : [],
    lines: [
      [label(inEngineWords(view, 'leader')), ...runs.flatMap((run) => runSpans(scene, run))],
      ...chart.map((line, at) => [label(at === chart.length - 1 ? 'writes' : ''), ...line]),
    ],
    bottomRight: tallyLine(scene),
  };
}

/** Renders what became of the background writes. Empty before the first one. */
export function tallyLine({ ui: { writes } }: Scene): Line {
  const text = tallyText(writes);
  return [writes.lost > 0 ? alert(text) : { text }];
}

function runSpans({ view }: Scene, { columns, leader }: LeaderTimeline['runs'][number]): Line {
  const fitting = (texts: string[]) => texts.find(({ length }) => length < columns) ?? '';
  if (!leader) return [alert(fitting([inEngineWords(view, '░ no leader ')]).padEnd(columns, '░'))];
  const { id, term } = leader;
  const text = fitting([` ${id}, ${inEngineWords(view, 'term')} ${term} `, ` ${id} `, id]);
  return [
    { text, term, tone: 'strong', fill: 'solid' },
    { text: '━'.repeat(columns - text.length), term, fill: 'solid', standsForFill: true },
  ];
}

const blocks = ' ▁▂▃▄▅▆▇█';
const levelsPerRow = blocks.length - 1;
/** The rate at the top of the chart is at least this, so that a trickle of writes does not fill it. */
const scaleMin = 8;

/** Draws the rates as a bar chart. It ends a little below the top, to stay apart from the leaders' bar. */
function rateLines(
  rates: LeaderTimeline['rates'],
  isLeaderless: readonly boolean[],
  rows: number,
): Line[] {
  const scale = Math.max(scaleMin, ...rates.map((rate) => rate ?? 0));
  return Array.from({ length: rows }, (_, row) => {
    const levelsBelow = (rows - 1 - row) * levelsPerRow;
    return rates.map((rate, at): Span => {
      if (rate === 0 && levelsBelow === 0)
        return { text: '_', tone: isLeaderless[at] ? 'alert' : 'faint' };
      const levels = Math.ceil(((rate ?? 0) / scale) * (rows - 0.25) * levelsPerRow) - levelsBelow;
      return { text: blocks.charAt(Math.max(0, Math.min(levels, levelsPerRow))), tone: 'faint' };
    });
  });
}
