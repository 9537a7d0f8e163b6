/** The label beside a node: its role, its votes during an election, and its keys and values. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  inEngineWords,
  isSupported,
  type NodeView,
} from '../../../../core/control/index.js';
import { phaseGlyphs, phaseOf, phaseText, termColour } from '../../../picture/index.js';
import { type ShownKeys, shownKeys } from './shown-keys.js';
import type { StageLayout } from './stage-layout.js';

interface NodeLabelProps {
  readonly view: ClusterView;
  readonly node: NodeView;
  readonly layout: StageLayout;
}

export function NodeLabel({ view, node, layout }: NodeLabelProps): ReactNode {
  const [box, place] = [layout.labels.get(node.id), layout.places.get(node.id)];
  if (!box || !place) return null;
  const { labelLines } = layout;
  const phase = phaseOf(node);
  const isCramped = layout.isCramped || (layout.isNarrow && phase === 'preCandidate');
  // Nodes of a non-Raft cluster show their replication offset in place of their votes. The offset never goes away, so
  // show it only if that leaves a line for the node's keys.
  const hasRoom = labelLines > Number(!isSupported(view, 'raft'));
  const votes = hasRoom ? votesText(view, node, isCramped) : null;
  const lines = labelLines - (votes === null ? 0 : 1);
  const keys = lines > 0 ? shownKeys(view, node, lines) : null;
  const { x, y, width, height } = box;
  // Align the text towards its node when it does not fill the box.
  const near = (gap: number, length: number) =>
    Math.abs(gap) < length / 2 ? 'center' : gap > 0 ? 'flex-end' : 'flex-start';
  const style = {
    ...{ left: x - width / 2, top: y - height / 2, width, height },
    justifyContent: near(place.y - y, height),
    alignItems: near(place.x - x, width),
  };
  const role = labelLines === 0 ? phaseGlyphs[phase] : isCramped ? phase : phaseText(phase);
  return (
    <div
      className={isCramped ? 'node-label cramped' : 'node-label'}
      data-label={node.id}
      data-phase={phase}
      data-term={termColour(node.report?.term ?? 0)}
      style={style}
    >
      <span className="node-role">{inEngineWords(view, role)}</span>
      {votes !== null && <span className="node-votes">{votes}</span>}
      {keys && <KeyValues {...keys} hasMoreLine={keys.keys.length < lines} />}
    </div>
  );
}

/** Returns the node's vote status, or its replication offset if the cluster is not Raft. Null if there is none. */
export function votesText(view: ClusterView, node: NodeView, isShort: boolean): string | null {
  const { id, state, report } = node;
  if (state !== 'running' || !report) return null;
  if (!isSupported(view, 'raft')) return `offset ${report.lastLogIndex}`;
  const { votes, role, leader, votedFor } = report;
  if (votes) {
    const noun = role === 'candidate' ? ' votes' : ' pre-votes';
    return `${votes.granted} of ${votes.needed}${isShort ? '' : noun}`;
  }
  const hasVoted = role === 'follower' && leader === null && votedFor !== null;
  return hasVoted ? `${isShort ? '' : 'voted '}for ${votedFor === id ? 'itself' : votedFor}` : null;
}

export function KeyValues(props: ShownKeys & { readonly hasMoreLine: boolean }): ReactNode {
  const { keys, moreCount, hasMoreLine } = props;
  return (
    <ul className="key-values">
      {keys.map(({ key, value, isStale }) => (
        <li
          key={key}
          className={isStale ? 'stale' : undefined}
          title={`${key} = ${value ?? '(nil)'}`}
        >
          <span className="key">{key}</span>
          {value === null ? ': ' : ' = '}
          {value === null ? <i>none</i> : <b>{value}</b>}
          {moreCount > 0 && !hasMoreLine && <i> +{moreCount}</i>}
        </li>
      ))}
      {moreCount > 0 && hasMoreLine && <li className="rest">+ {moreCount} more</li>}
      {moreCount === 0 && keys.length === 0 && <li className="rest">no keys</li>}
    </ul>
  );
}
