/** The stage, which is the main drawing: a ring of nodes with their links and messages, and the client. */

import { type ReactNode, useMemo, useRef } from 'react';
import { type ClusterView, type Intent, isSupported } from '../../../../core/control/index.ts';
import type { Slide } from '../../../picture/index.ts';
import { fontOf } from '../font-size.ts';
import type { Transition } from '../motion/transition.ts';
import { MajorityBands } from './majority-bands.tsx';
import { NodeLabel } from './node-label.tsx';
import { PartitionLine } from './partition-line.tsx';
import { type Seats, seatsAfter } from './seats.ts';
import { StageClient } from './stage-client.tsx';
import { crowdMin, layoutStage, type PixelSize, type StageLayout } from './stage-layout.ts';
import { StageLinks } from './stage-links.tsx';
import { StageMessages } from './stage-messages.tsx';
import { StageNode } from './stage-node.tsx';
import { healIntents, type NodePair, separatedPairs, wallPieces } from './walls.ts';

export interface StageProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
  /** Changes whenever the view jumps, as after a rewind. */
  readonly course: string;
  readonly selected: string | null;
  readonly onSelect: (id: string) => void;
  readonly timersRun: boolean;
  readonly mayAct: boolean;
  readonly act: (intent: Intent) => void;
}

/** The lines that a node's label may need below its role. */
const labelLines = { crowded: 0, plain: 1, withKeys: 3, lesson: 5 } as const;

/**
 * Words that have no room on the stage spill below it, which makes it smaller. `whole` is the layout without that loss,
 * and alone decides what spills. If `layout`, the one that is drawn, had a say, the words could find room in its
 * smaller font, return, lose the room again, and so on without end.
 */
export function useStageLayouts(
  view: ClusterView,
  slide: Slide,
  sizes: Record<'whole' | 'left', PixelSize>,
  emWanted: number,
): Record<'whole' | 'layout', StageLayout> {
  const seated = useRef<Seats>([]);
  const seats = seatsAfter(
    seated.current,
    view.nodes.map(({ id }) => id),
  );
  seated.current = seats;
  const withoutKeys = seats.length > crowdMin ? labelLines.crowded : labelLines.plain;
  const ofDashboard = slide.shows('keys') ? labelLines.withKeys : withoutKeys;
  const lines = slide.shows('dashboard') ? ofDashboard : lessonLinesOf(slide);
  const hasClient = showsClient(slide);
  const { width, height } = sizes.whole;
  const whole = useMemo(
    () => layoutStage(seats, { width, height }, { hasClient, labelLines: lines, emWanted }),
    [seats, width, height, hasClient, lines, emWanted],
  );
  const { width: widthLeft, height: heightLeft } = sizes.left;
  const layout = useMemo(() => {
    if (widthLeft === whole.size.width && heightLeft === whole.size.height) return whole;
    const needs = { hasClient, labelLines: whole.labelLines, emWanted };
    return layoutStage(seats, { width: widthLeft, height: heightLeft }, needs);
  }, [whole, seats, widthLeft, heightLeft, hasClient, emWanted]);
  return { whole, layout };
}

/** Beside the logs or the leases, labels get only the lines that they need, which leaves room for the messages. */
function lessonLinesOf({ shows, leases, rows, comparisons }: Slide): number {
  const hasFacts =
    shows('sessions') || rows.some((row) => row.configuration || row.votes.length > 0);
  if (hasFacts || !(shows('logs') || leases)) return labelLines.lesson;
  const numbers = (
    ['nextIndex', 'matchIndex', 'commitIndex', 'lastApplied', 'timers'] as const
  ).filter(shows);
  const keys = shows('keys') ? Math.max(1, ...rows.map(({ node }) => node.store?.count ?? 0)) : 0;
  return Math.max(
    1,
    numbers.length + Math.min(keys, labelLines.withKeys) + Math.sign(comparisons.length),
  );
}

export function showsClient(slide: Slide): boolean {
  return slide.shows('client') || slide.isClientPointed;
}

interface NodeStageProps extends StageProps {
  readonly layout: StageLayout;
  readonly hasBandLabels: boolean;
}

export function NodeStage(props: NodeStageProps): ReactNode {
  const { view, slide, layout, hasBandLabels, selected } = props;
  const { size, em, places, middle } = layout;
  // While the logs are the subject, each node has gone to the head of its row.
  const isAway = slide.subject === 'logs';
  const rowHead = (at: number) => ({ x: 2 * em, y: (size.height * (at + 1)) / (places.size + 1) });
  return (
    <section
      className={`stage ${slide.shows('terms') ? '' : 'termless'} ${view.speed > 0 ? 'running' : ''}`}
      aria-label="Nodes and messages"
      inert={isAway}
      style={{ ...size, ...fontOf(em) }}
    >
      {!isAway && <MajorityBands {...{ slide, layout }} hasLabels={hasBandLabels} />}
      {!isAway && <Network {...props} />}
      {slide.rows.map((row, at) => (
        <StageNode
          key={row.node.id}
          {...{ ...props, row }}
          place={isAway ? rowHead(at) : (places.get(row.node.id) ?? middle)}
          isSelected={row.node.id === selected}
        />
      ))}
      {!isAway && slide.rows.map((row) => <NodeLabel key={row.node.id} {...{ ...props, row }} />)}
      {!isAway && showsClient(slide) && <StageClient {...props} />}
    </section>
  );
}

function Network(props: StageProps & { readonly layout: StageLayout }): ReactNode {
  const { view, layout, timersRun, mayAct, act } = props;
  const separated = separatedPairs(view);
  const wall = wallPieces(layout, separated);
  const heal = (pairs: readonly NodePair[]) => {
    for (const intent of healIntents(view, pairs)) act(intent);
  };
  // Lines cannot glide, so they fade in again once the nodes have moved.
  const placesKey = JSON.stringify([...layout.places]);
  return (
    <>
      {mayAct && isSupported(view, 'partition') && (
        <PartitionLine
          layout={layout}
          onPartition={(groups) => act({ type: 'partition', groups })}
        />
      )}
      <svg key={placesKey} className="links" {...layout.size}>
        <title>The links between the nodes</title>
        <StageLinks {...{ view, layout, separated, wall }} onHeal={mayAct ? heal : null} />
      </svg>
      <StageMessages
        key={props.course}
        {...{ ...props, wall }}
        isPresent={timersRun}
        act={mayAct ? act : null}
      />
    </>
  );
}
