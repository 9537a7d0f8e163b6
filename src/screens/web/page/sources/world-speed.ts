/** The speed of a simulation is the user's setting, which the page carries over to its past and to new branches. */

import type { ClusterView } from '../../../../core/control/index.ts';
import { actsMax, type World } from '../../../../engines/world/index.ts';

/** Returns the speed at which time runs, or ran before it was stopped. */
export function latestSpeed({ view }: World): number {
  return view.speed || (latestRunning(view)?.speed ?? 1);
}

/** Does nothing in a world that can take no more acts. */
export function setSpeed(world: World, factor: number): void {
  if (world.view.speed !== factor && world.recipe.acts.length < actsMax)
    world.act({ type: 'speed', factor });
}

/** Returns the view of the past for its controls, which resume time at the speed of the view's latest change. */
export function withSpeedOf(present: ClusterView, past: ClusterView): ClusterView {
  const latest = latestRunning(present);
  return latest ? { ...past, events: [...past.events, latest] } : past;
}

function latestRunning({ events }: ClusterView) {
  return events.findLast(({ speed = 0 }) => speed > 0);
}
