/** Draws one node. Its shape shows its role, and its colour its term. The text beside it is in node-label.tsx. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  clusterDefaults,
  inEngineWords,
  type NodeView,
} from '../../../../core/control/index.js';
import {
  type NodePhase,
  phaseOf,
  phaseText,
  type Slide,
  termColour,
} from '../../../picture/index.js';
import { pressable } from './pressable.js';
import type { StageLayout } from './stage-layout.js';
import { TimerArc } from './timer-arc.js';

interface StageNodeProps {
  readonly view: ClusterView;
  readonly slide: Slide | undefined;
  readonly node: NodeView;
  readonly layout: StageLayout;
  /** The speed of the election timer's animation. 0 freezes it. */
  readonly timerSpeed: number;
  readonly isSelected: boolean;
  readonly onSelect: (id: string) => void;
}

/** The smallest node radius, in pixels, at which the word "term" fits inside the node. */
const wordRadiusMin = 22;

/** The CSS classes of a node's outline, so that its role is seen without colour. */
const shapes: Readonly<Record<NodePhase, string>> = {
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
  const { view, slide, node, layout, timerSpeed, isSelected, onSelect } = props;
  const { radius, reach } = layout;
  const place = layout.places.get(node.id) ?? layout.middle;
  const phase = shownPhase(node, slide);
  const term = node.report?.term ?? 0;
  const hasTerm = slide?.shows('terms') !== false && (node.state !== 'unreachable' || node.report);
  const termText = hasTerm ? inEngineWords(view, `term ${term}`) : '';
  const hasTimer = slide?.shows('timers') !== false && node.state === 'running';
  const timer = hasTimer && node.report?.electionTimer;
  const fullMs = slide && timerScaleMs(view);
  const name = [node.id, termText, phase && phaseText(phase, view)].filter(Boolean).join(' ');
  return (
    <g
      className="node"
      data-emphasis={slide?.rows.find((row) => row.node.id === node.id)?.emphasis}
      data-term={termColour(term)}
      data-node={node.id}
      transform={`translate(${place.x} ${place.y})`}
      {...pressable(name, () => onSelect(node.id), isSelected)}
    >
      <circle className={isSelected ? 'selection' : 'target'} r={reach + 2} />
      {timer && (
        <TimerArc {...{ timer, fullMs }} radius={(radius + reach) / 2 + 1} speed={timerSpeed} />
      )}
      <NodeOutline phase={phase ?? 'follower'} radius={radius}>
        <text
          className="node-id"
          y={(hasTerm ? -0.02 : 0.19) * radius}
          fontSize={Math.max(11, Math.min(0.54, 2.4 / node.id.length) * radius)}
        >
          {node.id}
        </text>
        <text
          className="node-term"
          y={Math.max(9, 0.42 * radius)}
          fontSize={Math.max(9, 0.34 * radius)}
        >
          {hasTerm && radius < wordRadiusMin ? term : termText}
        </text>
      </NodeOutline>
    </g>
  );
}

/** Returns null for a running node whose role a lesson has not revealed. */
export function shownPhase(node: NodeView, slide: Slide | undefined): NodePhase | null {
  return node.state === 'running' && slide?.shows('roles') === false ? null : phaseOf(node);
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

/** Slides draw all timers to one scale, so that the shortest arc expires first, and none jumps between steps. */
function timerScaleMs({ nodes }: ClusterView): number {
  const timeouts = nodes.map(({ report }) => report?.electionTimer?.timeoutMs ?? 0);
  return Math.max(...timeouts, ...clusterDefaults.electionTimeoutMs);
}
