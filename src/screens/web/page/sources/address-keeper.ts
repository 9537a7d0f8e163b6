/** Keeps the address of the page in step with its simulated world, so that a reload comes back to the same place. */

import { thrownMessage } from '../../../../core/base/index.js';
import { toLessonLink } from './lesson-link.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import { linkToShare } from './world-link.js';

/**
 * The pause after a write. Safari refuses more than three a second. A long address costs time, and room in the
 * browser's history, so it is written less often.
 */
const pauseMs = { min: 400, perCharacter: 0.25, max: 10_000 };

/**
 * Returns the fragment that leads to what a world shows.
 * @throws {LetoError} as `linkToShare` does
 */
export async function fragmentOf(world: SimulatedCluster): Promise<string> {
  const { bookmark, branch } = world;
  return bookmark ? toLessonLink(bookmark) : linkToShare(branch.world.recipe, shownMsOf(world));
}

/**
 * Returns the way to stop. The address stays as it is until the visitor has done something, so a new world stays
 * new, and a damaged link can still be mended. `onProblem` is called once when the address falls behind.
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
    // An address that the visitor has entered meanwhile is being loaded.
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
    // Heartbeats are no events, so a quiet cluster leaves the address alone.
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

/** Returns a text that changes with whatever the visitor does. */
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
