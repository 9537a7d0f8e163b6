/** What a slide shows beside a node. The client stands there too, so that its arrow crosses no link or partition. */

import type { ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.js';
import { phaseText, type Slide, type SlideRow } from '../../../picture/index.js';
import { useSize } from '../use-size.js';
import { slideLines } from './client-lines.js';
import { axesOf, movedInto, towards } from './geometry.js';
import { KeyValues, votesText } from './node-label.js';
import { shownKeys } from './shown-keys.js';
import { ClientArrow, ClientLines } from './stage-client.js';
import type { StageLayout } from './stage-layout.js';
import { shownPhase } from './stage-node.js';
import { VoteDots } from './vote-dots.js';

interface NodeAsideProps extends SlideRow {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly layout: StageLayout;
}

export function NodeAside(props: NodeAsideProps): ReactNode {
  const { view, slide, layout, node } = props;
  const [ref, { width, height }] = useSize<HTMLDivElement>();
  const [clientRef, client] = useSize<HTMLDivElement>();
  const place = layout.places.get(node.id) ?? layout.middle;
  const room = layout.labels.get(node.id) ?? { ...place, width: 0, height: 0 };
  // A label that is too large for its room shrinks a little, then wraps, then shrinks until it fits.
  const scale = Math.min(1, room.width / (width || 1), room.height / (height || 1));
  const [axis, across, length, breadth] = axesOf(layout.isUpright);
  // The node's own facts stay level with it where there is room, so that they are not taken for the client's.
  const wanted = { ...place, [across]: place[across] - (client[breadth] * scale) / 2 };
  const box = movedInto({ ...wanted, width: width * scale, height: height * scale }, room);
  const isBefore = room[axis] < place[axis];
  const all = slideLines(view, slide);
  const lines = all.filter((line) => line.node === node.id);
  const { isCurrent } = slide;
  const state = lines.findLast(isCurrent)?.state;
  const isPointed = slide.isClientPointed && (state !== undefined || all.length === 1);
  // The arrow starts at the client's near edge, whose distance from the label's edge is set in node-aside.css.
  const from = { ...box };
  from[axis] += (isBefore ? 1 : -1) * (box[length] / 2 - 2 * layout.em * scale);
  from[across] -= (box[breadth] - client[breadth] * scale) / 2;
  const way = [from, towards(place, from, layout.reach)];
  return (
    <>
      <div
        ref={ref}
        className={`node-aside ${layout.isUpright ? 'row' : 'column'} ${isBefore ? 'before' : 'after'}`}
        style={{ left: box.x, top: box.y, maxWidth: 1.15 * room.width, scale: String(scale) }}
      >
        <div ref={clientRef} className="aside-client" data-pointed={isPointed}>
          {lines.length > 0 && <ClientLines {...{ lines, isCurrent }} />}
        </div>
        <NodeFacts {...props} />
      </div>
      {state && node.state !== 'dead' && <ClientArrow {...{ layout, way, state }} />}
    </>
  );
}

function NodeFacts(props: NodeAsideProps): ReactNode {
  const { view, slide, layout, node, votes, faults, emphasis } = props;
  const phase = shownPhase(node, slide);
  const timer = slide.shows('timers') && node.state === 'running' && node.report?.electionTimer;
  const expiry = phase === 'candidate' || phase === 'preCandidate' ? 'retry' : 'timeout';
  const keys = slide.shows('keys') && shownKeys(view, node, layout.labelLines);
  const verdict = slide.comparisons.find((one) => one.to === node.id && one.verdict)?.verdict;
  const voted = slide.shows('votes') && !verdict && votesText(view, node, false);
  const callouts = slide.labels.filter((label) => label.node === node.id).map(({ text }) => text);
  return (
    <div className={`node-label ${emphasis}`} data-label={node.id} data-phase={phase}>
      {phase && <span className="node-role">{phaseText(phase, view)}</span>}
      {faults !== '' && <p className="node-fault">{faults}</p>}
      {timer && <span className="node-timer">{`${expiry} in ${Math.ceil(timer.leftMs)} ms`}</span>}
      {votes.length > 0 ? <VoteDots votes={votes} /> : voted && <b>{voted}</b>}
      {verdict && <b data-yes={verdict.isYes}>{verdict.text}</b>}
      {verdict?.isYes === false && <p>{verdict.reason}</p>}
      {keys && keys.keys.length > 0 && <KeyValues {...keys} hasMoreLine={true} />}
      {callouts.length > 0 && <p className="node-callout">{callouts.join('; ')}</p>}
    </div>
  );
}
