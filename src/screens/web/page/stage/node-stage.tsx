/** The stage, which is the main drawing: a ring of nodes with their keys, links and messages, and the client. */

import { type ReactNode, useMemo, useRef } from 'react';
import { type ClusterView, type Intent, isSupported } from '../../../../core/control/index.js';
import type { Slide } from '../../../picture/index.js';
import { useSize } from '../use-size.js';
import { NodeAside } from './node-aside.js';
import { NodeLabel } from './node-label.js';
import { PartitionLine } from './partition-line.js';
import { type Seats, seatsAfter } from './seats.js';
import { StageClient } from './stage-client.js';
import { layoutStage, type PixelSize } from './stage-layout.js';
import { StageLinks } from './stage-links.js';
import { StageMessages } from './stage-messages.js';
import { StageNode } from './stage-node.js';
import { healIntents, type NodePair, separatedPairs, wallPieces } from './walls.js';

interface NodeStageProps {
  readonly view: ClusterView;
  /** What a lesson step shows and points at. Without it, everything is shown. */
  readonly slide?: Slide;
  readonly selected: string | null;
  readonly onSelect: (id: string) => void;
  readonly timersRun: boolean;
  readonly mayAct: boolean;
  readonly act: (intent: Intent) => void;
}

export function NodeStage(props: NodeStageProps): ReactNode {
  const [ref, size] = useSize<HTMLElement>();
  const run = useRun(props.view);
  return (
    <section className="stage" ref={ref} aria-label="Nodes and messages">
      {size.width > 0 && <Scene key={run} {...props} size={size} />}
    </section>
  );
}

/** Returns a React key that changes after a rewind or a switch of cluster, to reset all of the drawing's state. */
function useRun({ events }: ClusterView): number {
  const seen = useRef({ order: 0, run: 0 });
  const order = events.at(-1)?.order ?? 0;
  seen.current = { order, run: seen.current.run + (order < seen.current.order ? 1 : 0) };
  return seen.current.run;
}

function Scene(props: NodeStageProps & { readonly size: PixelSize }): ReactNode {
  const { view, slide, size, selected, onSelect, timersRun, mayAct, act } = props;
  const seated = useRef<Seats>([]);
  const seats = seatsAfter(
    seated.current,
    view.nodes.map(({ id }) => id),
  );
  seated.current = seats;
  const isSlide = slide !== undefined;
  const layout = useMemo(() => layoutStage(seats, size, isSlide), [seats, size, isSlide]);
  const separated = separatedPairs(view);
  const wall = wallPieces(layout, separated);
  const heal = (pairs: readonly NodePair[]) => {
    for (const intent of healIntents(view, pairs)) act(intent);
  };
  const timerSpeed = timersRun ? view.speed : 0;
  const look = slide ? `scene on-slide ${slide.shows('terms') ? '' : 'termless'}` : 'scene';
  return (
    <div className={view.speed > 0 ? `${look} running` : look} style={{ fontSize: layout.em }}>
      {mayAct && isSupported(view, 'partition') && (
        <PartitionLine
          layout={layout}
          onPartition={(groups) => act({ type: 'partition', groups })}
        />
      )}
      <svg className="nodes" width={size.width} height={size.height}>
        <title>The nodes of the cluster</title>
        <StageLinks {...{ view, layout, separated, wall }} onHeal={mayAct ? heal : null} />
        {view.nodes.map((node) => (
          <StageNode
            key={node.id}
            {...{ view, slide, node, layout, timerSpeed, onSelect }}
            isSelected={!slide && node.id === selected}
          />
        ))}
      </svg>
      {slide?.rows.map((row) => (
        <NodeAside key={row.node.id} {...{ ...row, view, slide, layout }} />
      ))}
      {!slide && view.nodes.map((node) => <NodeLabel key={node.id} {...{ view, node, layout }} />)}
      {!slide && (isSupported(view, 'messages') || view.nodes.some(({ requests }) => requests)) && (
        <StageClient view={view} layout={layout} />
      )}
      <StageMessages
        key={String(timersRun)}
        {...{ view, slide, layout, wall }}
        isPresent={timersRun}
        act={mayAct ? act : null}
      />
    </div>
  );
}
