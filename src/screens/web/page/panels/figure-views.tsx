/** React components for the space-time diagram and the timeline of node roles. screens/picture draws both. */

import { createElement, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import {
  type Drawing,
  type Figure,
  roleHistoryOf,
  roleTimeline,
  type SvgPart,
  spaceTimeFigure,
  termColour,
} from '../../../picture/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { useSize } from '../use-size.ts';

const columnsMax = 150;
/** The font size at which diagrams have their natural size. A theme with a larger font scales them up. */
const fontPx = 14;
/** Redraw the timeline of node roles whenever its duration has grown by the fraction `share`, or by `msMax`. */
const growth = { share: 0.004, msMax: 1000 };

interface FigureViewProps {
  readonly view: ClusterView;
  readonly cluster: ShownCluster;
  /** The time of `view`, on the clock of the events. */
  readonly dateMs: number;
}

export function SpaceTimeView({ view, cluster: { timeText } }: FigureViewProps): ReactNode {
  const { events } = view;
  const ids = view.nodes.map(({ id }) => id).join(' ');
  return useMemo(
    () => <FigureView {...spaceTimeFigure(ids.split(' '), events, { columnsMax, timeText })} />,
    [ids, events, timeText],
  );
}

export function RolesView({ view, cluster, dateMs: nowMs }: FigureViewProps): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const fromMs = view.events[0] ? Date.parse(view.events[0].at) : nowMs;
  const stepMs = 2 ** Math.floor(Math.log2(Math.max(1, (nowMs - fromMs) * growth.share)));
  const untilMs = nowMs - (nowMs % Math.min(growth.msMax, stepMs));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rest of a view changes with each heartbeat.
  const figure = useMemo(() => {
    if (!ref.current || size.width === 0) return null;
    const history = roleHistoryOf(view, untilMs);
    const zoom = Number.parseFloat(getComputedStyle(ref.current).fontSize) / fontPx;
    const timeText = (ms: number) => cluster.timeText(new Date(ms).toISOString());
    const toMs = history.terms.at(-1)?.toMs ?? untilMs;
    // A scroll bar may take some of the width.
    const width = Math.floor(size.width / zoom) - 12;
    return <FigureView {...roleTimeline(history, { fromMs, toMs, width, timeText })} />;
  }, [view.events, cluster, untilMs, size]);
  return <div ref={ref}>{figure}</div>;
}

/** Renders a diagram. A wide one stays scrolled to its right end, unless the user has scrolled back. */
function FigureView({ label, names, drawing, legend }: Figure): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const isAtEnd = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll again whenever the drawing changes.
  useLayoutEffect(() => {
    if (ref.current && isAtEnd.current) ref.current.scrollLeft = ref.current.scrollWidth;
  }, [drawing]);
  return (
    <figure className="figure">
      <div
        className="figure-rows"
        ref={ref}
        role="img"
        aria-label={label}
        onScroll={({ currentTarget: { scrollLeft, scrollWidth, clientWidth } }) => {
          isAtEnd.current = scrollWidth - scrollLeft - clientWidth < fontPx;
        }}
        {...scrolledByKeys}
      >
        <DrawingView {...names} />
        <DrawingView {...drawing} />
      </div>
      <figcaption>
        {legend.map(({ sample, text }) => (
          <span key={text}>
            {sample && <DrawingView {...sample} />}
            {text}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}

function DrawingView({ width, height, parts }: Drawing): ReactNode {
  const style = { width: `${width / fontPx}rem`, height: `${height / fontPx}rem` };
  return (
    <svg className="drawing" style={style} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {parts.map(toElement)}
    </svg>
  );
}

function toElement({ tag, kind, term, attributes, title, text }: SvgPart, at: number): ReactNode {
  return createElement(
    tag,
    { key: at, className: kind, 'data-term': termColour(term), ...attributes },
    title && <title>{title}</title>,
    text,
  );
}
