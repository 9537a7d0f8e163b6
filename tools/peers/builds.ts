/** The builds of leto-cluster that a benchmark run measures: this clone, and the one passed with `--baseline`. */

import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programFile } from '../../test/helpers/program.ts';

export interface Build {
  /** The heading of the build's column. */
  readonly name: string;
  readonly programFile: string;
  readonly libraryUrl: string;
}

/** Throws unless `folder` is a built clone or an installed package. */
export function buildIn(folder: string, name: string): Build {
  const require = createRequire(resolve(folder, 'package.json'));
  return {
    name,
    programFile: resolve(folder, 'bin/leto-cluster.js'),
    libraryUrl: pathToFileURL(require.resolve('leto-cluster')).href,
  };
}

export const thisBuild = buildIn(resolve(programFile, '../..'), 'leto-cluster');
