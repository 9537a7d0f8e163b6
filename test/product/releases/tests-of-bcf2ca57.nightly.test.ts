/** Runs the tests of release 0.3.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('bcf2ca57');
