/** The tests that Firefox and WebKit both pass. They open the simulation page from a file, as a student would. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import { readWorldLessonTexts } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { eventRuns, runWords } from '../../../src/screens/picture/index.ts';
import { pageDocument } from '../../../src/screens/web/index.ts';
import { linkToShare } from '../../../src/screens/web/page/sources/world-link.ts';
import { until } from '../../helpers/leto.ts';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';
import type { BrowserOpener, DrivenBrowser } from './driven-browser.ts';
import { illegibleTexts } from './legible-text.ts';

const lessons = readWorldLessonTexts();

export function testBrowser(name: string, open: BrowserOpener, skip: string | false): void {
  const options = { skip, timeout: 600_000 };

  test(`${name} plays a lesson with all its animations, without an error`, options, async (t) => {
    const browser = await open(t, 'full');
    await load(t, browser, '#lesson=first-write');
    await playLesson(browser, 'first-write');
  });

  test(`each step of a lesson is legible in ${name}`, options, async (t) => {
    const browser = await open(t, 'reduced');
    await load(t, browser, '#lesson=election');
    const faults: string[] = [];
    await playLesson(browser, 'election', async (place) => {
      faults.push(...(await illegibleTexts(browser)).map((fault) => `${place}: ${fault}`));
    });
    assert.deepEqual(faults, []);
  });

  test(`${name} draws the list of lessons during a lesson`, options, async (t) => {
    const browser = await open(t, 'reduced');
    await load(t, browser, '#lesson=election');
    await nextRest(browser, '');
    const list = `document.querySelector('select[aria-label=Lesson]')`;
    const isListBlank = async () => (await countColours(browser, list)) === 1;
    // Hide the list first, to be sure that nothing else is drawn in its place.
    await browser.evaluate(`${list}.style.visibility = 'hidden'`);
    await until(() => isListBlank());
    await browser.evaluate(`${list}.style.visibility = ''`);
    await until(async () => !(await isListBlank()));
    await assertNoErrors(browser);
  });

  test(`a simulation link gives the same run in ${name} as in Node`, options, async (t) => {
    const world = worldWithFaults();
    const browser = await open(t, 'reduced');
    await load(t, browser, await linkToShare(world.recipe));
    const more = `[...document.querySelectorAll('button')].find((one) => one.textContent === 'More')`;
    await waitFor(browser, more);
    await browser.evaluate(`${more}.click()`);
    await waitFor(browser, `document.querySelector('.narration li')`);
    assert.deepEqual(await browser.evaluate(shownEvents), eventsOf(world));
    await assertNoErrors(browser);
  });
}

/** The page collects its own errors, because WebKit's driver reports none. */
const errorCollector = `<script>
  window.pageErrors = [];
  addEventListener('error', ({ message }) => pageErrors.push(message));
  addEventListener('unhandledrejection', ({ reason }) => pageErrors.push(String(reason)));
  addEventListener('securitypolicyviolation', (event) => pageErrors.push('violated ' + event.violatedDirective));
  console.error = console.warn = (...words) => pageErrors.push(words.join(' '));
</script>`;

async function load(t: CleanupScope, browser: DrivenBrowser, fragment: string): Promise<void> {
  const file = join(temporaryFolder(t), 'page.html');
  // The collector goes before the Content-Security-Policy, which would block it. There it also sees errors during load.
  const charset = '<meta charset="utf-8">';
  writeFileSync(file, pageDocument(lessons).html.replace(charset, charset + errorCollector));
  await browser.goTo(pathToFileURL(file).href + fragment);
}

async function assertNoErrors(browser: DrivenBrowser): Promise<void> {
  assert.deepEqual(await browser.evaluate('pageErrors'), []);
}

/** Waits until an expression is truthy. An error in the page ends the wait, because it says more than a timeout. */
async function waitFor(browser: DrivenBrowser, expression: string): Promise<void> {
  await until(() => browser.evaluate(`pageErrors.length > 0 || Boolean(${expression})`));
  await assertNoErrors(browser);
}

/** Waits until the lesson needs the student at a place other than `before`. Returns the step's title and phase. */
async function nextRest(browser: DrivenBrowser, before: string): Promise<string> {
  const place = `(document.querySelector('.lesson h2')?.textContent + ' ' + document.querySelector('.lesson')?.dataset.phase)`;
  await waitFor(
    browser,
    `/(asking|answered|ended)$/.test(${place}) && ${place} !== ${JSON.stringify(before)}`,
  );
  // The picture follows the size of its box one frame later, and fitted text takes another frame.
  await browser.evaluate(
    'new Promise((end) => requestAnimationFrame(() => requestAnimationFrame(end)))',
  );
  return browser.evaluate(place);
}

/** Plays the open lesson to its end, always taking the first choice, and checks that it showed every step. */
async function playLesson(
  browser: DrivenBrowser,
  name: string,
  atRest?: (place: string) => Promise<void>,
): Promise<void> {
  const places: string[] = [];
  for (let place = await nextRest(browser, ''); ; place = await nextRest(browser, place)) {
    places.push(place);
    await atRest?.(place);
    if (place.endsWith('ended')) break;
    await browser.evaluate(`document.querySelector('.choice:enabled')?.click()`);
    await waitFor(browser, `document.querySelector('.lesson .go:not([aria-disabled=true])')`);
    await browser.evaluate(`document.querySelector('.lesson .go').click()`);
  }
  const titles = parseLesson(lessons[name] ?? '', name, name).steps.map(({ title }) => title);
  const unseen = titles.filter((title) => !places.some((place) => place.includes(title)));
  assert.deepEqual(unseen, []);
  await assertNoErrors(browser);
}

/** This much of an element's edge is ignored, so that an empty frame counts as blank. */
const edgePixels = 4;

/** Counts the colours on the screen inside the element to which the expression evaluates. */
async function countColours(browser: DrivenBrowser, element: string): Promise<number> {
  const [width, height, x, y] = await browser.evaluate<number[]>(
    `['width', 'height', 'x', 'y'].map((name) => Math.round(${element}.getBoundingClientRect()[name]))`,
  );
  assert.ok(width && height, `${element} has no size`);
  const inside = [
    '-crop',
    `${width}x${height}+${x}+${y}`,
    '+repage',
    '-shave',
    `${edgePixels}x${edgePixels}`,
  ];
  const input = await browser.screenshot();
  return Number(execFileSync('convert', ['png:-', ...inside, '-format', '%k', 'info:'], { input }));
}

/** Returns a run with writes, a lossy link and two failovers, whose course depends on many random numbers. */
function worldWithFaults(): World {
  const world = createWorld({ nodes: 5, seed: 3_141_592_653 });
  const write = (command: string) => {
    world.request('leader', command);
    world.advance(2000);
  };
  world.act({
    type: 'link',
    from: 'n1',
    to: 'n2',
    oneWay: false,
    drop: 0.2,
    delayMs: 7,
    jitterMs: 13,
  });
  world.advance(2000);
  write('SET greeting grüß');
  const [killed = ''] = world.act({ type: 'kill', target: 'leader' });
  world.advance(2000);
  write('INCRBYFLOAT price 0.1');
  world.act({ type: 'isolate', target: 'leader' });
  write('SET lost yes');
  world.act({ type: 'restart', target: killed });
  world.act({ type: 'heal' });
  world.advance(2000);
  write('RPUSH queue a b');
  // Otherwise the page would stop the time itself, which is one more event.
  world.act({ type: 'speed', factor: 0 });
  return world;
}

/** Reads the list "What happened": the time of each event to the millisecond, its sentence and its reason. */
const shownEvents = `[...document.querySelectorAll('.narration li')].map((line) => {
  const parts = [...line.querySelectorAll('p, summary, small')].map((part) => part.textContent);
  return line.querySelector('time').dateTime + ' ' + parts.join(': ');
})`;

function eventsOf({ view }: World): string[] {
  const runs = eventRuns(view.events, '').sort((a, b) => a.last.order - b.last.order);
  return runs.map((run) => {
    const { text, times } = runWords(run);
    return `${run.last.at} ${times > 1 ? text.replace(/(?=: |$)/, `×${times}`) : text}`;
  });
}
