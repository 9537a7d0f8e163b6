/**
 * Tests the pages that need no running cluster: the report that replays a recording, and the
 * in-browser simulation.
 */

import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright-core';
import { leaderOf } from '../../../src/core/control/index.ts';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { reportPage, summarize } from '../../../src/screens/report/index.ts';
import { DocumentServer, liveReport, pageDocument } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { eventLine, fileWith, textOf } from '../../engines/recording/fixtures.ts';
import { hostileRecording } from '../../engines/recording/hostile.ts';
import { assertNoControls, hostile } from '../../helpers/hostile-text.ts';
import { until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { hostileLesson } from '../lesson/hostile-lesson.ts';
import { healthy } from '../tui/fixtures.ts';
import { newPage, openBrowser } from './browser.ts';
import { quizText } from './quiz-lesson.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };

/** The size limit for the page after gzip. */
const pageBytesMax = 500_000;

const scope = fileScope();
let browser: Promise<Browser> | null = null;

// An open page keeps simulating, which would slow every later test down.
afterEach(async () => {
  for (const context of (await browser)?.contexts() ?? []) await context.close();
});

async function openPage(
  document: ReturnType<typeof pageDocument>,
  fragment: string,
): Promise<Page> {
  browser ??= openBrowser(scope);
  const page = await newPage(await browser);
  const started = DocumentServer.start({ document, fragment, port: 0 });
  const { address } = await endWithTest(scope, started);
  page.on('console', (message) => assert.fail(`the browser complains: ${message.text()}`));
  await page.goto(address);
  return page;
}

/**
 * Opens the dashboard with all details, skipping the welcome screen that layout.slow.test.ts
 * covers.
 */
async function openDetails(...served: Parameters<typeof openPage>): Promise<Page> {
  const page = await openPage(...served);
  await page.getByRole('button', { name: 'More' }).click();
  return page;
}

test('the browser page stays within its gzipped size limit with all lessons included', () => {
  const { html } = pageDocument(readWorldLessonTexts());
  const bytes = gzipSync(html).length;
  assert.ok(bytes < pageBytesMax, `the page has ${bytes} bytes`);
});

test(
  'an HTML report can switch between its summary and a replay of the recording',
  options,
  async () => {
    const lines = [{ t: 0, view: healthy() }, eventLine(60_000, 'n2', 'killed')];
    const text = textOf(lines);
    const report = reportPage(summarize(new Recording(linesOfText('run', text))));
    const page = await openPage(liveReport(report, text), '');
    await page.getByRole('heading', { name: 'Timeline' }).waitFor();
    await page.getByRole('button', { name: 'Play this run' }).click();
    await page.getByRole('button', { name: /^n1 .* leader$/ }).waitFor();
    await page.getByLabel('Go to a time').press('End');
    await page.getByRole('region', { name: 'Story' }).getByText('n2 was killed').waitFor();
    await page.getByRole('button', { name: 'Report' }).click();
    await page.getByRole('heading', { name: 'Timeline' }).waitFor();
  },
);

test('`replay --web --at` starts the player at that time', options, async (t) => {
  const file = fileWith(
    t,
    textOf([{ t: 0, view: healthy() }, eventLine(3_600_000, 'n2', 'killed')]),
  );
  let printed = '';
  Program.create(t)
    .start('replay', file, '--at', '30m', '--web')
    .stdout?.on('data', (chunk) => {
      printed += chunk;
    });
  await until(() => printed.endsWith('\n'));
  browser ??= openBrowser(scope);
  const page = await newPage(await browser);
  await page.goto(printed.replace('page: ', '').trim());
  const positionMs = Number(await page.getByLabel('Go to a time').inputValue());
  assert.ok(positionMs >= 1_800_000 && positionMs < 3_600_000, `${positionMs}`);
});

test(
  'dropping a recording file onto the simulation page replays it instead of the simulation',
  options,
  async () => {
    const page = await openDetails(pageDocument(), '#world');
    // Once the page responds to a click, it is also ready to accept dropped files.
    await page.getByRole('button', { name: 'Stop time' }).click();
    await page.getByRole('button', { name: 'Resume time' }).waitFor();
    const text = textOf([{ t: 0, view: healthy() }, eventLine(60_000, 'n2', 'killed')]);
    const utf16 = Buffer.from(`\ufeff${text}\r\n`, 'utf16le');
    await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array([${utf16.join()}])], 'run.jsonl'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }`);
    await page.getByLabel('Go to a time').press('End');
    await page.getByRole('region', { name: 'Story' }).getByText('n2 was killed').waitFor();
    await page.getByRole('button', { name: 'Back to the simulation' }).click();
    await page.getByText('simulated', { exact: true }).waitFor();
  },
);

test(
  'the user can rewind a simulation, start a new branch from there, and share the original branch as a link',
  options,
  async () => {
    const page = await openDetails(pageDocument(), '#world');
    assert.equal(await page.getByLabel('Speed', { exact: true }).inputValue(), '0.1');
    await page.getByRole('button', { name: 'Kill', exact: true }).click();
    await page.getByRole('button', { name: / dead$/ }).waitFor();
    await page.getByLabel('Go to a time').press('Home');
    const goOn = page.getByRole('button', { name: 'Continue from here' });
    await goOn.waitFor();
    await page.keyboard.press('u');
    await page.getByText('there is no fault left to undo').waitFor();
    assert.equal(await page.getByLabel('Branch').count(), 0);
    await goOn.click();
    await page.getByLabel('Branch').waitFor();
    assert.equal(await page.getByRole('button', { name: / dead$/ }).count(), 0);
    await page.getByLabel('Branch').selectOption('0');
    await page.getByRole('button', { name: / dead$/ }).waitFor();
    const dead = await page.getByRole('button', { name: / dead$/ }).getAttribute('data-node');
    await page.getByRole('button', { name: 'Copy link' }).click();
    const link = await page.getByRole('dialog').getByLabel('Address').inputValue();
    const other = await page.context().newPage();
    await other.goto(link);
    await other.getByText(`You killed ${dead}`).waitFor();
  },
);

test(
  "opening a shared link replaces the tab's current simulation, or shows an error if the link is broken",
  options,
  async () => {
    const world = createWorld();
    world.advance(1000);
    world.act({ type: 'kill', target: 'n3' });
    const link = toWorldLink(world.recipe);
    const page = await openPage(pageDocument(readWorldLessonTexts()), '#world');
    await page.getByRole('button', { name: /^n3 .* (?:follower|leader)$/ }).waitFor();
    const follow = (hash: string) => page.goto(page.url().replace(/#.*/, hash));
    await follow(link);
    await page.getByRole('button', { name: /^n3 .* dead$/ }).waitFor();
    const { recipe } = world;
    const strange = toWorldLink({ ...recipe, options: { nodes: 99 } });
    for (const broken of [link.slice(0, -9), strange, '#lesson=none']) {
      await follow(broken);
      const problem = page.getByRole('alert').filter({ hasText: 'This link does not work' });
      await problem.waitFor();
      await page.keyboard.press('Escape');
      await problem.waitFor({ state: 'detached' });
      await page.getByRole('button', { name: /^n3 .* (?:follower|leader)$/ }).waitFor();
    }
  },
);

test(
  'clicking a "dropped entry" event rewinds the simulation to when the entry was still in the log',
  options,
  async () => {
    const world = createWorld({ seed: 3 });
    world.advance(2000);
    const leader = leaderOf(world.view)?.id;
    assert.ok(leader);
    world.act({ type: 'isolate', target: leader });
    world.request(leader, ['SET', 'lost', 'yes']);
    world.advance(2000);
    world.act({ type: 'heal' });
    world.advance(1000);
    const page = await openDetails(pageDocument(), toWorldLink(world.recipe));
    const heading = page.getByRole('button', { name: /dropped entry 2\s*lost=yes/ });
    await heading.waitFor();
    const dropping = page
      .getByRole('region', { name: 'What happened' })
      .getByRole('listitem')
      .filter({ hasText: `${leader} dropped entry 2` });
    await dropping.getByRole('button').click();
    await heading.waitFor({ state: 'detached' });
    await page.getByTitle(/^entry 2.*SET lost yes/).waitFor();
  },
);

test(
  "the browser page fits nine nodes' long logs on screen, and keeps a conflicting entry visible while scrolling",
  options,
  async () => {
    const world = createWorld({ nodes: 9 });
    world.advance(2000);
    const leader = leaderOf(world.view)?.id ?? '';
    world.act({ type: 'isolate', target: leader });
    world.request(leader, 'SET doomed 1');
    world.advance(2000);
    for (let count = 0; count < 60; count += 1) world.request('leader', `SET beat ${count}`);
    world.advance(500);
    const page = await openPage(pageDocument(), toWorldLink(world.recipe));
    await page.getByTitle('entry 2, term 1, not known to be committed: SET doomed 1').waitFor();
    const lastRow = await page.getByRole('rowheader', { name: 'n9' }).boundingBox();
    assert.ok(lastRow && lastRow.y + lastRow.height < (page.viewportSize()?.height ?? 0));
    const heading = (index: number) =>
      page.getByRole('columnheader', { name: `${index}`, exact: true });
    await heading(62).hover();
    await page.mouse.wheel(-600, 0);
    await page.getByRole('button', { name: 'Back to the newest' }).waitFor();
    await heading(61).waitFor({ state: 'detached' });
    await heading(2).waitFor();
    await page.getByRole('button', { name: 'Back to the newest' }).click();
    await heading(61).waitFor();
  },
);

test(
  "a lesson runs beside a simulated cluster, and pressing N shows the presenter's notes",
  options,
  async () => {
    const page = await openPage(pageDocument({ quiz: quizText, other: quizText }), '#lesson=quiz');
    const lesson = page.getByRole('region', { name: 'Lesson' });
    await lesson.getByRole('heading', { name: '1/3 Write a' }).waitFor();
    await page.keyboard.press('N');
    await lesson.getByText('It does.').waitFor();
    await page.keyboard.press('N');
    await page.keyboard.press('1');
    await page.keyboard.press('Enter');
    await lesson.getByText('You were right.').waitFor();
    await lesson.getByRole('button', { name: 'Next: Write b' }).click();
    await lesson.getByText('set b 1').waitFor();
    await page.getByRole('combobox', { name: 'Lesson' }).selectOption('other');
    await lesson.getByRole('heading', { name: '1/3 Write a' }).waitFor();
    await lesson.getByRole('button', { name: 'Leave' }).click();
    await lesson.waitFor({ state: 'detached' });
  },
);

test(
  'clicking "What next?" announces the next significant event, such as an election win, and the next click makes it happen',
  options,
  async () => {
    const page = await openDetails(pageDocument(), '#world');
    const forecast = page.locator('.prediction');
    const next = async () => {
      await page.getByRole('button', { name: 'What next?' }).click();
      await forecast.first().waitFor();
      return (await forecast.allTextContents()).join(' ');
    };
    assert.match(await next(), /^Nothing changes by itself/);
    await page.keyboard.press('L');
    // Keep clicking until a win is predicted, because which node campaigns, and how often, depends on when the leader
    // was killed.
    let victory: RegExpExecArray | null = null;
    while (!victory) {
      const prediction = await next();
      assert.match(prediction, /^Next: n\d will [^:]+: ./);
      victory = /(n\d) will win (the election of term \d+)/.exec(prediction);
    }
    const [, winner, election] = victory;
    await next();
    await page.getByText(`${winner} won ${election}`).waitFor();
  },
);

test(
  'the browser page hides its prediction of the next event when the user kills a node or rewinds the simulation',
  options,
  async () => {
    const page = await openDetails(pageDocument(), '#world');
    await page.getByRole('button', { name: 'Stop time' }).click();
    await page.keyboard.press('L');
    await page.getByRole('button', { name: 'What next?' }).click();
    const prediction = page.locator('.prediction').first();
    await prediction.waitFor();
    await page.getByLabel('Go to a time').press('Home');
    await prediction.waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Back to the end' }).click();
    const [, candidate = ''] = /(n\d) will/.exec((await prediction.textContent()) ?? '') ?? [];
    await page.locator(`[data-node=${candidate}]`).click();
    await page.getByRole('button', { name: 'Kill', exact: true }).click();
    await prediction.waitFor({ state: 'detached' });
  },
);

test(
  'rewinding a simulation hides the replies, events and faults that came later',
  options,
  async () => {
    const world = createWorld();
    world.advance(2000);
    const page = await openDetails(pageDocument(), toWorldLink(world.recipe));
    await page.getByLabel(/^Redis command/).fill('set later yes');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Kill', exact: true }).click();
    await page.getByText('was killed').waitFor();
    const later = page.getByText(/later|killed|leto-cluster kill/).filter({ visible: true });
    await page.getByLabel('Go to a time').press('Home');
    await page.getByRole('button', { name: 'Continue from here' }).waitFor();
    assert.deepEqual(await later.allTextContents(), []);
    assert.equal(await page.locator('.track .is-fault').count(), 0);
  },
);

test(
  'the browser page shows a progress bar while it loads a five-day simulation, and lets the user cancel',
  options,
  async () => {
    const link = toWorldLink({ ...createWorld().recipe, nowMs: 5 * 24 * 3_600_000 });
    const page = await openPage(pageDocument(), link);
    await page.getByRole('progressbar', { name: 'Replayed' }).waitFor();
    await page.getByRole('button', { name: 'Start a new world instead' }).click();
    assert.equal(await page.getByLabel('Speed', { exact: true }).inputValue(), '0.1');
  },
);

test(
  'the browser page can open a five-minute simulation from a shared link and rewind it',
  options,
  async () => {
    const world = createWorld();
    world.advance(300_000);
    world.act({ type: 'kill', target: 'n3' });
    const page = await openPage(pageDocument(), toWorldLink(world.recipe));
    await page.getByRole('button', { name: /^n3 .* dead$/ }).waitFor();
    await page.getByLabel('Go to a time').fill('290000');
    await page.getByRole('button', { name: /^n3 .* (?:follower|leader)$/ }).waitFor();
  },
);

async function assertShownAsText(page: Page): Promise<void> {
  await page.getByText('\\x1b]0;MARK').filter({ visible: true }).first().waitFor();
  const html = await page.locator('#page').innerHTML();
  // Remove the `class` and `data-*` attributes before looking for control characters, because they only select styles
  // and are never displayed.
  assertNoControls(html.replace(/ (?:class|data-\w+)="[^"]*"/g, ''));
  assert.equal(await page.locator('img, a[href^="javascript"]').count(), 0);
}

test(
  'HTML and control characters from a lesson, a recording or a link are escaped on the page',
  options,
  async () => {
    await assertShownAsText(await openPage(pageDocument({ l: hostileLesson() }), '#lesson=l'));
    const acts = [{ atMs: 0, intent: { type: hostile } as never }];
    const link = toWorldLink({ options: {}, acts, nowMs: 0 });
    await assertShownAsText(await openPage(pageDocument(), link));
    const text = hostileRecording();
    const report = reportPage(summarize(new Recording(linesOfText('run', text))));
    const page = await openPage(liveReport(report, text), '#play');
    await page.getByRole('button', { name: 'More' }).click();
    await page.getByLabel('Go to a time').press('End');
    await assertShownAsText(page);
  },
);
