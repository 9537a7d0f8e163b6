/**
 * Draws a timeline to scale: a lane for each node, one for link faults, the terms, and a chart of the commitIndex. A
 * bar's colour shows the node's term; its fill and label show the role.
 */

import { isFaultOrLoss, markOf } from './event-marks.ts';
import type { Interval } from './intervals.ts';
import type { NodePhase } from './node-phase.ts';
import type { RoleHistory } from './role-history.ts';
import type { Standing } from './standing.ts';
import {
  type Figure,
  type LegendItem,
  legendItem,
  linePart,
  namesDrawing,
  roundToTenth,
  type SvgPart,
  sampleSize,
  textPart,
  textWidth,
} from './svg-part.ts';

const termsHeight = 14;
const laneHeight = 29;
const barHeight = 16;
const chartHeight = 34;
const axisHeight = 16;
const margin = 8;
/** A timeline bar narrower than this many pixels is merged into the bar before it. */
const barWidthMin = 0.3;
/** The minimum pixel width of the timeline bar for a candidacy or a node's current role, so brief ones are visible. */
const briefWidthMin = 4;
/** Minimum spacing in pixels between event glyphs, between steps of the commit chart, and between axis ticks. */
const distanceMin = { marks: 7, commits: 2, ticks: 80 };
const tickStepsMs = [100, 200, 500, 1000, 2000, 5000, 10_000, 30_000, 60_000, 300_000, 900_000];
const hourMs = 3_600_000;

interface TimeAxis {
  readonly fromMs: number;
  readonly toMs: number;
  /** The width of the whole figure, including the row labels. */
  readonly width: number;
  readonly timeText: (ms: number) => string;
}

interface Scale extends TimeAxis {
  readonly x: (ms: number) => number;
}

export function roleTimeline(history: RoleHistory, axis: TimeAxis): Figure {
  const { lanes, faultyLinks } = history;
  const hasLinks = faultyLinks.some(({ value }) => value > 0);
  const rows = [...lanes.map(({ node }) => node), ...(hasLinks ? ['links'] : [])];
  const middleOf = (row: number) => termsHeight + (row + 1) * laneHeight - barHeight / 2;
  const chartTop = termsHeight + rows.length * laneHeight;
  const height = chartTop + chartHeight + axisHeight;
  const named = rows.map((name, row) => ({ name, y: middleOf(row) }));
  const names = namesDrawing(
    [...named, { name: 'commit', y: chartTop + chartHeight - 12 }],
    height,
  );
  const width = Math.max(4 * margin, axis.width - names.width);
  const perMs = (width - 2 * margin) / Math.max(1, axis.toMs - axis.fromMs);
  const x = (ms: number) => margin + Math.max(0, Math.min(ms, axis.toMs) - axis.fromMs) * perMs;
  const scale = { ...axis, width, x };
  const parts = [
    ...ticks(scale, height - axisHeight),
    ...termStarts(history, scale, chartTop),
    ...lanes.flatMap((lane, row) => [
      ...roleBars(lane, scale, middleOf(row)),
      ...marks(history, lane.node, scale, middleOf(row)),
    ]),
    ...linkBars(history, scale, middleOf(lanes.length)),
    ...commitChart(history, scale, chartTop),
  ];
  const label = 'The role of each node over time';
  return { label, names, drawing: { width, height, parts }, legend: legendOf(history) };
}

function ticks({ fromMs, toMs, width, x, timeText }: Scale, bottom: number): SvgPart[] {
  const stepMsMin = ((toMs - fromMs) * distanceMin.ticks) / width;
  const stepMs =
    tickStepsMs.find((ms) => ms >= stepMsMin) ?? Math.ceil(stepMsMin / hourMs) * hourMs;
  const firstMs = Math.ceil(fromMs / stepMs) * stepMs;
  const count = Math.floor((toMs - firstMs) / stepMs) + 1;
  return Array.from({ length: count }, (_, at) => firstMs + at * stepMs).flatMap((ms) => {
    const text = timeText(ms).replace('.000', '');
    // Skip a tick whose label repeats the previous one, as happens when `timeText` omits fractions of a second.
    if (ms > firstMs && timeText(ms - stepMs) === timeText(ms)) return [];
    const half = textWidth(text) / 2;
    const middle = Math.max(half, Math.min(x(ms), width - half));
    return [
      linePart('tick', x(ms), termsHeight, x(ms), bottom),
      textPart('centred', middle, bottom + 12, text),
    ];
  });
}

function termStarts({ terms }: RoleHistory, scale: Scale, bottom: number): SvgPart[] {
  // Overlapping term labels are omitted. Place them from right to left, so that the latest term always gets one.
  let freeUntil = scale.width;
  return visibleOf(terms, scale)
    .filter(({ value }) => value > 0)
    .reverse()
    .flatMap(({ fromMs, value: term }) => {
      const [x, text] = [scale.x(fromMs), `term ${term}`];
      const title = `${text} begins at ${scale.timeText(fromMs)}`;
      const line = { ...linePart('term-start', x, termsHeight, x, bottom), term, title };
      const textX = Math.min(x, scale.width - textWidth(text) - 4);
      if (textX + textWidth(text) + 4 > freeUntil) return [line];
      freeUntil = textX;
      return [line, { ...textPart('term-name', textX, 10, text), term }];
    });
}

const phaseNames: Readonly<Record<NodePhase, string>> = {
  leader: '★ leader',
  follower: 'follower',
  candidate: 'candidate',
  preCandidate: 'pre-candidate',
  learner: 'learner',
  paused: 'paused',
  dead: 'dead',
  unreachable: 'unreachable',
  starting: 'starting',
};

function roleBars(lane: RoleHistory['lanes'][number], scale: Scale, y: number): SvgPart[] {
  const { node, intervals } = lane;
  const toBar = ({ fromMs, toMs, value }: Interval<Standing>, widthMin: number) => {
    const width = Math.max(widthMin, scale.x(toMs) - scale.x(fromMs));
    const times = `${scale.timeText(fromMs)} to ${scale.timeText(toMs)}`;
    const title = `${node}: ${value.phase} in term ${value.term}, ${times}`;
    return bar(value, { x: scale.x(toMs) - width, y, width, height: barHeight }, title);
  };
  const campaigns = intervals.filter(({ value, fromMs, toMs }) => {
    return value.phase === 'candidate' && scale.x(toMs) - scale.x(fromMs) < briefWidthMin;
  });
  return [
    ...visibleOf(intervals, scale).flatMap((one) =>
      toBar(one, one === intervals.at(-1) ? briefWidthMin : 0),
    ),
    ...spaced(campaigns, ({ toMs }) => scale.x(toMs), briefWidthMin).flatMap((one) =>
      toBar(one, briefWidthMin),
    ),
  ];
}

/** A rectangle whose `x` is its left edge and whose `y` is its vertical centre. */
type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Draws a role's bar in the timeline. It is hatched with a dashed line, as an SVG <pattern> would need an id. */
function bar({ phase, term }: Standing, box: Box, title?: string): SvgPart[] {
  const { x, y, width } = box;
  const name = phaseNames[phase];
  const hatching = linePart(`hatching as-${phase}`, x, y, x + width, y);
  const isHatched = ['candidate', 'preCandidate', 'paused'].includes(phase);
  const parts = [
    { ...boxPart(`bar as-${phase}`, box), ...(title && { title }) },
    ...(isHatched ? [hatching] : []),
    ...(textWidth(name) + 8 < width ? [textPart(`in-bar as-${phase}`, x + 5, y + 4, name)] : []),
  ];
  return parts.map((part) => ({ ...part, term }));
}

function boxPart(kind: string, { x, y, width, height }: Box): SvgPart {
  const attributes = { x: roundToTenth(x), y: y - height / 2, width: roundToTenth(width), height };
  return { tag: 'rect', kind, attributes };
}

function marks({ events }: RoleHistory, node: string, scale: Scale, y: number): SvgPart[] {
  const marked = events.filter(({ event }) => event.node === node && markOf(event));
  return spaced(marked, ({ t }) => scale.x(t), distanceMin.marks).map(({ t, event }) => {
    const kind = isFaultOrLoss(event) ? 'sign centred is-fault' : 'sign centred';
    const sign = textPart(kind, scale.x(t), y - barHeight / 2 - 2, markOf(event)?.glyph ?? '');
    return { ...sign, title: `${scale.timeText(t)} ${event.text}` };
  });
}

function linkBars({ faultyLinks }: RoleHistory, scale: Scale, y: number): SvgPart[] {
  return visibleOf(faultyLinks, scale)
    .filter(({ value }) => value > 0)
    .flatMap(({ fromMs, toMs, value }) => {
      const [x, width] = [scale.x(fromMs), scale.x(toMs) - scale.x(fromMs)];
      const times = `${scale.timeText(fromMs)} to ${scale.timeText(toMs)}`;
      const title = `${value} faulty, counting each direction, ${times}`;
      const box = { ...boxPart('bar faulty', { x, y, width, height: barHeight }), title };
      const text = textPart('in-bar is-fault', x + 5, y + 4, 'faulty');
      return width > textWidth('faulty') + 8 ? [box, text] : [box];
    });
}

function commitChart({ commits }: RoleHistory, scale: Scale, top: number): SvgPart[] {
  const [first, last] = [commits[0], commits.at(-1)];
  if (!first || !last) return [];
  const bottom = top + chartHeight - 3;
  const perIndex = (chartHeight - 18) / Math.max(1, last.value - first.value);
  const y = (index: number) => roundToTenth(bottom - (index - first.value) * perIndex);
  const steps = [
    ...spaced(commits, ({ fromMs }) => scale.x(fromMs), distanceMin.commits),
    last,
  ].map(({ fromMs, value }) => `H${roundToTenth(scale.x(fromMs))}V${y(value)}`);
  const end = roundToTenth(scale.x(last.toMs));
  const d = `M${roundToTenth(scale.x(first.fromMs))} ${bottom}${steps.join('')}H${end}`;
  const title = `commitIndex from ${first.value} to ${last.value}`;
  return [
    { tag: 'path', kind: 'commits', attributes: { d }, title },
    textPart('at-end', end, y(last.value) - 3, `index ${last.value}`),
  ];
}

/** Returns a legend of only the roles and event glyphs that occur in the history. */
function legendOf({ lanes, events }: RoleHistory): LegendItem[] {
  const phases = new Set(
    lanes.flatMap(({ intervals }) => intervals.map(({ value }) => value.phase)),
  );
  const { width, height } = sampleSize;
  const box = { x: 1, y: height / 2, width: width - 2, height: height - 1 };
  const roles = (Object.keys(phaseNames) as NodePhase[])
    .filter((phase) => phases.has(phase))
    .map((phase) => legendItem(phaseNames[phase], ...bar({ phase, term: 0 }, box)));
  const signs = new Set(events.flatMap(({ event }) => (event.node && markOf(event)) || []));
  return [
    ...roles,
    ...[...signs].map(({ glyph, label }) => legendItem(`${glyph} ${label}`)),
    legendItem('colour = term'),
  ];
}

/** Merges each timeline interval that is too narrow to see into the one before it. The last is never merged. */
function visibleOf<T>(intervals: readonly Interval<T>[], { x }: Scale): Interval<T>[] {
  const latest = intervals.at(-1);
  const visible: Interval<T>[] = [];
  for (const interval of intervals) {
    const before = visible.at(-1);
    const isNarrow = interval !== latest && x(interval.toMs) - x(interval.fromMs) < barWidthMin;
    if (!isNarrow) visible.push(interval);
    else if (before?.toMs === interval.fromMs) {
      visible[visible.length - 1] = { ...before, toMs: interval.toMs };
    }
  }
  return visible;
}

function spaced<T>(items: readonly T[], xOf: (item: T) => number, distance: number): T[] {
  let freeFrom = Number.NEGATIVE_INFINITY;
  return items.filter((item) => {
    if (xOf(item) < freeFrom) return false;
    freeFrom = xOf(item) + distance;
    return true;
  });
}
