/**
 * The picture of a cluster, which the dashboard, the lessons and the lab share: the client, the nodes and the logs. A
 * slide says which details it shows, and what it points at.
 */

import type { ReactNode } from 'react';
import { type ClusterView, isSupported } from '../../../core/control/index.ts';
import {
  type Direction,
  type Layer,
  type Slide,
  showsLayer,
  slideOf,
  stepStartOf,
} from '../../picture/index.ts';
import { dashboardFont, slideWidthEms, type WantedFont } from './font-size.ts';
import { LogFigure } from './logs/log-figure.tsx';
import { smallLogsHeights } from './logs/log-layout.ts';
import { boxesOf } from './logs/log-motion.tsx';
import type { Drawn } from './motion/transition.ts';
import { useCut } from './motion/use-cut.ts';
import type { ShownCluster } from './sources/shown-cluster.ts';
import { hasRoomOnBands, MajorityKey } from './stage/majority-bands.tsx';
import { hasRoomForSentences, sentencesOf } from './stage/node-label.tsx';
import { NodeStage, type StageProps, showsClient, useStageLayouts } from './stage/node-stage.tsx';
import { Client, TravellingRequest, useLines } from './stage/stage-client.tsx';
import { crowdMin, type PixelSize, type StageLayout } from './stage/stage-layout.ts';
import { DiskFigure } from './subjects/disk-figure.tsx';
import { LeaseFigure, leaseHeights } from './subjects/lease-figure.tsx';
import { useSize } from './use-size.ts';
import { variables } from './variables.ts';

/** A picture at least this much wider than high has its logs beside the stage, and otherwise below it. */
const besideRatioMin = 1.5;
const besideWidthMin = 640;
/** The stage's share of the width beside the logs, and of the height above them. */
const stageShares = {
  width: 0.55,
  widthOfMany: 0.6,
  widthInLesson: 0.62,
  widthBesideLeases: 0.53,
  height: 0.6,
} as const;
const gap = 12;

type Layers = Pick<Direction, 'subject' | 'layers'>;

/** Returns what the dashboard shows. It has all that a lesson can reveal if `isDetailed`. */
export function dashboardLayers(view: ClusterView, isDetailed: boolean): Layers {
  const hasClient = isSupported(view, 'messages') || view.nodes.some(({ requests }) => requests);
  const layers: (Layer | false)[] = [
    ...(['dashboard', 'roles', 'terms', 'timers', 'messages', 'commands', 'commits'] as const),
    hasClient && 'client',
    isSupported(view, 'log') && 'logs',
    // Without logs, only the keys show what the nodes have.
    (isDetailed || !isSupported(view, 'log')) && 'keys',
    isDetailed && 'nextIndex',
    isDetailed && 'matchIndex',
  ];
  return { subject: 'stage', layers: layers.filter((layer) => layer !== false) };
}

export function drawnIn(direction: Layers): Drawn {
  const shows = (layer: Layer) => showsLayer(direction, layer);
  return { client: shows('client'), messages: shows('messages'), logs: shows('logs') };
}

interface ClusterPictureProps extends Omit<StageProps, 'slide'> {
  readonly cluster: ShownCluster;
  readonly direction: Layers | Direction;
  readonly onOpenEntry?: (index: number) => void;
  /** A diagram that takes the place of the logs. */
  readonly diagram?: ReactNode;
  /** True while a lesson repeats the motion of its step. */
  readonly isReplay?: boolean;
  /** True while a lesson prepares its next step out of sight, and the last picture stays. */
  readonly isOutdated?: boolean;
  /** Whether the theme is Projector. A picture that is sized for one reader leaves it out. */
  readonly isProjected?: boolean;
  /** Asks for a font in which this many entries fit. Otherwise, long logs are folded. */
  readonly logColumns?: number | undefined;
  /** A line of text for the caption. */
  readonly children?: ReactNode;
}

export function ClusterPicture(props: ClusterPictureProps): ReactNode {
  const { view, direction, transition } = props;
  const [room, roomSize] = useSize<HTMLDivElement>();
  const [ref, size] = useSize<HTMLDivElement>();
  const whole: Direction = { pointers: [], moment: null, start: stepStartOf(view), ...direction };
  // A step's labels are about its end, which the picture has not reached while something moves.
  const moving = { ...whole, moment: null, ...(transition?.entry && { pointers: [] }) };
  const slide = slideOf(view, transition ? moving : whole);
  const isLesson = 'past' in direction;
  const figure = useCut(
    isLesson ? `${props.course} ${slide.subject} ${hasSecondPane(slide)}` : null,
  );
  const panes = panesOf(size, slide, props);
  const font =
    props.isProjected === undefined ? undefined : dashboardFont(size.width, props.isProjected);
  const sizes = { whole: panesOf(roomSize, slide, props).stage, left: panes.stage };
  const layouts = useStageLayouts(view, slide, sizes, stageEmOf(slide, size, font));
  const isStage = slide.subject === 'stage';
  const stage = { slide, layout: layouts.layout, hasBandLabels: hasRoomOnBands(layouts.whole) };
  const captions = captionsOf(slide);
  const mark = <NewClusterMark {...whole} />;
  // Alone in the caption, the mark would take a line that it can share.
  const isMarkSpilled = isStage && captions.length === 0 && !props.children;
  return (
    <figure
      ref={figure}
      className="picture"
      data-subject={slide.subject}
      style={variables({ nodes: view.nodes.length })}
    >
      {slide.supposition !== '' && <p className="supposition">Suppose {slide.supposition}</p>}
      {props.isReplay && <p className="scene-mark replay">↻ replay</p>}
      <div className="room" ref={room}>
        <div className="panes" ref={ref}>
          {size.width > 0 && <NodeStage {...props} {...stage} />}
          {size.width > 0 && hasSecondPane(slide) && (
            <div className="logs-pane" style={panes.logs}>
              {props.diagram ?? <SecondPane {...{ ...props, slide, font }} size={panes.logs} />}
            </div>
          )}
        </div>
        {isStage && roomSize.width > 0 && (
          <Spill slide={slide} layout={layouts.whole}>
            {isMarkSpilled && mark}
          </Spill>
        )}
      </div>
      <figcaption>
        {!isMarkSpilled && mark}
        {!isStage && showsClient(slide) && <ClientBelowLogs {...{ view, slide, transition }} />}
        {!isStage && <MajorityKey slide={slide} />}
        {captions}
        {props.children}
      </figcaption>
    </figure>
  );
}

/** Many nodes need the dashboard's room for their links more than for a larger font. */
function stageEmOf({ shows, rows }: Slide, { width }: PixelSize, font?: WantedFont): number {
  if (!shows('dashboard')) return width / slideWidthEms;
  return font && rows.length < crowdMin ? font.em : 0;
}

function hasSecondPane(slide: Slide): boolean {
  return slide.shows('logs') || slide.leases !== null;
}

interface SecondPaneProps extends ClusterPictureProps {
  readonly slide: Slide;
  readonly size: PixelSize;
  readonly font: WantedFont | undefined;
}

function SecondPane(props: SecondPaneProps): ReactNode {
  const { slide, size } = props;
  if (slide.leases) return <LeaseFigure line={slide.leases} size={size} />;
  if (slide.shows('disks')) return <DiskFigure {...props} />;
  return <LogFigure {...props} onOpen={props.onOpenEntry} />;
}

function panesOf(size: PixelSize, slide: Slide, { diagram, logColumns }: ClusterPictureProps) {
  const { width, height } = size;
  const isBeside = width >= Math.max(besideWidthMin, besideRatioMin * height);
  if (slide.subject === 'logs' || !hasSecondPane(slide)) return { stage: size, logs: size };
  // A diagram needs the whole width for its time axis, and so do logs that are not folded.
  if (diagram || logColumns !== undefined) {
    const half = { width, height: Math.floor(height / 2) };
    return { stage: half, logs: half };
  }
  if (isBeside) {
    const ofDashboard = slide.rows.length > crowdMin ? stageShares.widthOfMany : stageShares.width;
    const ofLogs = slide.shows('dashboard') ? ofDashboard : stageShares.widthInLesson;
    const share = slide.leases ? stageShares.widthBesideLeases : ofLogs;
    const stage = { width: Math.round(width * share), height };
    return { stage, logs: { width: width - stage.width - gap, height } };
  }
  const [least, most] = slide.leases
    ? leaseHeights(slide.rows.length, width)
    : smallLogsHeights(slide, width);
  const share = (1 - stageShares.height) * height;
  const logs = { width, height: Math.round(Math.max(least, Math.min(most, share))) };
  return { stage: { width, height: height - logs.height }, logs };
}

function ClientBelowLogs(props: Pick<StageProps, 'view' | 'slide' | 'transition'>): ReactNode {
  const { view, slide, transition } = props;
  const way = (node: string, picture: Element) =>
    ['figcaption .client', `[data-row="${node}"]`]
      .flatMap((selector) => boxesOf(picture, selector))
      .map(({ x, y }) => ({ x, y }));
  return (
    <>
      <Client {...useLines(view, slide)} view={view} isPointed={slide.isClientPointed} />
      <TravellingRequest {...{ transition, way }} />
    </>
  );
}

/** Returns the labels that are about no single node. The caption takes room from the layout, so it must not depend on it. */
function captionsOf(slide: Slide): ReactNode[] {
  const hasColumns = slide.shows('logs') && !slide.shows('disks');
  return slide.labels
    .filter(({ node, entries }) => node === null && !(entries && hasColumns))
    .map(({ text }) => (
      <p key={text} className="slide-label">
        {text}
      </p>
    ));
}

function NewClusterMark({ isNewCluster }: Direction): ReactNode {
  return isNewCluster && <p className="scene-mark">a new cluster</p>;
}

interface SpillProps {
  readonly slide: Slide;
  readonly layout: StageLayout;
  readonly children: ReactNode;
}

/** Shows what has no room on the stage: the names of the majorities, or else the nodes' sentences. */
function Spill({ slide, layout, children }: SpillProps): ReactNode {
  const hasSentences =
    !hasRoomForSentences(layout) && !slide.shows('dashboard') && slide.majorities.length === 0;
  return (
    <div className="spill">
      {children}
      {!hasRoomOnBands(layout) && <MajorityKey slide={slide} />}
      {(hasSentences ? slide.rows : []).flatMap((row) =>
        sentencesOf(slide, row).map(({ kind, text }) => (
          <p key={`${row.node.id} ${kind}`} className={kind}>
            {text.includes(row.node.id) ? text : `${row.node.id}: ${text}`}
          </p>
        )),
      )}
    </div>
  );
}
