/** The dashboard's header: who leads, whether writes succeed, the active faults, and the controls of time. */

import type { ReactNode } from 'react';
import {
  armedFaultTexts,
  type ClusterView,
  defaultClusterName,
  inEngineWords,
  isSupported,
  leaderOf,
  leadershipOf,
  toStatus,
} from '../../../../core/control/index.ts';
import {
  asReplayed,
  partitionOf,
  type WriteTally,
  writeVerdictOf,
} from '../../../picture/index.ts';
import type { ClusterProps } from '../cluster-props.ts';
import type { PageControls } from '../input/use-controls.ts';
import { LessonPicker } from '../lesson/lesson-picker.tsx';
import { TimeControls } from '../time/time-controls.tsx';
import { WithTerms } from './term-chip.tsx';
import { ProjectorButton } from './theme-button.tsx';

interface HeaderProps extends ClusterProps {
  readonly controls: PageControls;
  readonly writes: WriteTally;
}

export function Header(props: HeaderProps): ReactNode {
  const { cluster, view, mayAct, present, controls } = props;
  const { chosen, side } = controls;
  const { isRecording, lessons } = cluster.state();
  const nowMs = cluster.nowMs();
  const { head, rivals } = leadershipOf(toStatus(view, nowMs), view);
  const writes = chosen.isWriting && mayAct ? props.writes : null;
  const verdict = isHandingOver(view)
    ? handover
    : writeVerdictOf(view, nowMs, writes, lessons?.current != null);
  const harm = view.faults.harm ?? view.faults.advice;
  // A presenter chooses the theme before the first action. After it, the button would only distract.
  const isSettingUp = !chosen.note && !chosen.hasWritten && !lessons?.current;
  return (
    <header>
      <div className="state" role="status">
        <h1>
          {view.cluster !== defaultClusterName && <small>{view.cluster} </small>}
          <WithTerms text={headline(view) ?? head} />
        </h1>
        <p className="service" data-kind={verdict.kind}>
          <b>{verdict.text}</b>
          {verdict.detail}
        </p>
        {rivals
          .filter(({ role }) => side.isDetailed || role === 'leader')
          .map(({ text }) => (
            <p key={text} className="claim">
              {text}
            </p>
          ))}
      </div>
      {faultTexts(isRecording ? asReplayed(view) : view, nowMs).map((fault) => (
        <p key={fault} className="fault">
          {fault}
        </p>
      ))}
      <div className="views">
        {props.isViewer && <ViewOnly />}
        {isSettingUp && <ProjectorButton />}
        {present && <LessonPicker cluster={present} />}
        {isSupported(view, 'speed') && (
          <TimeControls
            {...{ controls, mayAct }}
            speed={view.speed}
            isPlayed={lessons?.card?.phase === 'playing'}
          />
        )}
        <button
          type="button"
          title="matchIndex, nextIndex, keys, diagrams, all events and more faults"
          aria-expanded={side.isDetailed}
          onClick={side.toggleDetails}
        >
          {lessons?.isDirected ? 'Dashboard' : 'More'}
        </button>
      </div>
      {harm && (
        <p className="harm" role="alert">
          {harm}
        </p>
      )}
    </header>
  );
}

export function ViewOnly(): ReactNode {
  return (
    <p className="view-only" title="Only the presenter's address can change the cluster">
      View only
    </p>
  );
}

/** A transfer of leadership takes the picture a second, but is no outage. */
const handover = { kind: 'unknown', text: 'handing over', detail: '' };

function isHandingOver(view: ClusterView): boolean {
  if (view.speed === 0 || leaderOf(view)) return false;
  const campaign = view.events.findLast(({ event }) => event === 'becameCandidate');
  const heir = view.nodes.find(({ id, state }) => id === campaign?.node && state === 'running');
  return campaign?.reason?.type === 'askedByLeader' && heir?.report?.role === 'candidate';
}

/** Returns `n3 leads term 2` or `No leader`. Null for a master of Redis, and if an unreachable node may lead. */
function headline(view: ClusterView): string | null {
  const leader = leaderOf(view);
  if (leader)
    return isSupported(view, 'raft') ? `${leader.id} leads term ${leader.report?.term}` : null;
  const isCertain = view.nodes.every(({ state }) => state !== 'unreachable');
  return isCertain ? inEngineWords(view, 'No leader') : null;
}

/** The picture has a wall for a partition, so its cut links are not counted here. */
function faultTexts(view: ClusterView, nowMs: number): string[] {
  const links = partitionOf(view) ? view.links.filter(({ cut }) => !cut) : view.links;
  return armedFaultTexts({ ...view, links }, nowMs);
}
