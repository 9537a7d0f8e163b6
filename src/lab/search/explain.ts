/** Turns a trace that does harm into the shortest and clearest failure that the budget allows. */

import { assertPresent } from '../../base/index.js';
import type { LabTask } from '../harness/protocol.js';
import type { LabTrace } from '../harness/steps.js';
import type { Harm, LabFailure } from '../judge/harm.js';
import type { JudgedRun } from '../judge/judged-run.js';
import { likelyCause } from '../tell/likely-cause.js';
import { draftOfTrace, runDraft } from './draft.js';
import type { HarmTest } from './explorer.js';
import { InputBudget } from './input-budget.js';
import { searchOn } from './random-run.js';
import { shrinkRun } from './shrinker.js';
import type { SearchPowers } from './stages.js';

const explainInputsMax = 38_000;
/** A trace of more steps is hard to follow, so another is sought. */
const clearStepsMax = 20;
const retellingsMax = 100;

const breaksSafety: HarmTest = ({ guarantee }) =>
  guarantee !== 'progress' && guarantee !== 'program';
const losesWrite: HarmTest = (harm) => harm.losesWrite;

/** One guarantee of safety may stand for another, but a stall or a crash is a different story. */
function harmsLike({ guarantee }: Harm): HarmTest {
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

/** Searches on from parts of the run, for one that is short enough and loses a write. */
function* retold(first: JudgedRun, powers: SearchPowers, budget: InputBudget): LabTask<JudgedRun> {
  let best = first;
  for (let seed = 0; seed < retellingsMax && !budget.isSpent; seed += 1) {
    const isShort = stepsOf(best) <= clearStepsMax;
    if (isShort && (isVivid(best) || !powers.writes)) break;
    const isWanted = isShort ? losesWrite : breaksSafety;
    const { trace } = best;
    const steps = trace.steps.slice(0, trace.steps.length - (seed % trace.steps.length));
    const found = yield* budget.spendOn(searchOn({ ...trace, steps }, isWanted, seed, powers));
    if (!found) continue;
    const run = yield* budget.spendOn(runDraft(draftOfTrace(found), isWanted));
    if (!run.harms.some(isWanted)) continue;
    const other = yield* shrinkRun(run, isWanted, budget);
    if (stepsOf(other) <= Math.max(clearStepsMax, stepsOf(best))) best = other;
  }
  return best;
}

function* shrunk(found: JudgedRun, harm: Harm, budget: InputBudget): LabTask<JudgedRun> {
  const fault = found.records[harm.step]?.turns.find((turn) => turn.fault)?.fault;
  if (budget.isSpent || fault?.fault === 'nondeterminism') return found;
  const run = yield* shrinkRun(found, harm.losesWrite ? losesWrite : harmsLike(harm), budget);
  return breaksSafety(harm) ? yield* retold(run, powersUsedIn(found.trace), budget) : run;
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
