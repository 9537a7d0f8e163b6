/** Opens the simulation that the URL describes, and shows a progress bar while a shared run is replayed. */

import { type ReactNode, useEffect, useState } from 'react';
import { thrownMessage } from '../../../core/base/index.ts';
import type { Lesson } from '../../lesson/index.ts';
import { damagedLinkError, fieldsOfLink } from '../../picture/index.ts';
import { SimulatedPage } from './panels/simulation.tsx';
import { fromLessonLink } from './sources/lesson-link.ts';
import { SimulatedCluster } from './sources/simulated-cluster.ts';
import { SlicedReplay } from './sources/sliced-replay.ts';
import { fromWorldLink, replayOfLink } from './sources/world-link.ts';

interface LinkedPageProps {
  readonly fragment: string;
  readonly lessons: readonly Lesson[];
}

interface Replaying {
  readonly replay: SlicedReplay;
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
  const { reachedMs, untilMs } = opening.replay;
  const cancel = () => setOpening({ cluster: new SimulatedCluster(null, lessons), problem: null });
  return (
    <p className="waiting replaying">
      Replaying this link …
      <progress aria-label="Replayed" value={reachedMs} max={untilMs} />
      <button type="button" onClick={cancel}>
        Start a new world instead
      </button>
    </p>
  );
}

async function open(fragment: string, lessons: readonly Lesson[]): Promise<Opening> {
  const linked = await fromWorldLink(fragment);
  if (linked) {
    const { recipe, atMs } = linked;
    return proceed({ replay: new SlicedReplay(replayOfLink(recipe), recipe.nowMs), atMs }, lessons);
  }
  const lesson = fromLessonLink(fragment, lessons);
  const fields = fieldsOfLink(fragment);
  if (!lesson && fields.size > 0 && !fields.has('world')) throw damagedLinkError();
  const cluster = new SimulatedCluster(null, lessons);
  if (lesson) cluster.teach({ type: 'begin', ...lesson.bookmark });
  return { cluster, problem: lesson?.problem ?? null };
}

function proceed({ replay, atMs }: Replaying, lessons: readonly Lesson[]): Opening {
  const replayed = replay.proceed();
  if (!replayed) return { replay, atMs };
  const cluster = new SimulatedCluster(replayed, lessons);
  if (atMs !== null) cluster.seek(atMs);
  return { cluster, problem: null };
}

function newClusterAfter(error: unknown, lessons: readonly Lesson[]): Opening {
  const problem = `This link does not work: ${thrownMessage(error)}. Here is a new world instead.`;
  return { cluster: new SimulatedCluster(null, lessons), problem };
}
