/**
 * Counts the viewers' votes in one lesson. A voter is identified only by a random name that the browser chose, and that
 * name never appears in a lesson event.
 */

import { LetoError } from '../../core/base/index.ts';
import type { LessonEvent } from './lesson-events.ts';
import type { Score } from './predictions.ts';

/** How many different students may vote on the multiple-choice questions of one lesson. */
export const votersMax = 1000;

export class ClassVotes {
  readonly #scores = new Map<string, Score>();
  /** Each voter's choice, by the number of the step. */
  readonly #votesByStep = new Map<number, Map<string, number>>();
  #votes = new Map<string, number>();
  /** The numbers of the lesson steps whose correct answer has been shown. Votes on them no longer score. */
  readonly #revealed = new Set<number>();
  #tally: readonly number[] = [];
  /** The number of the step that the votes are about. */
  #step = 0;
  /** True if the votes stay when that step starts again. */
  #areKept = false;

  /** How many students chose each answer to the current question. Null until someone has voted. */
  get tally(): readonly number[] | null {
    return this.#votes.size === 0 ? null : this.#tally;
  }

  voteOf(voter: string): number | null {
    return this.#votes.get(voter) ?? null;
  }

  scoreOf(voter: string): Score {
    return this.#scores.get(voter) ?? { right: 0, made: 0 };
  }

  /**
   * Records a vote, replacing the voter's earlier vote on this step.
   * @throws {LetoError} LETO_BAD_OPTION for an unknown choice, LETO_NODE_STATE when there are too many voters
   */
  cast(voter: string, choice: number): void {
    if (this.#tally[choice] === undefined) {
      throw new LetoError('LETO_BAD_OPTION', 'this step has no such choice');
    }
    if (!this.#scores.has(voter) && this.#scores.size >= votersMax) {
      throw new LetoError('LETO_NODE_STATE', `a lesson has at most ${votersMax} voters`);
    }
    const before = this.#votes.get(voter);
    this.#scores.set(voter, this.scoreOf(voter));
    this.#votes.set(voter, choice);
    this.#tally = this.#tally.map(
      (votes, at) => votes + Number(at === choice) - Number(at === before),
    );
  }

  /** Keeps the votes for when their step starts again, even if its answer has been shown. */
  keep(): void {
    this.#areKept = true;
  }

  /**
   * Turns to the votes of a lesson step when it begins, and scores them when its answer is revealed. In that case, if
   * anyone voted, returns a `voted` event with the counts, which must be emitted before `event`.
   */
  follow(event: LessonEvent): readonly LessonEvent[] {
    if (event.type === 'step') this.#open(event.number, event.choices);
    if (event.type !== 'evidence') return [];
    const { number, correct } = event;
    this.#areKept = false;
    if (correct !== null && !this.#revealed.has(number)) this.#mark(correct);
    this.#revealed.add(number);
    return this.tally ? [{ type: 'voted', number, votes: this.tally }] : [];
  }

  /** The class votes again only on a step that is repeated right after its answer, not after a slip such as Back. */
  #open(step: number, choices: readonly string[]): void {
    if (step === this.#step && !this.#areKept) this.#votesByStep.delete(step);
    [this.#step, this.#areKept] = [step, true];
    this.#votes = this.#votesByStep.get(step) ?? new Map();
    this.#votesByStep.set(step, this.#votes);
    const cast = [...this.#votes.values()];
    this.#tally = choices.map((_, at) => cast.filter((choice) => choice === at).length);
  }

  #mark(correct: number): void {
    for (const [voter, choice] of this.#votes) {
      const { right, made } = this.scoreOf(voter);
      this.#scores.set(voter, { right: right + Number(choice === correct), made: made + 1 });
    }
  }
}
