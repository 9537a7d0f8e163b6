/**
 * Checks that nothing on the page overlaps or is cut off at the sizes of a projector, a monitor and
 * a phone. Screenshots are not compared, because fonts differ between machines.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { createWorld } from '../../../src/engines/world/index.ts';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { toWorldLink } from '../../../src/screens/web/page/sources/world-link.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';
import {
  boxesOf,
  checkAccessible,
  clippedHeight,
  faultsOf,
  outOfSight,
  untilFitted,
} from './measure-page.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

interface Screen {
  readonly width: number;
  readonly height: number;
  readonly theme: string;
}

const projectors = [
  { width: 1280, height: 720, theme: 'projector' },
  { width: 1024, height: 768, theme: 'projector' },
] as const;
const phones = [
  { width: 390, height: 844, theme: 'light' },
  { width: 360, height: 640, theme: 'dark' },
] as const;
const screens = [
  ...projectors,
  { width: 1280, height: 720, theme: 'light' },
  { width: 1920, height: 1080, theme: 'dark' },
  // This is a laptop with the page zoomed in so that a class can read it.
  { width: 853, height: 480, theme: 'light' },
  ...phones,
] as const;

/** The minimum size of a touch target, in pixels. */
const touchSizeMin = 44;

const longAnswer =
  'A log must match that of the leader, so the old leader drops its entry. '.repeat(6);
const lesson = `# A short lesson

It has two steps.

## Kill the leader

Kill the leader. The others no longer hear from it.

- question: Who leads now?
- choice: Nobody
- right choice: One of the others
- choice: Both of the others
- do: kill leader
- until: there is a new leader
- answer: ${longAnswer}

## Restart it

Restart the old leader.

- do: restart all
- until: all nodes follow the leader
- answer: It follows.
`;

async function openWorld(t: TestContext, fragment: string): Promise<Page> {
  const document = pageDocument({ short: lesson });
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  browser ??= openBrowser(scope);
  const page = await endWithTest(t, newPage(await browser));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(address);
  await page.getByRole('region', { name: 'Nodes and messages' }).waitFor();
  return page;
}

async function showOn(page: Page, { theme, ...size }: Screen): Promise<void> {
  await page.setViewportSize(size);
  // Set the theme directly, because opening the page's advanced details to reach the theme menu would change the layout
  // under test.
  await page.evaluate(`document.documentElement.dataset.theme = '${theme}'`);
  await page.evaluate('document.activeElement.blur(); scrollTo(0, 0)');
  await untilFitted(page);
}

async function checkScreens(page: Page): Promise<void> {
  for (const screen of screens) {
    await showOn(page, screen);
    const faults = await faultsOf(page, screen.width < 1024);
    assert.deepEqual(faults, [], `${screen.theme} ${screen.width}`);
  }
}

function button(page: Page, name: string) {
  return page.getByRole('button', { name, exact: true });
}

test(
  'a new simulation shows a welcome panel until the user kills the leader',
  options,
  async (t) => {
    const page = await openWorld(t, '#world');
    const welcome = page.getByRole('region', { name: 'Welcome' });
    await welcome.getByRole('heading', { name: 'Raft' }).waitFor();
    assert.equal(await page.title(), 'Raft');
    await checkAccessible(page);
    await checkScreens(page);
    assert.deepEqual(await outOfSight(page, '.welcome button'), []);
    await button(page, 'Kill the leader').click();
    await page.getByRole('button', { name: / dead$/ }).waitFor();
    assert.equal(await welcome.count(), 0);
  },
);

test(
  'the browser page has buttons to inject and undo faults, and a disabled button explains why it is disabled',
  options,
  async (t) => {
    const page = await openWorld(t, '#world');
    await button(page, 'More').click();
    await button(page, 'Restart all').click({ force: true });
    await page.getByRole('status').getByText('no node is dead').waitFor();
    const untilDisabled = (name: string) =>
      page.getByRole('button', { name, exact: true, disabled: true }).waitFor();
    const pairs = [
      ['Split vote', 'Undo'],
      ['Isolate', 'Heal'],
      ['Partition', 'Heal the network'],
      ['Kill leader', 'Restart all'],
    ] as const;
    for (const [fault, repair] of pairs) {
      await button(page, fault).click();
      await button(page, repair).click();
      await untilDisabled('Undo');
    }
    await button(page, 'Add node').click();
    await page.getByText('accepts writes, 4 of 4 nodes').waitFor();
  },
);

test(
  'the browser page fits a nine-node cluster on every screen size, and shows all nine logs on a projector',
  options,
  async (t) => {
    const world = createWorld({ nodes: 9, seed: 7 });
    world.advance(2000);
    world.act({ type: 'partition', groups: [['n1', 'n2', 'n3', 'n4']] });
    world.act({ type: 'disk', target: 'n9', fault: { type: 'lying' } });
    world.advance(1000);
    world.act({ type: 'speed', factor: 0 });
    const page = await openWorld(t, toWorldLink(world.recipe));
    assert.equal(await page.getByRole('region', { name: 'Welcome' }).count(), 0);
    await checkScreens(page);
    for (const screen of projectors) {
      await showOn(page, screen);
      assert.equal(await page.locator('.logs tbody th').count(), 9);
      assert.deepEqual(await outOfSight(page, '.logs tbody th'), []);
    }
    await button(page, 'More').click();
    await checkScreens(page);
    await button(page, 'Legend').click();
    await checkAccessible(page);
    await checkScreens(page);
  },
);

test(
  'a presentation remote can step through a lesson, and a long explanation fits on a projector screen',
  options,
  async (t) => {
    const page = await openWorld(t, '#world');
    await button(page, 'Start the first lesson').click();
    const step = (title: string) => page.getByRole('heading', { name: title }).waitFor();
    await step('Kill the leader');
    // The keys that a presentation remote sends, such as PageDown, must keep working after a mouse click moves the
    // focus.
    await page.locator('.lesson-card').click();
    const next = page.locator('.lesson .go:not([aria-disabled="true"])');
    await next.waitFor();
    await page.keyboard.press('PageDown');
    await page.getByText(longAnswer.trim()).waitFor();
    await checkAccessible(page);
    for (const fold of ['folded', 'unfolded']) {
      await checkScreens(page);
      for (const screen of projectors) {
        await showOn(page, screen);
        assert.equal(await clippedHeight(page, '.lesson-card'), 0, `${fold} ${screen.width}`);
      }
      await button(page, 'More').click();
    }
    // Clicking a log entry opens its history, which hides the lesson. The first key press after that shows the lesson
    // again without advancing it.
    await page.locator('.logs td button').first().click();
    await page.locator('.lesson').waitFor({ state: 'hidden' });
    await page.keyboard.press('ArrowRight');
    await step('Kill the leader');
    await next.waitFor();
    await page.keyboard.press('ArrowRight');
    await step('Restart it');
    await page.keyboard.press('PageUp');
    await step('Kill the leader');
  },
);

test(
  'the panels that show command replies and what happened to a log entry fit a projector screen without scrolling',
  options,
  async (t) => {
    const page = await openWorld(t, '#world');
    await page.getByRole('button', { name: /^n\d .* leader$/ }).click();
    await page.keyboard.type(':isolate leader\n:set lost yes\n:speed 1\n');
    await page.getByRole('log').getByText('UNCERTAIN').waitFor();
    for (const screen of projectors) {
      await showOn(page, screen);
      assert.equal(await clippedHeight(page, '.exchanges'), 0, `${screen.width}`);
    }
    await page.getByRole('heading', { name: /^n\d leads term [2-9]/ }).waitFor();
    await button(page, 'Heal').click();
    await page.getByRole('button', { name: /dropped entry 2/ }).click();
    await page.locator('.entry-history .dropped').waitFor();
    for (const screen of projectors) {
      await showOn(page, screen);
      assert.equal(await clippedHeight(page, '.entry-history .panel-body'), 0, `${screen.width}`);
    }
  },
);

test(
  "on a phone, a lesson's buttons and the nodes are visible together, and buttons are large enough to tap",
  options,
  async (t) => {
    const page = await openWorld(t, '#lesson=short');
    await page.locator('.lesson .go').waitFor();
    for (const screen of phones) {
      await showOn(page, screen);
      assert.deepEqual(await outOfSight(page, '.lesson .go, .choice, .stage .node-id'), []);
      const parts = await boxesOf(page, '.cluster');
      assert.ok(parts.every(({ bottom }) => bottom <= 2 * screen.height));
      const targets = await boxesOf(page, ':is(header, .lesson, .timeline) :is(button, select)');
      const small = targets.filter(({ top, bottom }) => bottom - top < touchSizeMin);
      assert.deepEqual(small, []);
    }
  },
);

test(
  "on a short phone screen, a lesson's long explanation hides neither the nodes nor their logs",
  options,
  async (t) => {
    const page = await openWorld(t, '#lesson=short');
    await page.locator('.choice').first().waitFor();
    await showOn(page, phones[1]);
    await page.locator('.choice').first().click();
    await page.locator('.lesson .go').click();
    await page.locator('.lesson[data-phase="answered"]').waitFor();
    await showOn(page, phones[1]);
    assert.deepEqual(await outOfSight(page, '.logs tbody th, .stage .node-id, .lesson .go'), []);
  },
);

test(
  'the dashboard starts with at most eight controls, and the More button reveals the advanced details',
  options,
  async (t) => {
    const page = await openWorld(t, '#world');
    await button(page, 'Kill the leader').click();
    await page.getByLabel('Speed').selectOption('1');
    await page.getByRole('region', { name: 'Story' }).getByText('Writes succeed again').waitFor();
    const controls = await boxesOf(
      page,
      ':is(header, .band, aside, .timeline) :is(button, select)',
    );
    assert.ok(controls.length <= 8, controls.map(({ name }) => name).join());
    assert.doesNotMatch(await page.locator('main').innerText(), /pre-?vote|matchIndex|no keys/i);
    await button(page, 'More').click();
    await button(page, 'Write once').click();
    for (const text of ['matchIndex', 'Space and time', 'What happened', 'Split vote'])
      await page.getByText(text).filter({ visible: true }).first().waitFor();
  },
);
