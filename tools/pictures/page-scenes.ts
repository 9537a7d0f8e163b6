/**
 * Defines each picture of the web page. The clusters are simulated, so that retaking a picture
 * shows the same run.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { createWorld, type World } from '../../src/engines/world/index.ts';
import { toWorldLink } from '../../src/screens/web/page/sources/world-link.ts';
import type { Page } from '../../test/screens/web/browser.ts';

export interface PageScene {
  /** A GIF shows all of `play`, and a PNG shows only the final state. */
  readonly file: string;
  readonly fragment: string;
  /** Brings the page into its starting state before the recording begins. */
  readonly prepare?: (page: Page) => Promise<void>;
  readonly play?: (page: Page) => Promise<void>;
}

export const pageScenes: readonly PageScene[] = [
  { file: 'page.gif', fragment: linkAfter(3, writeTwice), prepare: resume, play: writeAndFailOver },
  { file: 'page-parted.png', fragment: linkAfter(5, writeToBothSides) },
  { file: 'page-world.png', fragment: linkAfter(3, killLeader), play: predictVictory },
  { file: 'page-space.png', fragment: linkAfter(3, failOver), play: openDiagram },
  { file: 'page-lesson.png', fragment: '#lesson=log-repair&step=7&v=5', play: answer },
  { file: 'page-challenge.png', fragment: '#challenge=vote-restriction', play: showShortest },
];

/** Returns a link to a simulated cluster in which n1 was elected and then `work` ran. */
function linkAfter(nodes: number, work: (world: World) => void): string {
  const world = createWorld({ nodes, seed: 2 });
  world.act({ type: 'timeout', target: 'n1' });
  world.advance(2000);
  work(world);
  return toWorldLink(world.recipe);
}

function writeTwice(world: World): void {
  for (const command of ['SET a 10', 'SET b 20']) {
    world.request('leader', command);
    world.advance(1500);
  }
}

function writeToBothSides(world: World): void {
  writeTwice(world);
  world.act({ type: 'partition', groups: [['n1', 'n2']] });
  world.request('n1', 'SET x 10');
  world.advance(1500);
  world.request('leader', 'SET x 20');
  world.advance(520);
}

function killLeader(world: World): void {
  writeTwice(world);
  world.act({ type: 'kill', target: 'leader' });
}

function failOver(world: World): void {
  world.act({ type: 'kill', target: 'leader' });
  world.advance(1000);
}

function press(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name, exact: true }).click();
}

async function resume(page: Page): Promise<void> {
  await press(page, 'Resume time');
}

async function writeAndFailOver(page: Page): Promise<void> {
  await pause(600);
  await press(page, 'Write once');
  await pause(3800);
  await press(page, 'Kill leader');
  await pause(5200);
  await press(page, 'Restart n1');
  await pause(3000);
}

async function predictVictory(page: Page): Promise<void> {
  await press(page, 'More');
  const prediction = page.locator('.prediction');
  while (!(await prediction.allTextContents()).join().includes('will win')) {
    await press(page, 'What next?');
    await prediction.first().waitFor();
  }
  await page.getByRole('button', { name: /^Close n/ }).click();
}

async function openDiagram(page: Page): Promise<void> {
  await press(page, 'More');
  await page.getByRole('tab', { name: 'Space and time' }).click();
}

async function answer(page: Page): Promise<void> {
  await page.locator('.choice').first().click();
  await page.locator('.lesson .go:not([aria-disabled=true])').click();
  await page.locator('.lesson[data-phase=answered] .go:not([aria-disabled=true])').waitFor();
}

async function showShortest(page: Page): Promise<void> {
  const shortest = page.getByRole('button', { name: 'Show the shortest' });
  while (!(await shortest.isVisible())) await press(page, /^Hint/);
  await shortest.click();
  await page.getByRole('heading', { name: /is broken$/ }).waitFor();
}
