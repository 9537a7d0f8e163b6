/**
 * A series of random runs that learn from each other. They prefer steps that earlier runs have not tried, and return to
 * the points at which a node departed from Figure 2, to find out whether that can do harm.
 */

import { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { LabTrace } from '../cluster/steps.ts';
import type { Harm, LikelyCause, StepRecord } from '../judge/harm.ts';
import type { JudgedRun } from '../judge/judged-run.ts';
import { departuresOf } from '../report/likely-cause.ts';
import { repeatOverwritten } from './clients.ts';
import { Coverage } from './coverage.ts';
import { usurp } from './election-moves.ts';
import { Explorer } from './explorer.ts';
import { interruptionOf } from './interruptions.ts';
import { commitWithout } from './moves.ts';
import { plainRuns } from './plain-runs.ts';
import { inspectStores, readAtEach } from './probes.ts';
import { endFaults, runAtRandom, wander } from './random-run.ts';
import { type LabStage, labStages, powersOfStage } from './stages.ts';
import { restartUnsaved } from './weak-spots.ts';

/** How many inputs a trial spends on new runs, and at most on following up departures from Figure 2. */
const inputsMax = { newRuns: 2500, followUps: 1000 };
const suspectsPerRunMax = 20;
/** About how many steps a request takes. */
const requestStepsMax = 6;
const livenessChance = 0.5;
/** The probability that a run ends with reads at several nodes, and the number of those nodes. */
const tour = { chance: 0.2, nodes: 3 };
/** The probability that a run begins with a scripted scenario, which needs three nodes. */
const scriptChance = { before: 0.2, fromRetries: 0.4 };
/** The probability that all writes of a run share two values. It is low, because an equal value can hide a stale read. */
const equalValuesChance = 0.1;
/** The lengths by which long logs grow at once: just beyond the usual limits of a batch. */
const burstLengths = [5, 9, 9, 11, 11, 12, 17, 21, 35, 35, 66];

/** Gets each run that did no harm, with its departures from Figure 2. */
export type RunListener = (run: JudgedRun, departures: readonly LikelyCause[]) => void;

interface TrialKind {
  readonly sizes: readonly number[];
  readonly hasLongLogs: boolean;
}

/** A run up to a step that is worth a closer look, and the nodes of that step. */
interface Suspect {
  readonly trace: LabTrace;
  readonly nodes: readonly string[];
}

/** Finds the requests that a node forwarded or served outside its log. Figure 2 has no rules to check those by. */
function requestsOutsideLog(records: readonly StepRecord[]): { rule: string; step: number }[] {
  return records.flatMap(({ step, turns: [turn] }, at) => {
    if (turn?.input.body.type !== 'ClientRequest' || turn.after.log !== turn.before.log) return [];
    const asksPeers = turn.sent.some(({ body }) => body.type !== 'ClientReply');
    return asksPeers
      ? {
          rule: `${step?.type} at a ${turn.after.role}`,
          step: Math.min(at + requestStepsMax, records.length - 1),
        }
      : [];
  });
}

/**
 * A leader's no-op lets a mistake in replication do harm before any client writes. If that failed the stage `election`,
 * the seed would decide which stage fails, so it is left to the stage `replication`.
 */
function isAboutElections({ guarantee }: Harm): boolean {
  return guarantee === 'election-safety' || guarantee === 'progress' || guarantee === 'program';
}

export class RandomTrial {
  readonly #stage: LabStage;
  readonly #kind: TrialKind;
  readonly #prng: Prng;
  readonly #coverage = new Coverage();
  /** By rule, so that a frequent and harmless departure does not crowd out a rare one. */
  readonly #suspects = new Map<string, Suspect[]>();

  constructor(stage: LabStage, kind: TrialKind, seed: number) {
    this.#stage = stage;
    this.#kind = kind;
    this.#prng = new Prng(seed);
  }

  *search(onRun?: RunListener): LabTask<LabTrace | null> {
    for (let inputs = 0; inputs < inputsMax.newRuns;) {
      const explorer = yield* this.#newRun();
      if (explorer.found) return explorer.found;
      const departures = departuresOf(explorer.run.records);
      onRun?.(explorer.run, departures);
      this.#noteSuspects(explorer.run, departures);
      inputs += explorer.inputs;
    }
    const suspects = [...this.#suspects.values()];
    for (let inputs = 0; inputs < inputsMax.followUps && suspects.length > 0;) {
      const explorer = yield* this.#followUp(this.#prng.pick(this.#prng.pick(suspects)));
      if (explorer.found) return explorer.found;
      inputs += explorer.inputs;
    }
    return null;
  }

  *#newRun(): LabTask<Explorer> {
    const prng = this.#prng;
    const nodes = prng.pick(this.#kind.sizes);
    const explorer = yield* this.#started({ nodes, seed: prng.below(2 ** 31), steps: [] });
    if (this.#kind.hasLongLogs) {
      const length = prng.pick(burstLengths);
      explorer.writeCounts = prng.shuffle([length, prng.pick([1, prng.between(1, length + 2)]), 1]);
      // Terms of two digits expose a node that compares numbers as text.
      for (let terms = prng.pick([0, 0, 0, 8]); terms > 0; terms -= 1)
        yield* explorer.campaign('n1');
      yield* explorer.canvass('n1', explorer.peersOf('n1'));
    }
    const { writes, retries } = explorer.powers;
    if (
      nodes > 2 &&
      writes &&
      prng.chance(retries ? scriptChance.fromRetries : scriptChance.before)
    ) {
      const stages = retries
        ? [this.#stage]
        : labStages.slice(1, labStages.indexOf(this.#stage) + 1);
      yield* prng.pick(plainRuns[prng.pick(stages)])(explorer);
      yield* wander(explorer, prng);
    } else yield* runAtRandom(explorer, prng);
    yield* this.#finish(explorer);
    return explorer;
  }

  /** Looks for damage that has not shown yet. */
  *#finish(explorer: Explorer): LabTask<void> {
    const prng = this.#prng;
    yield* usurp(explorer, prng);
    yield* repeatOverwritten(explorer, prng);
    yield* inspectStores(explorer);
    if (explorer.powers.reads && (this.#kind.hasLongLogs || prng.chance(tour.chance))) {
      const ids = prng.shuffle(explorer.running.map(({ id }) => id));
      yield* readAtEach(explorer, ids.slice(0, tour.nodes));
    }
    if (prng.chance(livenessChance)) yield* endFaults(explorer, prng);
  }

  *#followUp({ trace, nodes }: Suspect): LabTask<Explorer> {
    const prng = this.#prng;
    const explorer = yield* this.#started(trace);
    if (prng.chance(0.3)) yield* endFaults(explorer, prng, nodes);
    else if (explorer.powers.reads) {
      yield* runAtRandom(explorer, prng);
      yield* this.#finish(explorer);
    } else {
      yield* restartUnsaved(explorer);
      if (prng.chance(0.5)) yield* commitWithout(explorer, prng, nodes);
      yield* wander(explorer, prng);
    }
    return explorer;
  }

  *#started(trace: LabTrace): LabTask<Explorer> {
    const powers = powersOfStage(this.#stage);
    const explorer = new Explorer(trace, powers, powers.writes ? () => true : isAboutElections);
    yield* explorer.start();
    for (const step of trace.steps) yield* explorer.take(step);
    explorer.interruption = interruptionOf(explorer, this.#coverage, this.#prng);
    // The run's own seed decides, so that a follow-up has values like those of the run that it continues.
    const values = new Prng(trace.seed + 1);
    if (values.chance(equalValuesChance)) explorer.nextValue = () => values.pick(['1', '2']);
    return explorer;
  }

  #noteSuspects({ records, trace }: JudgedRun, departures: readonly LikelyCause[]): void {
    const shortcuts = powersOfStage(this.#stage).reads ? requestsOutsideLog(records) : [];
    const found = [...departures, ...shortcuts];
    for (const { rule, step } of found.slice(0, suspectsPerRunMax)) {
      const nodes = records[step]?.turns.flatMap(({ input }) => [input.src, input.dest]) ?? [];
      const suspect = { trace: { ...trace, steps: trace.steps.slice(0, step) }, nodes };
      this.#suspects.set(rule, [...(this.#suspects.get(rule) ?? []), suspect]);
    }
  }
}
