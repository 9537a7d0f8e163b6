/** The tests of the second 0.1.0 against the current build. */

import { testRelease } from './release-tests.js';

await testRelease('eeee35a');
