/** Parses the actions of a lesson step: leto-cluster subcommands, and Redis commands sent to a node. */

import { badOption } from '../../core/base/index.ts';
import {
  checkAmounts,
  type Intent,
  nodeNamesOf,
  parseVerbLine,
  withNodesReplaced,
} from '../../core/control/index.ts';
import type { Action, CommandAction } from './lesson.ts';
import { type LessonScene, leaderIn } from './lesson-scene.ts';
import { idsCalled } from './nouns.ts';

/** Resolves a lesson line such as `kill leader` to actions on specific nodes. Null if no node matches right now. */
export type ActionLine = (scene: LessonScene) => readonly Action[] | null;

/** The replies that a lesson step expects to its Redis commands, and whether it waits for them. */
export type Expectation = Pick<CommandAction, 'expects' | 'isDeferred' | 'needsReply'>;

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
 * The commands that a lesson may send to a real Redis. Lessons are untrusted, and other commands (MIGRATE, REPLICAOF,
 * DEBUG, scripts) could reach other hosts or write files.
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
    return withNodesReplaced(withRememberedTarget(written, scene), idsOf).map((intent) => ({
      type: 'intent',
      intent,
    }));
  };
}

/** Lessons from before `transfer any` and `pause all` may have given those words to a node, with `remember`. */
function withRememberedTarget(intent: Intent, { memory }: LessonScene): Intent {
  if (intent.type !== 'transfer' && intent.type !== 'pause') return intent;
  const id = ['any', 'all'].includes(intent.target) ? memory[intent.target] : undefined;
  return id === undefined ? intent : { ...intent, target: id };
}

/**
 * Sanitizes the file name of a `record` action. A recording contains lesson text, so an arbitrary name could create a
 * file that gets executed, such as a shell profile. Rejecting names instead would break older lessons.
 */
function withSafeFile(intent: Intent): Intent {
  if (intent.type !== 'record' || intent.file === undefined) return intent;
  // On Windows, two leading separators form a UNC path to another host.
  const local = intent.file.replace(/^[/\\]{2,}/, '/');
  const file = local.replace(/[^\p{L}\p{M}\p{N}_ .:~/\\+-]/gu, '_');
  return { ...intent, file: /\.(jsonl|ndjson|log|rec)$/i.test(file) ? file : `${file}.jsonl` };
}

/** Rejects a message or timer name that needs shell quoting, so that students can paste commands into any shell. */
function checkHeldName(intent: Intent): void {
  if (!('event' in intent) || /^\w+$/.test(intent.event)) return;
  throw badOption(`${intent.type} needs the number of a message or a node, not ${intent.event}`);
}

/**
 * True if this membership change has already happened during the step. Retrying it after a timeout would add or remove
 * a second node.
 */
function isDone({ type }: Intent, scene: LessonScene): boolean {
  const voters = (view: LessonScene['view']) => leaderIn({ view })?.report.voters.length ?? 0;
  const { view, before } = scene;
  if (type === 'add') return view.nodes.length > before.nodes.length;
  return type === 'remove' && voters(view) < voters(before);
}
