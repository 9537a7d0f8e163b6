/**
 * An earlier moment of a simulation, on a copy of its world. The controls of time move it along what has already
 * happened, so looking at the past never starts a branch.
 */

import type { ClusterView } from '../../../../core/control/index.ts';
import {
  followWorld,
  showAsStopped,
  type World,
  type WorldRecipe,
} from '../../../../engines/world/index.ts';
import { type Goal, goalAt, marginMs, type TurningPoint, turningPointIn } from './predictor.ts';
import { latestSpeed } from './world-speed.ts';

export class WorldPast {
  /** The copy. It has taken only the original's acts, and an act of the user makes it a branch. */
  readonly world: World;
  readonly #original: World;
  readonly #recipe: WorldRecipe;
  #isPlaying = false;
  /** The turning point that "What next?" is running to, or has stopped before. */
  #goal: Goal | null = null;
  #shown: { readonly source: ClusterView; readonly view: ClusterView } | null = null;

  constructor(copy: World, original: World) {
    this.world = copy;
    this.#original = original;
    this.#recipe = original.recipe;
    this.play(false);
  }

  /** The copy's view, with the speed at which the user watches it instead of the speed that it had then. */
  get view(): ClusterView {
    const source = this.world.view;
    const speed = this.#isPlaying ? latestSpeed(this.#original) : 0;
    if (this.#shown?.source !== source || this.#shown.view.speed !== speed)
      this.#shown = { source, view: { ...source, speed } };
    return this.#shown.view;
  }

  get isPlaying(): boolean {
    return this.#isPlaying;
  }

  /** True once it has caught up with the original. */
  get isOver(): boolean {
    return this.world.nowMs >= this.#recipe.nowMs;
  }

  get prediction(): readonly string[] | null {
    return this.#isPlaying ? null : (this.#goal?.texts ?? null);
  }

  play(isPlaying: boolean, goal: Goal | null = null): void {
    this.#isPlaying = isPlaying;
    this.#goal = goal;
    showAsStopped(this.world, !isPlaying);
  }

  /** Plays on for `ms` of real time. */
  advance(ms: number): void {
    if (!this.#isPlaying) return;
    const goal = this.#goal;
    const stopMs = goal ? this.#justBefore(goal.atMs) : Number.POSITIVE_INFINITY;
    const aheadMs = ms * (goal?.msPerMs ?? latestSpeed(this.#original));
    // Whole microseconds, as in `World.advance`, keep the link of a branch short.
    const untilMs = Number((this.world.nowMs + aheadMs).toFixed(3));
    this.#follow(Math.min(untilMs, stopMs), ms);
    if (untilMs >= stopMs) this.play(false, goal);
  }

  /** Goes to the next message, timer or act, `count` times. */
  step(count: number): void {
    this.play(false);
    for (let taken = 0; taken < count && !this.isOver; taken += 1) {
      const heldMs = Math.max(this.#nextHeldMs(), this.world.nowMs + marginMs);
      this.#follow(Math.min(heldMs, this.#nextActMs()), 0);
    }
  }

  /** Starts playing to just before the next notable event. Returns false if the original has had no further one. */
  predict(): boolean {
    if (this.#isPlaying && this.#goal) return true;
    const point = this.#nextTurningPoint();
    if (point) this.play(true, goalAt(point, this.world.nowMs, latestSpeed(this.#original)));
    return point !== null;
  }

  /** Hands the copy over, to be run like any other world. */
  release(): World {
    showAsStopped(this.world, false);
    return this.world;
  }

  #nextTurningPoint(): TurningPoint | null {
    const seen = this.world.view.events.at(-1)?.order ?? 0;
    const later = this.#original.view.events.filter(({ order }) => order > seen);
    return turningPointIn(later, this.#goal ? this.#goal.atMs + 1 : 0);
  }

  /** A step of the original moves the clock in one piece, so the copy has to stop before that step. */
  #justBefore(atMs: number): number {
    const last = this.#recipe.acts.findLast((act) => act.atMs < atMs);
    const isStep = last && 'intent' in last && ['step', 'run'].includes(last.intent.type);
    return (isStep ? last.atMs : atMs) - marginMs;
  }

  #nextHeldMs(): number {
    const { world } = this;
    const [next] = world.view.held;
    if (next?.type === 'timer') return world.nowMs + next.inMs;
    const message = world.messages().find(({ number }) => number === next?.number);
    return message?.dueAtMs ?? Number.POSITIVE_INFINITY;
  }

  #nextActMs(): number {
    const coming = this.#recipe.acts.slice(this.world.recipe.acts.length);
    const next = coming.find((act) => !('intent' in act && act.intent.type === 'speed'));
    return next?.atMs ?? Number.POSITIVE_INFINITY;
  }

  #follow(untilMs: number, watchedMs: number): void {
    followWorld(this.world, this.#recipe, Math.min(untilMs, this.#recipe.nowMs), watchedMs);
  }
}
