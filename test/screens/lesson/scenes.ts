/** Cluster states (scenes) for testing lesson conditions. */

import type { ClusterView, LogEntryView } from '../../../src/core/control/index.ts';
import type { LessonScene, NodeContents } from '../../../src/screens/lesson/lesson-scene.ts';
import { clusterView } from '../../core/control/fixtures.ts';

export function entry(index: number, term: number, command: string, state = 'applied') {
  const committed = state !== 'appended';
  return { index, term, command, committed, applied: state === 'applied' } as LogEntryView;
}

/**
 * Returns a scene in which every node has the same log and values, except for the per-node
 * overrides in `own`.
 */
export function sceneOf(
  view: ClusterView = clusterView(),
  contents: Partial<NodeContents> = {},
  own: Readonly<Record<string, Partial<NodeContents>>> = {},
): LessonScene {
  const all = view.nodes
    .filter(({ state }) => state === 'running')
    .map(({ id }) => [id, { entries: [], values: {}, ...contents, ...own[id] }] as const);
  return { view, before: clusterView(), contents: new Map(all), replies: [], memory: {} };
}
