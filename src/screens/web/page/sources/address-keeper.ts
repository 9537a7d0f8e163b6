/** Keeps the URL in sync with the simulation, so that a reload restores the same state. */

import { thrownMessage } from '../../../../core/base/index.js';
import { toLessonLink } from './lesson-link.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import { linkToShare } from './world-link.js';

/**
 * The delay between URL updates. Safari refuses more than three per second. A long URL is slow to build and takes space
 * in the browser's history, so it is updated less often.
 */
const pauseMs = { min: 400, perCharacter: 0.25, max: 10_000 };

/** Returns the URL fragment for what the simulation currently shows. @throws {LetoError} as `linkToShare` does */
export async function fragmentOf(world: SimulatedCluster): Promise<string> {
  const { bookmark, branch } = world;
  return bookmark ? toLessonLink(bookmark) : linkToShare(branch.world.recipe, shownMsOf(world));
}

/**
 * Starts syncing the URL, and returns a function that stops. The URL is untouched until the user acts, so a reload
 * still starts a new simulation and a broken link can still be fixed. Calls `onProblem` once when updates start
 * failing.
 */
export function keepAddress(
  world: SimulatedCluster,
  onProblem: (text: string) => void,
): () => void {
  const untouched = deedsOf(world);
  let written: string | null = null;
  let { hash } = location;
  let isPausing = false;
  let isBehind = false;
  let isStopped = false;
  const write = async () => {
    const fragment = await fragmentOf(world);
    // Do not overwrite a URL that the user has entered in the meantime.
    if (isStopped || location.hash !== hash) return;
    history.replaceState(null, '', fragment);
    hash = location.hash;
    isBehind = false;
  };
  const complain = (error: unknown) => {
    if (!isBehind)
      onProblem(`A reload will lose what you do from now on: ${thrownMessage(error)}.`);
    isBehind = true;
  };
  const look = () => {
    if (isPausing || isStopped) return;
    const deeds = deedsOf(world);
    // Heartbeats do not count as events, so an idle cluster causes no URL updates.
    const news = world.bookmark ? deeds : `${deeds} ${lastEventOf(world)}`;
    if (written === null ? deeds === untouched : news === written) return;
    written = news;
    isPausing = true;
    void write().catch(complain).then(pause);
  };
  const pause = () => {
    const { min, perCharacter, max } = pauseMs;
    const resume = () => {
      isPausing = false;
    };
    setTimeout(resume, isBehind ? max : Math.min(max, min + hash.length * perCharacter));
  };
  const unsubscribe = world.subscribe(look);
  return () => {
    isStopped = true;
    unsubscribe();
  };
}

/** Returns a fingerprint that changes with every user action. */
function deedsOf(world: SimulatedCluster): string {
  const { bookmark, branch, branches, isPast, sought } = world;
  if (bookmark) return toLessonLink(bookmark);
  const moment = isPast || sought ? shownMsOf(world) : 'end';
  return `${branches.indexOf(branch)} ${branch.world.recipe.acts.length} ${moment}`;
}

function shownMsOf(world: SimulatedCluster): number {
  return world.sought?.untilMs ?? world.nowMs();
}

function lastEventOf({ branch }: SimulatedCluster): number {
  return branch.world.view.events.at(-1)?.order ?? 0;
}
