/** Derives the options of a replica from the settings of its node. */

import { memoryBudget, type NodeSettings } from '../control/index.js';
import { defaultReplicaOptions, type ReplicaOptions } from '../replica/index.js';

export function toReplicaOptions(settings: NodeSettings): ReplicaOptions {
  const { id, prngSeed, maxMemoryBytes } = settings;
  const { preVote, checkQuorum, fastFailover, campaignsFirst } = settings;
  const { electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs } = settings;
  return {
    ...defaultReplicaOptions,
    id,
    prngSeed,
    electionTimeoutMsMin,
    electionTimeoutMsMax,
    heartbeatIntervalMs,
    preVote,
    checkQuorum,
    fastFailover,
    campaignsFirst,
    maxMemoryBytes,
    logBytesMax: memoryBudget(maxMemoryBytes).logBytes,
    // Only a node without a supervisor advertises its addresses.
    peersRunSameVersion: !settings.advertised,
  };
}
