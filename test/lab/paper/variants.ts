/**
 * Loads variants of the model solution, each of which omits or misreads one rule of the Raft paper. A model wrote them,
 * and labelled each as harmful or harmless by reasoning about Raft, whether or not the grader catches it.
 */

import type { AnyNodeClass } from '../harness/counted-nodes.ts';
import { appendEntriesRules } from './append-entries.ts';
import { clientRules } from './client-interaction.ts';
import { installSnapshotRules } from './install-snapshot.ts';
import { requestVoteRules } from './request-vote.ts';
import { leaderRules } from './rules-for-leaders.ts';
import { serverRules } from './rules-for-servers.ts';
import { starterNode } from './starter-node.ts';
import { stateRules } from './state.ts';
import { fieldRules } from './wrong-fields.ts';

export const variants = [
  stateRules,
  appendEntriesRules,
  requestVoteRules,
  serverRules,
  leaderRules,
  installSnapshotRules,
  clientRules,
  fieldRules,
]
  .flat()
  .flatMap((rule) => rule.variants);

/** Returns the node classes of the variants of one kind, by name. They are written for all six stages. */
export async function paperNodes(
  kind: 'harmful' | 'harmless',
): Promise<Record<string, AnyNodeClass>> {
  const classes: Record<string, AnyNodeClass> = {};
  for (const { name, edits, harmless } of variants) {
    if (kind !== (harmless ? 'harmless' : 'harmful')) continue;
    if (name in classes) throw new Error(`Two variants have the name ${name}.`);
    classes[name] = await starterNode(name, edits);
  }
  return classes;
}
