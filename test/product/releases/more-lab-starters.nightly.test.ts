/** Continues lab-starters.slow.test.ts, which has no time left for the starters of further releases. */

import { testStarter } from './starter-grades.ts';

testStarter('79c388d', 'js', 6);
testStarter('79c388d', 'python', 6);
testStarter('79c388d', 'go', 6);
