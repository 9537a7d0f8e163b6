/** The `--open` option, which opens a page in the user's browser. The web servers are in src/screens/web. */

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Option } from 'commander';
import {
  deleteAtExit,
  deleteFolder,
  folderForBrowser,
  privateMode,
  usesXdgOpen,
} from '../../../../node/platform/index.ts';

/** How long to wait for the command that opens a browser to fail. If it is still running then, assume success. */
const openingMsMax = 2000;
/** How long the redirect file is kept, so that the browser has time to start and read it. */
const readingMsMax = 60_000;

export function openOption(): Option {
  return new Option('--open', 'open the page in your browser');
}

/**
 * Returns the line to print about a page, and opens the page first if `opens` is true. The line says so when
 * no browser could be opened.
 */
export async function pageLine(address: string, opens: boolean): Promise<string> {
  const line = `page: ${address}`;
  if (!opens || (await openInBrowser(address))) return line;
  return `${line} (found no browser to open here: open this address yourself)`;
}

/** Opens `address` in the user's browser. Resolves with false if no browser could be launched. */
async function openInBrowser(address: string): Promise<boolean> {
  const file = writeRedirect(address);
  // Loaded on demand: most runs open nothing.
  const { default: open } = await import('open');
  return open(file, openerOptions()).then(hasWorked, () => false);
}

/** Selects the system's xdg-open, which suits the user's desktop better than the copy in the `open` package. */
function openerOptions() {
  return usesXdgOpen() ? { app: { name: 'xdg-open' } } : {};
}

async function hasWorked(opener: ChildProcess): Promise<boolean> {
  if (opener.exitCode === null) {
    await Promise.race([once(opener, 'exit'), pause(openingMsMax, null, { ref: false })]);
  }
  return (opener.exitCode ?? 0) === 0;
}

/**
 * Writes a private HTML file that redirects to `address`, and returns its path. The address contains a secret, so it
 * must not be a process argument, which all users can see. The file is deleted after a minute, or at exit.
 */
function writeRedirect(address: string): string {
  const folder = mkdtempSync(join(folderForBrowser(), 'leto-cluster-page-'));
  const file = join(folder, 'open.html');
  const html = `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=${address}">
<title>leto-cluster</title>
<a href="${address}">Open the page</a>
`;
  writeFileSync(file, html, { mode: privateMode });
  deleteAtExit(folder);
  // If this fails because the browser has the file open, it is deleted at exit instead.
  setTimeout(() => deleteFolder(folder).catch(() => {}), readingMsMax).unref();
  return file;
}
