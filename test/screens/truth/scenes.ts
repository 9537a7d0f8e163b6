/** Takes the page through a lesson, or through faults on the dashboard, and stops wherever a class would look at it. */

import assert from 'node:assert/strict';
import type { Element } from 'happy-dom';
import { type ClusterView, leaderOf } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { type Lesson, parseLesson } from '../../../src/screens/lesson/index.ts';
import type { Direction, Layer } from '../../../src/screens/picture/index.ts';
import { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';
import { type PageInNode, withPage } from './page-in-node.ts';
import { Witness } from './witness.ts';

/** The page at rest, with the cluster that it should show. */
export interface Scene {
  readonly name: string;
  readonly body: Element;
  readonly view: ClusterView;
  /** The same cluster in the earlier scenes, oldest first. */
  readonly earlier: readonly ClusterView[];
  /** The cluster as the step found it. On the dashboard, as it was in the previous scene, if any. */
  readonly before: ClusterView | null;
  readonly witness: Witness;
  /** What the lesson wants shown and pointed at. Null on the dashboard. */
  readonly direction: Omit<Direction, 'past' | 'start'> | null;
  readonly shows: (layer: Layer | 'stage') => boolean;
}

type Visit = (scene: Scene) => void;

export const lessons = Object.entries(readWorldLessonTexts()).map(([name, text]) =>
  parseLesson(text, name, name),
);

/** The picture needs `drawFrames` to fetch its commands, and `catchUpFrames` if it also moves. */
const drawFrames = 1;
const catchUpFrames = 12;
const pollsMax = 5000;

const dashboardLayers = 'dashboard stage roles terms logs commands commits client'.split(' ');
const detailedLayers = [...dashboardLayers, 'keys', 'nextIndex', 'matchIndex'];

/** Visits each step while it asks, and again once it is answered. */
export function playLesson(lesson: Lesson, visit: Visit): Promise<void> {
  const cluster = new SimulatedCluster(createWorld(), [lesson]);
  return withPage(cluster, 'reduced', async (page) => {
    const look = stepVisitor(cluster, page, visit);
    cluster.teach({ type: 'begin', name: lesson.name });
    const visited = new Set<string>();
    for (let polls = 0; !cluster.state().lessons?.isOver; polls += 1) {
      assert.ok(polls < pollsMax, `${lesson.name} is stuck after ${[...visited].at(-1)}`);
      await page.pass(1);
      const card = cluster.state().lessons?.card;
      if (!card || card.phase === 'ended') continue;
      const name = `${lesson.name} ${card.number}, ${card.phase}`;
      if (/asking|answered/.test(card.phase) && !visited.has(name)) await look(name);
      visited.add(name);
      cluster.teach({ type: 'ask', request: 'go' });
    }
    const asked = [...visited].filter((name) => name.endsWith('asking'));
    assert.equal(asked.length, lesson.steps.length, `${lesson.name} skipped a step`);
  });
}

function stepVisitor(cluster: SimulatedCluster, page: PageInNode, visit: Visit) {
  const sceneOf = sceneMaker(cluster, page);
  // Some steps act before their first scene, so the scenes do not tell how a step found the cluster.
  const starts = new Map<number | undefined, ClusterView | null>();
  page.subscribe(() => {
    const { lessons, view } = cluster.state();
    const { direction, number } = lessons?.card ?? {};
    if (direction && !starts.has(number)) starts.set(number, view);
  });
  return async (name: string) => {
    await page.draw(drawFrames);
    const { direction, number } = cluster.state().lessons?.card ?? {};
    assert.ok(direction, `${name} has no picture`);
    const layers = [direction.subject, ...direction.layers];
    const before = starts.get(number) ?? null;
    if (layers.includes('dashboard')) visit({ ...sceneOf(name, dashboardLayers), before });
    else if (!direction.title) visit({ ...sceneOf(name, layers), before, direction });
  };
}

function sceneMaker(cluster: SimulatedCluster, { body }: PageInNode) {
  let witness = new Witness(cluster.branch.world);
  let views: ClusterView[] = [];
  return (name: string, layers: string[]): Scene => {
    const { world } = cluster.branch;
    if (world !== witness.world) [witness, views] = [new Witness(world), []];
    witness.look();
    const [view, earlier] = [world.view, views];
    views = [...earlier, view];
    const before = earlier.at(-1) ?? null;
    const shows = (layer: string) => layers.includes(layer);
    return { name, body, view, earlier, before, witness, direction: null, shows };
  };
}

/** Changes a world, and yields a name for each moment to look at. */
type Story = (world: World) => Generator<string>;

export const stories: Readonly<Record<'failover' | 'partition', Story>> = {
  *failover(world) {
    yield* write(world, 'leader', 'SET x 7');
    world.request('leader', 'SET y 8');
    const [old = ''] = world.act({ type: 'kill', target: 'leader' });
    yield 'the leader is dead';
    runUntil(world, () => world.view.nodes.some(({ report }) => report?.role === 'candidate'));
    yield 'a node campaigns';
    runUntil(world, () => leaderOf(world.view) !== null);
    yield 'it has won';
    yield* write(world, 'leader', 'SET x 9');
    world.act({ type: 'restart', target: old });
    yield 'the old leader is back';
    world.advance(1000);
    world.act({ type: 'pause', target: old });
    for (let count = 0; count < 30; count += 1) world.request('leader', `SET z ${count}`);
    world.advance(200);
    yield 'the logs are too long to show whole';
  },
  *partition(world) {
    yield* write(world, 'leader', 'SET x 7');
    world.act({
      type: 'partition',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    });
    yield* write(world, 'n1', 'SET x 8');
    runUntil(world, () => (leaderOf(world.view)?.id ?? 'n1') !== 'n1');
    yield 'the majority has a leader';
    yield* write(world, 'leader', 'SET x 9');
    world.advance(2000);
    yield* write(world, 'n2', 'SET y 1');
    world.act({ type: 'heal' });
    world.advance(2000);
    yield 'the logs are repaired';
  },
};

function* write(world: World, node: string, command: string): Generator<string> {
  world.request(node, command);
  yield `${command} is sent`;
  world.advance(100);
  yield `after ${command}`;
}

function runUntil(world: World, isReached: () => boolean): void {
  for (let polls = 0; !isReached(); polls += 1) {
    assert.ok(polls < pollsMax, `the cluster never reached ${isReached}`);
    world.advance(0.5);
  }
}

/** Stops time at each moment of a story, and visits the dashboard once its motion has ended: plain, and with details. */
export function playStory(story: Story, visit: Visit): Promise<void> {
  const world = createWorld({ nodes: 5, seed: 2 });
  world.act({ type: 'timeout', target: 'n1' });
  world.advance(1000);
  const cluster = new SimulatedCluster(world, []);
  return withPage(cluster, 'full', async (page) => {
    const sceneOf = sceneMaker(cluster, page);
    let isDetailed = false;
    const look = (moment: string) => {
      const name = `${story.name}, ${moment}${isDetailed ? ', with details' : ''}`;
      visit(sceneOf(name, isDetailed ? detailedLayers : dashboardLayers));
    };
    await page.draw(drawFrames);
    look('at the start');
    world.act({ type: 'speed', factor: 1 });
    for (const moment of story(world)) {
      world.act({ type: 'speed', factor: 0 });
      await page.draw(catchUpFrames);
      look(moment);
      const buttons = [...page.body.querySelectorAll('button')];
      buttons.find(({ textContent }) => textContent === 'More')?.click();
      isDetailed = !isDetailed;
      await page.draw(drawFrames);
      look(moment);
      world.act({ type: 'speed', factor: 1 });
    }
  });
}
