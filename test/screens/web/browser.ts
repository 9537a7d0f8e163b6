/** A browser for tests of the page: Debian's Chromium, which is found on PATH. */

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { type Ending, endWithTest } from '../../helpers/resources.js';

export type { Locator, Page } from 'playwright-core';

/** Nothing that a browser does on its own account belongs into a test. */
const quietFlags = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
  '--disable-gpu',
  '--no-first-run',
];

/** How long a browser may take for anything: on a busy machine it can stand still for long. */
const patienceMs = 120_000;

export function openBrowser(t: Ending): Promise<Browser> {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const executablePath = folders.map((folder) => join(folder, 'chromium')).find(existsSync);
  return endWithTest(
    t,
    chromium.launch({
      executablePath: executablePath ?? '',
      args: quietFlags,
      timeout: patienceMs,
    }),
  );
}

/** Opens a page that shares nothing with the others of its browser. */
export async function newPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext();
  context.setDefaultTimeout(patienceMs);
  return context.newPage();
}
