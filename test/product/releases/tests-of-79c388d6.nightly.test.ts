/** Runs the tests of release 0.5.0 against the current build. */

import { testRelease } from './release-tests.js';

await testRelease('79c388d6');
