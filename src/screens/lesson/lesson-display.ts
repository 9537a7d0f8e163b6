/**
 * Holds the UI state of one running lesson: its events and the student's pending request. The terminal UI and the web
 * page both render the card derived from this state (lesson-card.ts).
 */

import { LetoError, Listeners } from '../../core/base/index.ts';
import type { ClusterView } from '../../core/control/index.ts';
import { type Direction, stepStartOf } from '../picture/index.ts';
import {
  type CardAction,
  type ChoiceState,
  type LessonCard,
  lessonCard,
  type NextLesson,
  withDetour,
  withSequel,
} from './lesson-card.ts';
import type { Activity, LessonRequest, LessonUi } from './lesson-environment.ts';
import type { LessonEvent, TimedLessonEvent } from './lesson-events.ts';
import type { LessonPace } from './lesson-pace.ts';
import { type Course, type LessonRecord, LessonTranscript } from './lesson-transcript.ts';
import { scoreOf } from './predictions.ts';
import { PressGuard } from './press-guard.ts';

interface DisplayOptions {
  readonly view: () => ClusterView;
  /** The timer that advances the lesson with `--auto`. Null when the student advances it by hand. */
  readonly pace: LessonPace | null;
  readonly course: Course;
  readonly onEvent?: ((event: TimedLessonEvent) => void) | undefined;
}

/** The presenter's own notice says "You". */
const viewersDetour =
  'The presenter has changed the cluster, so the picture may not match the text.';

export class LessonDisplay implements LessonUi {
  readonly pausesAfterSteps = true;
  transcript: LessonTranscript;
  #sequel: NextLesson = null;
  readonly #options: DisplayOptions;
  readonly #listeners = new Listeners();
  readonly #guard = new PressGuard(() => this.changed());
  isHurried = false;
  #activity: Activity = 'waiting';
  #request: LessonRequest | null = null;
  #card: LessonCard | null = null;
  #hiddenOrder = 0;
  #direction: Direction | null = null;
  #detour: string | null = null;

  constructor(options: DisplayOptions) {
    this.#options = options;
    this.transcript = new LessonTranscript(options.course);
  }

  get events(): readonly TimedLessonEvent[] {
    return this.transcript.events;
  }

  /** The current content of the lesson panel. Null before the first step. */
  get card(): LessonCard | null {
    return this.#card;
  }

  /** Returns the lesson panel's content for an audience member. `voter` is null until their browser sends its id. */
  viewerCard(voter: string | null): LessonCard | null {
    const { votes } = this.transcript;
    const card = this.#cardFor({
      isOpen: this.#isVoteOpen,
      chosen: votes.voteOf(voter ?? ''),
      scored: votes.scoredVoteOf(voter ?? ''),
      votes: this.#card?.phase === 'answered' ? votes.tally : null,
      score: votes.scoreOf(voter ?? ''),
    });
    if (!card) return null;
    // Hide feedback in multiple-choice steps, because an unmet condition can give away the answer.
    const news = card.choices.length > 0 ? [] : [...card.news];
    if (card.phase === 'asking' && card.choices.length > 0 && votes.isClosed)
      news.push({ text: 'The vote is closed.', isAlert: false });
    return { ...card, actions: [], news, ...(card.detour && { detour: viewersDetour }) };
  }

  get #isVoteOpen(): boolean {
    return this.transcript.predictions.isOpen && !this.transcript.votes.isClosed;
  }

  /** Clears the display for a lesson, which `sequel` will follow. `earlier` is the record of a visit to continue. */
  begin(sequel: NextLesson, earlier?: LessonRecord): void {
    this.transcript = new LessonTranscript(this.#options.course, earlier);
    this.#sequel = sequel;
    this.#hiddenOrder = 0;
    this.setActivity('preparing');
  }

  emit(event: LessonEvent): void {
    // A step has just finished. Discard any earlier "continue" (`go`), or it would skip the step's explanation.
    if (event.type === 'evidence' && this.#request === 'go') this.#request = null;
    this.#hideRequests(event);
    if (event.type === 'playing' || event.type === 'did')
      this.#direction &&= { ...this.#direction, moment: null };
    for (const added of this.transcript.add(event)) this.#options.onEvent?.(added);
    this.#options.pace?.follow(event);
    this.changed();
  }

  direct(direction: Direction): void {
    // At the start and the end of a step, the picture must wait for the event that changes the text.
    const isSameText =
      direction.start === this.#direction?.start &&
      (direction.moment === null || direction.pointers === this.#direction.pointers);
    this.#direction = direction;
    if (isSameText) this.changed();
  }

  showDetour(notice: string | null): void {
    if (notice === this.#detour) return;
    this.#detour = notice;
    this.changed();
  }

  setActivity(activity: Activity): void {
    if (activity === 'preparing') [this.#direction, this.#detour] = [null, null];
    if (activity !== 'waiting') this.#request = null;
    this.#activity = activity;
    this.isHurried = false;
    this.changed();
  }

  #hideRequests(event: LessonEvent): void {
    if (event.type === 'newCluster') this.#hiddenOrder = 0;
    if (event.type === 'step' && event.isPrepared)
      this.#hiddenOrder = stepStartOf(this.#options.view()).requestOrder;
  }

  /** Stores a student's request for the lesson runner to poll. While a step plays, `go` only finishes it. */
  ask(request: LessonRequest): void {
    const phase = this.#card?.phase;
    if (phase === 'starting') return;
    if (request === 'go' && phase === 'playing') this.isHurried = true;
    else if (request !== 'go' || this.#guard.admit()) this.#request = request;
  }

  /** Records the student's prediction. Returns false if the step has no such choice or has already run. */
  predict(choice: number): boolean {
    if (!this.transcript.predictions.choose(choice)) return false;
    this.#guard.protect(null);
    this.changed();
    return true;
  }

  /** @throws {LetoError} LETO_NODE_STATE if voting is closed or full, LETO_BAD_OPTION for an unknown choice */
  vote(voter: string, step: number, choice: number): void {
    if (!this.#isVoteOpen || step !== this.#card?.number) {
      throw new LetoError('LETO_NODE_STATE', 'the vote on this step is closed');
    }
    this.transcript.votes.cast(voter, choice);
    this.changed();
  }

  takeRequest(): LessonRequest | null {
    const request = this.#request ?? (this.#options.pace?.isOver() ? 'go' : null);
    this.#request = null;
    if (request === 'go' && this.transcript.predictions.commit()) this.changed();
    // After a detour, the same request only restores the step.
    if (request === 'repeat' && this.#detour === null) this.transcript.askAgain();
    return request;
  }

  readonly subscribe = this.#listeners.subscribe;

  protected changed(): void {
    const { isOpen, chosen, scored } = this.transcript.predictions;
    const votes = this.transcript.votes.tally;
    const card = this.#cardFor({ isOpen, chosen, scored, votes, score: scoreOf(this.events) });
    if (card && (card.phase !== this.#card?.phase || card.number !== this.#card.number))
      this.#guard.protect(worthProtecting(card, this.#card));
    const hold = (action: CardAction) =>
      action.request === 'go' && !this.#guard.isReady ? { ...action, isHeld: true } : action;
    this.#card = card && { ...card, actions: card.actions.map(hold) };
    this.#listeners.emit();
  }

  #cardFor(choosing: ChoiceState): LessonCard | null {
    const card = lessonCard(this.events, this.#options.view(), choosing, this.#activity);
    if (!card) return null;
    const shown = withSequel(withDetour(card, this.#detour), this.#sequel);
    return { ...shown, hiddenOrder: this.#hiddenOrder, direction: this.#direction };
  }
}

/** What a stray press would skip on a new card. Plain text is not protected, so that one can page through it. */
function worthProtecting({ phase, question }: LessonCard, before: LessonCard | null) {
  if (phase === 'playing' || phase === 'starting') return null;
  if (phase === 'asking' && question !== '') return 'question';
  return phase !== 'asking' || before?.phase === 'playing' ? 'result' : null;
}
