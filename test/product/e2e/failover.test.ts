/** Kills a few nodes under write load. failover.slow.test.ts kills many more. */

import { testKilledLeaders, testKillOfAll } from './kills.ts';

testKilledLeaders('message-port', 3);
testKillOfAll('message-port');
