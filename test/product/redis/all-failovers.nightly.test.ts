/** Compares Raft with real Redis in failovers, for every command in every form. */

import { compareEngines } from './failover-comparison.ts';
import { allScenes } from './failover-scenes.ts';

compareEngines(allScenes());
