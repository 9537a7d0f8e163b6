/** Takes a browser through the states that a sweep checks: those of a lesson, and those of the dashboard. */

import assert from 'node:assert/strict';
import { createWorld } from '../../../src/engines/world/index.ts';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { type Lesson, parseLesson } from '../../../src/screens/lesson/index.ts';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import { type Browser, newPage, type Page } from './browser.ts';
import { nextRest } from './presenting.ts';
import { isClassroom, type Screen, type Sweep } from './sweep.ts';

export const lessonTexts = readWorldLessonTexts();

/** The least share of a classroom's screen that a slide's picture has. */
const pictureShareMin = 0.7;

/** Opens a page without motion, in a browser context of its own. */
export async function openStill(
  t: CleanupScope,
  browser: Browser,
  fragment: string,
  document = pageDocument(lessonTexts),
): Promise<Page> {
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  const page = await endWithTest(t, newPage(browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
}

/** Returns the right choice, or the wrong one whose rebuttal needs the most room. */
function choiceIn({ choices, correct, rebuttals }: Lesson['steps'][number], isRight: boolean) {
  if (isRight) return correct ?? 0;
  const lengthOf = (at: number) => (at === correct ? -1 : (rebuttals[at]?.length ?? 0));
  return [...choices.keys()].toSorted((a, b) => lengthOf(b) - lengthOf(a))[0] ?? 0;
}

/** Returns a check that a classroom's picture has most of the height, and keeps it from step to step. */
function heightCheckOf(page: Page): (screen: Screen) => Promise<string[]> {
  let firstTop: number | undefined;
  return async (screen) => {
    if (!isClassroom(screen)) return [];
    const top = (await page.locator('.lesson').boundingBox())?.y ?? 0;
    firstTop ??= top;
    if (top !== firstTop) return ['the picture changes its height'];
    return top < pictureShareMin * screen.height ? ['the picture is too low'] : [];
  };
}

interface LessonPass {
  readonly name: string;
  /** With right choices, only the answers to questions are checked. All else is as with wrong ones. */
  readonly isRight: boolean;
  /** The number of the step with which the page has opened, if only that one is to be checked. */
  readonly only?: number;
}

/** Plays the lesson that `page` shows, and checks it wherever it waits for the student. */
export async function sweepLesson(sweep: Sweep, page: Page, pass: LessonPass): Promise<void> {
  const { name, isRight, only } = pass;
  const { steps } = parseLesson(lessonTexts[name] ?? '', name, name);
  const moreFaults = heightCheckOf(page);
  const manner = isRight ? 'rightly' : 'wrongly';
  for (let place = await nextRest(page, ''); ; place = await nextRest(page, place)) {
    const step = steps[Number.parseInt(place, 10) - 1];
    const isAnswered = place.endsWith('answered');
    const isChosen = isAnswered && step !== undefined && step.choices.length > 0;
    const label = isChosen ? `${name} ${place} ${manner}` : `${name} ${place}`;
    if (isChosen || !isRight) await sweep.check(page, label, { moreFaults });
    if (place.endsWith('ended') || (only !== undefined && isAnswered)) return;
    if (await page.locator('.choice:enabled').count()) {
      assert.ok(step, place);
      await page.keyboard.press(String(choiceIn(step, isRight) + 1));
    }
    await page.locator('.lesson .go').click();
  }
}

/** Returns the link to a stopped cluster that is partitioned, has a dead node, and holds long keys and values. */
export function troubledWorld(nodes: number): string {
  const world = createWorld({ nodes, seed: 7 });
  world.advance(2000);
  const leader = world.view.nodes.find(({ report }) => report?.role === 'leader')?.id ?? '';
  const others = world.view.nodes.map(({ id }) => id).filter((id) => id !== leader);
  const lines = [
    'SET u 5',
    'SET user:1 "Alice Wonderland Smith"',
    'SET a:long:key:of:many:parts 1',
  ];
  for (const line of lines) {
    world.request(leader, line);
    world.advance(200);
  }
  world.act({ type: 'partition', groups: [others.slice(0, Math.floor(nodes / 2))] });
  if (nodes > 3) world.act({ type: 'kill', target: others[0] ?? '' });
  world.advance(1000);
  world.act({ type: 'speed', factor: 0 });
  return toWorldLink(world.recipe);
}

/** Checks the dashboard that `page` shows: plain, with its details, and with a node's panel. */
export async function sweepDashboard(sweep: Sweep, page: Page, name: string): Promise<void> {
  const options = { mayShorten: true };
  await page.getByRole('button', { name: 'Resume time' }).waitFor();
  await sweep.check(page, name, options);
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await sweep.check(page, `${name}, details`, options);
  await page.getByRole('button', { name: /^n\d .* leader$/ }).click();
  await sweep.check(page, `${name}, details of the leader`, options);
}
