/** Checks every step of some lessons on the screens with the least room. All lessons would take one file too long. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { type Browser, openBrowser } from './browser.ts';
import { Sweep, tightScreens } from './sweep.ts';
import { lessonTexts, openStill, sweepLesson } from './swept-pages.ts';

export function testLegibleLessons({ isCore }: { readonly isCore: boolean }): void {
  const options = { skip: missing('chromium'), timeout: 600_000 };
  const scope = fileScope();
  let browser: Promise<Browser> | null = null;
  for (const [name, text] of Object.entries(lessonTexts)) {
    if ((parseLesson(text, name, name).track === 'core') !== isCore) continue;
    test(
      `each step of the lesson ${name} is legible on a phone and on projectors`,
      options,
      async (t) => {
        browser ??= openBrowser(scope);
        const sweep = new Sweep(tightScreens);
        const page = await openStill(t, await browser, `#lesson=${name}`);
        await sweepLesson(sweep, page, { name, isRight: false });
        assert.deepEqual(sweep.faults, []);
      },
    );
  }
}
