/** The bottom line: the keys that matter most in the current state. help.tsx lists all keys. */

import type { ReactNode } from 'react';
import {
  type KeyAction,
  type KeyMode,
  keyBindings,
  keyOf,
  keyRefusal,
  type Supporting,
} from '../../../core/control/index.js';
import { hasHeldCursor } from '../input/decide-held.js';
import type { Prompt, Scene } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { Lines } from '../text/lines.js';
import type { Panel, PanelProps } from './panel.js';

export const hintLine: Panel = {
  name: 'hint',
  title: 'hint',
  priority: 5,
  heights: () => [1],
  Show: HintLine,
};

function HintLine({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={[hintsOf(scene, columns)]} columns={columns} rows={rows} />;
}

/** Returns the keyboard hints that fit in `columns`, most important first. Help and quit always stay, at the end. */
export function hintsOf({ view, ui, playback, isGuided }: Scene, columns: number): Line {
  if (ui.prompt) return toLine(hintsOfPrompts[ui.prompt.type], columns);
  if (ui.isHelpOpen) return toLine(hintsInHelp, columns);
  if (ui.entryHistory) return toLine(hintsInHistory, columns);
  // During a lesson, Enter explains an entry only while the log panel has the focus.
  const isEnterFree = !isGuided || ui.focus === 'log';
  const why = view.dropped.length > 0 && isEnterFree ? [keyHint('explain', 'why it vanished')] : [];
  if (playback !== undefined) return toLine([...why, ...hintsInPlayback], columns);
  const hints = isGuided ? hintsInLesson : hintsOfCluster(view);
  const usual = ui.focus === 'nodes' ? hints : [scrollHint, ...hints.slice(1)];
  const stopped = view.speed === 0 && !isGuided ? hintsWhileTimeStopped(view) : [];
  const held = hasHeldCursor(ui, view) ? hintsOfMode('held', view) : [];
  return toLine([...held, ...stopped, ...why, ...usual], columns);
}

const hintsOfPrompts: Readonly<Record<Prompt['type'], readonly string[]>> = {
  cut: ['1-9 node', '←→ choose', 'Enter cut', 'Esc cancel'],
  cutOneWay: ['1-9 node', '←→ choose', 'Enter cut', 'Esc cancel'],
  link: ['1-9 node', '←→ choose', 'Enter next', 'Esc cancel'],
  linkFault: ['1-5 fault', '←→ choose', 'Enter set', 'Esc cancel'],
  partition: ['Enter partition', 'Esc cancel'],
  disk: ['1-5 fault', '←→ choose', 'Enter set', 'Esc cancel'],
  remove: ['y remove', 'n cancel'],
  quit: ['y stop', 'n cancel'],
  filter: ['Enter keep', 'Esc clear'],
  prefix: ['Enter keep', 'Esc clear'],
  command: ['Enter send', 'Tab complete', '↑↓ history', 'Esc cancel'],
};

/** Builds a hint from an action's key and a custom label. */
function keyHint(action: KeyAction, words: string): string {
  return `${keyOf(action, 'cluster')} ${words}`;
}

function hintsOfMode(mode: KeyMode, view: Supporting = {}): string[] {
  return keyBindings(mode, 'terminal', view).flatMap((binding) => binding.hint ?? []);
}

/** Returns the default key hints. If this cluster's nodes cannot be killed, adds hints for transfer and snapshot. */
function hintsOfCluster(view: Supporting): string[] {
  const hints = hintsOfMode('cluster', view);
  if (keyRefusal('kill', view) === null) return hints;
  const more = (['transfer', 'snapshot'] as const).filter(
    (action) => keyRefusal(action, view) === null,
  );
  return hints.toSpliced(1, 0, ...more.map((action) => keyHint(action, action)));
}

function hintsWhileTimeStopped(view: Supporting): string[] {
  const hint = (action: KeyAction, words: string) =>
    keyRefusal(action, view) === null ? [keyHint(action, words)] : [];
  return [...hint('step', 'step'), ...hint('stopTime', 'resume')];
}

const usualHints = hintsOfMode('cluster');
const helpAndQuit = usualHints.slice(-2);
const hintsInLesson = [
  ...usualHints.slice(0, 3),
  keyHint('command', 'command'),
  keyHint('nextPanel', 'other panel'),
  ...helpAndQuit,
];
const scrollHint = '↑↓ scroll';
const hintsInHelp = [keyHint('help', 'close'), scrollHint, keyHint('quit', 'quit')];
const hintsInHistory = [
  '←→ entry',
  scrollHint,
  keyHint('back', 'close'),
  keyHint('zoom', 'zoom'),
  ...helpAndQuit,
];
const hintsInPlayback = [...hintsOfMode('replay'), ...helpAndQuit];

const gap = '  ';

function toLine(hints: readonly string[], columns: number): Line {
  const kept = hints.slice(-2);
  let left = columns - kept.join(gap).length;
  const shown = hints.slice(0, -2).filter((hint) => {
    left -= hint.length + gap.length;
    return left >= 0;
  });
  return [...shown, ...kept].flatMap((hint, at) => {
    const [key = '', ...words] = hint.split(' ');
    const before = at === 0 ? '' : gap;
    return [{ text: before + key, tone: 'strong' as const }, { text: ` ${words.join(' ')}` }];
  });
}
