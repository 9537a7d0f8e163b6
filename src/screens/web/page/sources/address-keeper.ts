/** Keeps the URL in sync with the simulation, so that a reload restores the same state. */

import { thrownMessage } from '../../../../core/base/index.ts';
import { toLessonLink } from './lesson-link.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import { linkToShare } from './world-link.ts';

/**
 * The delay between URL updates. Safari refuses more than three per second. A long URL is slow to build and takes space
 * in the browser's history, so it is updated less often.
 */
const pauseMs = { min: 400, perCharacter: 0.25, max: 10_000 };

/** Returns the URL fragment for what the simulation currently shows. @throws {LetoError} as `linkToShare` does */
export async function fragmentOf(cluster: SimulatedCluster): Promise<string> {
  const { bookmark, branch } = cluster;
  return bookmark ? toLessonLink(bookmark) : linkToShare(branch.world.recipe, shownMsOf(cluster));
}

/**
 * Starts syncing the URL, and returns a function that stops. The URL is untouched until the user acts, so a reload
 * still starts a new simulation and a broken link can still be fixed. Calls `onProblem` once when updates start
 * failing.
 */
export function keepAddress(
  cluster: SimulatedCluster,
  onProblem: (text: string) => void,
): () => void {
  const untouched = actionsKeyOf(cluster);
  let written: string | null = null;
  let { hash } = location;
  let isPausing = false;
  let isBehind = false;
  let isStopped = false;
  const write = async () => {
    const fragment = await fragmentOf(cluster);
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
    const actionsKey = actionsKeyOf(cluster);
    // Update the URL after a user action and, outside lessons, after events such as an election, but not heartbeats.
    const news = cluster.bookmark ? actionsKey : `${actionsKey} ${lastEventOf(cluster)}`;
    if (written === null ? actionsKey === untouched : news === written) return;
    written = news;
    isPausing = true;
    void write().catch(complain).then(pause);
  };
  const pause = () => {
    const { min, perCharacter, max } = pauseMs;
    const resume = () => {
      isPausing = false;
      look();
    };
    setTimeout(resume, isBehind ? max : Math.min(max, min + hash.length * perCharacter));
  };
  const unsubscribe = cluster.subscribe(look);
  return () => {
    isStopped = true;
    unsubscribe();
  };
}

/** Returns a fingerprint that changes with every user action. */
function actionsKeyOf(cluster: SimulatedCluster): string {
  const { bookmark, branch, branches, isPast, sought } = cluster;
  if (bookmark) return toLessonLink(bookmark);
  const moment = isPast || sought ? shownMsOf(cluster) : 'end';
  return `${branches.indexOf(branch)} ${branch.world.recipe.acts.length} ${moment}`;
}

function shownMsOf(cluster: SimulatedCluster): number {
  return cluster.sought?.untilMs ?? cluster.nowMs();
}

function lastEventOf({ branch }: SimulatedCluster): number {
  return branch.world.view.events.at(-1)?.order ?? 0;
}
