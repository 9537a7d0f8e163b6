/** Tells a screen when the reason for a refusal may have passed, so that it stops showing the refusal. */

import type { ErrorData } from '../../base/index.ts';
import { type ClusterView, leaderOf } from './view.ts';

/**
 * Returns a text that changes with anything for which an action is refused. It leaves out terms, candidates and logs,
 * which keep changing while a refusal such as "there is no leader" still holds.
 */
export function situationOf(view: ClusterView): string {
  const { nodes, speed, links, faults } = view;
  const members = nodes.map(({ id, state, report }) => [id, state, report?.role === 'learner']);
  const leader = leaderOf(view)?.id;
  return JSON.stringify([leader, members, speed, links, faults.disks, faults.alignArmed]);
}

/** False for an error that stays true whatever the cluster does next, such as a typing mistake or a timeout. */
export function isAboutSituation({ code }: ErrorData): boolean {
  return code === 'LETO_NODE_STATE' || code === 'LETO_NO_SUCH_NODE';
}
