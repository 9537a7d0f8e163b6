/** The version of this package. It is read at once, because an upgrade may replace the file while a cluster runs. */

import { readFileSync } from 'node:fs';
import { packageFile } from './package-file.ts';

export const packageVersion: string = JSON.parse(
  readFileSync(packageFile('package.json'), 'utf8'),
).version;
