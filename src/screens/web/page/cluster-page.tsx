/**
 * The main screen for one cluster. It has the picture on top, and below it a lesson, the welcome, or the story with its
 * controls. Details open in a column at the side.
 */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import {
  type ClusterView,
  isSupported,
  keyTip,
  lessonActionOf,
} from '../../../core/control/index.ts';
import type { ControllerState } from '../../lesson/index.ts';
import {
  type WriteTally,
  withBackgroundWritesNamed,
  withRequestsAfter,
} from '../../picture/index.ts';
import { ClusterPicture, dashboardLayers, drawnIn } from './cluster-picture.tsx';
import type { ClusterProps } from './cluster-props.ts';
import { useBackgroundWrites } from './input/use-background-writes.ts';
import { type PageControls, useControls } from './input/use-controls.ts';
import { useSide } from './input/use-side.ts';
import { LeftLesson } from './lesson/left-lesson.tsx';
import { LessonAtPresent } from './lesson/lesson-at-present.tsx';
import { LessonPanel } from './lesson/lesson-panel.tsx';
import { LessonPicker } from './lesson/lesson-picker.tsx';
import { usePacedView } from './motion/use-paced-view.ts';
import { useStepLoop } from './motion/use-step-loop.ts';
import { useDiagram } from './panels/diagram-tabs.tsx';
import { Header, ViewOnly } from './panels/header.tsx';
import { Help } from './panels/help.tsx';
import { SideColumn } from './panels/side-column.tsx';
import { StoryBand } from './panels/story-band.tsx';
import { applyStoredTheme, ThemeButton, useIsProjected } from './panels/theme-button.tsx';
import { Welcome } from './panels/welcome.tsx';
import type { TeachingCluster } from './sources/shown-cluster.ts';
import { withSpeedOf } from './sources/world-speed.ts';
import { Timeline } from './time/timeline.tsx';

export function ClusterPage(props: ClusterProps): ReactNode {
  const { cluster, mayAct, present, onReturn, isNew, timeline } = props;
  const { lessons, isRecording, timersRun } = cluster.state();
  const side = useSide(lessons);
  const writer = useBackgroundWrites(present);
  useEffect(applyStoredTheme, []);
  const isProjected = useIsProjected();
  const isSlide = Boolean(present && !onReturn && !side.isOpen && hasSlide(lessons));
  const { paced, view, direction, ...scene } = usePicture(
    props,
    isSlide,
    side.isDetailed,
    writer.tally,
  );
  const { writes, dateMs, catchUp } = paced;
  const hasLesson = present?.state().lessons?.current != null;
  const isLessonKey = (key: string) => hasLesson && lessonActionOf(key, 'page', isSlide) !== null;
  const controls = useControls({
    ...{ cluster, mayAct, isLessonKey, side, writer, catchUp },
    view: viewForControls(props, view),
  });
  const { chosen, set, act } = controls;
  const { tabs, diagram } = useDiagram(view, cluster, side.isDetailed, dateMs);
  const isWelcoming = Boolean(isNew && !side.wasOpen && !chosen.hasWritten);
  const page = { ...props, view, writes, controls };
  const title = direction && 'title' in direction && direction.title;
  return (
    <main className={isSlide ? 'cluster slide-page' : 'cluster'} data-side={side.shown}>
      {isSlide && present ? <SlideHeader {...page} present={present} /> : <Header {...page} />}
      {title && <p className="title-slide">{title}</p>}
      {direction && !title && (
        <ClusterPicture
          {...{ ...paced, ...scene, cluster, direction, diagram, mayAct, act, timersRun }}
          selected={side.hasNode ? (chosen.node?.id ?? null) : null}
          isProjected={isProjected}
          onSelect={set.node}
          onOpenEntry={side.openEntry}
        >
          {!isSlide && <Note {...page} hasHint={!hasLesson && !isWelcoming} />}
        </ClusterPicture>
      )}
      <Band {...page} {...{ hasLesson, isSlide, isWelcoming }} />
      {!isSlide && <SideColumn {...page} moment={paced} tabs={tabs} hasQuickButtons={hasLesson} />}
      {!isSlide && timeline && <Timeline {...timeline} moment={paced} />}
      {chosen.isHelpOpen && (
        <Help
          {...{ view, mayAct, hasLesson }}
          isReplay={isRecording}
          onClose={() => set.isHelpOpen(false)}
        />
      )}
    </main>
  );
}

function viewForControls({ onReturn, timeline }: ClusterProps, shown: ClusterView): ClusterView {
  return onReturn && timeline ? withSpeedOf(timeline.whole.view, shown) : shown;
}

function hasSlide(lessons: ControllerState | null): boolean {
  return Boolean(lessons?.isDirected && !lessons.card?.direction?.layers.includes('dashboard'));
}

interface BandProps extends ClusterProps {
  readonly controls: PageControls;
  readonly writes: WriteTally;
  readonly hasLesson: boolean;
  readonly isSlide: boolean;
  readonly isWelcoming: boolean;
}

function Band(props: BandProps): ReactNode {
  const { present, onReturn, controls, hasLesson, isSlide, isWelcoming, mayAct } = props;
  const [isDismissed, setDismissed] = useState(false);
  if (hasLesson && isDismissed) setDismissed(false);
  const left = present?.state().lessons?.left;
  if (left && !hasLesson && mayAct && !onReturn && !isDismissed) {
    const onContinue = () => present.teach({ type: 'continue' });
    return (
      <LeftLesson
        {...{ left, onContinue }}
        note={controls.chosen.note}
        onDismiss={() => setDismissed(true)}
      />
    );
  }
  if (!present || !(hasLesson || isWelcoming)) return <StoryBand {...props} />;
  if (!hasLesson)
    return <Welcome cluster={present} onKillLeader={() => controls.press('killLeader')} />;
  const onShowSlide = !isSlide && hasSlide(present.state().lessons) ? controls.side.closeAll : null;
  return onReturn ? (
    <LessonAtPresent cluster={present} onReturn={onReturn} />
  ) : (
    <LessonPanel cluster={present} {...{ isSlide, onShowSlide }} />
  );
}

/** Returns what the page shows. While a lesson prepares its next step out of sight, the last picture stays. */
function usePicture(
  { cluster, view }: ClusterProps,
  isSlide: boolean,
  isDetailed: boolean,
  writes: WriteTally,
) {
  const { lessons, course: ownCourse } = cluster.state();
  const directed = isSlide ? lessons?.card?.direction : null;
  const frame = useStepLoop(view, directed);
  const direction = isSlide ? (frame?.direction ?? directed) : layersOf(view, lessons, isDetailed);
  const course = `${ownCourse} ${Boolean(direction)} ${frame?.jumps}`;
  const actual = withBackgroundWritesNamed(
    withRequestsAfter(frame?.view ?? view, lessons?.card?.hiddenOrder ?? 0),
  );
  const paced = usePacedView(
    actual,
    course,
    drawnIn(direction ?? { subject: 'stage', layers: [] }),
    { dateMs: cluster.dateMs(), writes },
  );
  // The picture lags behind, so it is still replaying while it catches up with the end of a replay.
  const replayed = useRef<string | null>(null);
  if (frame?.isReplay) replayed.current = course;
  else if (!paced.transition) replayed.current = null;
  const picture = { paced, direction, course, isReplay: replayed.current === course };
  const last = useRef(picture);
  if (direction) last.current = picture;
  // A slide has no panels, and may be replaying a state on which no key can act.
  return { ...last.current, view: isSlide ? view : paced.view, isOutdated: !direction };
}

/** A lesson that does not direct the picture can still say that its step is about the nodes or the keys. */
function layersOf(view: ClusterView, lessons: ControllerState | null, isDetailed: boolean) {
  const { subject, layers } = dashboardLayers(view, isDetailed);
  const look = isDetailed ? null : lessons?.card?.look;
  if (look === 'keys') return { subject, layers: [...layers, 'keys' as const] };
  return { subject, layers: layers.filter((layer) => layer !== 'logs' || look !== 'nodes') };
}

interface SlideHeaderProps extends Pick<ClusterProps, 'isViewer'> {
  readonly present: TeachingCluster;
  readonly controls: PageControls;
}

function SlideHeader(props: SlideHeaderProps): ReactNode {
  const { chosen, side } = props.controls;
  return (
    <header>
      <h1>{props.present.state().lessons?.card?.title}</h1>
      <LessonPicker cluster={props.present} />
      <p className="note failure" role="status">
        {chosen.note?.isFailure && chosen.note.text}
      </p>
      {props.isViewer && <ViewOnly />}
      <ThemeButton />
      <button
        type="button"
        title={keyTip('dashboard', 'lesson')}
        aria-expanded={false}
        onClick={side.toggleDetails}
      >
        Dashboard
      </button>
    </header>
  );
}

/** The result of the latest action: the verb that does the same, or why it failed. */
function Note(props: ClusterProps & { controls: PageControls; hasHint: boolean }): ReactNode {
  const { view, mayAct, controls, hasHint } = props;
  const { note } = controls.chosen;
  const mayDrag = mayAct && isSupported(view, 'partition');
  const hint = mayDrag ? 'Click a node, or drag a line between nodes.' : 'Click a node.';
  return (
    <p className={note?.isFailure ? 'note failure' : 'note'} role="status">
      {note?.text ?? (hasHint && hint)}
    </p>
  );
}
