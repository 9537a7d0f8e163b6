/** A simulated world as the fragment of an address: all that is needed to make it again. */

import { badOption, toUtf8 } from '../../../base/index.js';
import { replayInSteps, type WorldRecipe, type WorldReplay } from '../../../world/index.js';

const prefix = '#world';

export const linkLimits = {
  /** More than `replayWorld` accepts: a tab can stay open for days, and its replay can be watched and abandoned. */
  replayMsMax: 7 * 24 * 3_600_000,
  /** Chromium opens no address of more than 2 MiB. */
  madeLengthMax: 2_000_000,
  /** Other browsers open the longer links that earlier releases made. */
  openedLengthMax: 32_000_000,
} as const;

/** True for the address of a simulated world, whether new or with a recipe. */
export function isWorldLink(fragment: string): boolean {
  return fragment.startsWith(prefix);
}

export function toWorldLink(recipe: WorldRecipe): string {
  return `${prefix}=${btoa(toUtf8(JSON.stringify(recipe)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')}`;
}

/** @throws {LetoError} LETO_BAD_OPTION when the link would not open */
export function linkToShare(recipe: WorldRecipe): string {
  // This checks the recipe, and replays nothing until it is iterated.
  replayOfLink(recipe);
  const link = toWorldLink(recipe);
  checkLength(link, linkLimits.madeLengthMax);
  return link;
}

/**
 * Returns null for a new world. `replayOfLink` checks the recipe.
 * @throws {LetoError} LETO_BAD_OPTION for a link that is too long, or was damaged on its way
 */
export function fromWorldLink(fragment: string): WorldRecipe | null {
  checkLength(fragment, linkLimits.openedLengthMax);
  const [start, code] = fragment.split('=', 2);
  if (start !== prefix || code === undefined) return null;
  try {
    const chars = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = new Uint8Array(chars.length).map((_, at) => chars.charCodeAt(at));
    return JSON.parse(new TextDecoder().decode(bytes)) as WorldRecipe;
  } catch {
    throw badOption('a part of it is missing');
  }
}

/** @throws {LetoError} as `replayWorld` does */
export function replayOfLink(recipe: WorldRecipe): WorldReplay {
  return replayInSteps(recipe, { msMax: linkLimits.replayMsMax });
}

function checkLength({ length }: string, lengthMax: number): void {
  if (length <= lengthMax) return;
  throw badOption(`the link has ${length} characters, and the limit is ${lengthMax}`);
}
