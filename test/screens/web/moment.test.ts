/** Tests that the nodes, the story, the count of writes, the timeline and the buttons of the page show one moment. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyOutcomeOf, leaderOf, parseVerbLine } from '../../../src/core/control/index.ts';
import { createWorld, type World, type WorldRequest } from '../../../src/engines/world/index.ts';
import { episodesOf, noWrites } from '../../../src/screens/picture/index.ts';
import { aimedAtShown } from '../../../src/screens/web/page/input/decide-key.ts';
import { type PacedView, Pacer } from '../../../src/screens/web/page/motion/pacer.ts';
import { MomentChecker } from './moment-checker.ts';

const frameMs = 40;
const writeEveryMs = 200;
const everything = { client: true, messages: true, logs: true };

/** The page of a simulated cluster that n1 leads. Every frame is checked for contradictions. */
class Dashboard {
  readonly world: World;
  readonly pacer: Pacer;
  readonly #checker: MomentChecker;
  readonly #writes: WorldRequest[] = [];
  #nowMs = 0;
  isWriting = false;
  shown: PacedView;

  constructor(nodes: number, seed: number) {
    this.world = createWorld({ nodes, seed });
    this.act('timeout n1');
    this.world.advance(400);
    this.pacer = new Pacer(this.world.view);
    this.#checker = new MomentChecker(`seed ${seed}`);
    this.shown = this.#draw();
  }

  get acknowledged(): number {
    return this.#writes.filter(({ reply }) => reply?.type === 'integer').length;
  }

  get story(): string {
    const lines = episodesOf(this.shown.view, true).at(-1)?.lines ?? [];
    return lines.map(({ text }) => text).join(' ');
  }

  act(line: string): void {
    this.world.act(parseVerbLine(line));
  }

  watch(ms: number, onFrame = () => {}): void {
    const { world } = this;
    const isRunning = world.view.speed > 0;
    for (let passedMs = 0; passedMs < ms; passedMs += frameMs) {
      if (this.isWriting && this.#nowMs % writeEveryMs === 0 && leaderOf(world.view))
        this.#writes.push(world.request('leader', 'INCR n'));
      this.#nowMs += frameMs;
      if (isRunning) world.advance(frameMs);
      this.shown = this.#draw();
      onFrame();
    }
  }

  #draw(): PacedView {
    const { view, nowMs } = this.world;
    const writes = { ...noWrites, acknowledged: this.acknowledged };
    const shown = this.pacer.at(view, this.#nowMs, everything, { dateMs: nowMs, writes });
    this.#checker.check(shown, view, nowMs);
    return shown;
  }
}

for (const verbs of [
  ['kill n1', 'restart n1'],
  ['partition n1,n2', 'heal'],
  ['pause n1', 'resume n1'],
  ['transfer n2', 'remove n2'],
]) {
  test(`after "${verbs.join('" and "')}", the story and the timeline agree with the nodes in every frame`, () => {
    for (let seed = 1; seed <= 8; seed++) {
      const page = new Dashboard(5, seed);
      page.isWriting = seed % 2 === 0;
      if (seed % 3 === 0) page.act('align');
      if (seed % 5 === 0) page.act('speed 0.25');
      page.watch(400);
      for (const verb of verbs) {
        page.act(verb);
        page.watch(seed % 4 < 2 ? 4000 : 2000);
      }
    }
  });
}

test('the story of a failover gains each line when the picture shows it', () => {
  const page = new Dashboard(3, 2);
  const stories = new Set<string | undefined>();
  page.act('kill n1');
  page.watch(5000, () => stories.add(page.story.match(/killed|candidate|won|succeed/g)?.at(-1)));
  assert.deepEqual([...stories], ['killed', 'candidate', 'won', 'succeed']);
  assert.equal(page.shown.lagMs, 0);
});

test('under load, the count of writes matches the drawn log, and stays close behind the cluster', () => {
  for (let seed = 1; seed <= 3; seed++) {
    const page = new Dashboard(3, seed);
    page.isWriting = true;
    page.watch(8000, () => {
      const { view, writes, transition } = page.shown;
      // The first entry is the leader's no-op.
      const committed = (leaderOf(view)?.report?.commitIndex ?? 0) - 1;
      const uncounted = committed - writes.acknowledged;
      assert.ok(uncounted === 1 || (uncounted === 0 && transition?.request?.state !== 'done'));
      assert.ok(page.acknowledged - writes.acknowledged <= 12);
    });
    assert.ok(page.acknowledged > 35);
  }
});

test('a write that is pressed while a failover is still being drawn leaves the client in the next frame', () => {
  for (let seed = 1; seed <= 8; seed++) {
    const page = new Dashboard(3, seed);
    page.act('kill n1');
    page.watch(1600 + 100 * seed);
    assert.ok(page.shown.transition);
    page.pacer.catchUp();
    page.world.request('leader', 'SET x 1');
    page.watch(frameMs);
    assert.equal(page.shown.transition.request?.command, 'SET x 1', `seed ${seed}`);
  }
});

test('no reply travels from a node that has died', () => {
  const page = new Dashboard(3, 1);
  page.act('speed 0');
  page.world.request('n1', 'SET x 1');
  page.watch(3000);
  page.act('kill n1');
  page.watch(3000, () => assert.equal(page.shown.transition?.request, undefined));
  assert.equal(page.shown.view.nodes[0]?.requests?.notes[0]?.reply, 'no reply');
});

test('the client of a deposed leader gets its UNCERTAIN when the story says so', () => {
  for (let seed = 1; seed <= 5; seed++) {
    const page = new Dashboard(5, seed);
    page.act('partition n1,n2');
    page.watch(2 * frameMs);
    page.world.request('n1', 'SET x 1');
    page.watch(7000, () => {
      const state = page.shown.view.nodes[0]?.requests?.notes[0]?.state;
      assert.equal(state === 'uncertain', page.story.includes('UNCERTAIN'), `seed ${seed}`);
    });
    assert.match(page.story, /UNCERTAIN/);
  }
});

test('in slow motion, the first of many writes is followed to its reply', () => {
  const page = new Dashboard(3, 2);
  const replies = new Set<string | undefined>();
  page.act('speed 0.1');
  page.isWriting = true;
  page.watch(3000, () => replies.add(page.shown.transition?.request?.reply));
  assert.ok(replies.has('1'), [...replies].join());
});

test('a fault enters the story in the next frame, whether time runs or not', () => {
  for (const speed of [0, 1]) {
    for (const [verb, words] of [
      ['kill n2', /killed n2/],
      ['disk n2 full', /filled n2/],
    ] as const) {
      const page = new Dashboard(3, 2);
      page.act(`speed ${speed}`);
      page.world.request('n1', 'SET x 1');
      page.watch(400);
      page.act(verb);
      page.watch(frameMs);
      assert.match(page.story, words);
    }
  }
});

test('Kill leader kills the leader on the screen, and never one whose election is not drawn yet', () => {
  const targets = new Set<string>();
  const page = new Dashboard(3, 2);
  page.act('transfer n2');
  page.watch(3000, () => {
    const { view } = page.shown;
    const pressed = keyOutcomeOf('killLeader', { view, node: null, speedBefore: 1 });
    const aimed = aimedAtShown(pressed, view, page.world.view);
    const target = aimed?.type === 'act' && aimed.intent.type === 'kill' && aimed.intent.target;
    if (leaderOf(page.world.view)?.id === 'n2')
      targets.add(`${leaderOf(view)?.id ?? 'none'}: ${target || aimed?.type}`);
  });
  assert.deepEqual([...targets], ['n1: n1', 'none: refuse', 'n2: leader']);
});
