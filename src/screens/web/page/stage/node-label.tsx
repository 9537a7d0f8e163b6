/** The label beside a node: its role, and whatever else the picture shows of it, such as its votes and its keys. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  isLinkCut,
  isSupported,
  leaderOf,
  type NodeView,
} from '../../../../core/control/index.ts';
import {
  type NodePhase,
  phaseGlyphs,
  phaseName,
  type Slide,
  type SlideRow,
} from '../../../picture/index.ts';
import { variables } from '../variables.ts';
import { NodeFacts } from './node-facts.tsx';
import { shortName } from './short-name.ts';
import { type ShownKeys, shownKeys } from './shown-keys.ts';
import type { StageLayout } from './stage-layout.ts';
import { shownPhase } from './stage-node.tsx';
import { VoteDots } from './vote-dots.tsx';

interface NodeLabelProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly row: SlideRow;
  readonly layout: StageLayout;
}

/** The room for the name in "voted for n1". */
const votedNameEms = 5;
/** A label with fewer lines than this leaves its sentences to a line below the stage. */
const sentenceLinesMin = 4;
/** A label narrower than this many em has room only for the glyph of a role. */
const wordEmsMin = 3;

export function hasRoomForSentences({ labelLines }: StageLayout): boolean {
  return labelLines >= sentenceLinesMin;
}

export function NodeLabel(props: NodeLabelProps): ReactNode {
  const { view, slide, row, layout } = props;
  const { node } = row;
  const [box, place] = [layout.labels.get(node.id), layout.places.get(node.id)];
  if (!box || !place) return null;
  const phase = shownPhase(node, slide);
  const { x, y, width, height } = box;
  // Align the text towards its node when it does not fill the box.
  const near = (gap: number, length: number) =>
    Math.abs(gap) < length / 2 ? 'center' : gap > 0 ? 'flex-end' : 'flex-start';
  const style = {
    ...{ left: x - width / 2, top: y - height / 2, width, height },
    justifyContent: near(place.y - y, height),
    alignItems: near(place.x - x, width),
  };
  const isGlyph = width < wordEmsMin * layout.em;
  return (
    <div
      className="node-label"
      data-label={node.id}
      data-phase={phase}
      data-emphasis={row.emphasis}
      style={style}
    >
      {phase && !(isGlyph && phase === 'follower') && (
        <span className="node-role">
          {isGlyph ? phaseGlyphs[phase] : roleText(view, node, phase, layout)}
        </span>
      )}
      {slide.shows('dashboard') ? <DashboardFacts {...props} /> : <LessonFacts {...props} />}
    </div>
  );
}

function roleText(
  view: ClusterView,
  { id }: NodeView,
  phase: NodePhase,
  layout: StageLayout,
): string {
  if (phase === 'preCandidate' && (view.speed > 0 || layout.isCramped))
    return isLinkCut(view, id, leaderOf(view)?.id ?? id) ? 'cut off' : 'no leader';
  return roleName(phase, view);
}

/** The usual roles have no glyph, so that the others stand out. */
export function roleName(phase: NodePhase, view: ClusterView): string {
  const hasGlyph = phase === 'leader' || phase === 'dead' || phase === 'paused';
  return `${hasGlyph ? `${phaseGlyphs[phase]} ` : ''}${phaseName(phase, view)}`;
}

function DashboardFacts({ view, slide, row: { node }, layout }: NodeLabelProps): ReactNode {
  const { labelLines, isCramped } = layout;
  // Nodes of a non-Raft cluster show their replication offset in place of their votes. The offset never goes away, so
  // show it only if that leaves a line for the node's keys.
  const hasRoom = labelLines > Number(!isSupported(view, 'raft') && slide.shows('keys'));
  const votes = hasRoom ? votesText(view, node, isCramped) : null;
  const lines = labelLines - (votes === null ? 0 : 1);
  const keys = lines > 0 && slide.shows('keys') ? shownKeys(view, node, lines) : null;
  return (
    <>
      {votes !== null && <span className="node-votes">{votes}</span>}
      {keys && <KeyValues {...keys} hasMoreLine={keys.keys.length < lines} />}
    </>
  );
}

function LessonFacts({ view, slide, row, layout }: NodeLabelProps): ReactNode {
  const { node, votes } = row;
  const timer = row.countsDown && node.report?.electionTimer;
  const expiry = node.report?.votes ? 'retry in ' : 'timeout in ';
  // A phone has no room for both the keys and the leases.
  const hasKeys = slide.shows('keys') && !(slide.leases && layout.isCramped);
  const keys = hasKeys && shownKeys(view, node, Math.min(layout.labelLines, 3));
  const verdict = verdictOf(slide, node);
  const voted = slide.shows('votes') && !verdict && votesText(view, node, layout.isCramped);
  const isRoomy = hasRoomForSentences(layout);
  return (
    <>
      {timer && (
        <span className="node-timer">{`${isRoomy ? expiry : ''}${Math.ceil(timer.leftMs)} ms`}</span>
      )}
      {votes.length > 0 ? (
        <VoteDots votes={votes} />
      ) : (
        voted && <b className="node-votes">{voted}</b>
      )}
      {verdict && <b data-yes={verdict.isYes}>{verdict.text}</b>}
      {keys && <KeyValues {...keys} hasMoreLine={true} />}
      {hasRoomForFacts(slide, row, layout) && <NodeFacts {...{ slide, row }} />}
      {isRoomy &&
        sentencesOf(slide, row).map(({ kind, text }) => (
          <p key={text} className={kind}>
            {text}
          </p>
        ))}
    </>
  );
}

/** An index takes one line. A configuration or a session takes as much room as a sentence. */
function hasRoomForFacts(slide: Slide, row: SlideRow, layout: StageLayout): boolean {
  if (row.configuration || slide.shows('sessions')) return hasRoomForSentences(layout);
  return !layout.isCramped && row.progress.length <= layout.labelLines;
}

function verdictOf({ comparisons }: Slide, { id }: NodeView) {
  return comparisons.find((one) => one.to === id && one.verdict)?.verdict;
}

/** Returns what a lesson says about a node in words: its faults, why it refused, and the step's own labels. */
export function sentencesOf(slide: Slide, { node, faults, isShared }: SlideRow) {
  const verdict = verdictOf(slide, node);
  const vote =
    slide.shows('votes') && node.report?.votedFor ? `, voted for ${node.report.votedFor}` : '';
  const isBesideLog = slide.shows('logs');
  const labels = slide.labels.filter(
    (one) => one.node === node.id && !(one.entries && isBesideLog),
  );
  return [
    { kind: 'node-fault', text: faults },
    { kind: 'node-shared', text: isShared ? `in both majorities${vote}` : '' },
    { kind: 'node-reason', text: verdict?.isYes === false ? verdict.reason : '' },
    { kind: 'slide-label', text: labels.map(({ text }) => text).join('; ') },
  ].filter(({ text }) => text !== '');
}

/** Returns the node's vote status, or its replication offset if the cluster is not Raft. Null if there is none. */
function votesText(view: ClusterView, node: NodeView, isShort: boolean): string | null {
  const { id, state, report } = node;
  if (state !== 'running' || !report) return null;
  if (!isSupported(view, 'raft')) return `offset ${report.lastLogIndex}`;
  const { votes, role, leader, votedFor, voters } = report;
  const count = `${votes?.granted} of ${voters.length}`;
  if (votes && role === 'candidate') return isShort ? count : `${count} votes`;
  // A pre-candidate's count is left out while time runs, as are its messages.
  if (votes) return view.speed === 0 && !isShort ? `${count} pre-votes` : null;
  if (role !== 'follower' || leader !== null || votedFor === null) return null;
  const name = votedFor === id ? 'itself' : shortName(votedFor, view.nodes, votedNameEms);
  return `${isShort ? '' : 'voted '}for ${name}`;
}

export function KeyValues(props: ShownKeys & { readonly hasMoreLine: boolean }): ReactNode {
  const { keys, moreCount, hasMoreLine } = props;
  if (keys.length + moreCount === 0) return null;
  return (
    <ul className="key-values">
      {keys.map(({ key, value, isStale }) => (
        <li
          key={key}
          className={isStale ? 'stale' : undefined}
          title={`${key} = ${value ?? '(nil)'}`}
        >
          <span className="key" style={variables({ length: key.length })}>
            {key}
          </span>
          {value === null ? ': ' : ' = '}
          {value === null ? (
            <i>none</i>
          ) : (
            <b style={variables({ length: value.length })}>{value}</b>
          )}
          {moreCount > 0 && !hasMoreLine && <i> +{moreCount}</i>}
        </li>
      ))}
      {moreCount > 0 && hasMoreLine && <li className="rest">+ {moreCount} more</li>}
    </ul>
  );
}
