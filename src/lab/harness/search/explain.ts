/** Turns a trace that does harm into the shortest and clearest failure that the budget allows. */

import { assertPresent, Prng } from '../../../core/base/index.js';
import type { LabTask } from '../cluster/protocol.js';
import type { LabTrace } from '../cluster/steps.js';
import type { Harm, LabFailure } from '../judge/harm.js';
import type { JudgedRun } from '../judge/judged-run.js';
import { likelyCause } from '../report/likely-cause.js';
import { comeback } from './comeback.js';
import { draftOfRun, draftOfTrace, runDraft } from './draft.js';
import { tidied } from './edits.js';
import { Explorer, type HarmTest } from './explorer.js';
import { InputBudget } from './input-budget.js';
import { runAtRandom } from './random-run.js';
import { shrinkRoughly, shrinkRun } from './shrinker.js';
import type { SearchPowers } from './stages.js';

const explainInputsMax = 33_000;
/** Kept back for the run that is chosen in the end. */
const finishInputsMax = 6000;
/** A trace of more steps is hard to follow, so another is sought. */
const clearStepsMax = 20;
const retellingsMax = 1000;
const continuationEvery = 8;
const needlessStepsMax = 3;
/** For a failure that could merely be clearer. */
const briefRetellingsMax = 150;

const breaksSafety: HarmTest = ({ guarantee }) =>
  guarantee !== 'progress' && guarantee !== 'program';
const losesWrite: HarmTest = (harm) => harm.losesWrite;

/** One guarantee of safety may stand for another, but a stall or a crash is a different story. */
function harmsLike(found: Harm): HarmTest {
  const { guarantee } = found;
  if (found.losesWrite) return losesWrite;
  return guarantee === 'progress' || guarantee === 'program'
    ? (harm) => harm.guarantee === guarantee
    : breaksSafety;
}

/** A node of an early stage must not meet the steps of a later one. */
function powersUsedIn({ steps }: LabTrace): SearchPowers {
  const kinds = steps.map((step) => (step.type === 'calm' ? step.goal : step.type));
  const reads = kinds.includes('get') || kinds.includes('read');
  const writes = reads || kinds.includes('set') || kinds.includes('write');
  return { writes, restarts: kinds.includes('restart'), reads };
}

function stepsOf(run: JudgedRun): number {
  return run.records.length - 1;
}

/** A client's lost write, or two leaders, needs no knowledge of Raft to be seen as harm. */
function isVivid({ harms }: JudgedRun): boolean {
  return harms.some((harm) => harm.losesWrite || harm.guarantee === 'election-safety');
}

/**
 * One try to reach a wanted harm again. A long failure mostly needs several leaders, so most tries are a comeback
 * alone, which is cheap. The others continue a part of the trace.
 */
function* searchAgain(
  { nodes, seed, steps }: LabTrace,
  isWanted: HarmTest,
  attempt: number,
  powers: SearchPowers,
): LabTask<JudgedRun | null> {
  const prng = new Prng(seed + attempt);
  const isComeback = powers.writes && attempt % continuationEvery !== 0;
  // Of five nodes, a leader can reach one without committing, which may save whole elections.
  const isWider = isComeback && steps.length > clearStepsMax && attempt % 2 === 1;
  const explorer = new Explorer({ nodes: isWider ? 5 : nodes, seed }, powers, isWanted);
  yield* explorer.start();
  if (isComeback) yield* comeback(explorer, prng);
  else {
    const kept = steps.length - (Math.floor(attempt / continuationEvery) % steps.length);
    for (const step of steps.slice(0, kept)) yield* explorer.take(step);
    yield* runAtRandom(explorer, prng, 0);
  }
  return explorer.found && explorer.run;
}

/** To shrink a run costs as much as a hundred tries, so only one that is nearly short enough is worth it. */
function isPromising(run: JudgedRun, best: JudgedRun): boolean {
  const { steps } = tidied(draftOfRun(run, 0), 0);
  return steps.length <= Math.max(clearStepsMax, stepsOf(best)) + needlessStepsMax;
}

/** Looks for another run that is short enough and loses a write. */
function* retold(first: JudgedRun, powers: SearchPowers, budget: InputBudget): LabTask<JudgedRun> {
  let best = first;
  for (let attempt = 0; attempt < retellingsMax && !budget.isSpent; attempt += 1) {
    const isShort = stepsOf(best) <= clearStepsMax;
    if (isShort && (isVivid(best) || !powers.writes || attempt >= briefRetellingsMax)) break;
    const isWanted = isShort ? losesWrite : breaksSafety;
    const run = yield* budget.spendOn(searchAgain(best.trace, isWanted, attempt, powers));
    const other = run && isPromising(run, best) && (yield* shrinkRoughly(run, isWanted, budget));
    if (other && stepsOf(other) <= Math.max(clearStepsMax, stepsOf(best))) best = other;
  }
  return best;
}

function* shrunk(found: JudgedRun, harm: Harm, budget: InputBudget): LabTask<JudgedRun> {
  const fault = found.records[harm.step]?.turns.find((turn) => turn.fault)?.fault;
  if (budget.isSpent || fault?.fault === 'nondeterminism') return found;
  if (!breaksSafety(harm)) return yield* shrinkRun(found, harmsLike(harm), budget);
  const rough = yield* shrinkRoughly(found, harmsLike(harm), budget);
  const best = yield* retold(rough, powersUsedIn(found.trace), budget);
  const isWanted = harmsLike(finalHarm(best) ?? harm);
  return yield* shrinkRun(best, isWanted, new InputBudget(finishInputsMax));
}

/** The harm of the last step, and of several the one that loses a write. */
function finalHarm(run: JudgedRun): Harm | undefined {
  const harms = run.harms.filter(({ step }) => step === stepsOf(run));
  return harms.find(losesWrite) ?? harms[0];
}

/** Replays the trace, shrinks it and finds the likely cause. Returns null when it does no harm. */
export function* explainTrace(trace: LabTrace): LabTask<LabFailure | null> {
  const budget = new InputBudget(explainInputsMax);
  const found = yield* budget.spendOn(runDraft(draftOfTrace(trace), () => true));
  const firstHarm = finalHarm(found);
  if (!firstHarm) return null;
  const run = yield* shrunk(found, firstHarm, budget);
  const harm = assertPresent(finalHarm(run), 'a shrunk run ends at its harm');
  const { records } = run;
  const cause = likelyCause(records, harm);
  return { trace: run.trace, records, harm, cause, stepsFound: stepsOf(found) };
}
