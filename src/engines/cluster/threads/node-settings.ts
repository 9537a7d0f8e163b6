/**
 * Derives each node's settings from the options of the whole cluster. core/control/setup/node-settings.ts declares
 * their type.
 */

import { randomBytes, randomInt } from 'node:crypto';
import type { ClusterPlan, NodeSettings, NodeView } from '../../../core/control/index.ts';

export const loopback = '127.0.0.1';

const seedMax = 2 ** 48 - 1;
/** In a lesson without a first leader, a class watches the first timers. From this seed on, none is over at once. */
const lessonSeed = 151;

/** All nodes of a cluster run in this process, so no other process needs to know their secret. */
const secret = randomBytes(32).toString('hex');

/** Returns the settings of one node. n1 has the first port of each kind, n2 the next, and so on. */
export function toNodeSettings(
  plan: ClusterPlan,
  clusterId: string,
  { id, dataDir }: Pick<NodeView, 'id' | 'dataDir'>,
): NodeSettings {
  const at = Number(id.slice(1)) - 1;
  return {
    ...plan,
    id,
    cluster: plan.name,
    clusterId,
    host: loopback,
    respPort: plan.port === 0 ? 0 : plan.port + at,
    raftHost: loopback,
    raftPort: plan.raftPort === 0 ? 0 : plan.raftPort + at,
    httpHost: loopback,
    httpPort: plan.httpPort === null || plan.httpPort === 0 ? plan.httpPort : plan.httpPort + at,
    portFlags: { resp: '--port', raft: '--raft-port', http: '--http-port' },
    advertised: null,
    campaignsFirst: at === 0 && plan.firstLeader,
    secret,
    // No other user can alter a loopback connection, and a MAC on each frame would make writes a fifth more expensive.
    skipsSeals: true,
    keepsData: plan.dataDir !== null,
    prngSeed: plan.fixedSeeds ? lessonSeed * (at + 1) : randomInt(seedMax),
    dataDir,
  };
}
