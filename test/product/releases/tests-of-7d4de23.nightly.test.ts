/** Runs the tests of commit 7d4de23, the first of two releases numbered 0.1.0, against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('7d4de23');
