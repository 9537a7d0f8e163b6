/** Runs the tests of release 0.5.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('79c388d6');
