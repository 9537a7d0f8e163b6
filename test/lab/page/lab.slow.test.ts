/** Tests the lab's page in a browser: the challenges, and the HTML file that replays a failure. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { challengesDocument, failureDocument } from '../../../src/lab/page/index.ts';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { assertNoControls, hostile } from '../../helpers/hostile-text.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from '../../screens/web/browser.ts';
import { checkAccessible } from '../../screens/web/measure-page.ts';
import { lostWriteFailure } from './lab-failures.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

afterEach(async () => {
  for (const context of (await browser)?.contexts() ?? []) await context.close();
});

async function openAddress(address: string): Promise<Page> {
  browser ??= openBrowser(scope);
  const page = await newPage(await browser);
  page.on('console', (message) => assert.fail(`the browser complains: ${message.text()}`));
  // Turn off transitions, because axe measures the wrong contrast while a colour is fading.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
}

async function openChallenges(fragment: string): Promise<Page> {
  const started = DocumentServer.start({ document: challengesDocument(), fragment, port: 0 });
  return openAddress((await endWithTest(scope, started)).address);
}

function button(page: Page, name: string) {
  return page.getByRole('button', { name, exact: true });
}

/**
 * Returns the button for a move. `group` is a node id or the start of a message's name. If several
 * messages match, the newest is used.
 */
function move(page: Page, group: string, name: string) {
  const row = page.getByRole('group', { name: new RegExp(`^${group}(?:$|:| \\()`) }).first();
  return row.getByRole('button', { name, exact: true });
}

async function assertAccessible(page: Page): Promise<void> {
  await checkAccessible(page);
  assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'));
}

test(
  'a player can solve a Raft puzzle on a phone-sized screen, even after reloading the page halfway through',
  options,
  async () => {
    const page = await openChallenges('');
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole('link', { name: /Persisting the vote/ }).click();
    await move(page, 'n1', 'Time out').click();
    await move(page, 'n3', 'Time out').press('Enter');
    await move(page, 'n1 to n2', 'Deliver').click();
    await move(page, 'n2', 'Kill').click();
    await page.keyboard.press('u');
    await move(page, 'n2', 'Restart').click();
    await move(page, 'n3 to n2', 'Deliver').click();
    await page.getByRole('heading', { name: 'Election Safety is broken' }).waitFor();
    await assertAccessible(page);
    await page.reload();
    await move(page, 'n1', 'Write').click();
    await move(page, 'n1 to n2', 'Deliver').click();
    await page.getByRole('heading', { name: 'Leader Completeness is broken' }).waitFor();
    await page.getByRole('heading', { name: 'Solved in 7 steps' }).waitFor();
    await button(page, 'Replay with the rule restored').click();
    await page.getByText('Step 4 is the first to go differently.').waitFor();
    await page.getByText('With the rule, n2 has voted for n1.').waitFor();
    await assertAccessible(page);
  },
);

test(
  'in a Raft puzzle, "Find it for me" completes the solution from the moves made so far, and "Copy link" shares that solution',
  options,
  async () => {
    const page = await openChallenges('#challenge=vote-restriction&v=1&steps=s1_x_1');
    await page.getByRole('button', { name: /^AppendEntries from n1 to n2/ }).click();
    await page
      .getByRole('region', { name: /^Fields/ })
      .getByText('Deliver')
      .click();
    await page.getByRole('region', { name: 'Client' }).getByText('OK').waitFor();
    await assertAccessible(page);
    await button(page, 'Find it for me').click();
    await page.getByText('The search went on from your step 2').waitFor();
    await page.getByRole('heading', { name: /is broken$/ }).waitFor();
    await button(page, 'Copy link').click();
    await page.getByText('It works only on this device.').waitFor();
    await page.getByText('leto-cluster lab break --base-url URL').waitFor();
    await page.goto(await page.getByRole('dialog').getByLabel('Address').inputValue());
    await page.getByRole('heading', { name: /^Solved in/ }).waitFor();
  },
);

test(
  'an attempt and its hints outlast Start again, a reload, a replay and another challenge',
  options,
  async () => {
    const page = await openChallenges('#challenge=vote-restriction');
    const untilSteps = (count: string) =>
      page.getByRole('region', { name: 'Your move' }).getByText(count, { exact: true }).waitFor();
    await move(page, 'n1', 'Write').click();
    await move(page, 'n1 to n2', 'Deliver').click();
    const attempt = page.url();
    for (const hint of [1, 2, 3]) await button(page, `Hint ${hint} of 3`).click();
    await button(page, 'Start again').click();
    await page.reload();
    await page.getByText('Undo brings back 2').waitFor();
    await button(page, 'Undo').click();
    await untilSteps('2 steps');

    await button(page, 'Show the shortest').click();
    await button(page, 'Replay with the rule restored').click();
    await page.goBack();
    await untilSteps('2 steps');
    await page.getByLabel('Challenge', { exact: true }).selectOption('random-timeouts');
    await untilSteps('0 steps');
    await page.getByLabel('Challenge', { exact: true }).selectOption('');
    await page.getByRole('link', { name: /The vote restriction/ }).click();
    await untilSteps('2 steps');
    assert.equal(page.url(), attempt);
  },
);

test(
  'the main page links to the Raft puzzles, and a malformed puzzle URL shows an error',
  options,
  async () => {
    const linked = { '?challenges': challengesDocument() };
    const document = pageDocument({}, null, '?challenges');
    const started = DocumentServer.start({ document, linked, fragment: '#world', port: 0 });
    const page = await openAddress((await endWithTest(scope, started)).address);
    await page.getByRole('link', { name: /Break a rule/ }).click();
    await page.getByRole('link', { name: /Random timeouts/ }).waitFor();
    await assertAccessible(page);
    await page.goto(`${page.url()}#challenge=random-timeouts&v=1&steps=k1-alert`);
    await page.getByText(/This link does not work: its step 2 /).waitFor();
  },
);

test(
  "the grader's HTML report replays a failed run from a local file, and escapes HTML that a node printed",
  options,
  async (t) => {
    const file = join(temporaryFolder(t), 'failure.html');
    writeFileSync(
      file,
      failureDocument(lostWriteFailure(hostile), hostile, { unshrunkAfterMs: 2000 }),
    );
    const page = await openAddress(pathToFileURL(file).href);
    await page.getByRole('heading', { name: 'Leader Completeness is broken' }).waitFor();
    await button(page, 'Next').click();
    await page.getByRole('button', { name: /^n1 term 1 . candidate$/ }).waitFor();
    await page.keyboard.press('ArrowRight');
    await page.getByRole('button', { name: /^n1 term 1 . leader$/ }).waitFor();
    await button(page, 'Likely cause: step 7').click();
    await page.getByRole('button', { name: /^n3 term 2 . leader$/ }).click();
    await page.getByRole('region', { name: 'State of n3' }).waitFor();
    await page.locator('[aria-current=step]').getByText('n2 voted for n3').waitFor();
    const text = await page.locator('body').innerText();
    assert.match(text, /This run was not shrunk, .* time limit of 2 s/);
    assert.match(text, /n2 \| .*<img\/src=x/);
    assertNoControls(text + (await page.title()));
    assert.equal(await page.locator('img').count(), 0);
    await assertAccessible(page);
  },
);
