/** The lesson panel: the current step, its navigation buttons, and the presenter's notes. */

import { type ReactNode, useState, useSyncExternalStore } from 'react';
import { actionOf, keyTip, lessonActionOf } from '../../../../core/control/index.ts';
import type { CardAction, ControllerState, LessonCard } from '../../../lesson/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';
import { useKeys } from '../input/use-keys.ts';
import type { TeachingCluster } from '../sources/shown-cluster.ts';
import { variables } from '../variables.ts';
import { CardView } from './card-view.tsx';
import { ChoiceList, rebuttalTurns } from './choice-list.tsx';
import { ClassBar } from './class-bar.tsx';
import { downloadReport } from './download-report.ts';
import { ProseView } from './prose-view.tsx';
import { useFittedText } from './use-fitted-text.ts';
import { useVoter } from './use-voter.ts';

interface LessonPanelProps {
  readonly cluster: TeachingCluster;
  readonly isSlide: boolean;
  /** Present while the dashboard covers the step's slide. */
  readonly onShowSlide: (() => void) | null;
}

export function LessonPanel(props: LessonPanelProps): ReactNode {
  const { cluster } = props;
  const lessons = useSyncExternalStore(cluster.subscribe, () => cluster.state().lessons);
  return lessons?.current == null ? null : <Panel {...props} lessons={lessons} />;
}

function Panel(props: LessonPanelProps & { lessons: ControllerState }): ReactNode {
  const { lessons, cluster, isSlide, onShowSlide } = props;
  const { card, current, audience } = lessons;
  const mayAct = useSyncExternalStore(cluster.subscribe, () => cluster.state().mayAct);
  const [hasNotes, setNotes] = useState(false);
  // Hide the audience's votes on each question until the presenter reveals them: this page is on the projector.
  const [tallied, setTallied] = useState('');
  const place = `${current} ${card?.number}`;
  const showsVotes = card?.phase === 'answered' || tallied === place;
  const { rebutted, showNextRebuttal } = useRebuttal(lessons);
  const vote = useVoter(cluster, lessons);
  const actions = mayAct ? (card?.actions ?? []) : [];
  const wayBack = card?.detour ? actions.find(({ request }) => request === 'repeat') : undefined;
  const take = ({ request }: CardAction) =>
    cluster.teach(request === null ? { type: 'leave' } : { type: 'ask', request });
  const choose = vote ?? ((choice: number) => cluster.teach({ type: 'predict', choice }));
  useKeys((key) => {
    const name = lessonActionOf(key, 'page', isSlide);
    const action = actions.find(({ request }) => (request ?? 'leave') === name);
    if (action) take(action);
    else if (name === 'notes') setNotes(!hasNotes);
    else if (name === 'more') showNextRebuttal?.();
    else if (name === 'predict' && card?.isOpen && card.choices[Number(key) - 1])
      choose(Number(key) - 1);
    // Mark a lesson shortcut as handled even if it did nothing, so that the key does not move the timeline slider.
    return name !== null && (mayAct || name === 'predict');
  });
  // The notes give the answers away, so the key that closes everything else closes them too.
  useKeys((key) => {
    if (actionOf(key, 'cluster', 'page') === 'back') setNotes(false);
    return false;
  });
  const notes = unshownNotes(lessons);
  const box = useFittedText(scaleOf(card), JSON.stringify([card, hasNotes, showsVotes, rebutted]));
  return (
    <section
      className="lesson"
      aria-label="Lesson"
      style={variables({ 'text-length': lessons.textLengthMax ?? 0 })}
      data-phase={card?.phase}
      data-role={audience?.role}
      data-voting={vote && card?.isOpen ? '' : undefined}
    >
      <Title
        lessons={lessons}
        way={actions.find(({ request }) => request === null)}
        onTake={take}
      />
      {card?.detour && <DetourNotice text={card.detour} way={wayBack} onTake={take} />}
      <div className="lesson-card" ref={box} {...scrolledByKeys}>
        <CardView card={card}>
          {card && <ChoiceList {...{ card, showsVotes, rebutted }} onChoose={choose} />}
        </CardView>
        {hasNotes && notes.length > 0 && <Notes notes={notes} />}
      </div>
      <div className="lesson-actions">
        <Buttons card={card} actions={actions.filter((one) => one !== wayBack)} onTake={take} />
        {notes.length > 0 && (
          <Extra name="notes" text="Notes" isOn={hasNotes} onPress={() => setNotes(!hasNotes)} />
        )}
        <Extra name="more" text="Why not the others?" onPress={showNextRebuttal} />
        <Extra name="dashboard" text="Back to the slide" onPress={onShowSlide} />
        <ReportButton {...lessons} />
        {audience?.role === 'presenter' && card && (
          <ClassBar
            audience={audience}
            card={card}
            showsVotes={showsVotes}
            onShowVotes={(is) => setTallied(is ? place : '')}
          />
        )}
      </div>
    </section>
  );
}

/** Chooses the one rebuttal that is shown. `showNextRebuttal` is null if there is no other. */
function useRebuttal({ card, current, audience }: ControllerState) {
  const place = `${current} ${card?.number} ${card?.phase}`;
  const [turned, setTurned] = useState({ place, count: 0 });
  if (turned.place !== place) setTurned({ place, count: 0 });
  const turns = card ? rebuttalTurns(card, audience?.role === 'viewer') : [];
  return {
    rebutted: turns[turned.count % turns.length],
    showNextRebuttal: turns.length > 1 ? () => setTurned({ place, count: turned.count + 1 }) : null,
  };
}

interface DetourNoticeProps {
  readonly text: string;
  readonly way: CardAction | undefined;
  readonly onTake: (action: CardAction) => void;
}

function DetourNotice({ text, way, onTake }: DetourNoticeProps): ReactNode {
  return (
    <p className="detour" role="alert">
      {text}
      {way && (
        <button type="button" title={way.key} onClick={() => onTake(way)}>
          Restore the step
        </button>
      )}
    </p>
  );
}

interface ExtraProps {
  readonly name: 'notes' | 'more' | 'dashboard';
  readonly text: string;
  readonly isOn?: boolean;
  /** Null hides the button. */
  readonly onPress: (() => void) | null;
}

/** A button that changes what is shown, and leaves the lesson where it is. */
function Extra({ name, text, isOn, onPress }: ExtraProps): ReactNode {
  if (!onPress) return null;
  return (
    <button
      type="button"
      className="extra"
      title={keyTip(name, 'lesson')}
      aria-pressed={isOn}
      onClick={onPress}
    >
      {text}
    </button>
  );
}

/** A step with no choices and at most this many characters is shown in a larger font, and so is an explanation. */
const statementLengthMax = 200;

function scaleOf(card: LessonCard | null): number {
  const isStatement =
    card &&
    card.choices.length === 0 &&
    card.text.length + card.question.length <= statementLengthMax;
  return isStatement || card?.answer ? 1.35 : 1.1;
}

/** Returns the presenter's notes that the lesson panel does not already show, or none once the step is answered. */
function unshownNotes({ card, notes }: ControllerState): ControllerState['notes'] {
  const shown = card ? [card.question, card.text, ...card.news.map(({ text }) => text)] : [];
  const isAnswered = card?.phase === 'answered';
  return isAnswered ? [] : notes.filter((note) => !shown.some((text) => text.includes(note.text)));
}

function Notes({ notes }: Pick<ControllerState, 'notes'>): ReactNode {
  return (
    <dl className="presenter" aria-label="Presenter's notes">
      {notes.map(({ label, text }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            <ProseView text={text} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

interface TitleProps {
  readonly lessons: ControllerState;
  readonly way: CardAction | undefined;
  readonly onTake: (action: CardAction) => void;
}

function Title({ lessons: { card }, way, onTake }: TitleProps): ReactNode {
  return (
    <>
      <p className="lesson-title">
        {way && (
          <button type="button" aria-label="Leave" title={way.key} onClick={() => onTake(way)}>
            ×
          </button>
        )}
      </p>
      {card?.step && <h2>{card.step}</h2>}
    </>
  );
}

interface ButtonsProps {
  readonly card: LessonCard | null;
  readonly actions: readonly CardAction[];
  readonly onTake: (action: CardAction) => void;
}

function Buttons({ card, actions, onTake }: ButtonsProps): ReactNode {
  const isPlaying = card?.phase === 'playing';
  const goClass = isPlaying ? 'go' : 'go primary';
  const buttons = actions.filter(({ request }) => request !== null);
  return buttons.map((action) => (
    <button
      key={action.key}
      type="button"
      className={action.request === 'go' ? goClass : undefined}
      title={action.key}
      aria-disabled={action.isHeld}
      onClick={() => onTake(action)}
    >
      {isPlaying && action.request === 'go' && <span className="playing">▶ Playing … </span>}
      {action.text.charAt(0).toUpperCase() + action.text.slice(1)}
    </button>
  ));
}

/** The first step offers the report of the lesson before, whose end one press too many may have skipped. */
function ReportButton({ current, step, report, finished }: ControllerState): ReactNode {
  const offered = report === null ? step === 1 && finished : { name: current ?? '', report };
  if (!offered) return null;
  return (
    <button type="button" onClick={() => downloadReport(offered)}>
      {report === null ? 'Report of the last lesson' : 'Download the report'}
    </button>
  );
}
