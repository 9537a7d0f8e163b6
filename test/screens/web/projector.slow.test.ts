/** Checks that the last row can read the whole dashboard in the theme Projector, in each state of the tour. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { createWorld } from '../../../src/engines/world/index.ts';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';
import { illegibleTexts } from './legible-text.ts';
import { checkAccessible, faultsOf, untilFitted } from './measure-page.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

const projector = { width: 1280, height: 720 };
const lastRow = { picture: 18, rest: 18 };

async function openBlank(t: TestContext): Promise<Page> {
  browser ??= openBrowser(scope);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize(projector);
  return page;
}

async function openProjected(t: TestContext, fragment: string): Promise<Page> {
  const document = pageDocument({});
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  const page = await openBlank(t);
  await page.goto(address);
  await press(page, 'Projector');
  await page.getByRole('button', { name: 'Projector', pressed: true }).waitFor();
  return page;
}

function press(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name, exact: true }).click();
}

/** Checks the whole screen, once it shows `text`. */
async function check(page: Page, text: string | RegExp): Promise<void> {
  await page.getByText(text).filter({ visible: true }).first().waitFor();
  await untilFitted(page);
  assert.deepEqual(await illegibleTexts(page, lastRow), [], String(text));
}

test(
  'the illegibleTexts helper measures scaled text at its size on the screen',
  options,
  async (t) => {
    const page = await openBlank(t);
    const svg = (text: string, pixels: number, box: number) =>
      `<svg width="200" height="50" viewBox="0 0 ${4 * box} ${box}"><text y="50%" font-size="${pixels}">${text}</text></svg>`;
    await page.setContent(`<body style="font-size: 20px">${svg('shrunk', 20, 100)}${svg('grown', 10, 25)}
    <div style="transform: scale(0.5)"><p style="scale: 1.5">nested</p></div>
    <p style="zoom: 0.8">zoomed</p><p style="width: 80px; transform: rotate(30deg)">turned</p>`);
    assert.deepEqual(await illegibleTexts(page, lastRow), [
      '"shrunk" has 10.0 px',
      '"nested" has 15.0 px',
      '"zoomed" has 16.0 px',
    ]);
  },
);

test('the last row can read the welcome, and each state of the tour', options, async (t) => {
  const page = await openProjected(t, '#world');
  await check(page, 'These servers elect a leader');
  await checkAccessible(page);
  await press(page, 'Kill the leader');
  await check(page, 'You killed');
  await page.getByLabel('Speed').selectOption('1');
  await check(page, 'Writes succeed again');
  await press(page, /^Restart n/);
  await check(page, 'has caught up');
  await press(page, 'Write once');
  await check(page, 'x=10');
  await press(page, 'Start writing');
  await check(page, 'all read back');
  await press(page, 'Kill leader');
  await check(page, 'Writes succeed again');
  await press(page, /^Restart n/);
  await check(page, 'has caught up');
  // The leader gets a write before it notices the partition, so that there is an entry to drop.
  for (const name of ['Stop writes', 'Stop time', 'Partition', 'Write once', 'Resume time'])
    await press(page, name);
  await page.keyboard.press('w');
  await check(page, 'Writes succeed again');
  await check(page, 'logs differ');
  await press(page, 'Heal the network');
  await check(page, /✗ n\d dropped/);
  await press(page, 'See why an entry was dropped');
  await check(page, 'It never happened');
  await page.keyboard.press('Escape');
  await press(page, 'Stop writes');
  await press(page, 'Stop time');
  await check(page, 'time is stopped');
  assert.deepEqual(await faultsOf(page, false), []);
  await page.getByLabel('Go to a time').press('ArrowLeft');
  await check(page, 'Continue from here');
});

test('the last row can read each step of an election, and a refusal', options, async (t) => {
  const world = createWorld({ seed: 6 });
  world.advance(2000);
  world.act({ type: 'speed', factor: 0 });
  const page = await openProjected(t, toWorldLink(world.recipe));
  await check(page, 'Click a node');
  await press(page, 'Kill leader');
  await check(page, 'No leader');
  await press(page, 'Write once');
  await check(page, 'nothing was written');
  const seen = new Set<string>();
  while (!(await page.getByText('Writes succeed again').isVisible())) {
    await press(page, 'Step');
    await check(page, 'In a shell');
    for (const text of await page.locator('.message-mark, .node-role').allInnerTexts())
      seen.add(text);
  }
  for (const word of [/PreVote/, /RequestVote/, /^candidate/, /AppendEntries/])
    assert.match([...seen].find((text) => word.test(text)) ?? [...seen].join(), word);
});

test(
  'a story that is too long loses its least important lines, and keeps its size',
  options,
  async (t) => {
    const world = createWorld({ seed: 6 });
    world.advance(2000);
    const leader = world.view.nodes.find(({ report }) => report?.role === 'leader')?.id ?? '';
    world.act({ type: 'disk', target: leader, fault: { type: 'lying' } });
    world.act({ type: 'partition', groups: [[leader]] });
    world.request(leader, 'SET greeting hello');
    world.advance(2000);
    world.act({ type: 'speed', factor: 0 });
    const page = await openProjected(t, toWorldLink(world.recipe));
    await check(page, 'UNCERTAIN');
    const lines = page.locator('.story li').filter({ visible: true });
    const all = await lines.allInnerTexts();
    await page.setViewportSize({ width: 1024, height: 720 });
    await page.locator('.node').first().click();
    await page.locator('.story li[hidden]').first().waitFor({ state: 'attached' });
    await untilFitted(page);
    assert.deepEqual(await illegibleTexts(page), []);
    assert.equal(
      await page.evaluate("getComputedStyle(document.querySelector('.story ol')).fontSize"),
      '16px',
    );
    assert.match((await lines.allInnerTexts()).join('\n'), /^You cut.*Writes succeed again/s);
    await page.keyboard.press('Escape');
    await page.setViewportSize(projector);
    await lines.nth(all.length - 1).waitFor();
    assert.deepEqual(await lines.allInnerTexts(), all);
  },
);
