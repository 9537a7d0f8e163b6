/** npm 12 refuses git URLs and blocks install scripts, unless it is told otherwise. */

import { testInstalls } from './installs.js';

testInstalls(12);
