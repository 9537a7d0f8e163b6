/** Tests the page for a table of logs in a browser. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { type ReadTable, readTable } from '../../../src/lab/harness/exercise/index.ts';
import { exerciseDocument } from '../../../src/lab/page/index.ts';
import { DocumentServer } from '../../../src/screens/web/index.ts';
import { eventually } from '../../engines/cluster/fakes.ts';
import { type CleanupScope, endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from '../../screens/web/browser.ts';
import { illegibleTexts } from '../../screens/web/legible-text.ts';
import { checkAccessible } from '../../screens/web/measure-page.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

async function openExercise(t: CleanupScope, table: ReadTable | null): Promise<Page> {
  browser ??= openBrowser(scope);
  const started = DocumentServer.start({
    document: exerciseDocument(table),
    fragment: '',
    port: 0,
  });
  const page = await endWithTest(t, newPage(await browser));
  page.on('console', (message) => assert.fail(`the browser complains: ${message.text()}`));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto((await endWithTest(t, started)).address);
  return page;
}

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

const editor = (page: Page) => page.getByRole('textbox');

const reveal = (page: Page, question: string) =>
  page.getByRole('article', { name: question }).getByRole('button', { name: 'Show' }).click();

/** Waits until the picture shows these logs, written as `a:11 b:1`. */
async function untilDrawn(page: Page, logs: string): Promise<void> {
  await eventually(() =>
    page.evaluate(`[...document.querySelectorAll('tbody tr')].map((row) =>
    row.querySelector('th b').textContent + ':' +
    [...row.querySelectorAll('td > .log-cell b')].map((term) => term.lastChild.data).join('')
  ).join(' ') === ${JSON.stringify(logs)}`),
  );
}

test(
  'a teacher poses Figure 7 on a projector, and then reveals and plays a loss in Figure 8',
  options,
  async (t) => {
    const page = await openExercise(t, null);
    await page.getByLabel('Colours').selectOption('projector');
    await untilDrawn(
      page,
      'top:1114455666 a:111445566 b:1114 c:11144556666 d:111445566677 e:1114444 f:11122233333',
    );
    assert.deepEqual(await illegibleTexts(page, { picture: 18, rest: 18 }), []);
    assert.equal(await page.locator('.verdict').count(), 0);
    await reveal(page, 'Can it occur?');
    await button(page, 'Figure 8 (c)').click();
    await untilDrawn(page, 'S1:124 S2:12 S3:12 S4:1 S5:13');
    assert.equal(await page.locator('.verdict').count(), 0);
    await reveal(page, 'Which entries are safe?');
    await checkAccessible(page);
    await button(page, /^Play: Entry 2 with term 2 is on a majority/).click();
    await page.keyboard.press('End');
    await untilDrawn(page, 'S1:13 S2:13 S3:13 S4:1 S5:13');
    await checkAccessible(page);
    await button(page, 'Back to the questions').click();
    await page.getByText('Entry 1, with term 1.', { exact: true }).waitFor();
  },
);

test(
  'on a phone, a student edits a table, reloads its link, and goes on by hand',
  options,
  async (t) => {
    const page = await openExercise(t, readTable('1; 1; 1'));
    await page.setViewportSize({ width: 390, height: 844 });
    await untilDrawn(page, 'n1:1 n2:1 n3:1');
    await button(page, 'Edit the table').click();
    await page.getByRole('textbox').fill('z: 1 x');
    await page.getByText('has "x", which is not a term').waitFor();
    await page.getByRole('textbox').fill('zz z: 1 1\ny: 1 2\nx: -');
    await untilDrawn(page, 'zz z:11 y:12 x:');
    await page.reload();
    await button(page, 'Go on by hand').click();
    await page
      .getByRole('group', { name: 'y', exact: true })
      .getByRole('button', { name: 'Time out' })
      .click();
    await button(page, 'Let time run').click();
    await untilDrawn(page, 'zz z:12 y:12 x:12');
    await checkAccessible(page);
    assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'));
    await page.goto(page.url().replace('&v=2', ''));
    await page.getByText('This link does not work: a part of it is missing').waitFor();
  },
);

test(
  'a teacher crashes a node, sees the answers in the table, and steps through a run with a remote',
  options,
  async (t) => {
    const page = await openExercise(t, readTable('Quiz 2\na: 1 1 7\nb: 1 2\nc: 1 1 7 7'));
    const rows = () =>
      page
        .locator('tbody tr')
        .allInnerTexts()
        .then((all) =>
          all.map((row) =>
            row
              .replace(/term|\s+/g, ' ')
              .trim()
              .replace(/ +/g, ' '),
          ),
        );
    await page.getByText('Ignored: "Quiz 2"').waitFor();
    const cells = await page.locator('tbody .log-cell').all();
    const colours = await Promise.all(cells.map((cell) => cell.getAttribute('data-term')));
    assert.equal(new Set(colours).size, 3);
    await button(page, 'c has crashed').click();
    assert.match(page.url(), /&crashed=2&v=2$/);
    await page.reload();
    await reveal(page, 'Who can win the next election?');
    await reveal(page, 'Which entries are safe?');
    assert.deepEqual(await rows(), [
      'a can win 1 safe 1 safe 7 safe',
      'b 1 safe 2 can never be committed',
      'c crashed 1 safe 1 safe 7 safe 7 open',
    ]);
    await checkAccessible(page);
    await button(page, /^Play: a can win/).click();
    for (const key of ['Home', 'PageDown', 'PageDown', 'PageUp']) await page.keyboard.press(key);
    await page.getByText('Step 1 of 3').waitFor();
  },
);

test('typed tables outlast the other buttons, Back and a reload', options, async (t) => {
  const page = await openExercise(t, readTable('x: 1; y: 1; z: 1 5'));
  await button(page, 'Figure 8 (c)').click();
  await button(page, 'Edit the table').click();
  const typed = 'Quiz 2\na: 1 1\nb: 1 2\nc: 1';
  await editor(page).fill(typed);
  await button(page, 'b has crashed').click();
  await button(page, 'Figure 8 (e)').click();
  await button(page, 'S1 has crashed').click();
  await page.goBack();
  await untilDrawn(page, 'a:11 b:12 c:1');
  await button(page, 'My table 2').click();
  assert.equal(await editor(page).inputValue(), typed);

  const unfinished = `${typed}\nd: 1 x`;
  await editor(page).fill(unfinished);
  await page.locator('.table-card').getByRole('button').first().click();
  assert.equal(await editor(page).inputValue(), unfinished);
  await page.reload();
  assert.equal(await editor(page).inputValue(), unfinished);
  await button(page, 'Figure 7').click();
  await page.reload();
  await button(page, 'My table 2').click();
  assert.equal(await editor(page).inputValue(), unfinished);
  await button(page, 'My table 1').click();
  await untilDrawn(page, 'x:1 y:1 z:15');
});

test(
  'Back leads from a run to the questions, and steps by hand are kept and begin after the crashes',
  options,
  async (t) => {
    const page = await openExercise(t, readTable('a: 1 2; b: 1; c: 1 (crashed)'));
    await reveal(page, 'Who can win the next election?');
    await button(page, /^Play: a can win/).click();
    await page.reload();
    await page.getByText(/^Step \d of 3$/).waitFor();
    await page.goBack();
    await button(page, /^Play: a can win/).waitFor();

    await button(page, 'Go on by hand').click();
    const node = (name: string) => page.getByRole('group', { name, exact: true });
    await node('a').getByRole('button', { name: 'Time out' }).click();
    await button(page, 'Back to the questions').dblclick();
    await button(page, 'Go on by hand').click();
    await page.reload();
    await node('a').getByText('candidate').waitFor();
    await button(page, 'Start again').click();
    await node('a').getByText('follower').waitFor();
    assert.match(await node('c').innerText(), /dead/);
    await button(page, 'Undo').click();
    await node('a').getByText('candidate').waitFor();
    for (const key of 'uu') await page.keyboard.press(key);
    await page.getByText('0 steps').waitFor();
    assert.match(await node('c').innerText(), /dead/);
  },
);

test('long names stay inside their circles, and differ from each other', options, async (t) => {
  const names = [
    'Frankfurt am Main',
    'follower 1',
    'follower 2',
    'WASHINGTON',
    '東京データセンター',
  ];
  const page = await openExercise(t, readTable(names.map((name) => `${name}: [1]`).join('\n')));
  await page.getByLabel('Colours').selectOption('projector');
  await button(page, 'Go on by hand').click();
  for (const size of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size);
    await eventually(() =>
      page.evaluate(`[...document.querySelectorAll('.stage .node-id')].filter((name) =>
        name.offsetWidth <= name.parentElement.offsetWidth).length === ${names.length}`),
    );
    const shown = await page.locator('.stage .node-id').allInnerTexts();
    assert.equal(new Set(shown).size, names.length);
  }
});
