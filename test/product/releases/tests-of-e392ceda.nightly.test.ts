/** Runs the tests of release 0.2.0 against the current build. */

import { testRelease } from './release-tests.ts';

await testRelease('e392ceda');
