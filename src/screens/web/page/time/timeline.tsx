/** The timeline at the bottom of the page: who led when, and the rate of writes. Dragging it rewinds the picture. */

import { memo, type ReactNode, useMemo } from 'react';
import { type ClusterView, clockText, inEngineWords } from '../../../../core/control/index.ts';
import { delayText, isFaultOrLoss, TimelineSampler, termColour } from '../../../picture/index.ts';
import type { PacedView } from '../motion/pacer.ts';
import { useSize } from '../use-size.ts';
import { historyUntil, type ShownHistory } from './shown-history.ts';

/** A run up to its latest known moment, which may be later than the one in the picture. */
export interface WholeRun {
  /** Changes when another cluster, branch or recording is shown. */
  readonly run: unknown;
  readonly view: ClusterView;
  readonly dateMs: number;
}

export interface TimelineProps {
  readonly whole: WholeRun;
  /** The position and the duration are in milliseconds from the start of the run. */
  readonly positionMs: number;
  readonly durationMs: number;
  /** The time at which the timeline starts, on the clock of the events. */
  readonly startDateMs: number;
  readonly onSeek: (t: number) => void;
  /** Formats a position. The default is minutes and seconds. */
  readonly format?: (ms: number) => string;
  /** What kind of time this is, such as `live`. */
  readonly kind?: string;
  /** The controls to show below. */
  readonly children?: ReactNode;
}

const keyStepMs = 1000;
/** The chart is drawn again when the run has grown by this fraction, or by `msMax`. */
const growth = { share: 0.01, msMax: 1000 };
const barPixels = 9;
/** The rate at the top of the chart is at least this, so that a single write does not fill it. */
const rateMin = 4;
/** The estimated width of a character in a bar's label, in em. */
const charEms = 0.68;

interface ShownTimelineProps extends TimelineProps {
  readonly moment: PacedView;
}

export function Timeline(props: ShownTimelineProps): ReactNode {
  const { whole, moment, durationMs, startDateMs, onSeek, format = clockText, kind } = props;
  const positionMs = Math.max(0, props.positionMs - moment.lagMs);
  const isAtEnd = props.positionMs >= durationMs;
  const [ref, { width, height }] = useSize<HTMLDivElement>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the track's height changes with its font.
  const em = useMemo(() => fontPixelsOf(ref.current), [height]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each run has a sampler of its own.
  const sampler = useMemo(() => new TimelineSampler(), [whole.run]);
  const known = sampler.history(whole.view, whole.dateMs, moment.writes);
  // A recording or a rewound run shows what comes later, so that the user can go there.
  const history: ShownHistory =
    kind && isAtEnd && moment.transition ? historyUntil(known, moment) : known;
  const stepMs = Math.min(growth.msMax, 2 ** Math.floor(Math.log2(1 + durationMs * growth.share)));
  const version = `${Math.floor(durationMs / stepMs)} ${history.changes.length} ${history.endMs} ${width} ${em}`;
  return (
    <section className="timeline" aria-label="Time of the run">
      <div className="track" ref={ref}>
        <Chart {...{ history, version, startDateMs, durationMs, width, em }} view={whole.view} />
        <FaultMarks events={whole.view.events} {...{ startDateMs, positionMs, durationMs }} />
        <span className="later" style={{ left: percent(positionMs / durationMs) }} />
        <input
          type="range"
          min={0}
          max={Math.max(1, Math.round(durationMs))}
          step={Math.min(keyStepMs, Math.max(1, Math.round(durationMs / 100)))}
          value={Math.round(positionMs)}
          aria-label="Go to a time"
          aria-valuetext={format(positionMs)}
          onChange={({ currentTarget }) => onSeek(Number(currentTarget.value))}
        />
      </div>
      <div className="below">
        <span className="rate-name">writes</span>
        {props.children}
        <output aria-live="off">
          {kind && <b className={kind}>{kind}</b>}
          {isAtEnd && kind ? (
            <span className="hint"> · drag to go back</span>
          ) : (
            `${kind ? ' · ' : ''}${format(positionMs)} / ${format(durationMs)}`
          )}
        </output>
      </div>
    </section>
  );
}

interface ChartProps extends Pick<TimelineProps, 'startDateMs' | 'durationMs'> {
  readonly history: ShownHistory;
  readonly view: ClusterView;
  readonly width: number;
  /** The font size in pixels. */
  readonly em: number;
  /** The chart is drawn again only when this or the events have changed. */
  readonly version: string;
}

const Chart = memo(
  function Chart(props: ChartProps): ReactNode {
    return (
      <div className="chart" aria-hidden="true">
        <Leaders {...props} />
        <Rates {...props} />
      </div>
    );
  },
  (a, b) => a.version === b.version && a.view.events === b.view.events,
);

type FaultMarksProps = Pick<TimelineProps, 'startDateMs' | 'positionMs' | 'durationMs'> &
  Pick<ClusterView, 'events'>;

/** Marks the faults up to the moment in the picture, so that a rewind does not give the next one away. */
function FaultMarks({ events, startDateMs, positionMs, durationMs }: FaultMarksProps): ReactNode {
  const dates = useMemo(
    () => events.filter(isFaultOrLoss).map(({ at }) => Date.parse(at)),
    [events],
  );
  const places = dates
    .filter((ms) => ms >= startDateMs && ms <= startDateMs + positionMs)
    .map((ms) => percent((ms - startDateMs) / durationMs));
  return [...new Set(places)].map((left) => <i key={left} className="is-fault" style={{ left }} />);
}

function Leaders({
  history: { changes, endMs: lastMs },
  view,
  startDateMs,
  durationMs,
  width,
  em,
}: ChartProps): ReactNode {
  const shareOf = (t: number) => Math.max(0, Math.min(1, (t - startDateMs) / durationMs));
  return changes.map(({ t, leader }, at) => {
    const endMs = changes[at + 1]?.t ?? lastMs ?? startDateMs + durationMs;
    const [from, to] = [shareOf(t), shareOf(endMs)];
    if (to === 0 || (from === 1 && at < changes.length - 1)) return null;
    const length = delayText(endMs - t).slice(1);
    const texts = leader
      ? [`${leader.id}, ${inEngineWords(view, 'term')} ${leader.term}`, leader.id]
      : [inEngineWords(view, `no leader, ${length}`), length];
    return (
      <span
        key={String(at)}
        className={leader ? 'led' : 'leaderless'}
        data-term={termColour(leader?.term)}
        style={{ left: percent(from), width: percent(to - from) }}
      >
        {texts.find((text) => (text.length + 1.5) * charEms * em < (to - from) * width)}
      </span>
    );
  });
}

function Rates({
  history: { changes, rates },
  startDateMs,
  durationMs,
  width,
}: ChartProps): ReactNode {
  const count = Math.floor(width / barPixels);
  const bars = Array.from({ length: count }, (_, at) => {
    const fromMs = startDateMs + (at * durationMs) / count;
    const change = changes.findLast(({ t }) => t <= fromMs);
    return change?.leader ? (rates.during(fromMs, fromMs + durationMs / count, change.t) ?? 0) : 0;
  });
  const scale = Math.max(rateMin, ...bars);
  const path = bars.map((rate, at) => (rate > 0 ? `M${at} 1v${-rate / scale}h0.75V1z` : ''));
  return (
    <svg className="rates" viewBox={`0 0 ${count} 1`} preserveAspectRatio="none" aria-hidden="true">
      <path d={path.join('')} />
    </svg>
  );
}

function fontPixelsOf(element: Element | null): number {
  return (element && Number.parseFloat(getComputedStyle(element).fontSize)) || 0;
}

function percent(share: number): string {
  return `${(100 * Math.min(1, share || 0)).toFixed(1)}%`;
}
