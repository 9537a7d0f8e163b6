/** Runs a lab cluster and checks every step. The run continues after a violation, because a worse one may follow. */

import { LabCluster, type StartingNodes } from '../cluster/lab-cluster.ts';
import type { LabTask } from '../cluster/protocol.ts';
import { nextDueStep } from '../cluster/schedule.ts';
import type { LabMoment, LabTurn, StepEffect } from '../cluster/state.ts';
import type { CalmStep, LabStep, LabTrace, PlainStep } from '../cluster/steps.ts';
import { CalmGoal } from './calm-goal.ts';
import { CalmDeadline } from './calm-limits.ts';
import { judgeCalls } from './client-history.ts';
import type { Harm, HarmSeen, StepRecord } from './harm.ts';
import { SafetyJudge } from './safety-judge.ts';

export class JudgedRun {
  readonly #cluster: LabCluster;
  readonly #seed: number;
  readonly #safety = new SafetyJudge();
  readonly #records: StepRecord[] = [];
  readonly #harms: Harm[] = [];

  constructor(nodes: StartingNodes, seed: number) {
    this.#cluster = new LabCluster(nodes, seed);
    this.#seed = seed;
  }

  get moment(): LabMoment {
    return this.#cluster.moment;
  }

  get records(): readonly StepRecord[] {
    return this.#records;
  }

  /**
   * The violations of Raft's guarantees so far, in order. For each guarantee, only its first violation is kept, and the
   * first one that loses an acknowledged write.
   */
  get harms(): readonly Harm[] {
    return this.#harms;
  }

  get trace(): LabTrace {
    const steps = this.#records.flatMap(({ step }) => step ?? []);
    return { nodes: this.#cluster.ids.length, seed: this.#seed, steps };
  }

  /** True once a node's program has failed, such as by crashing or hanging. All later steps are skipped. */
  get isBroken(): boolean {
    return this.#harms.some(({ guarantee }) => guarantee === 'program');
  }

  *start(): LabTask<StepRecord> {
    const turns = yield* this.#cluster.start();
    this.#judge(turns);
    return this.#record(null, { turns, message: null });
  }

  *take(step: LabStep): LabTask<StepRecord> {
    if (this.isBroken) return this.#record(step, null);
    return this.#record(step, yield* step.type === 'calm' ? this.#calm(step) : this.#plain(step));
  }

  *#plain(step: PlainStep): LabTask<StepEffect | null> {
    const effect = yield* this.#cluster.take(step);
    if (effect) this.#judge(effect.turns);
    return effect;
  }

  *#calm(step: CalmStep): LabTask<StepEffect> {
    if (step.dropsMessages) this.#cluster.dropMessages();
    const goal = new CalmGoal(step, this.moment);
    const { nowMs: startMs } = this.moment;
    const deadline = new CalmDeadline(step, this.moment);
    const harmsBefore = this.#harms.length;
    const effect = { turns: [] as LabTurn[], message: null };
    for (let count = 0; count < deadline.stepsMax; count += 1) {
      const { moment } = this;
      if (goal.isReached(moment) || this.#harms.length > harmsBefore) return effect;
      const request = goal.request(moment);
      const due = request ? { atMs: moment.nowMs, step: request } : nextDueStep(moment);
      if (!due || due.atMs > deadline.endMs) {
        this.#cluster.passTimeTo(deadline.endMs);
        const absent = step.catchesUp ? 'faults or new requests' : 'faults';
        const seconds = Math.round((this.moment.nowMs - startMs) / 1000);
        this.#stalled(`In ${seconds} s without ${absent}, ${goal.missing(moment)}.`);
        return effect;
      }
      this.#cluster.passTimeTo(due.atMs);
      const turns = (yield* this.#plain(due.step))?.turns ?? [];
      effect.turns.push(...turns);
      deadline.note(turns, this.moment);
    }
    this.#stalled(
      `The nodes kept answering each other, and after ${deadline.stepsMax} messages ${goal.missing(this.moment)}.`,
    );
    return effect;
  }

  /** Records a liveness failure, but only if a majority is running: Raft promises no progress otherwise. */
  #stalled(text: string): void {
    const { nodes } = this.moment;
    if (2 * nodes.filter(({ isRunning }) => isRunning).length <= nodes.length) return;
    this.#note({ guarantee: 'progress', text, losesWrite: false });
  }

  #judge(turns: readonly LabTurn[]): void {
    const { moment } = this;
    const fault = turns.find((turn) => turn.fault)?.fault;
    if (fault) {
      this.#note({ guarantee: 'program', text: fault.text, losesWrite: false });
      return;
    }
    for (const finding of this.#safety.judge(turns, moment)) this.#note(finding);
    const first = turns[0]?.number ?? Number.POSITIVE_INFINITY;
    const reads = moment.calls.filter(
      ({ command, reply, answeredInTurn }) =>
        command.op === 'get' && reply?.ok && (answeredInTurn ?? 0) >= first,
    );
    for (const key of new Set(reads.map(({ command }) => command.key))) {
      for (const finding of judgeCalls(moment.calls, key)) this.#note(finding);
    }
  }

  #note(finding: HarmSeen): void {
    const isKnown = this.#harms.some(
      ({ guarantee, losesWrite }) =>
        guarantee === finding.guarantee && (losesWrite || !finding.losesWrite),
    );
    if (!isKnown) this.#harms.push({ ...finding, step: this.#records.length });
  }

  #record(step: LabStep | null, effect: StepEffect | null): StepRecord {
    const { turns, message } = effect ?? { turns: [], message: null };
    const record = { step, isSkipped: effect === null, turns, message, after: this.moment };
    this.#records.push(record);
    return record;
  }
}

/** Runs all steps of a trace on new nodes. */
export function* replayTrace({ nodes, seed, steps }: LabTrace): LabTask<JudgedRun> {
  const run = new JudgedRun(nodes, seed);
  yield* run.start();
  for (const step of steps) yield* run.take(step);
  return run;
}
