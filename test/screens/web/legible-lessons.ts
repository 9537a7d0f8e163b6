/** Checks every step of the core or of the advanced lessons. All of them would take one test file too long. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { type Browser, openBrowser } from './browser.ts';
import { allScreens, Sweep, tightScreens } from './sweep.ts';
import { lessonTexts, openStill, sweepLesson } from './swept-pages.ts';

const extents = {
  'the screens with the least room': { screens: tightScreens, choices: ['wrong'] },
  'every screen': { screens: allScreens, choices: ['wrong', 'right'] },
};

export function testLegibleLessons(track: 'core' | 'advanced', extent: keyof typeof extents): void {
  const options = { skip: missing('chromium'), timeout: 1_200_000 };
  const { screens, choices } = extents[extent];
  const scope = fileScope();
  let browser: Promise<Browser> | null = null;
  for (const [name, text] of Object.entries(lessonTexts)) {
    if ((parseLesson(text, name, name).track === 'core') !== (track === 'core')) continue;
    for (const choice of choices)
      test(
        `the lesson ${name} is legible on ${extent}, with ${choice} choices`,
        options,
        async (t) => {
          browser ??= openBrowser(scope);
          const sweep = new Sweep(screens);
          const page = await openStill(t, await browser, `#lesson=${name}`);
          await sweepLesson(sweep, page, { name, isRight: choice === 'right' });
          t.diagnostic(`${sweep.shownCount} screens`);
          assert.deepEqual(sweep.faults, []);
        },
      );
  }
}
