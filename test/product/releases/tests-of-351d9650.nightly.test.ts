/** Runs the tests of release 0.6.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('351d9650');
