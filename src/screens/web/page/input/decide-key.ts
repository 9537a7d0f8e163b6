/** Maps a key press to its effect on the page. The command line, lessons and replays handle their own keys. */

import {
  actionOf,
  type ClusterView,
  inEngineWords,
  isDirectAction,
  type KeyContext,
  type KeyOutcome,
  keyOutcomeOf,
  keyRefusal,
  leaderOf,
} from '../../../../core/control/index.ts';
import type { Suggestion } from '../../../picture/index.ts';

export type KeyDecision =
  | KeyOutcome
  | { readonly type: 'select'; readonly node: string }
  | { readonly type: 'help' | 'back' | 'backgroundWrites' };

export function decideKey(key: string, context: KeyContext, mayAct: boolean): KeyDecision | null {
  const action = actionOf(key, 'cluster', 'page');
  if (action === 'help' || action === 'back') return { type: action };
  if (action === 'up' || action === 'down') return select(context, action === 'up' ? -1 : 1);
  if (action === null || !mayAct) return null;
  const why = keyRefusal(action, context.view);
  if (why !== null) return { type: 'refuse', why };
  if (action === 'backgroundWrites') return { type: action };
  return isDirectAction(action) ? keyOutcomeOf(action, context) : null;
}

/** Returns what the button of a suggestion does. It needs no selection, because it names its node. */
export function decideSuggestion(
  { action, node: id }: Suggestion,
  context: KeyContext,
): KeyDecision | null {
  if (action === 'backgroundWrites') return { type: action };
  if (action === 'disk' && id)
    return { type: 'act', intent: { type: 'disk', target: id, fault: { type: 'ok' } } };
  const node = context.view.nodes.find((one) => one.id === id) ?? context.node;
  return isDirectAction(action) ? keyOutcomeOf(action, { ...context, node }) : null;
}

/** Makes "kill the leader" mean the leader on the screen, if the cluster has had an election that is not drawn yet. */
export function aimedAtShown(
  decision: KeyDecision | null,
  shown: ClusterView,
  actual: ClusterView,
): KeyDecision | null {
  if (decision?.type !== 'act' || decision.intent.type !== 'kill') return decision;
  const target = leaderOf(shown)?.id;
  if (decision.intent.target !== 'leader' || target === leaderOf(actual)?.id) return decision;
  if (!target) return { type: 'refuse', why: inEngineWords(shown, 'there was no leader to kill') };
  return { ...decision, intent: { ...decision.intent, target } };
}

function select({ view: { nodes }, node }: KeyContext, step: number): KeyDecision | null {
  const next = nodes[nodes.findIndex(({ id }) => id === node?.id) + step];
  return next ? { type: 'select', node: next.id } : null;
}
