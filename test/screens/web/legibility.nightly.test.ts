/** Sweeps the dashboard over all themes and sizes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missing } from '../../helpers/tools.ts';
import { openBrowser } from './browser.ts';
import { allScreens, Sweep } from './sweep.ts';
import { openStill, sweepDashboard, troubledWorld } from './swept-pages.ts';

const options = { skip: missing('chromium'), timeout: 1_200_000 };

for (const nodes of [3, 5, 9])
  test(`the dashboard of ${nodes} nodes is legible on every screen`, options, async (t) => {
    const sweep = new Sweep(allScreens);
    const page = await openStill(t, await openBrowser(t), troubledWorld(nodes));
    await sweepDashboard(sweep, page, 'dashboard');
    t.diagnostic(`${sweep.shownCount} screens`);
    assert.deepEqual(sweep.faults, []);
  });
