/** The bottom line: the keys that matter most at the moment. The help lists all keys. */

import {
  type Capabilities,
  inEngineWords,
  type KeyAction,
  type KeyMode,
  keyBindings,
  keyOf,
  keyRefusal,
  leaderOf,
  minorityWriteObstacle,
} from '../../../core/control/index.ts';
import { cut, dropsOf, widthOf } from '../../picture/index.ts';
import { hasHeldCursor } from '../input/decide-held.ts';
import { isViewOnly } from '../input/read-only.ts';
import { hasNodeRows, type Prompt, type Scene, selectedNode } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { keyHints, lengthOf } from '../text/format.ts';

/** More hints than this are not read, however wide the terminal is. */
const hintsMax = 10;
const lessonHintColumnsMin = 12;

/** Returns the hints that fit, without the key that the suggestion names. The last two, such as help and quit, stay. */
export function keyLine(scene: Scene, suggested: KeyAction | undefined, columns: number): Line {
  const taken = suggested && keyOf(suggested, 'cluster');
  const hints = withUniqueKeys(hintsOf(scene)).filter((hint) => keyIn(hint) !== taken);
  return withAsManyAsFit(hints.slice(0, -2), hints.slice(-2), columns);
}

/** Returns a lesson's own hints, then others that fit. Its longest hint, which may hold a step's title, may be cut. */
export function lessonKeyLine(scene: Scene, own: readonly string[], columns: number): Line {
  const excess = Math.max(0, lengthOf(keyHints(own)) - columns);
  const hintColumns = Math.max(lessonHintColumnsMin, Math.max(...own.map(widthOf)) - excess);
  const others = offered(scene, [
    ['help', 'help'],
    ['command', 'command'],
    ['nextPanel', 'other panel'],
  ]);
  return withAsManyAsFit([...own.map((hint) => cut(hint, hintColumns)), ...others], [], columns);
}

function withAsManyAsFit(optional: string[], last: string[], columns: number): Line {
  const lineOf = (count: number) => keyHints([...optional.slice(0, count), ...last]);
  let count = hintsMax - last.length;
  while (count > 0 && lengthOf(lineOf(count)) > columns) count -= 1;
  return lineOf(count);
}

function keyIn(hint: string): string | undefined {
  return hint.split(' ')[0];
}

function withUniqueKeys(hints: readonly string[]): string[] {
  return hints.filter((hint, at) => hints.map(keyIn).indexOf(keyIn(hint)) === at);
}

/** Returns all hints that apply, most important first. */
function hintsOf(scene: Scene): readonly string[] {
  const { view, ui, playback } = scene;
  if (ui.prompt) return hintsOfPrompts[ui.prompt.type];
  if (ui.isHelpOpen)
    return [
      '↑↓ scroll',
      ...offered(scene, [
        ['help', 'close'],
        ['quit', 'quit'],
      ]),
    ];
  return [
    ...(hasHeldCursor(ui, view) && !scene.isReadOnly ? hintsOfMode('held', view) : []),
    ...offered(scene, [
      ['step', 'step', view.speed === 0],
      ['stopTime', 'resume', view.speed === 0],
      ['fastForward', 'next event', view.speed === 0],
    ]),
    ...panelHints(scene),
    ...offered(scene, [
      ['explain', 'why it vanished', dropsOf(view).length > 0 && !ui.entryHistory],
    ]),
    ...(playback === undefined ? clusterHints(scene) : hintsOfMode('replay', view)),
    ...offered(scene, [
      ['nextPanel', 'next panel'],
      ['help', 'help'],
      ['quit', 'quit'],
    ]),
  ];
}

function panelHints(scene: Scene): string[] {
  const { focus, entryHistory, opened, isZoomed } = scene.ui;
  if (focus === 'nodes' && !isZoomed) return offered(scene, [['back', 'close', opened.length > 1]]);
  return [
    ...(focus === 'log' ? ['←→ entry'] : []),
    hasNodeRows(focus) && !entryHistory ? '↑↓ select' : '↑↓ scroll',
    ...offered(scene, [
      ['explain', 'history', focus === 'log' && !entryHistory],
      ['filter', 'filter', focus === 'events' || focus === 'inspector'],
      ['back', 'back'],
      ['zoom', 'zoom', !isZoomed],
    ]),
  ];
}

function clusterHints(scene: Scene): string[] {
  const { view, ui } = scene;
  const state = selectedNode(view, ui)?.state;
  const urgent = offered(scene, [
    ['heal', 'heal', view.links.length > 0],
    ['restart', 'restart', view.nodes.some((node) => node.state === 'dead')],
    ['killLeader', 'kill leader', leaderOf(view) !== null],
    ['kill', 'kill', state !== 'dead'],
  ]);
  const usual = offered(scene, [
    ['backgroundWrites', ui.isWriting ? 'stop writes' : 'write'],
    ['command', 'command'],
    ['pauseOrResume', state === 'paused' ? 'resume' : 'pause', state !== 'dead'],
    ['partition', 'partition', view.nodes.length > 1],
    ['stopTime', 'stop time'],
    ['minorityWrite', 'minority write', minorityWriteObstacle(view) === null],
    ['transfer', 'transfer'],
    ['snapshot', 'snapshot'],
  ]);
  return [...urgent, ...(ui.focus === 'nodes' ? ['←→ select'] : []), ...usual];
}

type Offer = readonly [action: KeyAction, words: string, applies?: boolean];

/** Returns the hints of the actions that apply, and that this cluster and this user are able to take. */
function offered({ view, isReadOnly }: Scene, offers: readonly Offer[]): string[] {
  return offers
    .filter(([action, , applies = true]) => applies && keyRefusal(action, view) === null)
    .filter(([action]) => !isReadOnly || isViewOnly(action))
    .map(([action, words]) => `${keyOf(action, 'cluster')} ${inEngineWords(view, words)}`);
}

function hintsOfMode(mode: KeyMode, view: Capabilities): string[] {
  return keyBindings(mode, 'terminal', view).flatMap((binding) => binding.hint ?? []);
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
