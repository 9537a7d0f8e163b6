/** Names this program in the commands that it suggests. Without a global install, it is not on the PATH. */

import { join } from 'node:path';
import { LetoError, MistakeList } from '../../../core/base/index.ts';
import { verbs } from '../../../core/control/index.ts';
import { isFromNpx, isOnPath, npmProgramName, shellWord } from '../../../node/platform/index.ts';
import { packageFolder } from '../own-files.ts';
import { printError, reportError } from '../shell/output.ts';

const programName = 'leto-cluster';

/** What starters/lab.mjs says about itself. Students keep their copies of it, so this form must not change. */
interface LabScript {
  /** The script's path from the folder in which the user typed the command. */
  readonly path: string;
  /** The node's command, if the script added it. */
  readonly command: readonly string[] | null;
}

function labScript(): LabScript | undefined {
  return Reflect.get(globalThis, Symbol.for('leto-cluster lab script'));
}

/** Returns the shell command with which this user starts this program. */
export function ownCommand(): string {
  const script = labScript();
  if (script) return `node ${shellWord(script.path)}`;
  const name = npmProgramName(programName);
  if (isOnPath(name)) return name;
  if (isFromNpx(packageFolder)) return `${npmProgramName('npx')} ${programName}`;
  return `node ${shellWord(join(packageFolder, 'bin', 'leto-cluster.js'))}`;
}

/** Returns the shell command that checks the node which `command` starts. */
export function labCheckCommand(flags: readonly string[], command: readonly string[]): string {
  const script = labScript();
  const node = script?.command ? [] : ['--', ...command];
  const words = [...(script ? [] : ['lab']), 'check', ...flags, ...node];
  return [ownCommand(), ...words.map((word) => shellWord(word))].join(' ');
}

/** Returns the first word of a node's command if the user typed it, although the script has added the whole command. */
export function strayWordIn(command: readonly string[]): string | undefined {
  const added = labScript()?.command;
  return added && command.length > added.length ? command[0] : undefined;
}

/**
 * Matches our name where a message tells the user to run it: after "use", a colon or the like, and before a verb. It
 * does not match in a path, or in a description such as "a file that leto-cluster export wrote".
 */
const suggestion = new RegExp(
  `(?<=(?:[:;]|\\b(?:use|run|with|or|and)) \`?)${programName}` +
    `(?= (?:--name|--help|${verbs.map(({ name }) => name).join('|')})(?![\\w-]| wrote))`,
  'g',
);

/**
 * Makes the commands that one of our messages suggests work for this user. Messages say `leto-cluster`, because they
 * also reach the library, JSON and other processes. So call this only where one is printed for a person.
 */
export function withOwnCommand(message: string, typed = process.argv.slice(2)): string {
  // A message may quote what the user typed, which must stay as it is.
  const mayQuoteName = typed.some((word) => /(?:^|[\s`])leto-cluster(?:\s|$)/.test(word));
  return mayQuoteName ? message : message.replace(suggestion, () => ownCommand());
}

/** Prints an error, with commands that work for this user. A list of mistakes quotes the user's file, so it is kept. */
export function reportOwnError(error: unknown): void {
  const isOurs = error instanceof LetoError && !(error instanceof MistakeList);
  if (isOurs) printError(withOwnCommand(error.message));
  else reportError(error);
}

/** Returns a command line from `commandLineFor` as this user must type it. Other command lines stay as they are. */
export function asOwnCommand(line: string): string {
  return line.startsWith(`${programName} `) ? ownCommand() + line.slice(programName.length) : line;
}

/** Returns the last line of the help, whose examples keep the short name so that they stay legible. */
export function helpOnOwnCommand(): string {
  const command = ownCommand();
  if (command === programName) return '';
  const short = labScript()
    ? '\nThere, `check` and `up` are short for `lab check` and `lab up`.'
    : '';
  return `\nIn place of \`${programName}\`, type: ${command}${short}`;
}
