/** Runs the tests of release 0.4.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('1bd065a7');
