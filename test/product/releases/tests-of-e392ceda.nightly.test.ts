/** Runs the tests of release 0.2.0 against the current build. */

import { testRelease } from './release-tests.js';

await testRelease('e392ceda');
