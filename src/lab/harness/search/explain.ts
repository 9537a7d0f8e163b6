/** Given the steps of a failing Raft test, searches within a fixed budget for a shorter and clearer way to fail. */

import { assertPresent, Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { LabTrace } from '../cluster/steps.ts';
import type { Harm, LabFailure } from '../judge/harm.ts';
import type { JudgedRun } from '../judge/judged-run.ts';
import { withNeedOfCut } from '../report/cut-messages.ts';
import { likelyCause } from '../report/likely-cause.ts';
import { comeback } from './comeback.ts';
import { draftOfRun, draftOfTrace, runDraft } from './draft.ts';
import { tidied } from './edits.ts';
import { Explorer, type HarmTest } from './explorer.ts';
import { InputBudget } from './input-budget.ts';
import { runAtRandom } from './random-run.ts';
import { Shrinker } from './shrinker.ts';
import type { SearchActions } from './stages.ts';

const explainInputsMax = 20_000;
const clearerInputsMax = 30_000;
/** How many more inputs (such as messages) may be fed to nodes to minimize the failing run that gets reported. */
const finishInputsMax = 6000;
/** A failure with more steps than this is hard to follow, so the search looks for a shorter one. */
const clearStepsMax = 20;
const longLogEntries = { min: 9, max: 150 };
const longLogAttemptsMax = 60;
const attemptsMax = 1000;
const continuationEvery = 8;
const needlessStepsMax = 3;
/** Once a short failing run is known, limits the attempts to find a more convincing one that loses a write. */
const briefAttemptsMax = 150;

const breaksSafety: HarmTest = ({ guarantee }) =>
  guarantee !== 'progress' && guarantee !== 'program';
const losesWrite: HarmTest = (harm) => harm.losesWrite;

/** Returns a test for violations of the same class as `found`: lost write, safety, liveness or program failure. */
function harmsLike(found: Harm): HarmTest {
  if (found.losesWrite) return losesWrite;
  return breaksSafety(found) ? breaksSafety : (harm) => harm.guarantee === found.guarantee;
}

/** Returns which features a test run used. Searches avoid other features, which the student's node may lack. */
function powersUsedIn({ steps }: LabTrace): SearchActions {
  const kinds = steps.map((step) => (step.type === 'calm' ? step.goal : step.type));
  const retries = kinds.includes('retry');
  const reads = retries || kinds.includes('get') || kinds.includes('read');
  const writes = reads || kinds.includes('set') || kinds.includes('write');
  return {
    writes,
    restarts: kinds.includes('restart'),
    reads,
    retries,
    snapshots: kinds.includes('snapshot'),
  };
}

function stepsOf(run: JudgedRun): number {
  return run.records.length - 1;
}

/** True for failures that are obvious without knowing Raft: a lost acknowledged write, or two leaders in a term. */
function isObvious({ harms }: JudgedRun): boolean {
  return harms.some((harm) => harm.losesWrite || harm.guarantee === 'election-safety');
}

/**
 * Makes one attempt to find another run in which the Raft code under test fails. Long failures usually need several
 * leaders, so most attempts play a cheap scenario that deposes and re-elects a leader (comeback.ts). The other attempts
 * replay the start of the known failure and continue at random.
 */
function* searchAgain(
  { trace: { nodes, seed, steps }, records }: JudgedRun,
  isWanted: HarmTest,
  attempt: number,
  powers: SearchActions,
): LabTask<JudgedRun | null> {
  const prng = new Prng(seed + attempt);
  const isComeback = powers.writes && attempt % continuationEvery !== 0;
  // Also try five nodes, where an entry on two nodes is still uncommitted, so a failure may need fewer elections.
  const isWider = isComeback && steps.length > clearStepsMax && attempt % 2 === 1;
  const entries = Math.max(0, ...(records.at(-2)?.after.nodes ?? []).map(({ log }) => log.length));
  // A failure that needs a long log is shorter if one step writes most of it. Try that first, because shrinking
  // another run like the known one can use up the budget.
  const isLong = entries >= longLogEntries.min && attempt < longLogAttemptsMax;
  const size = isLong ? 3 : nodes;
  const explorer = new Explorer({ nodes: isWider ? 5 : size, seed }, powers, isWanted);
  yield* explorer.start();
  if (isLong) explorer.writeCounts = [Math.min(entries, longLogEntries.max) - prng.below(3)];
  if (isLong || attempt % continuationEvery === 2) yield* runAtRandom(explorer, prng);
  else if (isComeback) yield* comeback(explorer, prng);
  else {
    const kept = steps.length - (Math.floor(attempt / continuationEvery) % steps.length);
    for (const step of steps.slice(0, kept).filter(({ type }) => type !== 'calm'))
      yield* explorer.take(step);
    yield* runAtRandom(explorer, prng);
  }
  return explorer.found && explorer.run;
}

/** Whether a failing run is short enough to be worth minimizing. Minimizing takes as long as about 100 runs. */
function isPromising(run: JudgedRun, best: JudgedRun): boolean {
  const { steps } = tidied(draftOfRun(run, 0), 0);
  return steps.length <= Math.max(clearStepsMax, stepsOf(best)) + needlessStepsMax;
}

/** Looks for a failing run that is clearer than `first`: short, and ideally losing a write. Falls back to `first`. */
function* findClearerRun(
  first: JudgedRun,
  powers: SearchActions,
  budget: InputBudget,
): LabTask<JudgedRun> {
  // The attempts have no retries or snapshots, and would not meet a mistake that needs them.
  if (first.trace.steps.some(({ type }) => type === 'retry' || type === 'snapshot')) return first;
  let best = first;
  for (let attempt = 0; attempt < attemptsMax && !budget.isSpent; attempt += 1) {
    const isShort = stepsOf(best) <= clearStepsMax;
    if (isShort && (isObvious(best) || !powers.writes || attempt >= briefAttemptsMax)) break;
    const isWanted = isShort ? losesWrite : breaksSafety;
    const run = yield* budget.spendOn(searchAgain(best, isWanted, attempt, powers));
    if (!run || !isPromising(run, best)) continue;
    const other = yield* new Shrinker(run, isWanted, budget).roughly();
    if (stepsOf(other) <= Math.max(clearStepsMax, stepsOf(best))) best = other;
  }
  return best;
}

function* shrunk(found: JudgedRun, harm: Harm, budget: InputBudget): LabTask<JudgedRun> {
  const fault = found.records[harm.step]?.turns.find((turn) => turn.fault)?.fault;
  if (budget.isSpent || fault?.fault === 'nondeterminism') return found;
  const shrinker = new Shrinker(found, harmsLike(harm), budget);
  const rough = yield* breaksSafety(harm) ? shrinker.roughly() : shrinker.fully();
  if (!breaksSafety(harm) && (fault || stepsOf(rough) <= clearStepsMax)) return rough;
  // A long stall often comes from damaged logs, which a loss of safety shows in fewer steps.
  const best = yield* findClearerRun(
    rough,
    powersUsedIn(found.trace),
    new InputBudget(clearerInputsMax),
  );
  const isWanted = harmsLike(finalHarm(best) ?? harm);
  return yield* new Shrinker(best, isWanted, new InputBudget(finishInputsMax)).fully();
}

/** Returns the violation in the run's last step, preferring one that loses a write. */
function finalHarm(run: JudgedRun): Harm | undefined {
  const harms = run.harms.filter(({ step }) => step === stepsOf(run));
  return harms.find(losesWrite) ?? harms[0];
}

/** Replays the trace, shrinks it and finds the likely cause. Returns null if the trace does not fail. */
export function* explainTrace(trace: LabTrace): LabTask<LabFailure | null> {
  const budget = new InputBudget(explainInputsMax);
  const found = yield* budget.spendOn(runDraft(draftOfTrace(trace), () => true));
  const firstHarm = finalHarm(found);
  if (!firstHarm) return null;
  const run = yield* shrunk(found, firstHarm, budget);
  const harm = assertPresent(finalHarm(run), 'a shrunk run ends at its harm');
  const { records } = run;
  const cause = likelyCause(records, harm);
  return yield* withNeedOfCut({ trace: run.trace, records, harm, cause });
}
