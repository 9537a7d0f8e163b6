/** Shrinks a failing run by trying edits, and keeping each edit after which the run still fails. */

import type { LabTask } from '../cluster/protocol.ts';
import type { LabTrace } from '../cluster/steps.ts';
import type { JudgedRun } from '../judge/judged-run.ts';
import { cutIn } from '../report/cut-messages.ts';
import { type Draft, draftOfRun, draftOfTrace, runDraft } from './draft.ts';
import {
  type Edit,
  tidied,
  withCalmsSpelledOut,
  withDistinctValues,
  withFewerNodes,
  withFewerWrites,
  withNodesInOrder,
  withOtherVoter,
  withoutEffects,
  withoutPair,
  withoutSteps,
  withPlainerStep,
  withPlainRequests,
  withReplyMerged,
  withWholeMessages,
} from './edits.ts';
import type { HarmTest } from './explorer.ts';
import { InputBudget } from './input-budget.ts';

const shrinkInputsMax = 30_000;
const roundsMax = 10;
/** Only traces longer than this are shrunk by removing large blocks of steps, which rarely works on short ones. */
const unchunkedStepsMax = 25;
/** How many optional fields, such as `withReply`, the shrinker tries to remove from each step of a failing run. */
const optionsMax = 2;
/**
 * The shrinker tries to replace a step that lets the cluster run without faults by the individual deliveries and
 * timeouts within it. It reverts that if the minimized run grows, and ends up with more than this many steps.
 */
const spelledOutStepsMax = 30;

const cheapEdits = [withoutEffects, withReplyMerged, withoutSteps(1), withFewerWrites];
const quickLastResorts = [withOtherVoter];
const allLastResorts = [withOtherVoter, ...[2, 3, 4, 5].map(withoutSteps), withoutPair];

function sizeOf({ nodes, steps }: Draft): number {
  return steps.reduce((sum, { step }) => sum + ((step.type === 'set' && step.count) || 1), nodes);
}

/** Minimizes a run that ends in a violation matching `isWanted`. The first `keptSteps` steps are left unchanged. */
export class Shrinker {
  #run: JudgedRun;
  #draft: Draft;
  readonly #isWanted: HarmTest;
  readonly #keptSteps: number;
  readonly #budget: InputBudget;
  readonly #failed = new Set<string>();

  constructor(run: JudgedRun, isWanted: HarmTest, budget: InputBudget, keptSteps = 0) {
    this.#run = run;
    this.#draft = draftOfRun(run, keptSteps);
    this.#isWanted = isWanted;
    this.#keptSteps = keptSteps;
    this.#budget = budget;
  }

  *fully(): LabTask<JudgedRun> {
    yield* this.#shorten(allLastResorts);
    yield* this.#spellOutCalms(allLastResorts);
    yield* this.#polish();
    return this.#run;
  }

  /** Shortens the run just enough to compare it with other failing runs. About 3x faster than `fully`. */
  *roughly(): LabTask<JudgedRun> {
    yield* this.#shorten(quickLastResorts);
    yield* this.#spellOutCalms(quickLastResorts);
    return this.#run;
  }

  /** Makes a minimized failing run easier to read. Cheap edits are tried even if the shrinking budget is spent. */
  *#polish(): LabTask<void> {
    yield* this.#try(tidied(this.#draft, this.#keptSteps), true);
    for (let round = 0; round < optionsMax; round += 1) yield* this.#sweep(withPlainerStep);
    if (this.#keptSteps === 0) {
      yield* this.#try(withNodesInOrder(this.#draft), true);
      yield* this.#try(withDistinctValues(this.#draft), true);
      yield* this.#try(withPlainRequests(this.#draft), true);
    }
    if (this.#run.records.some(({ isSkipped }) => isSkipped)) yield* this.#try(this.#draft, true);
    const { records } = this.#run;
    if (this.#keptSteps === 0 && records.some(cutIn))
      yield* this.#try({ ...this.#draft, steps: withWholeMessages(records) }, true);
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

  /** Tries each way of shortening the failing run once. Returns whether any step or node was removed. */
  *#shortenOnce(lastResorts: readonly Edit[]): LabTask<boolean> {
    const before = this.#draft;
    const hasGained = () => sizeOf(this.#draft) < sizeOf(before);
    for (const edit of cheapEdits) yield* this.#sweep(edit);
    if (this.#keptSteps === 0) yield* this.#tryAny(withFewerNodes(this.#draft));
    for (const edit of lastResorts) if (!hasGained()) yield* this.#sweep(edit);
    return hasGained();
  }

  /**
   * Replaces each `calm` step, in which the cluster runs without faults, by the individual steps within it, and shrinks
   * the run again. Skipped for liveness failures, which only a `calm` step can detect.
   */
  *#spellOutCalms(lastResorts: readonly Edit[]): LabTask<void> {
    const run = this.#run;
    const draft = this.#draft;
    if (run.harms.find(this.#isWanted)?.guarantee === 'progress') return;
    if (!draft.steps.slice(this.#keptSteps).some(({ step }) => step.type === 'calm')) return;
    if (!(yield* this.#try(withCalmsSpelledOut(draft, this.#keptSteps, run.records)))) return;
    yield* this.#shorten(lastResorts);
    if (this.#draft.steps.length <= Math.max(spelledOutStepsMax, draft.steps.length)) return;
    this.#run = run;
    this.#draft = draft;
  }

  /** Tries `edit` on each step of the failing run. Works backwards, because later steps depend on earlier ones. */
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
    this.#run = run;
    this.#draft = draftOfRun(run, this.#keptSteps);
    return true;
  }
}

/** Shortens a trace that causes a violation matching `isWanted`. The first `keptSteps` steps are left unchanged. */
export function* shrinkTrace(
  trace: LabTrace,
  isWanted: HarmTest,
  keptSteps = 0,
): LabTask<LabTrace> {
  const run = yield* runDraft(draftOfTrace(trace), isWanted);
  if (!run.harms.some(isWanted)) return trace;
  const shrinker = new Shrinker(run, isWanted, new InputBudget(shrinkInputsMax), keptSteps);
  return (yield* shrinker.fully()).trace;
}
