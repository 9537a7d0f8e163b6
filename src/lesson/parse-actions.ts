/** Reads what a step does: a verb of leto-cluster, or a command that a client sends to a node. */

import { LetoError } from '../base/index.js';
import { type Intent, nodeNamesOf, parseVerbLine, withNodesReplaced } from '../control/index.js';
import type { Action, CommandAction } from './lesson.js';
import { type LessonScene, leaderIn } from './lesson-scene.js';
import { idsCalled } from './nouns.js';

/** Returns the actions of one line in a scene, or null when its nodes are not there. */
export type ActionLine = (scene: LessonScene) => readonly Action[] | null;

/** What is expected of the replies to the commands of a step. */
export type Expectation = Pick<CommandAction, 'expects' | 'isDeferred'>;

const clientLine = /^(?:(\d+) x )?(\w+)> (.+)$/;

/**
 * Reads `kill leader`, or `leader> set a 1`. Commands that are separated by `; ` share a connection,
 * and `12 x leader> ...` sends them twelve times.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseActionLine(
  line: string,
  expectation: Expectation,
  checkNode: (name: string) => void,
): ActionLine {
  const [, times = '1', name, commands] = clientLine.exec(line) ?? [];
  if (name === undefined || commands === undefined) return parseVerb(line, checkNode);
  checkNode(name);
  const words = commands.split('; ').map(splitCommand);
  return (scene) => {
    const [node] = idsCalled(scene, name);
    if (!node) return null;
    return [{ type: 'command', node, commands: words, times: Number(times), ...expectation }];
  };
}

/** A word such as `<1000 bytes>` stands for that many zeros. */
const filler = /<(\d+) bytes>/;
const fillerBytesMax = 10_000_000;

function splitCommand(command: string): readonly string[] {
  const words = command.match(/<\d+ bytes>|\S+/g) ?? [];
  for (const word of words) fillerBytesOf(word);
  return words;
}

export function isFiller(word: string): boolean {
  return filler.test(word);
}

/** @throws {LetoError} LETO_BAD_OPTION when the value would be too large */
function fillerBytesOf(word: string): number {
  const bytes = Number(filler.exec(word)?.[1] ?? 0);
  if (bytes <= fillerBytesMax) return bytes;
  throw new LetoError('LETO_BAD_OPTION', `a value has at most ${fillerBytesMax} bytes`);
}

/** Returns the word as it is sent. */
export function expandWord(word: string): string {
  return isFiller(word) ? '0'.repeat(fillerBytesOf(word)) : word;
}

function parseVerb(line: string, checkNode: (name: string) => void): ActionLine {
  const written = parseVerbLine(line);
  const names = nodeNamesOf(written);
  for (const name of names) checkNode(name);
  return (scene) => {
    if (isDone(written, scene)) return [];
    const idsOf = (name: string) => idsCalled(scene, name);
    if (names.some((name) => idsOf(name).length === 0)) return null;
    return withNodesReplaced(written, idsOf).map((intent) => ({ type: 'intent', intent }));
  };
}

/**
 * True for a change of the members that has happened since the step began. Repeated after a
 * time-out, it would add or remove another node.
 */
function isDone({ type }: Intent, scene: LessonScene): boolean {
  const voters = (view: LessonScene['view']) => leaderIn({ view })?.report.voters.length ?? 0;
  const { view, before } = scene;
  if (type === 'add') return view.nodes.length > before.nodes.length;
  return type === 'remove' && voters(view) < voters(before);
}
