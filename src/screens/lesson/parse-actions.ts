/** Reads what a step does: a verb of leto-cluster, or a command that a client sends to a node. */

import { badOption } from '../../core/base/index.js';
import {
  checkAmounts,
  type Intent,
  nodeNamesOf,
  parseVerbLine,
  withNodesReplaced,
} from '../../core/control/index.js';
import type { Action, CommandAction } from './lesson.js';
import { type LessonScene, leaderIn } from './lesson-scene.js';
import { idsCalled } from './nouns.js';

/** Returns the actions of one line in a scene, or null when its nodes are not there. */
export type ActionLine = (scene: LessonScene) => readonly Action[] | null;

/** What is expected of the replies to the commands of a step. */
export type Expectation = Pick<CommandAction, 'expects' | 'isDeferred' | 'mustBeHeard'>;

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
  const words = splitCommands(commands);
  checkAmounts(words, Number(times));
  return (scene) => {
    const [node] = idsCalled(scene, name);
    if (!node) return null;
    return [{ type: 'command', node, commands: words, times: Number(times), ...expectation }];
  };
}

/**
 * A real Redis can reach other hosts and write files, as with MIGRATE, REPLICAOF and DEBUG, and so can its scripts.
 * Lessons come from other people, so they get only commands that stay inside the server.
 */
const commandsOnRedis = [
  ...['GET', 'SET', 'DEL', 'INCR', 'EXPIRE', 'TTL', 'HGET', 'HSET', 'LPOP', 'LRANGE', 'RPUSH'],
  ...['MULTI', 'EXEC', 'WAIT', 'PING', 'ROLE', 'INFO'],
];

/** @throws {LetoError} LETO_BAD_OPTION when the line has a command that a lesson may not send to a real Redis */
export function checkLineOnRedis(line: string): void {
  const commands = clientLine.exec(line)?.[3] ?? '';
  for (const [name] of splitCommands(commands)) {
    if (name === undefined || commandsOnRedis.includes(name.toUpperCase())) continue;
    throw badOption(
      `a lesson that starts a real Redis cannot send ${name}; use ${commandsOnRedis.join(', ')}`,
    );
  }
}

function splitCommands(commands: string): (readonly string[])[] {
  return commands.split('; ').map(splitCommand);
}

function splitCommand(command: string): readonly string[] {
  return command.match(/<\d+ bytes>|\S+/g) ?? [];
}

function parseVerb(line: string, checkNode: (name: string) => void): ActionLine {
  const written = withSafeFile(parseVerbLine(line));
  checkHeldName(written);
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
 * A recording contains text of the lesson. A lesson that could choose any name could create a file that another program
 * runs, such as the profile of a shell. The name is changed instead of refused, because older lessons have any name.
 */
function withSafeFile(intent: Intent): Intent {
  if (intent.type !== 'record' || intent.file === undefined) return intent;
  // On Windows, two leading separators name another host.
  const local = intent.file.replace(/^[/\\]{2,}/, '/');
  const file = local.replace(/[^\p{L}\p{M}\p{N}_ .:~/\\+-]/gu, '_');
  return { ...intent, file: /\.(jsonl|ndjson|log|rec)$/i.test(file) ? file : `${file}.jsonl` };
}

/** The lesson shows each verb for copying into a shell, and shells do not agree on how to quote other words. */
function checkHeldName(intent: Intent): void {
  if (!('event' in intent) || /^\w+$/.test(intent.event)) return;
  throw badOption(`${intent.type} needs the number of a message or a node, not ${intent.event}`);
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
