/**
 * Looks ahead in a copy of a simulated world, so that its time can stop before each turning point. A real
 * cluster cannot do this: what its nodes will do is not decided.
 */

import { foretellEvent } from '../../../control/index.js';
import { forkInSteps, type World } from '../../../world/index.js';
import { SlicedReplay } from './sliced-replay.js';

/** What was told of a world, which is true until something is done to it or time goes on. */
interface Forecast {
  readonly world: World;
  /** How much had been done to the world. */
  readonly acts: number;
  readonly texts: readonly string[];
}

/** One object, since the page draws anew what has changed. */
const nothing: readonly string[] = [];

interface TurningPoint {
  /** The whole simulated millisecond in which it happens. */
  readonly atMs: number;
  readonly text: string;
}

export class Foresight {
  /** Runs in front of the world. Null before the first look, and while it is made. */
  #ahead: World | null = null;
  #copying: SlicedReplay | null = null;
  /** How much was done to the world when it was copied. */
  #deeds: number | null = null;
  /** What the copy has met, and the world has not. */
  #points: TurningPoint[] = [];
  #toldMs = 0;
  #forecast: Forecast | null = null;

  /** Returns what is about to happen in a world that was stopped before it. */
  forecastFor(world: World): readonly string[] {
    const { world: told, acts, texts } = this.#forecast ?? {};
    return world === told && world.recipe.acts.length === acts && texts ? texts : nothing;
  }

  /** Lets time pass in the world as `World.advance` does, but stops it before the next turning point. */
  advance(world: World, ms: number): void {
    const untilMs = world.nowMs + ms * world.view.speed;
    const ahead = this.#copyOf(world);
    // The world waits for its copy, or it could pass a turning point.
    if (!ahead) return;
    this.#look(world, ahead, untilMs);
    const next = this.#points.find(({ atMs }) => atMs > this.#toldMs);
    if (!next || next.atMs > untilMs) {
      world.advance(ms);
      return;
    }
    world.advance(Math.max(0, next.atMs - world.nowMs) / world.view.speed);
    world.act({ type: 'speed', factor: 0 });
    this.#toldMs = next.atMs;
    const texts = this.#points.filter(({ atMs }) => atMs === next.atMs).map(({ text }) => text);
    this.#forecast = { world, acts: world.recipe.acts.length, texts };
  }

  /** Returns null while the copy is not complete. */
  #copyOf(world: World): World | null {
    const deeds = deedsIn(world);
    if (deeds !== this.#deeds) {
      this.#deeds = deeds;
      this.#copying = new SlicedReplay(forkInSteps(world, world.nowMs), world.nowMs);
      this.#ahead = null;
      this.#points = [];
    }
    if (this.#ahead) return this.#ahead;
    this.#ahead = this.#copying?.proceed() ?? null;
    this.#ahead?.act({ type: 'speed', factor: 1 });
    this.#ahead?.takeChanges();
    return this.#ahead;
  }

  #look(world: World, ahead: World, untilMs: number): void {
    ahead.advance(Math.max(0, untilMs - ahead.nowMs));
    for (const change of ahead.takeChanges()) {
      const text = change.type === 'event' ? foretellEvent(change.event) : null;
      if (change.type === 'event' && text !== null) {
        this.#points.push({ atMs: Date.parse(change.event.at), text });
      }
    }
    this.#points = this.#points.filter(({ atMs }) => atMs >= Math.floor(world.nowMs));
  }
}

/** Changes of the speed do not count, since they change nothing of what happens. */
function deedsIn({ recipe }: World): number {
  return recipe.acts.filter((act) => !('intent' in act && act.intent.type === 'speed')).length;
}
