/** The files of this package that the programs read at run time. */

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageFile, packageVersion } from '../../node/platform/index.ts';

export const packageFolder = resolve(fileURLToPath(packageFile('./')));

/** The entry script of the worker thread that does a node's disk I/O. */
export const diskWorker = packageFile('dist/app/storage/disk-worker.js');

export const lessonsFolder = packageFile('lessons/');

/** The templates of the starter projects that `lab init` writes. */
export const startersFolder = packageFile('starters/');

export const version = packageVersion;
