/**
 * Guesses whether characters that arrived together were typed or pasted, for terminals without bracketed paste.
 * Navigation and prompt text are harmless either way. Keys that change the cluster, especially kills, must look typed.
 */

import { actionOf, type KeyAction } from '../../../core/control/index.ts';
import type { Scene } from '../scene.ts';
import { decide } from './decide.ts';
import type { UiDecision } from './ui-decision.ts';

/**
 * A key that changes the cluster counts as typed, not pasted, if it is among this many last keys of one stdin read. Two
 * allows for a key and its argument, such as `c2`, which cuts the link to n2.
 */
const actingKeysMax = 2;
/**
 * Enter submits a destructive command only if at most this many keys arrived together, as when the user types while the
 * UI is busy. More are likely a paste.
 */
const lineEndKeysMax = 3;

const harmless: readonly (KeyAction | null)[] = [
  ...(['up', 'down', 'jump', 'nextPanel', 'zoom', 'help', 'redraw', 'suspend'] as const),
  ...(['command', 'nodeCommand', 'filter', 'partition'] as const),
];

type Seen = Pick<Scene, 'view' | 'ui' | 'isGuided'>;

/** Given key presses from one read of stdin, returns the leading ones that are safe to treat as typed, not pasted. */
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

/**
 * Guesses whether `keys[at]`, one of several keys that arrived together, was typed and not pasted. Keys that control a
 * lesson always count as pasted, because advancing a lesson by accident may kill a node.
 */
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

/** True if the response to a key press is destructive: it kills or removes a node, or quits. */
function isFatal(decision: UiDecision): boolean {
  const type = decision.type === 'dispatch' ? decision.intent.type : decision.type;
  return type === 'kill' || type === 'remove' || type === 'quit';
}
