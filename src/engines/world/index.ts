/** The public interface of `World`, a cluster in simulated time (world.ts). */

export type { WorldOptions } from './options.js';
export { actsMax, type WorldAct, type WorldRecipe } from './recipe.js';
export {
  createWorld,
  forkInSteps,
  type MessageOnItsWay,
  passStoppedTime,
  replayInSteps,
  replayWorld,
  type World,
  type WorldReplay,
} from './world.js';
export type { RequestOptions, WorldRequest } from './world-request.js';
