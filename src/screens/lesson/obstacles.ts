/**
 * Explains why a lesson condition does not hold yet, for example because a node is dead. Students see these texts when
 * they have deviated from the lesson's instructions.
 */

import { majority } from '../../core/control/index.ts';
import { type LessonScene, leaderIn, runningIn, subjectOf } from './lesson-scene.ts';

/** Describes the nodes that are not running, or returns null if all are. */
function missingNodes({ view }: LessonScene): string | null {
  const texts = (['dead', 'paused', 'starting'] as const).flatMap((state) => {
    const ids = view.nodes.filter((node) => node.state === state).map(({ id }) => id);
    return ids.length === 0 ? [] : [`${subjectOf(ids, ['is', 'are'])} ${state}`];
  });
  return texts.length === 0 ? null : texts.join('; ');
}

export function whyNoLeader(scene: LessonScene): string {
  const { nodes, speed, links } = scene.view;
  const running = runningIn(scene).length;
  const missing = missingNodes(scene);
  if (missing !== null && running < majority(nodes.length)) {
    return `${missing}, and ${running} of ${nodes.length} nodes ${running === 1 ? 'is' : 'are'} no majority`;
  }
  if (speed === 0) return 'there is no leader, and none is elected while time is stopped';
  const isCut = links.some(({ cut }) => cut);
  return isCut ? 'there is no leader, and links are cut' : 'there is no leader yet';
}

/** Explains why the nodes do not all follow one leader, or returns null if they do. */
export function whyNotUnited(scene: LessonScene): string | null {
  const missing = missingNodes(scene);
  const leader = leaderIn(scene);
  if (missing !== null) return missing;
  if (!leader) return whyNoLeader(scene);
  const { id, report } = leader;
  const astray = runningIn(scene).filter(
    (node) => node.report.leader !== id || node.report.term !== report.term,
  );
  if (astray.length === 0) return null;
  const ids = astray.map((node) => node.id);
  const cut = scene.view.links.some((link) => link.cut) ? ', and links are cut' : '';
  return `${subjectOf(ids, ['does', 'do'])} not follow ${id} in term ${report.term} yet${cut}`;
}
