/** Writes the package's type declarations into dist/app. The bundles there must be built first. */

import { execFileSync } from 'node:child_process';
import { installPackages } from './npm.mjs';

const compiler = 'node_modules/@typescript/native/bin/tsc';

installPackages('tools/types');
execFileSync(process.execPath, [compiler, '-p', 'tsconfig.json'], { stdio: 'inherit' });
await import('./types/bundle-types.mjs');
