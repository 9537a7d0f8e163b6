/** Resolves the paths in the flags of `leto`, whether given on the command line or in a settings file. */

import { existsSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { badOption } from '../../../core/base/index.ts';
import { expandHome, userPath } from '../../../node/platform/index.ts';
import { holdsNodeData } from '../../../node/runtime/index.ts';
import type { SettingLine } from './config-syntax.ts';
import { type FlagValues, findFlag, flagNames } from './flags.ts';

export function isPathFlag(name: string): boolean {
  return ['file', 'folder'].includes(findFlag(name)?.argument ?? '');
}

/**
 * Expands `~` in the flags of the command line.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function withUserPaths(given: FlagValues): FlagValues {
  return new Map(
    [...given].map(([name, value]) => [name, isPathFlag(name) ? userPath(value) : value]),
  );
}

/**
 * Resolves the path in a line of a settings file. A malformed line is rejected, so that a typo never creates a folder.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function pathOfSetting(line: SettingLine): string {
  const mistake = line.mistake ?? likelyMistakeIn(line);
  if (mistake !== null) throw badOption(mistake);
  const path = userPath(line.value);
  const isFromWindows = sep !== '\\' && path.includes('\\') && line.quotes !== 'single';
  // With settings and data copied from Windows, the node would start empty beside its data.
  if (!isFromWindows || existsSync(path)) return path;
  throw badOption(
    `${line.name} has a backslash, which does not separate folders on this system; write /, or put the value in single quotes if it is meant literally`,
  );
}

/**
 * Keeps a node from starting empty beside its data. Release 0.1.0 took the whole rest of the line for the folder, as in
 * `data # my keys`, with U+FFFD for each letter that was not saved in UTF-8.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkLiteralFolder(written: string, line: SettingLine): void {
  const meant = (line.mistake ?? likelyMistakeIn(line)) === null ? resolve(line.value) : null;
  const [, , literal = line.value] = /^raftdir\s+("?)(.*)\1$/.exec(written.trim()) ?? [];
  const folder = [literal, literal.replace(/\P{ASCII}/gu, '\ufffd')].find(
    (path) => resolve(path) !== meant && holdsNodeData(path),
  );
  if (folder !== undefined)
    throw badOption(
      `a node's data is in "${resolve(folder)}"; write that path in single quotes, or move the folder`,
    );
}

/** Returns an error message if the value is a legal path but probably a mistake, such as an unexpanded `$HOME`. */
function likelyMistakeIn({ name, value, quotes }: SettingLine): string | null {
  if (value === '') return `${name} needs a path; put one that begins with # in quotes`;
  if (quotes === 'single') return null;
  const advice = 'write the full path, or put the value in single quotes if it is meant literally';
  const [variable] =
    /^~[a-z_]\w*(?=\/|$)|\$[a-z_{(]\w*[})]?|%[a-z_]\w*%/i.exec(expandHome(value)) ?? [];
  // A password in place of its file's name may have a `$` too.
  const mayBeSecret = /password|secret|key/.test(name);
  if (variable !== undefined)
    return `${mayBeSecret ? 'a variable' : variable} is not expanded; ${advice}`;
  if (quotes === 'double') return null;
  const words = value.split(/\s+/).slice(1);
  const flag = words.find((word) =>
    flagNames.some((known) => known === /^--?([^=]+)/.exec(word)?.[1]),
  );
  if (flag !== undefined) return `${flag.split('=', 1)[0]} needs a separate line`;
  return /^[=:[{<]|["'”’]$/.test(value)
    ? `the value of ${name} does not look like a path; ${advice}`
    : null;
}
