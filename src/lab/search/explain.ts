/** Turns a trace that does harm into the shortest and clearest failure that the budget allows. */

import { assertPresent, Prng } from '../../base/index.js';
import type { LabTask } from '../harness/protocol.js';
import type { LabTrace } from '../harness/steps.js';
import type { Harm, LabFailure } from '../judge/harm.js';
import type { JudgedRun } from '../judge/judged-run.js';
import { likelyCause } from '../tell/likely-cause.js';
import { draftOfTrace, runDraft } from './draft.js';
import type { HarmTest } from './explorer.js';
import { InputBudget } from './input-budget.js';
import { continueAtRandom } from './random-run.js';
import { shrinkRun } from './shrinker.js';
import type { SearchPowers } from './stages.js';

const explainInputsMax = 36_000;
/** A trace of more steps is hard to follow, so another is sought. */
const clearStepsMax = 20;
const retellingsMax = 200;
/** For a failure that could merely be clearer. */
const briefRetellingsMax = 30;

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

/** One try to reach a wanted harm from a part of the trace: every other time from its start. */
function* searchAgain(
  { nodes, seed, steps }: LabTrace,
  isWanted: HarmTest,
  attempt: number,
  powers: SearchPowers,
): LabTask<JudgedRun | null> {
  const kept = attempt % 2 === 0 ? steps.length - 1 - ((attempt / 2) % steps.length) : 0;
  const part = { nodes, seed, steps: steps.slice(0, kept) };
  const found = yield* continueAtRandom(part, isWanted, new Prng(attempt), {
    powers,
    calmChance: 0,
  });
  const run = found && (yield* runDraft(draftOfTrace(found), isWanted));
  return run?.harms.some(isWanted) ? run : null;
}

/** Looks for another run that is short enough and loses a write. */
function* retold(first: JudgedRun, powers: SearchPowers, budget: InputBudget): LabTask<JudgedRun> {
  let best = first;
  for (let attempt = 0; attempt < retellingsMax && !budget.isSpent; attempt += 1) {
    const isShort = stepsOf(best) <= clearStepsMax;
    if (isShort && (isVivid(best) || !powers.writes || attempt >= briefRetellingsMax)) break;
    const isWanted = isShort ? losesWrite : breaksSafety;
    const run = yield* budget.spendOn(searchAgain(best.trace, isWanted, attempt, powers));
    const other = run && (yield* shrinkRun(run, isWanted, budget));
    if (other && stepsOf(other) <= Math.max(clearStepsMax, stepsOf(best))) best = other;
  }
  return best;
}

function* shrunk(found: JudgedRun, harm: Harm, budget: InputBudget): LabTask<JudgedRun> {
  const fault = found.records[harm.step]?.turns.find((turn) => turn.fault)?.fault;
  if (budget.isSpent || fault?.fault === 'nondeterminism') return found;
  const run = yield* shrinkRun(found, harmsLike(harm), budget);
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
