/** Shrinks a failing run by trying edits, and keeping each edit after which the run still fails. */

import type { LabTask } from '../cluster/protocol.js';
import type { LabTrace } from '../cluster/steps.js';
import type { JudgedRun } from '../judge/judged-run.js';
import { type Draft, draftOfRun, draftOfTrace, runDraft } from './draft.js';
import {
  type Edit,
  tidied,
  withCalmsSpelledOut,
  withFewerNodes,
  withNodesInOrder,
  withOtherVoter,
  withoutEffects,
  withoutPair,
  withoutSteps,
  withPlainerStep,
  withPlainRequests,
  withReplyMerged,
} from './edits.js';
import type { HarmTest } from './explorer.js';
import { InputBudget } from './input-budget.js';

const shrinkInputsMax = 30_000;
const roundsMax = 10;
/** Only traces longer than this are shrunk by removing large blocks of steps, which rarely works on short ones. */
const unchunkedStepsMax = 25;
/** How often the shrinker passes over a trace to drop step options such as `withReply`, one per step and pass. */
const optionsMax = 2;
/** A fault-free period stays one step if listing its messages would grow the minimized trace beyond this length. */
const spelledOutStepsMax = 30;

const cheapEdits = [withoutEffects, withReplyMerged, withoutSteps(1)];
const quickLastResorts = [withOtherVoter];
const allLastResorts = [withOtherVoter, ...[2, 3, 4, 5].map(withoutSteps), withoutPair];

class Shrinker {
  run: JudgedRun;
  #draft: Draft;
  readonly #isWanted: HarmTest;
  readonly #keptSteps: number;
  readonly #budget: InputBudget;
  readonly #failed = new Set<string>();

  constructor(run: JudgedRun, isWanted: HarmTest, keptSteps: number, budget: InputBudget) {
    this.run = run;
    this.#draft = draftOfRun(run, keptSteps);
    this.#isWanted = isWanted;
    this.#keptSteps = keptSteps;
    this.#budget = budget;
  }

  *shrink(lastResorts: readonly Edit[]): LabTask<void> {
    yield* this.#shorten(lastResorts);
    yield* this.#spellOutCalms(lastResorts);
  }

  /** Makes the minimized trace easier to read. An edit that needs only one replay is tried even when over budget. */
  *polish(): LabTask<void> {
    yield* this.#try(tidied(this.#draft, this.#keptSteps), true);
    for (let round = 0; round < optionsMax; round += 1) yield* this.#sweep(withPlainerStep);
    if (this.#keptSteps === 0) {
      yield* this.#try(withNodesInOrder(this.#draft), true);
      yield* this.#try(withPlainRequests(this.#draft), true);
    }
    if (this.run.records.some(({ isSkipped }) => isSkipped)) yield* this.#try(this.#draft, true);
  }

  *#shorten(lastResorts: readonly Edit[]): LabTask<void> {
    yield* this.#try(tidied(this.#draft, this.#keptSteps));
    for (let count = this.#draft.steps.length >> 1; count > 1; count >>= 1) {
      if (this.#draft.steps.length <= unchunkedStepsMax) break;
      yield* this.#sweep(withoutSteps(count), count);
    }
    for (let round = 0; round < roundsMax; round += 1) {
      if (!(yield* this.#shortenOnce(lastResorts))) return;
    }
  }

  /** Runs one round of edits. Returns whether any step or node was removed. */
  *#shortenOnce(lastResorts: readonly Edit[]): LabTask<boolean> {
    const { nodes, steps } = this.#draft;
    const hasGained = () => this.#draft.nodes < nodes || this.#draft.steps.length < steps.length;
    for (const edit of cheapEdits) yield* this.#sweep(edit);
    if (this.#keptSteps === 0) yield* this.#tryAny(withFewerNodes(this.#draft));
    for (const edit of lastResorts) if (!hasGained()) yield* this.#sweep(edit);
    return hasGained();
  }

  /** Splits fault-free periods into single steps and shrinks again, except in liveness failures, which need them. */
  *#spellOutCalms(lastResorts: readonly Edit[]): LabTask<void> {
    const { run } = this;
    const draft = this.#draft;
    if (run.harms.find(this.#isWanted)?.guarantee === 'progress') return;
    if (!draft.steps.slice(this.#keptSteps).some(({ step }) => step.type === 'calm')) return;
    if (!(yield* this.#try(withCalmsSpelledOut(draft, this.#keptSteps, run.records)))) return;
    yield* this.#shorten(lastResorts);
    if (this.#draft.steps.length <= Math.max(spelledOutStepsMax, draft.steps.length)) return;
    this.run = run;
    this.#draft = draft;
  }

  /** Tries `edit` on each step from last to first, because only later steps can depend on a step. */
  *#sweep(edit: Edit, stride = 1): LabTask<void> {
    for (let at = this.#draft.steps.length - 1; at >= this.#keptSteps; at -= stride) {
      if (this.#budget.isSpent) return;
      if (at < this.#draft.steps.length) yield* this.#tryAny(edit(this.#draft, at));
    }
  }

  *#tryAny(drafts: readonly Draft[]): LabTask<void> {
    for (const draft of drafts) if (yield* this.#try(draft)) return;
  }

  *#try(draft: Draft, isFree = false): LabTask<boolean> {
    const kept = this.#draft.steps.slice(0, this.#keptSteps);
    if (kept.some(({ step }, at) => step !== draft.steps[at]?.step)) return false;
    const key = JSON.stringify(draft);
    if (this.#failed.has(key) || (this.#budget.isSpent && !isFree)) return false;
    const run = yield* this.#budget.spendOn(runDraft(draft, this.#isWanted));
    if (!run.harms.some(this.#isWanted)) {
      this.#failed.add(key);
      return false;
    }
    this.run = run;
    this.#draft = draftOfRun(run, this.#keptSteps);
    return true;
  }
}

/** Minimizes the steps of a failing run, while it still ends in a violation that matches `isWanted`. */
export function* shrinkRun(
  run: JudgedRun,
  isWanted: HarmTest,
  budget: InputBudget,
  keptSteps = 0,
): LabTask<JudgedRun> {
  const shrinker = new Shrinker(run, isWanted, keptSteps, budget);
  yield* shrinker.shrink(allLastResorts);
  yield* shrinker.polish();
  return shrinker.run;
}

/** Shrinks a run just enough to compare it with others, at about a third of the cost of `shrinkRun`. */
export function* shrinkRoughly(
  run: JudgedRun,
  isWanted: HarmTest,
  budget: InputBudget,
): LabTask<JudgedRun> {
  const shrinker = new Shrinker(run, isWanted, 0, budget);
  yield* shrinker.shrink(quickLastResorts);
  return shrinker.run;
}

/** Minimizes a trace after its first `keptSteps` steps. Returns it as is if no violation matches `isWanted`. */
export function* shrinkTrace(
  trace: LabTrace,
  isWanted: HarmTest,
  keptSteps = 0,
): LabTask<LabTrace> {
  const run = yield* runDraft(draftOfTrace(trace), isWanted);
  if (!run.harms.some(isWanted)) return trace;
  return (yield* shrinkRun(run, isWanted, new InputBudget(shrinkInputsMax), keptSteps)).trace;
}
