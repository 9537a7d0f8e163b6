/** Runs the tests of release 0.7.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('03b5fc3e');
