/** Opens the simulated world that an address asks for, and shows the progress while a link is replayed. */

import { type ReactNode, useEffect, useState } from 'react';
import { thrownMessage } from '../../base/index.js';
import type { Lesson } from '../../lesson/index.js';
import { lessonInLink } from './lesson/lesson-texts.js';
import { SimulatedPage } from './panels/simulation.js';
import { SimulatedWorld } from './sources/simulated-world.js';
import { SlicedReplay } from './sources/sliced-replay.js';
import { fromWorldLink, replayOfLink } from './sources/world-link.js';

interface LinkedPageProps {
  readonly fragment: string;
  readonly lessons: readonly Lesson[];
}

type Opening =
  | { readonly world: SimulatedWorld; readonly problem: string | null }
  | { readonly replay: SlicedReplay };

export function LinkedPage({ fragment, lessons }: LinkedPageProps): ReactNode {
  const [opening, setOpening] = useState(() => orNewWorld(lessons, () => open(fragment, lessons)));
  useEffect(() => {
    if (!('replay' in opening)) return undefined;
    const next = () => setOpening(orNewWorld(lessons, () => proceed(opening.replay, lessons)));
    const timer = setTimeout(next);
    return () => clearTimeout(timer);
  }, [opening, lessons]);
  if ('world' in opening) return <SimulatedPage {...opening} />;
  const { reachedMs, untilMs } = opening.replay;
  const cancel = () => setOpening({ world: new SimulatedWorld(null, lessons), problem: null });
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

function open(fragment: string, lessons: readonly Lesson[]): Opening {
  const recipe = fromWorldLink(fragment);
  if (recipe !== null) {
    return proceed(new SlicedReplay(replayOfLink(recipe), recipe.nowMs), lessons);
  }
  const world = new SimulatedWorld(null, lessons);
  const name = lessonInLink(fragment);
  if (name !== null) world.teach({ type: 'begin', name });
  return { world, problem: null };
}

function proceed(replay: SlicedReplay, lessons: readonly Lesson[]): Opening {
  const world = replay.proceed();
  return world ? { world: new SimulatedWorld(world, lessons), problem: null } : { replay };
}

function orNewWorld(lessons: readonly Lesson[], attempt: () => Opening): Opening {
  try {
    return attempt();
  } catch (error) {
    const problem = `This link does not work: ${thrownMessage(error)}. Here is a new world instead.`;
    return { world: new SimulatedWorld(null, lessons), problem };
  }
}
