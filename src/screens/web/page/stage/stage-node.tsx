/** Draws one node. Its shape shows its role, and its colour its term. The text beside it is in node-label.tsx. */

import type { ReactNode } from 'react';
import { inEngineWords, type NodeView, type Supporting } from '../../../../core/control/index.js';
import { type NodePhase, phaseOf, phaseText, termColour } from '../../../picture/index.js';
import type { Point } from './geometry.js';
import { pressable } from './pressable.js';
import type { StageLayout } from './stage-layout.js';
import { TimerArc } from './timer-arc.js';

interface StageNodeProps {
  readonly view: Supporting;
  readonly node: NodeView;
  readonly place: Point;
  readonly layout: StageLayout;
  /** The speed of the election timer's animation. 0 freezes it. */
  readonly timerSpeed: number;
  readonly isSelected: boolean;
  readonly onSelect: (id: string) => void;
}

/** The smallest node radius, in pixels, at which the word "term" fits inside the node. */
const wordRadiusMin = 22;

/** The outline of a node, so that its role is seen without colour. */
type NodeShape =
  | 'disc'
  | 'ring'
  | 'diamond'
  | 'open-diamond'
  | 'dashed'
  | 'dead'
  | 'paused'
  | 'dashed paused';

const shapes: Readonly<Record<NodePhase, NodeShape>> = {
  leader: 'disc',
  follower: 'ring',
  candidate: 'diamond',
  preCandidate: 'open-diamond',
  learner: 'dashed',
  starting: 'dashed',
  paused: 'paused',
  dead: 'dead',
  unreachable: 'dashed paused',
};

export function StageNode(props: StageNodeProps): ReactNode {
  const { view, node, place, layout, timerSpeed, isSelected, onSelect } = props;
  const { radius, reach } = layout;
  const phase = phaseOf(node);
  const term = node.report?.term ?? 0;
  const termText =
    node.state === 'unreachable' && !node.report ? '' : inEngineWords(view, `term ${term}`);
  const timer = node.state === 'running' ? node.report?.electionTimer : null;
  return (
    <g
      className="node"
      data-term={termColour(term)}
      data-node={node.id}
      transform={`translate(${place.x} ${place.y})`}
      {...pressable(
        `${node.id} ${termText} ${phaseText(phase, view)}`,
        () => onSelect(node.id),
        isSelected,
      )}
    >
      <circle className={isSelected ? 'selection' : 'target'} r={reach + 2} />
      {timer && <TimerArc timer={timer} radius={(radius + reach) / 2 + 1} speed={timerSpeed} />}
      <NodeOutline phase={phase} radius={radius}>
        <text
          className="node-id"
          y={-0.02 * radius}
          fontSize={Math.max(11, Math.min(0.54, 2.4 / node.id.length) * radius)}
        >
          {node.id}
        </text>
        <text
          className="node-term"
          y={Math.max(9, 0.42 * radius)}
          fontSize={Math.max(9, 0.34 * radius)}
        >
          {radius < wordRadiusMin ? term : termText}
        </text>
      </NodeOutline>
    </g>
  );
}

interface NodeOutlineProps {
  readonly phase: NodePhase;
  readonly radius: number;
  readonly children?: ReactNode;
}

export function NodeOutline({ phase, radius, children }: NodeOutlineProps): ReactNode {
  const shape = shapes[phase];
  const side = radius * 1.62;
  const square = { x: -side / 2, y: -side / 2, width: side, height: side, rx: radius / 3 };
  return (
    <g className={`node-shape ${shape}`}>
      {shape === 'diamond' || shape === 'open-diamond' ? (
        <rect className="outline" {...square} transform="rotate(45)" />
      ) : (
        <circle className="outline" r={radius} />
      )}
      {children}
    </g>
  );
}
