/**
 * Validates the shape of a `WorldRecipe`, a saved simulation, before it is replayed; `World` validates each action.
 * This avoids valibot, because browsers load `leto-cluster/world` without any npm package.
 */

import {
  badOption,
  checkFormatVersion,
  excessIn,
  isWithin,
  type ShapeLimits,
} from '../../core/base/index.ts';
import { recipeVersion } from './behaviours.ts';
import { planWorld } from './options.ts';
import { actsMax, type WorldAct, type WorldRecipe } from './recipe.ts';

/** Size limits for a saved simulation's options and for each of its actions. A Redis command's text is exempt. */
export const recipeShape: ShapeLimits = { depthMax: 8, itemsMax: 100, textLengthMax: 4096 };

const hourMs = 3_600_000;

/**
 * Returns the most simulated time that a saved simulation may replay. Heartbeats dominate the cost of a replay, so the
 * limit is proportional to the heartbeat interval. `usualMsMax` is the limit at the default interval.
 */
export function replayMsMaxOf({ options }: WorldRecipe, usualMsMax: number): number {
  const share = planWorld(options).heartbeatIntervalMs / planWorld({}).heartbeatIntervalMs;
  return Math.round(usualMsMax * share);
}

/** @throws {LetoError} LETO_BAD_OPTION when a replay would go beyond `msMax` */
export function checkReplayTime(ms: number, msMax: number): void {
  if (ms <= msMax) return;
  const hours = Number((msMax / hourMs).toFixed(2));
  throw badOption(
    `the world has run for ${ms} ms; a replay covers at most ${msMax} ms (${hours} h)`,
  );
}

/** @throws {LetoError} LETO_BAD_OPTION for a malformed saved simulation, LETO_DATA_FOREIGN for a newer format */
export function checkRecipe(recipe: WorldRecipe): void {
  if (!isObject(recipe)) throw notARecipeError();
  const { version, options, acts, nowMs } = recipe;
  if (version !== undefined && typeof version !== 'number') throw notARecipeError();
  checkFormatVersion('this world', version, recipeVersion);
  if (!isObject(options) || !Array.isArray(acts) || !isTime(nowMs)) throw notARecipeError();
  const excess = excessIn(options, recipeShape);
  if (excess !== null) throw badOption(`the options of the world have ${excess}`);
  if (
    !Object.values(options)
      .flat()
      .every((value) => value === null || typeof value !== 'object')
  ) {
    throw badOption('an option of the world is a number, a word, true, false or a pair of numbers');
  }
  if (acts.length > actsMax) {
    throw badOption(`the world has ${acts.length} acts; it can have at most ${actsMax}`);
  }
  for (const [at, act] of acts.entries()) {
    const flaw = flawOf(act);
    if (flaw !== null) throw badOption(`act ${at + 1} of the world has ${flaw}`);
  }
}

function flawOf(act: WorldAct): string | null {
  if (!isObject(act) || !isTime(act.atMs)) return 'no valid time';
  if ('intent' in act) return isObject(act.intent) ? excessIn(act, recipeShape) : 'no valid intent';
  const { words, ...rest } = act;
  if (typeof rest.node !== 'string' || !Array.isArray(words) || !words.every(isBytes)) {
    return 'no valid command';
  }
  return excessIn(rest, recipeShape);
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isTime(value: unknown): boolean {
  return isWithin(value, 0, Number.POSITIVE_INFINITY);
}

function isBytes(word: unknown): boolean {
  return typeof word === 'string' && !/[\u0100-\uffff]/.test(word);
}

function notARecipeError() {
  return badOption('this is not the recipe of a world, which has options, acts and nowMs');
}
