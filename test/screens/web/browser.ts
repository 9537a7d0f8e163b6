/** A browser for tests of the page: Debian's Chromium, which is found on PATH. */

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';

export type { Browser, Locator, Page } from 'playwright-core';

/** Disable the browser's background activity, which does not belong in a test. */
const quietFlags = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
  '--disable-gpu',
  '--no-first-run',
];

/**
 * The timeout for any browser operation. It is generous because a browser can stall for a long time
 * on a busy machine.
 */
const browserTimeoutMs = 120_000;

export function openBrowser(t: CleanupScope): Promise<Browser> {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const executablePath = folders.map((folder) => join(folder, 'chromium')).find(existsSync);
  return endWithTest(
    t,
    chromium.launch({
      executablePath: executablePath ?? '',
      args: quietFlags,
      timeout: browserTimeoutMs,
    }),
  );
}

/** Opens a page in a new browser context, so that it shares no state with other pages. */
export async function newPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext();
  context.setDefaultTimeout(browserTimeoutMs);
  return context.newPage();
}
