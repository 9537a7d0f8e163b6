/**
 * The files of this package that the programs find by URL. The build joins all modules into a few
 * files, which lie one folder below the root of the code. So a relative URL holds only in a module
 * that does too, like this one.
 */

import { readFileSync } from 'node:fs';

/** The code of a disk thread. */
export const diskWorker = new URL('../storage/disk-worker.js', import.meta.url);

/** The lessons that come with the program. */
export const lessonsFolder = new URL('../../../lessons/', import.meta.url);

/** What `lab init` writes. */
export const startersFolder = new URL('../../../starters/', import.meta.url);

const packageFile = new URL('../../../package.json', import.meta.url);

/** The version of this package. */
export const version = (JSON.parse(readFileSync(packageFile, 'utf8')) as { version: string })
  .version;
