/** Writes the declarations of the package into dist/app, beside the bundles, which must be built. */

import { execFileSync } from 'node:child_process';
import { installPackages } from './npm.mjs';

const compiler = 'node_modules/@typescript/native/bin/tsc';

installPackages('tools/types');
execFileSync(process.execPath, [compiler, '-p', 'tsconfig.json'], { stdio: 'inherit' });
await import('./types/bundle-types.mjs');
