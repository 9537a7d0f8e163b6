/**
 * Decides whether the operations on one key are linearizable, by the search of Wing and Gong with
 * the memoisation of Lowe ("Testing for linearizability", 2017). judge.ts calls it for each key.
 */

import { groupMaybeApplied, MaybeApplied, type MaybeAppliedGroup } from './maybe-applied.ts';
import { apply, type Effect, isNoOp, type KeyState } from './model.ts';
import type { Operation } from './operation.ts';
import { PendingList, PendingOperation } from './pending-list.ts';

type SearchVerdict = 'linearizable' | 'NOT linearizable' | 'unknown';

/** The limits after which a search gives up. */
export interface SearchBounds {
  readonly configurationsMax: number;
  /** Returns true once the deadline has passed. A callback, so that the search itself reads no clock. */
  readonly isOverdue: () => boolean;
}

interface SearchOutcome {
  readonly verdict: SearchVerdict;
  readonly configurations: number;
}

/** A candidate for the next operation in the linearization. */
type Move = PendingOperation | MaybeApplied;

/** A stack frame of the depth-first search: the operation just linearized, and the candidates to try after it. */
interface SearchFrame {
  readonly moves: readonly Move[];
  tried: number;
  readonly enteredBy: Move | null;
  readonly stateBefore: KeyState;
  readonly highestRankBefore: number;
}

/** How many states the search explores between checks of its deadline. */
const configurationsPerClockCheck = 1024;

/**
 * Searches for a linearization of the operations on one key: an order that explains every reply and respects real-time
 * precedence. Failed operations are ignored.
 *
 * Pruning: a candidate that has the right reply and leaves the state unchanged is taken without trying the other
 * candidates, because they can equally well follow it.
 *
 * The `optional` operations may be left out, or reordered among themselves, and their replies are ignored. With them
 * the check may miss a violation, but any violation that it finds is real.
 */
export function search(
  operations: readonly Operation[],
  bounds: SearchBounds,
  optional: readonly Operation[] = [],
): SearchOutcome {
  return new Search(operations, optional, bounds).run();
}

class Search {
  readonly #pending: PendingList;
  readonly #groups: readonly MaybeAppliedGroup[];
  readonly #maybeApplied: readonly MaybeApplied[];
  readonly #bounds: SearchBounds;
  readonly #visited = new Visited();
  readonly #stateNumbers = new Map<KeyState, number>();
  readonly #frames: SearchFrame[] = [];
  #state: KeyState = null;
  /** The position, in start-time order, of the latest-starting operation linearized so far. -1 if there is none. */
  #highestRank = -1;
  #configurations = 0;

  constructor(
    operations: readonly Operation[],
    optional: readonly Operation[],
    bounds: SearchBounds,
  ) {
    const answered = operations.filter(({ ok }) => ok === true);
    this.#pending = new PendingList(answered);
    // Ignore reads with an unknown outcome: they neither constrain nor change the state.
    const unknown = operations.filter(({ ok, op }) => ok === null && op !== 'get');
    const writes = optional.filter(({ op }) => op !== 'get');
    this.#groups = groupMaybeApplied(unknown, writes, answered);
    this.#maybeApplied = this.#groups.flat();
    this.#bounds = bounds;
  }

  run(): SearchOutcome {
    return { verdict: this.#find(), configurations: this.#configurations };
  }

  #find(): SearchVerdict {
    if (this.#pending.first === null) return 'linearizable';
    this.#begin(null, this.#state, this.#highestRank);
    for (let frame = this.#frames.at(-1); frame; frame = this.#frames.at(-1)) {
      const move = frame.moves[frame.tried];
      frame.tried += 1;
      if (move === undefined) this.#backtrack();
      else this.#try(move);
      if (this.#pending.first === null) return 'linearizable';
      if (this.#isOverBudget()) return 'unknown';
    }
    return 'NOT linearizable';
  }

  #begin(enteredBy: Move | null, stateBefore: KeyState, highestRankBefore: number): void {
    const stateWithoutLast = enteredBy instanceof MaybeApplied ? stateBefore : undefined;
    const moves = this.#moves(stateWithoutLast);
    this.#frames.push({ moves, tried: 0, enteredBy, stateBefore, highestRankBefore });
  }

  #try(move: Move): void {
    const stateBefore = this.#state;
    const highestRankBefore = this.#highestRank;
    this.#state = apply(stateBefore, move.operation).state;
    if (move instanceof PendingOperation) {
      this.#pending.lift(move);
      this.#highestRank = Math.max(highestRankBefore, move.rank);
    } else {
      move.isUsed = true;
    }
    if (this.#visited.add(this.#configuration(), this.#maybeApplied, this.#frontierNs())) {
      this.#configurations += 1;
      this.#begin(move, stateBefore, highestRankBefore);
    } else {
      this.#undo(move, stateBefore, highestRankBefore);
    }
  }

  #backtrack(): void {
    const frame = this.#frames.pop();
    if (frame?.enteredBy) this.#undo(frame.enteredBy, frame.stateBefore, frame.highestRankBefore);
  }

  #undo(move: Move, stateBefore: KeyState, highestRankBefore: number): void {
    this.#state = stateBefore;
    this.#highestRank = highestRankBefore;
    if (move instanceof PendingOperation) this.#pending.unlift(move);
    else move.isUsed = false;
  }

  /** The latest start time of any linearized operation. Operations that ended earlier can no longer be linearized. */
  #frontierNs(): number {
    return this.#pending.startNsOf(this.#highestRank);
  }

  /**
   * Returns the candidates to linearize next: operations that started before any remaining operation ended. Those with
   * an unknown outcome come last. If one of those was just linearized, `stateWithoutLast` is the key's state before it.
   * A candidate that has the same effect on that state is skipped, because another branch of the search covers it.
   */
  #moves(stateWithoutLast: KeyState | undefined): readonly Move[] {
    const moves: Move[] = [];
    let endNsMin = Number.POSITIVE_INFINITY;
    let pending = this.#pending.first;
    for (; pending && pending.operation.startNs <= endNsMin; pending = pending.after) {
      const { operation } = pending;
      endNsMin = Math.min(endNsMin, operation.endNs);
      const effect = apply(this.#state, operation);
      if (effect.result !== operation.result) continue;
      if (hasSameEffectFrom(stateWithoutLast, operation, effect, true)) continue;
      if (this.#changesNothing(operation, effect) && !this.#excludesMaybeApplied(operation))
        return [pending];
      moves.push(pending);
    }
    const frontierNs = this.#frontierNs();
    for (const group of this.#groups) {
      const maybeApplied = group.find((each) => canComeNext(each, frontierNs, endNsMin));
      if (maybeApplied === undefined) continue;
      const effect = apply(this.#state, maybeApplied.operation);
      if (!hasSameEffectFrom(stateWithoutLast, maybeApplied.operation, effect, false))
        moves.push(maybeApplied);
    }
    return moves;
  }

  /**
   * True when the operation leaves the key unchanged, whether it is linearized now or later. An expiry that has no
   * effect now never will, because the write that set its TTL is already linearized and no value is written twice.
   */
  #changesNothing(operation: Operation, { state }: Effect): boolean {
    return isNoOp(operation) || (operation.op === 'expire' && state === this.#state);
  }

  /** True if linearizing this operation next would rule out an earlier write whose outcome is unknown. */
  #excludesMaybeApplied({ startNs }: Operation): boolean {
    const frontierNs = this.#frontierNs();
    return this.#maybeApplied.some(
      (each) => each.endNs < startNs && canComeNext(each, frontierNs, startNs),
    );
  }

  /**
   * Returns the memoization key for the key's value and the set of linearized operations. Operations are ranked by
   * start time. The set is encoded as its highest rank, plus the lower ranks that it lacks. Those are few, because they
   * all overlap the highest-ranked operation in time.
   */
  #configuration(): string {
    let text = `${this.#stateNumber()} ${this.#highestRank}`;
    let pending = this.#pending.first;
    for (; pending && pending.rank < this.#highestRank; pending = pending.after) {
      text += ` ${pending.rank}`;
    }
    return text;
  }

  #stateNumber(): number {
    const known = this.#stateNumbers.get(this.#state);
    if (known !== undefined) return known;
    this.#stateNumbers.set(this.#state, this.#stateNumbers.size);
    return this.#stateNumbers.size - 1;
  }

  #isOverBudget(): boolean {
    const { configurationsMax, isOverdue } = this.#bounds;
    if (this.#configurations >= configurationsMax) return true;
    return this.#configurations % configurationsPerClockCheck === 0 && isOverdue();
  }
}

function canComeNext(
  { isUsed, startNs, endNs }: MaybeApplied,
  frontierNs: number,
  endNsMin: number,
): boolean {
  return !isUsed && startNs <= endNsMin && endNs >= frontierNs;
}

/** True when applying the operation to `from` also gives `effect`. Replies are compared only if `resultCounts`. */
function hasSameEffectFrom(
  from: KeyState | undefined,
  operation: Operation,
  effect: Effect,
  resultCounts: boolean,
): boolean {
  if (from === undefined) return false;
  const { state, result } = apply(from, operation);
  return state === effect.state && (!resultCounts || result === effect.result);
}

/**
 * Remembers the search states ("configurations": the linearized operations and the key's value) already explored. It
 * extends Lowe's memoization to operations that need not happen: a state is skipped if an earlier visit had used up
 * only a subset of those used up now, because that visit had at least the same choices left.
 */
class Visited {
  /** Maps each search state to one list per visit: the operations of unknown outcome linearized on the way there. */
  readonly #used = new Map<string, (readonly MaybeApplied[])[]>();

  /**
   * Records a search state, and which operations of unknown outcome (`maybeApplied`) were linearized to reach it.
   * Returns false if it was already explored. Operations that ended before `frontierNs` are left out of the record,
   * because they can no longer be linearized anyway.
   */
  add(configuration: string, maybeApplied: readonly MaybeApplied[], frontierNs: number): boolean {
    const known = this.#used.get(configuration) ?? [];
    if (known.some((used) => used.every(({ isUsed }) => isUsed))) return false;
    const used = maybeApplied.filter(({ isUsed, endNs }) => isUsed && endNs >= frontierNs);
    this.#used.set(configuration, [...known, used]);
    return true;
  }
}
