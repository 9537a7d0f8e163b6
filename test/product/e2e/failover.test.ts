/** A few kills under writes. failover.slow.test.ts has many. */

import { testKilledLeaders, testKillOfAll } from './kills.js';

testKilledLeaders('message-port', 3);
testKillOfAll('message-port');
