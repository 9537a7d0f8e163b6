/** Wires up the components of a simulated cluster (a `World`), and starts its nodes. */

import { memoryBudget, newClusterView } from '../../core/control/index.ts';
import { defaultReplicaOptions } from '../../core/replica/index.ts';
import { behaviourOf } from './behaviours.ts';
import { MemberChanges } from './member-changes.ts';
import type { WorldPlan } from './options.ts';
import { WorldBoard } from './world-board.ts';
import { WorldCluster } from './world-cluster.ts';
import type { WorldParts } from './world-engine.ts';
import { WorldNode } from './world-node.ts';
import { OpenRequest } from './world-request.ts';
import { WorldTime } from './world-time.ts';
import { viewOfNode, WorldWatch } from './world-watch.ts';

/** Builds a simulated cluster that behaves as the `version` of its recipe requires. */
export function buildWorld(plan: WorldPlan, version: number): WorldParts {
  const { name, speed, seed, ids, latencyMs, reads, maxMemoryBytes } = plan;
  const { electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs } = plan;
  const { preVote, checkQuorum, fastFailover } = plan;
  const behaviour = behaviourOf(version);
  const options = {
    ...defaultReplicaOptions,
    ...{ electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs },
    ...{ preVote, checkQuorum, fastFailover, maxMemoryBytes },
    ...(plan.oneEntryPerMessage ? { appendBytesMax: 1 } : {}),
    ...(plan.logTail ? {} : { trailingBytesMax: 0 }),
    peersRunSameVersion: true,
    requestPolicy: behaviour.requestPolicy,
    logBytesMax: memoryBudget(maxMemoryBytes).logBytes,
  };
  const cluster = new WorldCluster(
    { behaviour, seed, latencyMs, reads, options },
    {
      turnTaken: (node, effects) => watch.turnTaken(node, effects),
      turnEnded: ({ adminAnswers, answers }) => {
        for (const { request, outcome } of answers) {
          if (request instanceof OpenRequest) request.answer(outcome, cluster.nowMs);
        }
        for (const answer of adminAnswers) changes.answered(answer);
        changes.proceed();
      },
      crashed: (node, error) => watch.incarnationEnds(node, 'killed', error),
    },
  );
  const board: WorldBoard = new WorldBoard(
    newClusterView(name, speed, ids.map(viewOfNode)),
    () => cluster.nowMs,
  );
  const watch = new WorldWatch(cluster, board);
  const changes = new MemberChanges(cluster);
  for (const [index, id] of ids.entries()) {
    cluster.nodes.set(id, new WorldNode(index, { voters: ids, learners: [] }, seed));
  }
  for (const node of cluster.nodes.values()) watch.incarnationBegins(node, true);
  return { cluster, board, watch, changes, time: new WorldTime(cluster, board) };
}
