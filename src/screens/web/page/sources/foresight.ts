/**
 * Looks ahead in a copy of a simulated world, and lets the world run until just before its next turning point. A real
 * cluster cannot do this: what its nodes will do is not decided.
 */

import { predictEvent } from '../../../../core/control/index.js';
import { actsMax, forkInSteps, type World } from '../../../../engines/world/index.js';
import { SlicedReplay } from './sliced-replay.js';

/** How far to look, in election timeouts and at least. A cluster that is calm for so long stays calm. */
const horizon = { timeouts: 4, msMin: 3000 };
/** How far the copy advances at a time. */
const lookStepMs = 50;
/** The longest time that a viewer waits for the turning point, however slowly time runs. */
const wayMsMax = 1200;
/** Events are dated in whole milliseconds, and a world stops this long before one begins. */
const marginMs = 0.001;

/** The events of one simulated millisecond. */
interface TurningPoint {
  readonly atMs: number;
  /** Empty when nothing is going to happen. */
  readonly texts: readonly string[];
}

/** A world in one state, which ends when something is done to it. */
interface Standpoint {
  readonly world: World;
  readonly acts: number;
}

interface Way extends Standpoint {
  /** The time before which all was foretold already. */
  readonly fromMs: number;
  readonly copying: SlicedReplay;
  /** Null while the copy is made. The world then advances by `msPerMs` for each millisecond of the viewer. */
  goal: (TurningPoint & { readonly msPerMs: number }) | null;
}

export class Foresight {
  #way: Way | null = null;
  #forecast: (Standpoint & TurningPoint) | null = null;

  /** Returns what is about to happen in a world that was stopped before it, and null for any other. */
  forecastFor(world: World): readonly string[] | null {
    return this.#forecastOf(world)?.texts ?? null;
  }

  /** Lets what was foretold happen, and sets out for the turning point after it. */
  setOut(world: World): void {
    // Time must be started and stopped again.
    if (this.isUnderWayIn(world) || world.recipe.acts.length + 2 > actsMax) return;
    const told = this.#forecastOf(world);
    if (world.view.speed === 0) world.act({ type: 'speed', factor: latestSpeed(world) });
    this.#way = wayFrom(world, told?.texts.length ? told.atMs + 1 : 0);
    this.#forecast = null;
  }

  /** Stopping time gives up the way. */
  isUnderWayIn(world: World): boolean {
    if (this.#way?.world === world && world.view.speed === 0) this.#way = null;
    return this.#way?.world === world;
  }

  /** Takes the place of `World.advance` while under way. */
  advance(ms: number): void {
    if (!this.#way) return;
    const { world, fromMs } = this.#way;
    // What was done meanwhile may have changed what comes next.
    if (!isCurrent(this.#way)) this.#way = wayFrom(world, fromMs);
    this.#way.goal ??= goalOf(this.#way);
    const { goal } = this.#way;
    // The world waits for its copy, or it could pass a turning point.
    if (!goal) return;
    const leftMs = Math.max(0, goal.atMs - marginMs - world.nowMs);
    const stepMs = Math.min(leftMs, ms * goal.msPerMs);
    world.advance(stepMs / world.view.speed);
    if (stepMs < leftMs) return;
    this.#way = null;
    if (world.recipe.acts.length < actsMax) world.act({ type: 'speed', factor: 0 });
    this.#forecast = { ...goal, world, acts: world.recipe.acts.length };
  }

  #forecastOf(world: World): TurningPoint | null {
    return this.#forecast?.world === world && isCurrent(this.#forecast) ? this.#forecast : null;
  }
}

function isCurrent({ world, acts }: Standpoint): boolean {
  return world.recipe.acts.length === acts;
}

function latestSpeed({ view }: World): number {
  return view.events.findLast(({ speed = 0 }) => speed > 0)?.speed ?? 1;
}

function wayFrom(world: World, fromMs: number): Way {
  const copying = new SlicedReplay(forkInSteps(world, world.nowMs), world.nowMs);
  return { world, acts: world.recipe.acts.length, fromMs, copying, goal: null };
}

/** Returns null while the copy is not complete. */
function goalOf({ world, fromMs, copying }: Way): Way['goal'] {
  const copy = copying.proceed();
  if (!copy) return null;
  const point = nextTurningPoint(copy, fromMs) ?? { atMs: fromMs, texts: [] };
  return { ...point, msPerMs: Math.max(world.view.speed, (point.atMs - world.nowMs) / wayMsMax) };
}

/** Advances the world until it has met one, or has reached the horizon. */
function nextTurningPoint(world: World, fromMs: number): TurningPoint | null {
  const timeouts = world.view.nodes.map(({ report }) => report?.electionTimer?.timeoutMs ?? 0);
  const endMs = world.nowMs + Math.max(horizon.msMin, horizon.timeouts * Math.max(0, ...timeouts));
  const met: { readonly atMs: number; readonly text: string }[] = [];
  // The millisecond of the first event must be over, since others may share it.
  while (world.nowMs < (met[0] ? met[0].atMs + 1 : endMs)) {
    world.advance(lookStepMs / world.view.speed);
    for (const change of world.takeChanges()) {
      if (change.type !== 'event') continue;
      const [atMs, text] = [Date.parse(change.event.at), predictEvent(change.event)];
      if (text !== null && atMs >= fromMs) met.push({ atMs, text });
    }
  }
  const atMs = met[0]?.atMs;
  if (atMs === undefined) return null;
  return { atMs, texts: met.filter((one) => one.atMs === atMs).map(({ text }) => text) };
}
