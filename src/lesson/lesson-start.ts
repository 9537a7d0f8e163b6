/** Brings a new cluster to the moment at which every lesson that controls time begins. */

import type { ClusterView } from '../control/index.js';
import type { LessonSettings } from './lesson.js';
import type { LessonCluster } from './lesson-environment.js';
import { Playback, stopTime } from './playback.js';
import { abortable } from './scene-reader.js';

/** On a busy machine an election may come before time is stopped. */
const renewalsMax = 3;

/** Resolves when time is stopped, n1 leads term 1, and nothing is on its way. So a lesson can name nodes and terms. */
export async function beginInStoppedTime(
  cluster: LessonCluster,
  settings: LessonSettings,
  signal: AbortSignal,
): Promise<void> {
  await stopTime(cluster);
  for (let count = 0; count < renewalsMax && !isFirstTerm(cluster.view()); count += 1) {
    await abortable(cluster.renew(settings), signal);
    await stopTime(cluster);
  }
  const playback = new Playback(cluster, 'fast', signal);
  while (!isAtRest(cluster.view()) && !playback.isExhausted) await playback.advance();
}

function isFirstTerm({ nodes }: ClusterView): boolean {
  return (
    nodes[0]?.report?.role === 'leader' && nodes.every(({ report }) => (report?.term ?? 0) <= 1)
  );
}

function isAtRest({ nodes, held, speed }: ClusterView): boolean {
  const isCommitted = nodes.every(
    ({ state, report }) => state !== 'running' || (report?.commitIndex ?? 0) > 0,
  );
  return speed > 0 || (isCommitted && held.every(({ type }) => type === 'timer'));
}
