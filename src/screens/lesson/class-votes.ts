/**
 * Counts the viewers' votes in one lesson. A voter is identified only by a random name that the browser chose, and that
 * name never appears in a lesson event.
 */

import { LetoError } from '../../core/base/index.ts';
import type { LessonEvent } from './lesson-events.ts';
import type { Score } from './predictions.ts';

/** How many different students may vote on the multiple-choice questions of one lesson. */
export const votersMax = 1000;

/** The vote on one question. */
interface Ballot {
  /** Each voter's choice. */
  readonly votes: Map<string, number>;
  tally: readonly number[];
  /** True once the answer has been shown. */
  isClosed: boolean;
}

export class ClassVotes {
  readonly #scores = new Map<string, Score>();
  /** The latest vote on each step, by its number. */
  readonly #ballots = new Map<number, Ballot>();
  /** The vote that stood when each step's answer was first shown. Later ones do not score. */
  readonly #scored = new Map<number, Ballot>();
  #step = 0;
  #ballot = newBallot([]);

  /** How many students chose each answer to the current question. Null until someone has voted. */
  get tally(): readonly number[] | null {
    return this.#ballot.votes.size === 0 ? null : this.#ballot.tally;
  }

  /** True if the class has seen the answer to the current question, also when the lesson has gone back to it. */
  get isClosed(): boolean {
    return this.#ballot.isClosed;
  }

  voteOf(voter: string): number | null {
    return this.#ballot.votes.get(voter) ?? null;
  }

  scoredVoteOf(voter: string): number | null {
    return this.#scored.get(this.#step)?.votes.get(voter) ?? null;
  }

  scoreOf(voter: string): Score {
    return this.#scores.get(voter) ?? { right: 0, made: 0 };
  }

  /**
   * Records a vote, replacing the voter's earlier vote on this step.
   * @throws {LetoError} LETO_BAD_OPTION for an unknown choice, LETO_NODE_STATE when there are too many voters
   */
  cast(voter: string, choice: number): void {
    const ballot = this.#ballot;
    if (ballot.tally[choice] === undefined) {
      throw new LetoError('LETO_BAD_OPTION', 'this step has no such choice');
    }
    if (!this.#scores.has(voter) && this.#scores.size >= votersMax) {
      throw new LetoError('LETO_NODE_STATE', `a lesson has at most ${votersMax} voters`);
    }
    const before = ballot.votes.get(voter);
    this.#scores.set(voter, this.scoreOf(voter));
    ballot.votes.set(voter, choice);
    ballot.tally = ballot.tally.map(
      (votes, at) => votes + Number(at === choice) - Number(at === before),
    );
  }

  /** If the vote on the current step is closed, the class votes anew when that step next begins. */
  askAgain(): void {
    if (this.isClosed) this.#ballots.delete(this.#step);
  }

  /**
   * Turns to the votes of a lesson step when it begins, and scores them when its answer is revealed. In that case, if
   * anyone voted, returns a `voted` event with the counts, which must be emitted before `event`.
   */
  follow(event: LessonEvent): readonly LessonEvent[] {
    if (event.type === 'step') {
      this.#step = event.number;
      this.#ballot = this.#ballots.get(event.number) ?? newBallot(event.choices);
      this.#ballots.set(event.number, this.#ballot);
    }
    if (event.type !== 'evidence') return [];
    const { number, correct } = event;
    this.#ballot.isClosed = true;
    if (!this.#scored.has(number)) {
      this.#scored.set(number, this.#ballot);
      if (correct !== null) this.#mark(correct);
    }
    return this.tally ? [{ type: 'voted', number, votes: this.tally }] : [];
  }

  #mark(correct: number): void {
    for (const [voter, choice] of this.#ballot.votes) {
      const { right, made } = this.scoreOf(voter);
      this.#scores.set(voter, { right: right + Number(choice === correct), made: made + 1 });
    }
  }
}

function newBallot(choices: readonly string[]): Ballot {
  return { votes: new Map(), tally: choices.map(() => 0), isClosed: false };
}
