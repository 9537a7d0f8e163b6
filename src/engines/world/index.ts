/** The public interface of `World`, a cluster in simulated time (world.ts). */

export type { WorldOptions } from './options.ts';
export { actsMax, type WorldAct, type WorldRecipe } from './recipe.ts';
export {
  createWorld,
  followWorld,
  forkInSteps,
  type MessageInFlight,
  passStoppedTime,
  replayInSteps,
  replayWorld,
  showAsStopped,
  type World,
  type WorldReplay,
} from './world.ts';
export type { RequestOptions, WorldRequest } from './world-request.ts';
