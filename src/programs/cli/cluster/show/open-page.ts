/** The option `--open`, which shows a page in the user's browser. The servers of pages are in src/screens/web. */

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
  usesXdgOpen,
} from '../../../../node/platform/index.js';

/** How long to watch for an opener that fails. One that still runs then is the browser itself. */
const openingMsMax = 2000;
/** How long a browser may take to start and to read the file with the address. */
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

/** Resolves with false when there is no browser. */
async function openInBrowser(address: string): Promise<boolean> {
  const file = writeRedirect(address);
  // Loaded on demand: most runs open nothing.
  const { default: open } = await import('open');
  return open(file, openerOptions()).then(hasWorked, () => false);
}

/** `open` would run its own copy of xdg-open. The system's copy knows the desktop, and users may have replaced it. */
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
 * Returns a file that leads a browser to the address. All users of a machine see the arguments of programs, and
 * the address holds a secret. The file is deleted after a while, or when this process ends.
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
  writeFileSync(file, html, { mode: 0o600 });
  deleteAtExit(folder);
  // What the browser still holds is left to the exit.
  setTimeout(() => deleteFolder(folder).catch(() => {}), readingMsMax).unref();
  return file;
}
