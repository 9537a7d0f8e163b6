/**
 * Tells typing from pasting where characters arrive together and the terminal does not say which it was. Moving
 * about and writing into a prompt do no harm either way. What acts must look like typing, and most of all what kills.
 */

import { actionOf, type KeyAction } from '../../../core/control/index.js';
import type { Scene } from '../scene.js';
import { decide } from './decide.js';
import type { UiDecision } from './ui-decision.js';

/** A key and the answer to its question, as in `c2`. */
const actingKeysMax = 2;
/** The end of a line and its Enter, typed while the screen was busy. */
const lineEndKeysMax = 3;

const harmless: readonly (KeyAction | null)[] = [
  ...(['up', 'down', 'jump', 'nextPanel', 'zoom', 'help', 'redraw', 'suspend'] as const),
  ...(['command', 'nodeCommand', 'filter', 'partition'] as const),
];

type Seen = Pick<Scene, 'view' | 'ui' | 'isGuided'>;

/** Returns the keys at the beginning of a burst that may count as typed. */
export function typedKeysOf(keys: readonly string[], seen: Seen): readonly string[] {
  if (keys.includes('Ctrl-C')) return ['Ctrl-C'];
  let { ui } = seen;
  for (const [at, key] of keys.entries()) {
    const decision = decide(key, ui, seen.view);
    const isLast = at === keys.length - 1;
    if (ui.prompt && 'text' in ui.prompt) {
      const maySubmit = isLast && (!isFatal(decision) || keys.length <= lineEndKeysMax);
      if (key === 'Enter' && !maySubmit) return keys.slice(0, at);
    } else if (!looksTyped(keys, at, decision, { ...seen, ui })) return [];
    if ('ui' in decision) ui = decision.ui;
  }
  return keys;
}

/** Judges the key at a position. The keys of a lesson do its steps, so they may kill too. */
function looksTyped(
  keys: readonly string[],
  at: number,
  decision: UiDecision,
  { ui, isGuided }: Seen,
): boolean {
  const [key = '', ...later] = keys.slice(at);
  const action = clusterAction(key);
  if (!ui.prompt && harmless.includes(action)) return true;
  if (!ui.prompt && isGuided && actionOf(key, 'lesson', 'terminal') !== null) return false;
  if (!isFatal(decision)) return later.length < actingKeysMax || later.every((one) => one === key);
  const before = keys.slice(0, at).map(clusterAction);
  const isAfterSelecting =
    isSelecting(before.at(-1) ?? null) && before.every((one) => one === 'jump' || isSelecting(one));
  return (action === 'kill' || action === 'killLeader') && later.length === 0 && isAfterSelecting;
}

function clusterAction(key: string): KeyAction | null {
  return actionOf(key, 'cluster', 'terminal');
}

function isSelecting(action: KeyAction | null): boolean {
  return action === 'up' || action === 'down';
}

/** True for what ends a node or the cluster. */
function isFatal(decision: UiDecision): boolean {
  const type = decision.type === 'dispatch' ? decision.intent.type : decision.type;
  return type === 'kill' || type === 'remove' || type === 'quit';
}
