/** Sweeps every step of every lesson, after a wrong and after a right choice, and the dashboard, over all themes and sizes. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { type Browser, openBrowser, type Page } from './browser.ts';
import { allScreens, Sweep } from './sweep.ts';
import {
  lessonTexts,
  openStill,
  sweepDashboard,
  sweepLesson,
  troubledWorld,
} from './swept-pages.ts';

const options = { skip: missing('chromium'), timeout: 1_200_000 };
const scope = fileScope();
let browser: Promise<Browser> | null = null;

async function check(
  t: TestContext,
  fragment: string,
  visit: (sweep: Sweep, page: Page) => Promise<void>,
) {
  browser ??= openBrowser(scope);
  const sweep = new Sweep(allScreens);
  await visit(sweep, await openStill(t, await browser, fragment));
  t.diagnostic(`${sweep.shownCount} screens`);
  assert.deepEqual(sweep.faults, []);
}

for (const name of Object.keys(lessonTexts))
  for (const isRight of [false, true])
    test(
      `the lesson ${name} is legible on every screen with ${isRight ? 'right' : 'wrong'} choices`,
      options,
      (t) =>
        check(t, `#lesson=${name}`, (sweep, page) => sweepLesson(sweep, page, { name, isRight })),
    );

for (const nodes of [3, 5, 9])
  test(`the dashboard of ${nodes} nodes is legible on every screen`, options, (t) =>
    check(t, troubledWorld(nodes), (sweep, page) => sweepDashboard(sweep, page, 'dashboard')),
  );
