/**
 * Maps a key press to a decision: a UI state change, a cluster operation, a Redis command or a terminal action. The
 * functions are pure; Controls executes the decision. decide-prompt.ts handles keys while a prompt is open, and
 * read-only.ts in a replay and with `attach --watch`.
 */

import {
  actionOf,
  type ClusterView,
  type DirectAction,
  isDirectAction,
  type KeyAction,
  keyOutcomeOf,
  keyRefusal,
  type NodeView,
  unsupportedText,
} from '../../../core/control/index.ts';
import { diskChoices } from '../../picture/index.ts';
import { closePanel, focusOn, focusOnNext, openPanel, showBelow } from '../layout/focus.ts';
import { openEntryHistory, scrollBy } from '../layout/scroll.ts';
import { hasNodeRows, hasPanel, panelNames, selectedNode, type UiState } from '../scene.ts';
import { decideHeld } from './decide-held.ts';
import { decidePrompt, textPrompt } from './decide-prompt.ts';
import { dispatchIntent, quit, refuse, type UiDecision, updateUi } from './ui-decision.ts';

/** Decides what a key does in the given state. `key` is a key name from terminal/keys.ts. */
export function decide(key: string, ui: UiState, view: ClusterView): UiDecision {
  if (ui.prompt) return decidePrompt(key, ui, view);
  const held = ui.isHelpOpen ? null : decideHeld(key, ui, view);
  if (held) return held;
  const action = actionOf(key, 'cluster', 'terminal');
  if (action === null) return updateUi(ui, {});
  if (ui.isHelpOpen) return decisionsInHelp[action]?.(ui, view, key) ?? updateUi(ui, {});
  const refusal = keyRefusal(action, view);
  if (refusal !== null) return refuse(ui, refusal);
  return isDirectAction(action) ? decideDirect(action, ui, view) : decisions[action](ui, view, key);
}

const actionsOnSelected: readonly (KeyAction | null)[] = [
  ...(['kill', 'restart', 'pauseOrResume', 'transfer', 'snapshot'] as const),
  ...(['timeout', 'promote', 'isolate'] as const),
];

/** True for a key that acts on the selected node immediately, without first opening a prompt that names the node. */
export function actsOnSelected(key: string, { prompt, isHelpOpen }: UiState): boolean {
  return !prompt && !isHelpOpen && actionsOnSelected.includes(actionOf(key, 'cluster', 'terminal'));
}

/** Handles the keys that act the same way in the terminal UI and on the web page. */
function decideDirect(action: DirectAction, ui: UiState, view: ClusterView): UiDecision {
  const speedBefore = view.speed > 0 ? view.speed : ui.speedBefore;
  const node = selectedNode(view, ui);
  const outcome = keyOutcomeOf(action, { view, node, speedBefore });
  if (!outcome) return updateUi(ui, {});
  if (outcome.type === 'refuse') return refuse(ui, outcome.why);
  const { intent, writesTo, selects: selected = ui.selected } = outcome;
  if (writesTo) return { type: 'dispatch', intent, writesTo, ui: showBelow(ui, 'client') };
  // The reply to an earlier command must give way to the held events.
  const next = action === 'stopTime' || action === 'step' ? openPanel(ui, 'events') : ui;
  return dispatchIntent({ ...next, selected, speedBefore }, intent);
}

type Decide = (ui: UiState, view: ClusterView, key: string) => UiDecision;

const pageLines = 10;

const decisions: Readonly<Record<Exclude<KeyAction, DirectAction>, Decide>> = {
  up: (ui, view) => move(ui, view, -1),
  down: (ui, view) => move(ui, view, 1),
  left: (ui, view) => moveSideways(ui, view, -1),
  right: (ui, view) => moveSideways(ui, view, 1),
  pageUp: (ui, view) => updateUi(scrollBy(ui, view, pageLines), {}),
  pageDown: (ui, view) => updateUi(scrollBy(ui, view, -pageLines), {}),
  oldest: (ui, view) => updateUi(scrollBy(ui, view, Number.POSITIVE_INFINITY), {}),
  newest: (ui, view) => updateUi(scrollBy(ui, view, Number.NEGATIVE_INFINITY), {}),
  jump,
  nextPanel: (ui, view) => updateUi(focusOnNext(ui, 1, view), {}),
  previousPanel: (ui, view) => updateUi(focusOnNext(ui, -1, view), {}),
  zoom: (ui) => updateUi(ui, { isZoomed: !ui.isZoomed }),
  remove: onSelectedNode((ui, { id }) => updateUi(ui, { prompt: { type: 'remove', node: id } })),
  cut: askForPeer('cut'),
  cutOneWay: askForPeer('cutOneWay'),
  partition: (ui) => updateUi(ui, { prompt: textPrompt('partition') }),
  link: askForPeer('link'),
  disk: onSelectedNode(askForFault),
  fastForward: (ui) => ({ type: 'fastForward', ui: openPanel(ui, 'events') }),
  backgroundWrites: (ui) => updateUi(ui, { isWriting: !ui.isWriting }),
  explain: (ui, view) => updateUi(openEntryHistory(ui, view), {}),
  command: (ui) => updateUi(ui, { prompt: textPrompt('command') }),
  nodeCommand: (ui) => updateUi(ui, { prompt: textPrompt('command', '>') }),
  filter: askForFilter,
  help: (ui) => updateUi(ui, { isHelpOpen: true, helpTop: 0 }),
  back: (ui) => updateUi(ui, goBack(ui)),
  redraw: () => ({ type: 'redraw' }),
  suspend: () => ({ type: 'suspend' }),
  quit: (ui, view, key) => (key === 'q' ? quit(ui, view) : { type: 'quit' }),
};

/** The keys that work while the help is open. Others do nothing. */
const decisionsInHelp: Partial<Record<KeyAction, Decide>> = {
  help: (ui) => updateUi(ui, { isHelpOpen: false }),
  back: (ui) => updateUi(ui, { isHelpOpen: false }),
  redraw: decisions.redraw,
  suspend: decisions.suspend,
  quit: decisions.quit,
  up: (ui) => updateUi(ui, { helpTop: Math.max(0, ui.helpTop - 1) }),
  down: (ui) => updateUi(ui, { helpTop: ui.helpTop + 1 }),
};

function jump(ui: UiState, view: ClusterView, key: string): UiDecision {
  const name = panelNames[Number(key) - 1] ?? ui.focus;
  if (!hasPanel(view, name)) return refuse(ui, unsupportedText(`the ${name} panel`, view));
  return updateUi(focusOn(openPanel(ui, name), name), {});
}

/** Applies `decideOn` to the selected node. Does nothing in a cluster without nodes. */
function onSelectedNode(
  decideOn: (ui: UiState, node: NodeView, view: ClusterView) => UiDecision,
): Decide {
  return (ui, view) => {
    const node = selectedNode(view, ui);
    return node ? decideOn(ui, node, view) : updateUi(ui, {});
  };
}

function move(ui: UiState, view: ClusterView, step: 1 | -1): UiDecision {
  const { entryHistory } = ui;
  if (entryHistory)
    return updateUi(ui, {
      entryHistory: { ...entryHistory, top: Math.max(0, entryHistory.top + step) },
    });
  if (!hasNodeRows(ui.focus)) return updateUi(scrollBy(ui, view, -step), {});
  return updateUi(ui, { selected: neighbour(ui, view, step) });
}

function moveSideways(ui: UiState, view: ClusterView, step: 1 | -1): UiDecision {
  return ui.focus === 'nodes' ? move(ui, view, step) : updateUi(scrollBy(ui, view, -step), {});
}

/** Returns the next node without wrapping, so that a key held down stops at the end of the list. */
function neighbour(ui: UiState, view: ClusterView, step: 1 | -1): UiState['selected'] {
  const current = selectedNode(view, ui);
  const at = view.nodes.findIndex(({ id }) => id === current?.id);
  return (view.nodes[at + step] ?? current)?.id ?? null;
}

function askForPeer(type: 'cut' | 'cutOneWay' | 'link'): Decide {
  return onSelectedNode((ui, { id }, { nodes }) => {
    const options = nodes.map((node) => node.id).filter((other) => other !== id);
    if (options.length === 0) return refuse(ui, `${id} is the only node: there is no link to cut`);
    return updateUi(ui, { prompt: { type, node: id, options, at: 0 } });
  });
}

function askForFault(ui: UiState, { id }: NodeView): UiDecision {
  const options = diskChoices.map(({ fault }) => fault.type);
  return updateUi(ui, { prompt: { type: 'disk', node: id, options, at: 0 } });
}

function askForFilter(ui: UiState): UiDecision {
  const isInspector = ui.focus === 'inspector';
  const text = isInspector ? ui.prefix : ui.filter;
  const prompt = textPrompt(isInspector ? 'prefix' : 'filter', text);
  return updateUi(isInspector ? ui : focusOn(ui, 'events'), { prompt });
}

function goBack(ui: UiState): Partial<UiState> {
  if (ui.entryHistory) return { entryHistory: null };
  if (ui.isZoomed) return { isZoomed: false };
  const hasCursor = ui.focus === 'log' && ui.entry !== null;
  if (hasCursor) return { entry: null };
  if (ui.scroll[ui.focus]) return { scroll: { ...ui.scroll, [ui.focus]: 0 } };
  if (ui.focus === 'inspector' && ui.prefix !== '') return { prefix: '' };
  if (ui.focus === 'events' && ui.filter !== '') return { filter: '' };
  return { ...(ui.focus === 'nodes' && closePanel(ui)), focus: 'nodes', picked: null };
}
