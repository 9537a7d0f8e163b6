/** Runs the tests of commit eeee35a, the second of two releases numbered 0.1.0, against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('eeee35a');
