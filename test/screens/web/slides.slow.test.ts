/**
 * Tests lesson slides on the page. A step shows only what it is about, and one click opens the full
 * dashboard.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';
import { checkAccessible } from './measure-page.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

async function openLesson(t: TestContext, name: string, texts: Record<string, string>) {
  const served = { document: pageDocument(texts), fragment: `#lesson=${name}`, port: 0 };
  const { address } = await endWithTest(t, DocumentServer.start(served));
  browser ??= openBrowser(scope);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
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

test(
  'a lesson slide hides unrelated cluster panels, and the Dashboard button reveals them',
  options,
  async (t) => {
    const page = await openLesson(t, 'short', { short });
    await page.locator('.picture').getByText('<img src=x>').waitFor();
    assert.doesNotMatch(await page.locator('.logs').innerText(), /leader|no-op/);
    assert.equal(await page.locator('.stage:not([inert]), .timeline').count(), 0);
    // A lesson of this version always shows what is committed, and so needs the legend.
    assert.match(await page.locator('.log-key').innerText(), /not known to be committed/);
    await page.keyboard.press('1');
    await page.getByRole('button', { name: 'Dashboard' }).click();
    for (const part of ['.stage', '.logs', '.timeline', '.more'])
      await page.locator(part).waitFor();
    await page.keyboard.press('v');
    await page.locator('.slide-page').waitFor();
    await page.locator('.lesson .go').click();
    for (const text of ['It is a no-op.', 'Three logs agree.', 'No client has written yet.'])
      await page.getByText(text).waitFor();
    await checkAccessible(page);
  },
);

test(
  'a quiz slide shows the answer in the largest font, and explains the other choices only on request',
  options,
  async (t) => {
    const page = await openLesson(t, 'short', { short });
    await page.getByRole('button', { name: 'See what happens' }).click();
    await page.getByText('It is a no-op.').waitFor();
    const pixelsOf = async (selector: string) =>
      Number(
        await page.evaluate(
          `parseFloat(getComputedStyle(document.querySelector('${selector}')).fontSize)`,
        ),
      );
    const others = await Promise.all(['.question', '.choice', '.prose'].map(pixelsOf));
    assert.ok((await pixelsOf('.answer')) > Math.max(20, ...others));
    assert.equal(await page.locator('.rebuttal').count(), 0);
    await page.getByRole('button', { name: 'Why not the others?' }).click();
    await page.getByText('No client has written yet.').waitFor();
  },
);

test(
  'a lesson slide marked "play: loop" repeats its animation until the user presses Next',
  options,
  async (t) => {
    const steps =
      '## Kill\n\nIt dies.\n\n- play: loop\n- do: kill n1\n- until: n1 is dead\n\n## End\n\nIt is over.';
    const loop = `# Loop\n\nIt loops.\n\n- version: 4\n\n## Start\n\nAll run.\n\n- look: title\n\n${steps}`;
    const page = await openLesson(t, 'loop', { loop });
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.locator('.title-slide').getByText('Loop').waitFor();
    await page.locator('.lesson .go').click();
    const dead = page.locator('.node-shape[data-phase="dead"]');
    for (const state of ['attached', 'detached', 'attached'] as const)
      await dead.waitFor({ state });
    await page.locator('.lesson .go').click();
    await page.getByText('It is over.').waitFor();
    assert.deepEqual([await dead.count(), await page.locator('.scene-mark').count()], [1, 0]);
  },
);

/**
 * Finds the notes of one row that reach into those of another, or out of the picture. It compares boxes, because the
 * border of a card covers text that its own text does not touch. It runs in the browser.
 */
const findCoveredNotes = `() => {
  const notes = [...document.querySelectorAll('.row-notes > *, .logs > .log-key > *, .plain-note')];
  const bottom = document.querySelector('.picture')?.getBoundingClientRect().bottom;
  return notes.flatMap((one, at) => {
    const a = one.getBoundingClientRect();
    if (a.bottom > bottom + 1) return one.textContent + ' leaves the picture';
    return notes.slice(at + 1).flatMap((other) => {
      const b = other.getBoundingClientRect();
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      return width > 1 && height > 1 ? other.textContent + ' covers ' + one.textContent : [];
    });
  });
}`;

const twoFrames = 'new Promise((end) => requestAnimationFrame(() => requestAnimationFrame(end)))';
const projectors = [
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
];

/** Plays a step on each projector, and looks at every frame until it rests. */
async function coveredNotesOfStep(page: Page, fragment: string): Promise<string[]> {
  const faults: string[] = [];
  await page.getByLabel('Colours').selectOption('projector');
  for (const screen of projectors) {
    const address = new URL(fragment, page.url()).href;
    await page.goto('about:blank');
    await page.setViewportSize(screen);
    await page.goto(address);
    await page.locator('.logs').waitFor();
    await page.evaluate(twoFrames);
    await page.evaluate(`window.covered = new Set();
    (function look() {
      for (const fault of (${findCoveredNotes})()) covered.add(fault);
      requestAnimationFrame(look);
    })()`);
    await page.locator('[data-phase=asking] .question, .row-notes .sent').first().waitFor();
    if (await page.locator('.question').count()) await page.locator('.lesson .go').click();
    await page.locator('.row-verdict').nth(2).waitFor();
    await page.locator('.lesson:not([data-phase=playing])').waitFor();
    await page.evaluate(twoFrames);
    const found = await page.evaluate<string[]>('[...covered]');
    faults.push(...found.map((one) => `${fragment}, ${screen.width}: ${one}`));
  }
  return faults;
}

test(
  'the card of a RequestVote covers no reason of a voter, in motion or at rest',
  options,
  async (t) => {
    const page = await openLesson(t, 'figure-8', readWorldLessonTexts());
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const faults = [];
    for (const step of [3, 8, 11])
      faults.push(...(await coveredNotesOfStep(page, `#lesson=figure-8&step=${step}&v=5`)));
    assert.deepEqual(faults, []);
  },
);

test(
  'the card of a RequestVote covers nothing in the first or a middle row either',
  options,
  async (t) => {
    const stepOf = (node: string) => `## ${node}

It campaigns.

- cluster: --no-pre-vote --no-check-quorum --no-first-leader
- look: logs
- reveal: roles, commits
- point: vote for ${node}
- do: timeout ${node}
- until: ${node} is the leader`;
    const own = `# Own\n\nIt votes.\n\n- version: 5\n- nodes: 5\n\n${stepOf('n1')}\n\n${stepOf('n3')}`;
    const page = await openLesson(t, 'own', { own });
    for (const step of [1, 2])
      assert.deepEqual(await coveredNotesOfStep(page, `#lesson=own&step=${step}&v=5`), []);
  },
);
