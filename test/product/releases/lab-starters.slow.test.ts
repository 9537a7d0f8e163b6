/** Lab solutions written against an earlier release still get the same grade. */

import { testStarter } from './starter-grades.ts';

testStarter('e392ced', 'js', 4);
testStarter('e392ced', 'python', 4);
testStarter('f3c0a47', 'js', 4);
testStarter('f3c0a47', 'python', 4);
testStarter('f3c0a47', 'go', 4);
testStarter('1bd065a', 'js', 6);
testStarter('1bd065a', 'python', 6);
testStarter('1bd065a', 'go', 6);
