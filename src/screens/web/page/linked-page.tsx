/** Opens the simulation that the URL describes, and shows a progress bar while a shared run is replayed. */

import { type ReactNode, useEffect, useState } from 'react';
import { thrownMessage } from '../../../core/base/index.ts';
import type { WorldRecipe } from '../../../engines/world/index.ts';
import type { Lesson } from '../../lesson/index.ts';
import { damagedLinkError, fieldsOfLink } from '../../picture/index.ts';
import { SimulatedPage } from './panels/simulation.tsx';
import { fromHistoryState } from './sources/kept-branches.ts';
import { keptProgress } from './sources/kept-lesson.ts';
import { fromLessonLink } from './sources/lesson-link.ts';
import { type Branch, SimulatedCluster } from './sources/simulated-cluster.ts';
import { SlicedReplay } from './sources/sliced-replay.ts';
import { fromWorldLink, type LinkedWorld, replayOfLink } from './sources/world-link.ts';

interface LinkedPageProps {
  readonly fragment: string;
  readonly lessons: readonly Lesson[];
}

interface Replaying {
  /** The replay of the branch that the link describes. */
  readonly linked: SlicedReplay;
  /** All branches, among them the linked one. There are others only if the tab has shown this simulation before. */
  readonly branches: readonly { readonly replay: SlicedReplay; readonly fromMs: number }[];
  readonly problem: string | null;
  /** The simulated time to seek to once the replay is complete. */
  readonly atMs: number | null;
}

type Opening = { readonly cluster: SimulatedCluster; readonly problem: string | null } | Replaying;

export function LinkedPage({ fragment, lessons }: LinkedPageProps): ReactNode {
  const [opening, setOpening] = useState<Opening | null>(null);
  useEffect(() => {
    if (opening && 'cluster' in opening) return undefined;
    let isWanted = true;
    const next = async () => (opening ? proceed(opening, lessons) : open(fragment, lessons));
    const timer = setTimeout(async () => {
      const reached = await next().catch((error) => newClusterAfter(error, lessons));
      if (isWanted) setOpening(reached);
    });
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [opening, fragment, lessons]);
  if (!opening) return null;
  if ('cluster' in opening) return <SimulatedPage {...opening} />;
  const total = (field: 'reachedMs' | 'untilMs') =>
    opening.branches.reduce((sum, { replay }) => sum + replay[field], 0);
  const cancel = () => setOpening({ cluster: new SimulatedCluster(null, lessons), problem: null });
  return (
    <p className="waiting replaying">
      Replaying this link …
      <progress aria-label="Replayed" value={total('reachedMs')} max={total('untilMs')} />
      <button type="button" onClick={cancel}>
        Start a new world instead
      </button>
    </p>
  );
}

async function open(fragment: string, lessons: readonly Lesson[]): Promise<Opening> {
  const linked = await fromWorldLink(fragment);
  if (linked) return proceed(replayingOf(linked), lessons);
  const lesson = fromLessonLink(fragment, lessons);
  const fields = fieldsOfLink(fragment);
  if (!lesson && fields.size > 0 && !fields.has('world')) throw damagedLinkError();
  const cluster = new SimulatedCluster(null, lessons);
  if (lesson) cluster.reopenLesson(lesson.bookmark, keptProgress(history.state));
  return { cluster, problem: lesson?.problem ?? null };
}

function replayingOf({ recipe, atMs }: LinkedWorld): Replaying {
  const replayOf = (one: WorldRecipe) => new SlicedReplay(replayOfLink(one), one.nowMs);
  const linked = replayOf(recipe);
  try {
    const branches = fromHistoryState(history.state).map((kept) => ({
      fromMs: kept.fromMs,
      replay: kept.recipe ? replayOf(kept.recipe) : linked,
    }));
    return { linked, branches, atMs, problem: null };
  } catch (error) {
    return withoutOtherBranches({ linked, atMs }, error);
  }
}

function proceed(replaying: Replaying, lessons: readonly Lesson[]): Opening {
  const { linked, atMs, problem } = replaying;
  const shown = linked.proceed();
  if (!shown) return { ...replaying };
  const branches: Branch[] = [];
  try {
    for (const { replay, fromMs } of replaying.branches) {
      const world = replay.proceed();
      if (!world) return { ...replaying };
      branches.push({ world, fromMs });
    }
  } catch (error) {
    return withoutOtherBranches(replaying, error);
  }
  const cluster = new SimulatedCluster(shown, lessons, branches);
  if (atMs !== null) cluster.seek(atMs);
  return { cluster, problem };
}

function withoutOtherBranches(
  { linked, atMs }: Pick<Replaying, 'linked' | 'atMs'>,
  error: unknown,
): Replaying {
  const problem = `The other branches could not be restored: ${thrownMessage(error)}.`;
  return { linked, branches: [{ replay: linked, fromMs: 0 }], atMs, problem };
}

function newClusterAfter(error: unknown, lessons: readonly Lesson[]): Opening {
  const problem = `This link does not work: ${thrownMessage(error)}. Here is a new world instead.`;
  return { cluster: new SimulatedCluster(null, lessons), problem };
}
