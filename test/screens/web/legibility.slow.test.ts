/**
 * Checks that every lesson step and every dialog is legible on two projector sizes and a small
 * phone.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { createWorld } from '../../../src/engines/world/index.ts';
import { challengesDocument } from '../../../src/lab/page/index.ts';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { LessonController } from '../../../src/screens/lesson/index.ts';
import { DocumentServer, pageDocument, WebServer } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { FakeCluster } from '../lesson/fake-cluster.ts';
import { quiz } from '../lesson/quiz.ts';
import { newPage, openBrowser } from './browser.ts';
import { FakeSource } from './fake-source.ts';
import { illegibleTexts } from './legible-text.ts';
import { outOfSight, untilFitted } from './measure-page.ts';
import { illegibleInLastRow, nextRest } from './presenting.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

const phone = { width: 390, height: 664 };
const projector = { width: 1280, height: 720 };
const screens = [phone, { width: 1024, height: 768 }, projector];
const lessons = readWorldLessonTexts();

async function open(t: TestContext, address: string): Promise<Page> {
  browser ??= openBrowser(scope);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
}

async function openDocument(t: TestContext, fragment: string, document = pageDocument(lessons)) {
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  return open(t, address);
}

async function faultsOnAllScreens(page: Page, place: string): Promise<string[]> {
  const faults = [];
  for (const screen of screens) {
    await page.setViewportSize(screen);
    await untilFitted(page);
    faults.push(...(await illegibleTexts(page)).map((one) => `${place}, ${screen.width}: ${one}`));
  }
  return faults;
}

/** On projectors, a lesson is checked in the theme Projector, whose text needs the most room. */
async function faultsOfStep(page: Page, place: string): Promise<string[]> {
  const faults = [];
  for (const screen of screens) {
    const theme = screen === phone ? 'system' : 'projector';
    await page.evaluate(`document.documentElement.dataset.theme = '${theme}'`);
    await page.setViewportSize(screen);
    await untilFitted(page);
    const found = await (screen === projector ? illegibleInLastRow(page) : illegibleTexts(page));
    faults.push(...found.map((one) => `${place}, ${screen.width}: ${one}`));
  }
  return faults;
}

function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).click();
}

test(
  'the illegibleTexts helper detects text that is too small, cut off or overlapped',
  options,
  async (t) => {
    const page = await open(t, 'about:blank');
    await page.setContent(`<p style="font-size: 11px">small</p>
    <p style="width: 20px; overflow: hidden">unbreakable</p>
    <p>below</p><p style="margin-top: -32px">above</p>`);
    assert.deepEqual(await illegibleTexts(page), [
      '"small" has 11.0 px',
      '"unbreakable" is cut off',
      '"below" overlaps "above"',
    ]);
  },
);

test(
  'the illegibleTexts helper detects text outside its box, a label on a node and a crowded tick',
  options,
  async (t) => {
    const page = await open(t, 'about:blank');
    await page.setContent(`<style>b::after { content: ""; display: inline-block; height: 9px }</style>
    <p class="snapshot-card" style="height: 5px">high</p>
    <p class="node-shape" style="width: 70px; height: 70px">n1</p>
    <p class="majority-label" style="margin-top: -45px">voters</p>
    <div class="slot"><p class="log-cell" style="width: 22px"><b>1</b></p></div>`);
    assert.deepEqual(await illegibleTexts(page), [
      '"high" spills out of its box',
      '"voters" covers "n1"',
      'a tick crowds "1"',
    ]);
  },
);

for (const name of Object.keys(lessons)) {
  test(
    `each step of the lesson ${name} is legible on a phone and on projectors`,
    options,
    async (t) => {
      const page = await openDocument(t, `#lesson=${name}`);
      const faults = [];
      const textTops = new Set<number>();
      for (let place = await nextRest(page, ''); ; place = await nextRest(page, place)) {
        faults.push(...(await faultsOfStep(page, place)));
        textTops.add((await page.locator('.lesson').boundingBox())?.y ?? 0);
        if (place.endsWith('ended')) break;
        if (await page.locator('.choice:enabled').count()) await page.keyboard.press('1');
        await page.locator('.lesson .go').click();
      }
      assert.deepEqual(faults, []);
      assert.equal(textTops.size, 1, 'the picture keeps its height from step to step');
      assert.ok(
        Math.min(...textTops) >= 0.7 * projector.height,
        'the picture has most of the height',
      );
    },
  );
}

test(
  "a teacher's lesson with many paragraphs and long logs is legible, also after a change of theme",
  options,
  async (t) => {
    const paragraphs = 'A short paragraph.\n\n'.repeat(7);
    const items = [
      'reveal: logs, commands',
      'do: 7 x n1> set a 1',
      'until: the commit index of all nodes is 8',
    ];
    const own = `# Own\n\nIt is long.\n\n- version: 4\n\n## Write\n\n${paragraphs}- ${items.join('\n- ')}\n`;
    const page = await openDocument(t, '#lesson=own', pageDocument({ own }));
    await nextRest(page, '');
    await page.locator('[data-slot="n3 8"]').getByText('a=1').waitFor();
    await page.getByLabel('Colours').selectOption('projector');
    await untilFitted(page);
    assert.deepEqual(await illegibleTexts(page), []);
  },
);

test(
  'the dashboard and its dialogs are legible on a phone and on projectors',
  options,
  async (t) => {
    // A link fixes the moment. At this one, a reply is still on its way when the write adds two messages.
    const world = createWorld({ seed: 5 });
    world.advance(2074);
    const page = await openDocument(t, toWorldLink(world.recipe));
    await page.getByRole('button', { name: 'Resume time' }).waitFor();
    const faults = await faultsOnAllScreens(page, 'dashboard');
    await press(page, 'Write once');
    await press(page, 'More');
    faults.push(...(await faultsOnAllScreens(page, 'details')));
    const openers = ['Keys', 'Copy link', 'Legend', /^AppendEntries from/];
    for (const name of openers) {
      await page.getByRole('button', { name, exact: true }).first().click();
      await page.locator('dialog[open], .legend, .message-card').waitFor();
      faults.push(...(await faultsOnAllScreens(page, String(name))));
      await page.keyboard.press('Escape');
    }
    assert.deepEqual(faults, []);
  },
);

test(
  'the Invite dialog, including its --web-host hint, is legible on a phone and on projectors',
  options,
  async (t) => {
    const cluster = Object.assign(new FakeCluster(), { untilChange: () => pause(20) });
    const controller = endWithTest(
      t,
      new LessonController({ lessons: [quiz], cluster, pace: null }),
    );
    const backend = Object.assign(new FakeSource(), { lessons: controller });
    const server = await endWithTest(t, WebServer.start({ backend, host: '127.0.0.1', port: 0 }));
    controller.take({ type: 'begin', name: 'quiz' });
    const page = await open(t, server.address.presenter);
    await press(page, 'Invite');
    await page.getByRole('dialog').getByText('--web-host').waitFor();
    assert.deepEqual(await faultsOnAllScreens(page, 'invitation'), []);
  },
);

test(
  "a Raft puzzle page is legible on every screen size, and shows every node's buttons even on a phone",
  options,
  async (t) => {
    const page = await openDocument(t, '#challenge=vote-restriction', challengesDocument());
    await page.getByRole('button', { name: 'Write', disabled: false }).click();
    assert.deepEqual(await faultsOnAllScreens(page, 'challenge'), []);
    await page.setViewportSize(phone);
    await untilFitted(page);
    assert.deepEqual(await outOfSight(page, '.node-moves button, .stage .node-id'), []);
  },
);
