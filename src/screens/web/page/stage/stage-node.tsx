/** Draws one node. Its shape shows its role, and its colour its term. The text beside it is in node-label.tsx. */

import type { ReactNode } from 'react';
import { type ClusterView, inEngineWords, type NodeView } from '../../../../core/control/index.ts';
import {
  type NodePhase,
  phaseOf,
  phaseText,
  type Slide,
  type SlideRow,
} from '../../../picture/index.ts';
import type { Point } from '../motion/geometry.ts';
import { useTermColour } from '../use-term-colour.ts';
import { isDetailed } from './flights.ts';
import { nameInCircle } from './short-name.ts';
import type { StageLayout } from './stage-layout.ts';
import { TimerArc } from './timer-arc.tsx';

interface StageNodeProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly row: SlideRow;
  readonly place: Point;
  readonly layout: StageLayout;
  readonly isSelected: boolean;
  readonly onSelect: (id: string) => void;
}

/** The smallest node radius, in pixels, at which the word "term" fits inside the node. */
const wordRadiusMin = 26;
/** The word grows with the picture's font, so the radius must also be this many em. */
const wordRadiusEmsMin = 1.7;

export function StageNode(props: StageNodeProps): ReactNode {
  const termColour = useTermColour();
  const { view, slide, row, place, layout, isSelected, onSelect } = props;
  const { node, emphasis } = row;
  const { radius, reach, em } = layout;
  const hasWord = radius >= Math.max(wordRadiusMin, wordRadiusEmsMin * em);
  const phase = shownPhase(node, slide);
  // PreVotes are left out while time runs, so a diamond always means a candidate.
  const shape = phase === 'preCandidate' && view.speed > 0 ? null : phase;
  const term = node.report?.term ?? 0;
  const hasTerm = slide.shows('terms') && (node.state !== 'unreachable' || node.report);
  // A node that is cut off tries again several times a second, which would only make its timer flicker.
  const hasTimer = slide.shows('timers') && !(phase === 'preCandidate' && !isDetailed(view.speed));
  const timer = hasTimer && node.state === 'running' && node.report?.electionTimer;
  const { name, fontSize: idSize } = nameInCircle(node.id, view.nodes, layout);
  const size = { width: 2 * reach, height: 2 * reach, padding: reach - radius };
  return (
    <button
      type="button"
      className="node"
      data-node={node.id}
      data-emphasis={emphasis}
      data-term={termColour(term)}
      aria-pressed={isSelected}
      style={{ left: place.x - reach, top: place.y - reach, ...size, fontSize: idSize }}
      onClick={() => onSelect(node.id)}
    >
      {timer && <TimerArc timer={timer} />}
      <NodeShape phase={shape ?? 'follower'}>
        <b className="node-id" title={node.id}>
          {name}
        </b>{' '}
        {hasTerm && (
          <small>
            <span className={hasWord ? undefined : 'spoken'}>{inEngineWords(view, 'term')} </span>
            {term}
          </small>
        )}
      </NodeShape>{' '}
      {phase && <span className="spoken">{phaseText(phase, view)}</span>}
    </button>
  );
}

/** Returns null for a running node whose role a lesson has not revealed. */
export function shownPhase(node: NodeView, slide: Slide): NodePhase | null {
  return node.state === 'running' && !slide.shows('roles') ? null : phaseOf(node);
}

/** The outline of a node, by which its role is seen without colour. */
export function NodeShape(props: { phase: NodePhase; children?: ReactNode }): ReactNode {
  return (
    <span className="node-shape" data-phase={props.phase}>
      {props.children}
    </span>
  );
}
