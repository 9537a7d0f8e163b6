/**
 * Implements "What next?": runs a copy of the simulation ahead to find the next notable event (a turning point), then
 * advances the original to just before it. This needs determinism, so a real cluster cannot do it.
 */

import { type ClusterEvent, predictEvent, quietMsOf } from '../../../../core/control/index.ts';
import { actsMax, forkInSteps, type World } from '../../../../engines/world/index.ts';
import { SlicedReplay } from './sliced-replay.ts';
import { latestSpeed, setSpeed } from './world-speed.ts';

/** The step by which the look-ahead copy of the simulation advances. */
const lookStepMs = 50;
/** The simulation speeds up if necessary, to reach the predicted event within this much real time. */
const approachMsMax = 1200;
/** The simulation stops this long before a predicted event, so that the event is the next thing to happen. */
export const marginMs = 0.001;

/** A prediction: the next notable events, which all happen in the simulated millisecond `atMs`. */
export interface TurningPoint {
  readonly atMs: number;
  /** A description of each predicted event. Empty if the cluster is going to stay idle. */
  readonly texts: readonly string[];
}

/** A turning point, and the speed at which to run to it, in simulated ms per real ms. */
export interface Goal extends TurningPoint {
  readonly msPerMs: number;
}

/** Identifies what a prediction was based on. It is stale once the simulation has more than `acts` user actions. */
interface WorldVersion {
  readonly world: World;
  readonly acts: number;
}

interface Approach extends WorldVersion {
  /** The simulated time from which to search for the next event, so that no event is predicted twice. */
  readonly fromMs: number;
  readonly copying: SlicedReplay;
  /** Null until the look-ahead is done. */
  goal: Goal | null;
}

export class Predictor {
  #approach: Approach | null = null;
  #forecast: (WorldVersion & TurningPoint) | null = null;

  /** Returns the predicted events if `world` is stopped just before them, and otherwise null. */
  forecastFor(world: World): readonly string[] | null {
    return this.#forecastOf(world)?.texts ?? null;
  }

  /** Starts running towards the next notable event, past any that was already predicted. */
  start(world: World): void {
    // Starting and stopping the clock count as two user actions, and a simulation allows at most `actsMax`.
    if (this.isRunningIn(world) || world.recipe.acts.length + 2 > actsMax) return;
    const predicted = this.#forecastOf(world);
    setSpeed(world, latestSpeed(world));
    this.#approach = approachFrom(world, predicted?.texts.length ? predicted.atMs + 1 : 0);
    this.#forecast = null;
  }

  /** True while the simulation is advancing to a predicted event. Cancels the advance if the user stopped time. */
  isRunningIn(world: World): boolean {
    if (this.#approach?.world === world && world.view.speed === 0) this.#approach = null;
    return this.#approach?.world === world;
  }

  /** Advances toward the predicted event. Call this instead of `World.advance` while `isRunningIn` is true. */
  advance(ms: number): void {
    if (!this.#approach) return;
    const { world, fromMs } = this.#approach;
    // Predict again if the user has acted in the meantime.
    if (!isCurrent(this.#approach)) this.#approach = approachFrom(world, fromMs);
    this.#approach.goal ??= goalOf(this.#approach);
    const { goal } = this.#approach;
    // Do not advance until the prediction is ready, or the event could be missed.
    if (!goal) return;
    const leftMs = Math.max(0, goal.atMs - marginMs - world.nowMs);
    const stepMs = Math.min(leftMs, ms * goal.msPerMs);
    world.advance(stepMs / world.view.speed);
    if (stepMs < leftMs) return;
    this.#approach = null;
    setSpeed(world, 0);
    this.#forecast = { ...goal, world, acts: world.recipe.acts.length };
  }

  #forecastOf(world: World): TurningPoint | null {
    return this.#forecast?.world === world && isCurrent(this.#forecast) ? this.#forecast : null;
  }
}

function isCurrent({ world, acts }: WorldVersion): boolean {
  return world.recipe.acts.length === acts;
}

function approachFrom(world: World, fromMs: number): Approach {
  const copying = new SlicedReplay(forkInSteps(world, world.nowMs), world.nowMs);
  return { world, acts: world.recipe.acts.length, fromMs, copying, goal: null };
}

/** Predicts the next event on a copy of the simulation. Returns null if more calls are needed to finish copying. */
function goalOf({ world, fromMs, copying }: Approach): Goal | null {
  const copy = copying.proceed();
  if (!copy) return null;
  const point = nextTurningPoint(copy, fromMs) ?? { atMs: fromMs, texts: [] };
  return goalAt(point, world.nowMs, world.view.speed);
}

export function goalAt(point: TurningPoint, nowMs: number, speed: number): Goal {
  return { ...point, msPerMs: Math.max(speed, (point.atMs - nowMs) / approachMsMax) };
}

/** Runs the simulation to its next notable event. Returns null if none occurs within a few election timeouts. */
function nextTurningPoint(world: World, fromMs: number): TurningPoint | null {
  const endMs = world.nowMs + quietMsOf(world.view);
  const events: ClusterEvent[] = [];
  let point: TurningPoint | null = null;
  // Run past the first event's millisecond, because other events may have the same timestamp.
  while (world.nowMs < (point ? point.atMs + 1 : endMs)) {
    world.advance(lookStepMs / world.view.speed);
    events.push(...world.takeChanges().flatMap((one) => (one.type === 'event' ? [one.event] : [])));
    point = turningPointIn(events, fromMs);
  }
  return point;
}

/** Returns the first notable events at or after `fromMs`, or null if there is none. */
export function turningPointIn(
  events: readonly ClusterEvent[],
  fromMs: number,
): TurningPoint | null {
  const found = events.flatMap((event) => {
    const [atMs, text] = [Date.parse(event.at), predictEvent(event)];
    return text !== null && atMs >= fromMs ? [{ atMs, text }] : [];
  });
  const atMs = found[0]?.atMs;
  if (atMs === undefined) return null;
  return { atMs, texts: found.filter((one) => one.atMs === atMs).map(({ text }) => text) };
}
