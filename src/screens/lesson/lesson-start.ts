/** Brings a new cluster to the moment at which every lesson that controls time begins. */

import type { ClusterView } from '../../core/control/index.js';
import type { LessonCluster } from './lesson-environment.js';
import { StepPlayback, settle } from './playback.js';

/**
 * Runs the first election of a cluster that started with time stopped. n1 campaigns first, and no other node's timer
 * can expire meanwhile, however busy the machine is. Lessons can therefore rely on specific nodes and terms.
 */
export async function playFirstElection(
  cluster: LessonCluster,
  signal: AbortSignal,
): Promise<void> {
  const playback = new StepPlayback(cluster, 'fast', signal);
  await settle(cluster);
  while (!isAtRest(cluster.view()) && !playback.isExhausted) await playback.advance();
}

/** True once the first election has settled. Allows for a user who has already resumed time or killed a node. */
function isAtRest({ nodes, held, speed }: ClusterView): boolean {
  const isBehind = nodes.some(({ state, report }) => state !== 'dead' && !report?.commitIndex);
  return speed > 0 || (!isBehind && held.every(({ type }) => type === 'timer'));
}
