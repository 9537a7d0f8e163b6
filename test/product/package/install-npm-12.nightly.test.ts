/** By default, npm 12 refuses git URLs and blocks install scripts. */

import { testInstalls } from './installs.js';

testInstalls(12);
