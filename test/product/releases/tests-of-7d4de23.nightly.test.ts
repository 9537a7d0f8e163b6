/** The tests of the first 0.1.0 against the current build. */

import { testRelease } from './release-tests.js';

await testRelease('7d4de23');
