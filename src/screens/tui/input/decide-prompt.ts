/**
 * Decides how the UI responds to a key while a prompt is open: a choice, a confirmation or a typed
 * text. status-line.ts draws the prompt.
 */

import {
  type ClusterView,
  type Intent,
  isCutFrom,
  isLinkCut,
  nodeId,
} from '../../../core/control/index.ts';
import { diskChoices } from '../../picture/index.ts';
import type { ChoicePrompt, TextPrompt, UiState } from '../scene.ts';
import { isChar } from '../terminal/keys.ts';
import { complete, decideCommand } from './decide-command.ts';
import { type EditedLine, editLine, withCursorAtEnd, withInserted } from './line-editor.ts';
import { dispatchIntent, refuse, type UiDecision, updateUi } from './ui-decision.ts';

export function decidePrompt(key: string, ui: UiState, view: ClusterView): UiDecision {
  const { prompt } = ui;
  if (!prompt) return updateUi(ui, {});
  if (key === 'Ctrl-C') return { type: 'quit' };
  if (key === 'Ctrl-L') return { type: 'redraw' };
  if (key === 'Ctrl-Z') return { type: 'suspend' };
  if ('options' in prompt) return choose(key, prompt, ui, view);
  if ('text' in prompt) return edit(key, prompt, ui, view);
  if (key !== 'y') return updateUi(ui, { prompt: null });
  if (prompt.type === 'quit') return { type: 'quit' };
  return dispatchIntent({ ...ui, prompt: null }, { type: prompt.type, target: prompt.node });
}

function choose(key: string, prompt: ChoicePrompt, ui: UiState, view: ClusterView): UiDecision {
  const closed = { ...ui, prompt: null };
  if (key === 'Esc' || key === 'q') return updateUi(closed, {});
  if (key === 'Enter') return decideChoice(prompt, prompt.at, closed, view);
  const typed = prompt.options.findIndex((option, at) => digitOf(prompt, option, at) === key);
  if (typed >= 0) return decideChoice(prompt, typed, closed, view);
  const step = stepOf(key);
  const at = Math.max(0, Math.min(prompt.at + step, prompt.options.length - 1));
  return updateUi(ui, { prompt: { ...prompt, at } });
}

/** Returns the digit key that selects an option: `2` for peer n2, and otherwise the option's 1-based position. */
export function digitOf({ type }: ChoicePrompt, option: string, at: number): string {
  const isPeer = type !== 'disk' && type !== 'linkFault';
  return isPeer ? option.replace(/^n/, '') : String(at + 1);
}

function stepOf(key: string): number {
  if (['j', '↓', '→', 'l', 'Tab'].includes(key)) return 1;
  return ['k', '↑', '←', 'h', 'Shift-Tab'].includes(key) ? -1 : 0;
}

/** The preset link faults offered in the menu. The `:link` command accepts arbitrary values. */
const linkFaults = {
  healthy: { drop: 0, delayMs: 0 },
  'loses 30%': { drop: 0.3, delayMs: 0 },
  'loses 70%': { drop: 0.7, delayMs: 0 },
  '+100 ms': { drop: 0, delayMs: 100 },
  '+1000 ms': { drop: 0, delayMs: 1000 },
} as const;

function decideChoice(
  prompt: ChoicePrompt,
  at: number,
  ui: UiState,
  view: ClusterView,
): UiDecision {
  const option = prompt.options[at] ?? '';
  if (prompt.type !== 'link') return dispatchIntent(ui, intentOf(prompt, option, view));
  const options = Object.keys(linkFaults);
  const next: ChoicePrompt = { ...prompt, type: 'linkFault', peer: nodeId(option), options, at: 0 };
  return updateUi(ui, { prompt: next });
}

function intentOf(
  { type, node, peer = node }: ChoicePrompt,
  option: string,
  view: ClusterView,
): Intent {
  const disk = type === 'disk' && diskChoices.find(({ fault }) => fault.type === option);
  if (disk) return { type: 'disk', target: node, fault: disk.fault };
  if (type === 'linkFault') {
    const fault = linkFaults[option as keyof typeof linkFaults];
    return { type: 'link', from: node, to: peer, oneWay: false, jitterMs: 0, ...fault };
  }
  const other = nodeId(option);
  const oneWay = type === 'cutOneWay';
  const isCut = oneWay ? isCutFrom(view, node, other) : isLinkCut(view, node, other);
  if (isCut) return { type: 'heal', between: [node, other] };
  return { type: 'cut', from: node, to: other, oneWay };
}

/** Returns a prompt that holds `text`, with the cursor after it. */
export function textPrompt(type: TextPrompt['type'], text = ''): TextPrompt {
  return { type, ...withCursorAtEnd(text), draft: text, historyOffset: 0 };
}

/** The maximum length of a typed text. It is longer than any command typed by hand. */
const promptCharsMax = 4096;

function edit(key: string, prompt: TextPrompt, ui: UiState, view: ClusterView): UiDecision {
  // Backspace closes an empty prompt, as in vi.
  if (key === 'Backspace' && prompt.text === '') return updateUi(ui, { prompt: null });
  switch (key) {
    case 'Esc':
      return updateUi({ ...ui, ...filterChange(prompt, '') }, { prompt: null });
    case 'Enter':
      return submit(prompt, { ...ui, prompt: null }, view);
    case 'Tab':
      return withLine(ui, prompt, prompt.type === 'command' ? completed(prompt, view) : prompt);
    case '↑':
    case 'Ctrl-P':
      return recallHistory(ui, prompt, 1);
    case '↓':
    case 'Ctrl-N':
      return recallHistory(ui, prompt, -1);
    default: {
      const line = isChar(key) ? withInserted(prompt, key) : editLine(prompt, key);
      return withLine(ui, prompt, line ?? prompt);
    }
  }
}

/** Completes the word before the cursor. */
function completed({ text, cursor }: EditedLine, view: ClusterView): EditedLine {
  const after = { text: text.slice(cursor), cursor: 0 };
  return withInserted(after, complete(text.slice(0, cursor), view));
}

/**
 * Handles pasted text. It is never treated as key presses, because each `x` would kill a node. An open text prompt
 * receives the first line, and text that starts with `:`, as commands in lessons do, opens the command prompt.
 */
export function decidePaste(text: string, ui: UiState): UiDecision {
  const { prompt } = ui;
  const [line = '', ...others] = text.split(/[\r\n]+/).filter((one) => one.trim() !== '');
  if (prompt && 'text' in prompt) {
    const warning = { text: 'only the first of the pasted lines was taken', isFailure: true };
    const warned = others.length > 0 ? { ...ui, note: warning } : ui;
    return withLine(warned, prompt, withInserted(prompt, line.replace(/\p{Cc}/gu, ' ')));
  }
  if (prompt) return updateUi(ui, {});
  if (line.trimStart().startsWith(':') && !ui.isHelpOpen)
    return decidePaste(text.trimStart().slice(1), { ...ui, prompt: textPrompt('command') });
  return refuse(ui, 'pasted text does nothing here; to paste a command, press : first');
}

function withLine(ui: UiState, prompt: TextPrompt, { text, cursor }: EditedLine): UiDecision {
  if (text === prompt.text) return updateUi(ui, { prompt: { ...prompt, cursor } });
  if (text.length > promptCharsMax)
    return refuse(ui, `a line holds at most ${promptCharsMax} characters`);
  return updateUi(
    { ...ui, ...filterChange(prompt, text) },
    { prompt: { ...textPrompt(prompt.type, text), cursor } },
  );
}

function filterChange({ type }: TextPrompt, text: string): Partial<UiState> {
  return type === 'filter' || type === 'prefix' ? { [type]: text } : {};
}

function submit({ type, text }: TextPrompt, ui: UiState, view: ClusterView): UiDecision {
  if (type === 'command') return decideCommand(text, ui, view);
  const groups = type === 'partition' ? groupsOf(text) : [];
  return groups.length === 0 ? updateUi(ui, {}) : dispatchIntent(ui, { type: 'partition', groups });
}

/** Reads the groups of a partition: `12 345` and `n1,n2 n3,n4,n5` are the same. */
export function groupsOf(text: string): string[][] {
  const words = text.split(/\s+/).filter((word) => word !== '');
  return words.map((word) =>
    /^\d+$/.test(word) ? [...word].map((digit) => `n${digit}`) : word.split(','),
  );
}

/** Moves through the commands sent earlier. Step 1 goes back, -1 forward. */
function recallHistory(ui: UiState, prompt: TextPrompt, step: 1 | -1): UiDecision {
  if (prompt.type !== 'command') return updateUi(ui, {});
  const { history } = ui;
  const historyOffset = Math.max(0, Math.min(prompt.historyOffset + step, history.length));
  const recalled = history[history.length - historyOffset] ?? '';
  const text = historyOffset === 0 ? prompt.draft : recalled;
  return updateUi(ui, { prompt: { ...prompt, ...withCursorAtEnd(text), historyOffset } });
}
