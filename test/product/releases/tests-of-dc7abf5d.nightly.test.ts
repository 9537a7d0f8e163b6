/** Runs the tests of release 0.7.0 against the current build. */

import { testRelease } from './release-tests.js';

await testRelease('dc7abf5d');
