/**
 * Plays a lesson on a real and on a simulated cluster, and compares their pictures, as data, wherever the lesson waits
 * for the student.
 */

import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { toLessonCluster } from '../../../src/programs/cli/cluster/lesson/lesson-cluster.ts';
import { LessonHost } from '../../../src/programs/cli/cluster/lesson/lesson-host.ts';
import { ProcessShutdown } from '../../../src/programs/cli/shell/process-shutdown.ts';
import {
  type Lesson,
  type LessonCard,
  type LessonCluster,
  LessonDisplay,
  LessonPace,
  runLesson,
} from '../../../src/screens/lesson/index.ts';
import { type Slide, type SlideRow, slideOf } from '../../../src/screens/picture/index.ts';
import { SimulatedLessonCluster } from '../../../src/screens/web/page/lesson/lesson-cluster.ts';
import { slideLines } from '../../../src/screens/web/page/stage/client-lines.ts';
import { shortPause } from '../../helpers/load.ts';
import { atEnd, type CleanupScope } from '../../helpers/resources.ts';

type Picture = ReturnType<typeof pictureOf>;

/**
 * Chance decides whose timer runs out first, and real nodes draw other numbers than simulated ones. So a real picture
 * is compared with the simulation as the page runs it, and then with up to this many runs from other seeds.
 */
const otherSeedsMax = 60;

/**
 * Plays a lesson on a real cluster, and compares each picture with the simulated one. Returns those that no
 * simulated run shows, beside the page's own. LETO_CLUSTER_HOME must name a folder of the test.
 */
export async function compareClusters(
  t: CleanupScope & { readonly signal: AbortSignal },
  lesson: Lesson,
) {
  const shutdown = new ProcessShutdown([]);
  const host = new LessonHost(
    { name: lesson.name, usesFixedPorts: false, isWatched: true },
    shutdown,
  );
  atEnd(t, () => host.end());
  const real = toLessonCluster(host, shutdown.signal);
  const untilChange = (isExpected: boolean) => (isExpected ? real.untilChange(true) : shortPause());
  const cluster = { ...real, untilChange };
  const onPage = await simulatedPictures(lesson, t.signal);
  const runs = [onPage];
  const places: string[] = [];
  const differences: { place: string; real: Picture; simulated: Picture | undefined }[] = [];
  const played = await play(lesson, cluster, t.signal, async (place, take) => {
    places.push(place);
    // Each further run also gives the real nodes time to report what they have just done.
    const isKnown = (real: Picture) => runs.some((run) => isDeepStrictEqual(run.get(place), real));
    while (!isKnown(take()) && runs.length <= otherSeedsMax)
      runs.push(await simulatedPictures(lesson, t.signal, runs.length));
    if (!isKnown(take())) differences.push({ place, real: take(), simulated: onPage.get(place) });
  });
  return { ...played, places, simulatedPlaces: [...onPage.keys()], differences };
}

async function simulatedPictures(lesson: Lesson, signal: AbortSignal, seed?: number) {
  let world = createWorld();
  const place = {
    world: () => world,
    replaceWorld: (next: World) => {
      world = next;
    },
    untilChange: async () => {
      if (world.view.speed > 0) world.advance(50);
      await setImmediate();
    },
    takeStudentActions: () => [],
  };
  const pictures = new Map<string, Picture>();
  await play(lesson, new SimulatedLessonCluster(place, seed), signal, async (at, take) => {
    pictures.set(at, take());
  });
  return pictures;
}

/** Plays as a student who skips all slow motion. `look` is called at each stop, such as `9 answered`. */
async function play(
  lesson: Lesson,
  cluster: LessonCluster,
  signal: AbortSignal,
  look: (place: string, take: () => Picture) => Promise<void>,
) {
  // Presses go in through the timer of `--auto`, because the display would take such quick ones for slips.
  const presses: true[] = [];
  const pace = Object.assign(new LessonPace(0), { isOver: () => presses.splice(0).length > 0 });
  const display = new LessonDisplay({ view: () => cluster.view(), pace, course: [lesson] });
  display.subscribe(() => {
    display.isHurried = true;
  });
  const untilChange = cluster.untilChange.bind(cluster);
  let seen = '';
  cluster.untilChange = async (isExpected) => {
    await untilChange(isExpected);
    const { card, events } = display;
    const trouble = events.findLast((event) => event.type === 'trouble');
    if (trouble) assert.fail(`${card?.step} is stuck: ${trouble.message}`);
    const place = `${card?.number} ${card?.phase}`;
    if (isExpected || !card || !/asking|answered/.test(place) || place === seen) return;
    seen = place;
    await look(place, () => pictureOf(cluster.view(), display.card ?? card));
    presses.push(true);
  };
  await cluster.renew(lesson.settings);
  const options = { isAuto: false, stepTimeoutMs: 120_000, signal };
  return { outcome: await runLesson(lesson, cluster, display, options), events: display.events };
}

/** All that a slide draws, apart from the times on timers and leases, which real nodes draw at random. */
function pictureOf(view: ClusterView, { direction, news }: LessonCard) {
  if (!direction || direction.title) return null;
  const slide = slideOf(view, direction);
  const { labels, majorities, comparisons, messages, leases, rows } = slide;
  return {
    ...{ labels, majorities, comparisons, news },
    nodes: Object.fromEntries(rows.map((row) => [row.node.id, nodeOf(row, slide)])),
    messages: messages
      .map(({ from, to, type, fields }) => JSON.stringify([from, to, type, fields]))
      .sort(),
    client: slideLines(view, slide).map(
      ({ command, node, state, reply }) => `${command} to ${node}, ${state}: ${reply}`,
    ),
    leases: leases?.rows.map(({ spans }) => spans.map(({ isOver }) => isOver)),
  };
}

function nodeOf(row: SlideRow, { shows }: Slide) {
  const { node, cells, ...drawn } = row;
  const { state, report, store } = node;
  const log = cells.map(({ term, endsSnapshot, isCommitted, emphasis }) =>
    [term, endsSnapshot && 'snapshot', row.showsCommitment && isCommitted && 'committed', emphasis]
      .filter(Boolean)
      .join(' '),
  );
  return {
    ...drawn,
    state,
    role: state !== 'dead' && report?.role,
    term: report?.term,
    votedFor: shows('votes') && report?.votedFor,
    log: shows('logs') && log,
    keys: shows('keys') && store?.pairs,
    sessions: shows('sessions') && store?.sessions,
  };
}
