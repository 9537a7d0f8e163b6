/** Decides how long a liveness check waits for the cluster to recover. */

import { labHeartbeatMs } from '../cluster/node-state.ts';
import { labLatencyMs } from '../cluster/schedule.ts';
import type { LabMoment, LabTurn } from '../cluster/state.ts';
import type { CalmStep } from '../cluster/steps.ts';
import { longestTimeoutMs, readsKeys } from './calm-goal.ts';
import { mayVoteFor } from './entries.ts';

/** The cluster has `calmMs` to recover, or `calmTimeoutsMax` times the longest election timeout if that is more. */
const calmMs = 5000;
const calmTimeoutsMax = 16;
/** The step limit of a liveness check, so that it ends even if the nodes exchange messages forever. */
const calmStepsMax = 5000;
/** Both limits grow beyond this many entries or keys to read, because a node may handle only one per heartbeat. */
const calmEntries = 12;

/**
 * The most elections that may be lost by chance. With timeouts that span only 20 ms, the one node of four that can win
 * needs about 25 of them on average.
 */
export const unluckyElectionsMax = 500;
/** After this many elections that could have been won, chance no longer explains a cluster without a leader. */
const fairElectionsMax = 10;
/** Elections that begin this close together may spoil each other: two round trips with PreVote, and one heartbeat. */
const contestMs = 5 * labLatencyMs;
/** The steps that each unlucky election adds to the limit, for each node. A node may count timeouts as ticks. */
const stepsPerElection = 20;

/** Returns the limits of a liveness check in which no election is lost by chance. */
export function calmLimits(
  { goal, timeouts = 1 }: CalmStep,
  moment: LabMoment,
  timeoutMs = longestTimeoutMs(moment),
): { lengthMs: number; stepsMax: number } {
  const { nodes, calls } = moment;
  const keys = readsKeys(goal) ? new Set(calls.map(({ command }) => command.key)).size : 0;
  const work = Math.max(keys, ...nodes.map(({ log }) => log.length));
  const scale = Math.max(nodes.length > 5 ? 2 : 1, work / calmEntries);
  const lengthMs = scale * Math.max(calmMs, (calmTimeoutsMax + timeouts - 1) * timeoutMs);
  const heartbeatSteps = (2 * nodes.length * lengthMs) / labHeartbeatMs;
  return { lengthMs, stepsMax: Math.round(Math.max(scale * calmStepsMax, heartbeatSteps)) };
}

/**
 * The limits of a running liveness check. Raft elects a leader only with probability 1, so any fixed time would fail a
 * correct node now and then. The time therefore starts again after each election that is lost by chance: one that splits
 * the vote, or whose candidate has too old a log to win.
 */
export class CalmDeadline {
  readonly #step: CalmStep;
  readonly #start: LabMoment;
  #timeoutMs: number;
  #limits: ReturnType<typeof calmLimits>;
  /** The times at which each node began its last two elections, latest first. */
  readonly #campaigns = new Map<string, number[]>();
  #latest = { atMs: Number.NEGATIVE_INFINITY, isFair: false };
  #fair = 0;
  #unlucky = 0;
  #unluckyAtMs: number;

  constructor(step: CalmStep, start: LabMoment) {
    this.#step = step;
    this.#start = start;
    this.#timeoutMs = longestTimeoutMs(start);
    this.#limits = calmLimits(step, start);
    this.#unluckyAtMs = start.nowMs;
  }

  get endMs(): number {
    const fromMs = this.#fair < fairElectionsMax ? this.#unluckyAtMs : this.#start.nowMs;
    return fromMs + this.#limits.lengthMs;
  }

  get stepsMax(): number {
    return this.#limits.stepsMax + this.#unlucky * stepsPerElection * this.#start.nodes.length;
  }

  /** Call this after each step of the check, with its turns and the moment after them. */
  note(turns: readonly LabTurn[], moment: LabMoment): void {
    for (const turn of turns) this.#noteTurn(turn, moment);
  }

  #noteTurn({ input, sent, after, atMs }: LabTurn, { nodes }: LabMoment): void {
    if ((after.electionTimerMs ?? 0) > this.#timeoutMs) {
      this.#timeoutMs = after.electionTimerMs ?? 0;
      this.#limits = calmLimits(this.#step, this.#start, this.#timeoutMs);
    }
    if (input.body.type !== 'ElectionTimeout' || sent.length === 0) return;
    const running = nodes.filter(({ isRunning }) => isRunning);
    const isMajority = ({ length }: readonly unknown[]) => 2 * length > nodes.length;
    const isContested = atMs - this.#latest.atMs <= contestMs;
    const isFair = !isContested && isMajority(running.filter((voter) => mayVoteFor(voter, after)));
    if (isFair) this.#fair += 1;
    if (isContested && this.#latest.isFair) this.#fair -= 1;
    this.#latest = { atMs, isFair };
    const isByChance = this.#changesPace(after.id, atMs) && !isFair && isMajority(running);
    if (!isByChance || this.#unlucky === unluckyElectionsMax) return;
    this.#unlucky += 1;
    this.#unluckyAtMs = atMs;
  }

  /** A node that stands at regular intervals leaves nothing to chance, so waiting longer would not help it. */
  #changesPace(id: string, atMs: number): boolean {
    const [last, lastButOne] = this.#campaigns.get(id) ?? [];
    this.#campaigns.set(id, last === undefined ? [atMs] : [atMs, last]);
    if (last === undefined || lastButOne === undefined) return false;
    return Math.round(atMs - last) !== Math.round(last - lastButOne);
  }
}
