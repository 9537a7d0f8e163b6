/**
 * The user interface of a lesson on the console: it shows and records the events of the lesson, and
 * reads Enter, the number of a choice, or a letter such as `h`. The texts are in lesson-text.ts.
 */

import { createInterface, type Interface } from 'node:readline';
import type { Readable } from 'node:stream';
import { LetoError } from '../../../../core/base/index.ts';
import {
  type LessonEvent,
  LessonPace,
  type LessonRequest,
  LessonTranscript,
  type LessonUi,
  PressGuard,
  type TimedLessonEvent,
} from '../../../../screens/lesson/index.ts';
import { readLessons } from './lesson-files.ts';

/** The lesson action for each line that a student may type. The empty line is Enter alone. */
const requests: Readonly<Record<string, LessonRequest>> = {
  '': 'go',
  h: 'hint',
  b: 'back',
  o: 'repeat',
};

const usage =
  'Commands go to another terminal. Here Enter has the step done, a number chooses an answer, h gives a hint, b goes a step back, and o begins this one once more.';

const noSuchChoice = 'Type one of the numbers before the choices.';
const nothingToChoose = 'There is nothing to choose now.';

export class ConsoleLessonUi implements LessonUi {
  readonly pausesAfterSteps: boolean;
  #transcript = new LessonTranscript(readLessons());
  readonly #show: (event: TimedLessonEvent) => void;
  readonly #pace: LessonPace | null;
  /** Null with `--auto`, where the lesson advances on a timer and reads no input. */
  readonly #lines: Interface | null;
  /** Null for piped input, in which every line is meant. */
  readonly #guard: PressGuard | null;
  #request: LessonRequest | null = null;
  #hasEnded = false;

  /** `input` is the stream that the student types into or, with `--auto`, the timer that advances the lesson. */
  constructor(input: Readable | LessonPace, show: (event: TimedLessonEvent) => void) {
    this.#show = show;
    this.#guard = 'isTTY' in input && input.isTTY ? new PressGuard() : null;
    this.#pace = input instanceof LessonPace ? input : null;
    this.pausesAfterSteps = this.#pace?.isOver() === false;
    this.#lines = input instanceof LessonPace ? null : createInterface({ input, terminal: false });
    this.#lines?.on('line', (line) => this.#take(line.trim().toLowerCase()));
    this.#lines?.once('close', () => {
      this.#hasEnded = true;
    });
  }

  get events(): readonly TimedLessonEvent[] {
    return this.#transcript.events;
  }

  /** Forgets the lesson before. */
  begin(): void {
    this.#transcript = new LessonTranscript(readLessons());
  }

  emit(event: LessonEvent): void {
    if (event.type === 'step') this.#guard?.protect(event.question ? 'question' : null);
    this.#pace?.follow(event);
    for (const added of this.#transcript.add(event)) this.#show(added);
  }

  /** @throws {LetoError} LETO_BAD_OPTION when the input has ended, because nobody can press Enter then */
  takeRequest(): LessonRequest | null {
    if (this.#pace) return this.#pace.isOver() ? 'go' : null;
    const request = this.#request;
    this.#request = null;
    if (request === null && this.#hasEnded) throw inputEndedError();
    if (request === 'go') this.#transcript.predictions.commit();
    return request;
  }

  close(): void {
    this.#lines?.close();
  }

  #take(line: string): void {
    if (line === '' && this.#guard?.admit() === false) return;
    const { predictions } = this.#transcript;
    if (Object.hasOwn(requests, line)) this.#request = requests[line] ?? null;
    else if (!/^\d+$/.test(line)) this.emit({ type: 'hint', text: usage });
    // The Enter that submits a multiple-choice answer also runs the lesson step, so one press is enough.
    else if (predictions.choose(Number(line) - 1)) this.#request = 'go';
    else this.emit({ type: 'hint', text: predictions.isOpen ? noSuchChoice : nothingToChoose });
  }
}

function inputEndedError(): LetoError {
  const message = 'the input has ended, so Enter cannot be pressed; add --auto to run all steps';
  return new LetoError('LETO_BAD_OPTION', message);
}
