/** Presents the workshop on the page with Space, and presses random keys wherever the lesson rests or plays. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { keyBindings, lessonActionOf } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { type Lesson, workshopIn } from '../../../src/screens/lesson/index.ts';
import { SimulatedCluster } from '../../../src/screens/web/page/sources/simulated-cluster.ts';
import { User } from './live-page.ts';
import { withTab } from './page-in-node.ts';
import { lessons } from './scenes.ts';

const pollsMax = 5000;
const keysPerPlace = 2;
/** The share of the steps that also get keys while they play. */
const playingShare = 0.4;
/** The keys that act on the cluster, and the one that leaves the lesson. The command line would take all later keys. */
const wrongKeys = keyBindings('cluster', 'page')
  .filter(({ needs, action }) => needs && action !== 'nodeCommand')
  .flatMap(({ keys }) => keys.filter((key) => lessonActionOf(key, 'page', true) === null))
  .concat('q');

class Presenter {
  readonly user: User;
  readonly cluster: SimulatedCluster;

  constructor(user: User, cluster: SimulatedCluster) {
    this.user = user;
    this.cluster = cluster;
  }

  get place(): string {
    const card = this.cluster.state().lessons?.card;
    return `${card?.number} ${card?.phase}`;
  }

  /** Everything that a step's text can describe. */
  get picture(): string {
    const { nodes, links, held, speed } = this.cluster.branch.world.view;
    const states = nodes.map(({ id, state, report }) => [id, state, report]);
    return JSON.stringify([states, links, held, speed]);
  }

  /** Presses Space up to the lesson's end. Visits each phase of each step once, unless a notice is shown. */
  async visitEachPlace(visit: (place: string) => Promise<void>): Promise<void> {
    const seen = new Set<string>();
    for (let polls = 0; !this.place.endsWith('ended'); polls += 1) {
      const { place } = this;
      assert.ok(polls < pollsMax, `stuck at ${place}: ${this.user.texts('.lesson')}`);
      const isShown = /asking|playing|answered/.test(place) && !this.user.texts('.detour')[0];
      if (isShown && !seen.has(place)) {
        seen.add(place);
        await visit(place);
      } else {
        await this.user.press(' ');
        await this.user.wait(2000);
      }
    }
    assert.deepEqual(this.user.texts('.lesson h2, .lesson .alert'), ['Done']);
  }

  async pressWrongKey(key: string): Promise<void> {
    const { place, picture } = this;
    const step = Number.parseInt(place, 10);
    await this.user.press(key);
    const hasChanged = this.picture !== picture;
    if (key === 'q') {
      await this.user.click(`Continue at step ${step}`);
      while (/starting|undefined/.test(this.place)) await this.user.wait(2000);
      assert.equal(Number.parseInt(this.place, 10), step);
      return;
    }
    await this.user.tab.pass(2);
    // The key may have been the step's own action, which plays the step.
    const hasPlayed = place.endsWith('asking') && /playing|answered/.test(this.place);
    if (hasChanged && !hasPlayed)
      assert.deepEqual(
        this.user.texts('.detour button'),
        ['Restore the step'],
        `${key} in ${place}`,
      );
  }
}

function present(lesson: Lesson, talk: (presenter: Presenter) => Promise<void>): Promise<void> {
  const cluster = new SimulatedCluster(createWorld(), [lesson]);
  return withTab('reduced', async (tab) => {
    await tab.render('panels/simulation.tsx', 'SimulatedPage', { cluster, problem: null });
    cluster.teach({ type: 'begin', name: lesson.name });
    await talk(new Presenter(new User(tab), cluster)).finally(() =>
      cluster.teach({ type: 'leave' }),
    );
  });
}

async function truePicturesOf(lesson: Lesson): Promise<Map<string, string>> {
  const pictures = new Map<string, string>();
  await present(lesson, (presenter) =>
    presenter.visitEachPlace(async (place) => void pictures.set(place, presenter.picture)),
  );
  return pictures;
}

for (const [at, lesson] of workshopIn(lessons).entries()) {
  test(`in every step of ${lesson.name}, a wrong key that changes the cluster is reported, and Space leads on to the true picture`, async () => {
    const prng = new Prng(at + 1);
    const wrongKey = () => wrongKeys[Math.floor(prng.next() * wrongKeys.length)] ?? '';
    const expected = await truePicturesOf(lesson);
    const disturbed = new Set<number>();
    await present(lesson, (presenter) =>
      presenter.visitEachPlace(async (place) => {
        const isPlaying = place.endsWith('playing');
        if (!isPlaying) assert.equal(presenter.picture, expected.get(place), `step ${place}`);
        if (isPlaying && prng.next() > playingShare) return;
        disturbed.add(Number.parseInt(place, 10));
        for (let count = 0; count < keysPerPlace; count += 1)
          await presenter.pressWrongKey(wrongKey());
      }),
    );
    assert.equal(disturbed.size, lesson.steps.length);
  });
}
