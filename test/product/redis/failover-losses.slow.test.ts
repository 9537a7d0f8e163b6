/**
 * Compares Raft with real Redis after the primary was killed, paused or isolated. A demoted primary answers most commands
 * the same however it was demoted, so this stages only blocked clients and scripts.
 */

import { compareLossesOfLeader } from './failover-comparison.ts';
import { allScenes } from './failover-scenes.ts';

compareLossesOfLeader(
  allScenes().filter(
    ({ call: [name = ''], form, after }) =>
      after.length === 0 ||
      (/^(eval|script|fcall)/.test(name) && /^(alone|in a transaction)$/.test(form)),
  ),
);
