/** Keeps the URL and the state of its history entry in sync with the simulation, so that a reload restores it. */

import { thrownMessage } from '../../../../core/base/index.ts';
import { toHistoryState } from './kept-branches.ts';
import { toLessonState } from './kept-lesson.ts';
import { toLessonLink } from './lesson-link.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import { linkToShare } from './world-link.ts';

/**
 * The delay between URL updates. Safari refuses more than three per second. A long URL is slow to build and takes space
 * in the browser's history, so routine changes update it less often.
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
  let written: { readonly news: string; readonly deeds: string } | null = null;
  let { hash } = location;
  /** What has to wait: all changes for `pauseMs.min`, and after that only those that are no deeds. */
  let waiting: 'all' | 'routine' | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isBehind = false;
  let isStopped = false;
  const write = async () => {
    const isLesson = cluster.bookmark !== null;
    const state = isLesson ? toLessonState(cluster.lessonProgress) : toHistoryState(cluster);
    const fragment = await fragmentOf(cluster);
    // Do not overwrite a URL that the user has entered in the meantime.
    if (isStopped || location.hash !== hash) return;
    // A lesson starts on a new cluster, so it gets an entry of its own, and Back returns to the user's world.
    if (isLesson && hash.startsWith('#world=')) history.pushState(state, '', fragment);
    else history.replaceState(state, '', fragment);
    hash = location.hash;
    isBehind = false;
  };
  const complain = (error: unknown) => {
    if (!isBehind)
      onProblem(`A reload will lose what you do from now on: ${thrownMessage(error)}.`);
    isBehind = true;
  };
  const look = () => {
    if (waiting === 'all' || isStopped) return;
    const deeds = deedsKeyOf(cluster);
    if (waiting === 'routine' && deeds === written?.deeds) return;
    const actionsKey = actionsKeyOf(cluster);
    // Update the URL after a user action and, outside lessons, after events such as an election, but not heartbeats.
    const news = `${actionsKey} ${cluster.bookmark ? cluster.lessonProgress?.chosen : lastEventOf(cluster)}`;
    if (written === null ? actionsKey === untouched : news === written.news) return;
    written = { news, deeds };
    waiting = 'all';
    clearTimeout(timer);
    void write().catch(complain).then(pause);
  };
  const pause = () => {
    const { min, perCharacter, max } = pauseMs;
    const length = hash.length * cluster.branches.length;
    const routineMs = isBehind ? max : Math.min(max, length * perCharacter);
    const resume = (next: typeof waiting) => {
      waiting = next;
      if (next) timer = setTimeout(() => resume(null), routineMs);
      look();
    };
    timer = setTimeout(() => resume('routine'), min);
  };
  const unsubscribe = cluster.subscribe(look);
  return () => {
    isStopped = true;
    clearTimeout(timer);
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

/** Like `actionsKeyOf`, but leaves out what comes in floods: background writes, and dragging along the timeline. */
function deedsKeyOf({ bookmark, branch, branches }: SimulatedCluster): string {
  if (bookmark) return toLessonLink(bookmark);
  return `${branches.indexOf(branch)} ${JSON.stringify(branch.world.view.lastAct)}`;
}

function shownMsOf(cluster: SimulatedCluster): number {
  return cluster.sought?.untilMs ?? cluster.nowMs();
}

function lastEventOf({ branch }: SimulatedCluster): number {
  return branch.world.view.events.at(-1)?.order ?? 0;
}
