/**
 * Checks that the dashboard, the dialogs and some hard slides are legible on the screens with the least room, and that
 * the checks find what they should. legibility.nightly.test.ts has all themes and sizes.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { createWorld } from '../../../src/engines/world/index.ts';
import { challengesDocument } from '../../../src/lab/page/index.ts';
import { LessonController } from '../../../src/screens/lesson/index.ts';
import { pageDocument, WebServer } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { FakeCluster } from '../lesson/fake-cluster.ts';
import { quiz } from '../lesson/quiz.ts';
import { newPage, openBrowser } from './browser.ts';
import { faintTexts } from './faint-text.ts';
import { FakeSource } from './fake-source.ts';
import { illegibleTexts } from './legible-text.ts';
import { outOfSight, untilFitted } from './measure-page.ts';
import { nextRest } from './presenting.ts';
import { allScreens, Sweep, tightScreens, usual } from './sweep.ts';
import { openStill, sweepDashboard, sweepLesson, troubledWorld } from './swept-pages.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

const phone = usual(390, 664);
const screens = [phone, usual(1024, 768), usual(1280, 720)];

async function open(t: TestContext, address: string): Promise<Page> {
  browser ??= openBrowser(scope);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  return page;
}

async function openDocument(
  t: TestContext,
  fragment: string,
  document?: ReturnType<typeof pageDocument>,
): Promise<Page> {
  browser ??= openBrowser(scope);
  return openStill(t, await browser, fragment, document);
}

async function faultsOnAllScreens(page: Page, place: string): Promise<string[]> {
  const sweep = new Sweep(screens);
  await sweep.check(page, place);
  return sweep.faults;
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

test(
  'the illegibleTexts helper accepts an ellipsis only where a browser draws one',
  options,
  async (t) => {
    const page = await open(t, 'about:blank');
    await page.setContent(`<style>p { font: 16px monospace; overflow: hidden; text-overflow: ellipsis }</style>
    <p style="width: 4ch">roomy</p><p style="width: 1ch">narrow</p><p style="width: 4ch; display: flex">flexible</p>`);
    const cutOff = ['"narrow" is cut off', '"flexible" is cut off'];
    assert.deepEqual(await illegibleTexts(page, undefined, true), cutOff);
    assert.deepEqual(await illegibleTexts(page), ['"roomy" is shortened', ...cutOff]);
  },
);

test(
  'the faintTexts helper sees through grounds, pseudo-elements and opacity',
  options,
  async (t) => {
    const page = await open(t, 'about:blank');
    await page.setContent(`<style>i::before { content: ""; position: absolute; inset: 0; background: black }</style>
    <p style="color: white; background: black">clear <code style="background: white">code</code></p>
    <p style="opacity: 0.2">faded</p><i style="position: relative">dark</i>
    <button disabled>idle</button><button disabled class="choice" style="color: red; background: red">chosen</button>`);
    assert.deepEqual(await faintTexts(page), [
      '"code" has a contrast of 1.0',
      '"faded" has a contrast of 1.6',
      '"dark" has a contrast of 1.0',
      '"chosen" has a contrast of 1.0',
    ]);
  },
);

test('a sweep finds a page that never rests, and one that scrolls sideways', options, async (t) => {
  const page = await open(t, 'about:blank');
  await page.setContent(`<hr style="width: 500px">
    <script>(function turn() { document.body.classList.toggle('odd'); requestAnimationFrame(turn); })()</script>`);
  const sweep = new Sweep([phone]);
  await sweep.check(page, 'here');
  assert.deepEqual(sweep.faults, [
    'here: the page never comes to rest (light 390x664)',
    'here: the page scrolls sideways (light 390x664)',
  ]);
});

test(
  'a step whose labels only just lack room comes to rest on every screen',
  options,
  async (t) => {
    const page = await openDocument(t, '#lesson=pre-vote&step=10&v=5');
    const sweep = new Sweep(allScreens);
    await sweepLesson(sweep, page, { name: 'pre-vote', isRight: true, only: 10 });
    assert.deepEqual(sweep.faults, []);
  },
);

test(
  'the dashboard shows a long value beside its whole key, and cuts nothing unmarked',
  options,
  async (t) => {
    const page = await openDocument(t, troubledWorld(3));
    const sweep = new Sweep([...tightScreens, usual(1280, 800)]);
    await sweepDashboard(sweep, page, 'three nodes');
    assert.deepEqual(sweep.faults, []);
    const shortened = await illegibleTexts(page);
    assert.ok(shortened.includes('"Alice Wonderland Smith" is shortened'), shortened.join());
    assert.ok(!shortened.includes('"user:1" is shortened'));
  },
);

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
    await page.setViewportSize({ width: phone.width, height: phone.height });
    await untilFitted(page);
    assert.deepEqual(await outOfSight(page, '.node-moves button, .stage .node-id'), []);
  },
);
