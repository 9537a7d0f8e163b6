/** Directed lessons on the page: each step fits a projector and a phone, and the dashboard is one press away. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Browser, Page, ViewportSize } from 'playwright-core';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.js';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.js';
import { endWithTest, fileEnding } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { newPage, openBrowser } from './browser.js';
import { boxesOf, checkAccessible, clippedHeight, overlaps, untilFitted } from './measure-page.js';

const options = { skip: missing('chromium'), timeout: 300_000 };
const end = fileEnding();
let browser: Promise<Browser> | null = null;

const screens = [
  { width: 1280, height: 720 },
  { width: 390, height: 750 },
];
const marks =
  '.cells > .log-cell, .row-name > *, .row-notes > *, .column-labels > *, figcaption > *, .node-id, .node-role';

async function openLesson(t: TestContext, name: string, texts = readWorldLessonTexts()) {
  const served = { document: pageDocument(texts), fragment: `#lesson=${name}`, port: 0 };
  const { address } = await endWithTest(t, DocumentServer.start(served));
  browser ??= openBrowser(end);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
}

/** Finishes what plays, and resolves with the step and its phase once they differ from `before`. */
async function nextRest(page: Page, before: string): Promise<string> {
  for (;;) {
    const place = await page.evaluate<string>(`{
      const find = (selector) => document.querySelector(selector);
      find('[data-phase=playing] .go')?.click();
      find('.lesson h2')?.textContent + ' ' + find('.lesson')?.dataset.phase;
    }`);
    if (place !== before && /(asking|answered|ended)$/.test(place)) return place;
    await page.evaluate('new Promise(requestAnimationFrame)');
  }
}

async function faultsOn(page: Page, screen: ViewportSize) {
  await page.setViewportSize(screen);
  await untilFitted(page);
  const [[slide], boxes] = [await boxesOf(page, '.slide'), await boxesOf(page, marks)];
  assert.ok(slide);
  const isOutside = ({ left, right, top, bottom }: typeof slide) =>
    left < 0 || right > screen.width || top < slide.top - 1 || bottom > slide.bottom + 1;
  return [
    ...overlaps(boxes),
    ...boxes.filter(isOutside).map(({ name }) => `${name} leaves the picture`),
    ...((await clippedHeight(page, '.lesson-card')) > 0 ? ['the text is cut off'] : []),
  ];
}

for (const name of ['lost-entry', 'log-repair', 'figure-8']) {
  test(`each step of ${name} fits a projector and a phone`, options, async (t) => {
    const page = await openLesson(t, name);
    const faults = [];
    for (
      let place = await nextRest(page, '');
      !place.endsWith('ended');
      place = await nextRest(page, place)
    ) {
      for (const screen of screens)
        faults.push(
          ...(await faultsOn(page, screen)).map((one) => `${place}, ${screen.width}: ${one}`),
        );
      if (await page.locator('.choice:enabled').count()) await page.keyboard.press('1');
      await page.locator('.lesson .go').click();
    }
    assert.deepEqual(faults, []);
  });
}

const short = `# Short

It has one step.

- version: 3

## Look

Three logs agree.

- look: logs
- point: entry 1: <img src=x>
- question: Who wrote the entry?
- choice: A client
- why not: No client has written yet.
- right choice: The leader
- answer: It is a no-op.
`;

test('a slide shows only its subject, until the dashboard is asked for', options, async (t) => {
  const page = await openLesson(t, 'short', { short });
  await page.locator('.slide').getByText('<img src=x>').waitFor();
  assert.doesNotMatch(await page.locator('.slide').innerText(), /leader|no-op|committed/);
  assert.equal(await page.locator('.stage, .history, .timeline').count(), 0);
  await page.keyboard.press('1');
  await page.getByRole('button', { name: 'Dashboard' }).click();
  for (const part of ['.stage', '.history', '.timeline', '.toolbar'])
    await page.locator(part).waitFor();
  await page.keyboard.press('v');
  await page.locator('.slide').waitFor();
  await page.locator('.lesson .go').click();
  for (const text of ['It is a no-op.', 'Three logs agree.', 'No client has written yet.'])
    await page.getByText(text).waitFor();
  await checkAccessible(page);
});
