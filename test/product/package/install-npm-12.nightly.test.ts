/** Runs the install tests with npm 12, which by default refuses git URLs and blocks install scripts. */

import { testInstalls } from './installs.ts';

testInstalls(12);
