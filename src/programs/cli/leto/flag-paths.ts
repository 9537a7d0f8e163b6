/** Resolves the paths in the flags of `leto`, whether given on the command line or in a settings file. */

import { sep } from 'node:path';
import { badOption } from '../../../core/base/index.ts';
import {
  choosePath,
  expandHome,
  keepIfInUse,
  type PathCare,
  userPath,
} from '../../../node/platform/index.ts';
import type { SettingLine } from './config-syntax.ts';
import { type FlagValues, findFlag, flagNames } from './flags.ts';

export function isPathFlag(name: string): boolean {
  return ['file', 'folder'].includes(findFlag(name)?.argument ?? '');
}

/**
 * Expands `~` in the flags of the command line.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function withUserPaths(given: FlagValues, care: PathCare): FlagValues {
  const expanded = (name: string, value: string) =>
    isPathFlag(name) ? userPath(value, careFor(name, care)) : value;
  return new Map([...given].map(([name, value]) => [name, expanded(name, value)]));
}

/**
 * Resolves the path in a line of a settings file. `literal` is the path as earlier releases parsed that line; if data
 * exists there, it stays in use. Otherwise a malformed line is rejected, so that a typo never creates a folder.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function pathOfSetting(
  line: SettingLine,
  literal: string | undefined,
  given: PathCare,
): string {
  const { name, value } = line;
  const care = careFor(name, given);
  const mistake = line.mistake ?? likelyMistakeIn(line);
  if (mistake !== null) {
    const kept = literal ? keepIfInUse(literal, mistake, care) : null;
    if (kept === null) throw badOption(mistake);
    return kept;
  }
  const path = userPath(value, care);
  if (sep !== '\\' && path.includes('\\'))
    care.warn?.(`"${path}" has a backslash, which does not separate folders on this system`);
  return !literal || literal === value ? path : choosePath(literal, path, care);
}

/** Returns an error message if the value is a legal path but probably a mistake, such as an unexpanded `$HOME`. */
function likelyMistakeIn({ name, value, quotes }: SettingLine): string | null {
  if (value === '') return `${name} needs a path; put one that begins with # in quotes`;
  if (quotes === 'single') return null;
  const advice = 'write the full path, or put the value in single quotes if it is meant literally';
  const [variable] =
    /^~[a-z_]\w*(?=\/|$)|\$[a-z_{(]\w*[})]?|%[a-z_]\w*%/i.exec(expandHome(value)) ?? [];
  if (variable !== undefined) return `${variable} is not expanded; ${advice}`;
  if (quotes === 'double') return null;
  const words = value.split(/\s+/).slice(1);
  const flag = words.find((word) =>
    flagNames.some((known) => known === /^--?([^=]+)/.exec(word)?.[1]),
  );
  if (flag !== undefined) return `${flag} needs a separate line`;
  return /^[=:[{<]|["'”’]$/.test(value) ? `"${value}" does not look like a path; ${advice}` : null;
}

/** Returns `care`, minus `isInUse` if the flag takes a file: that callback only finds node data in folders. */
function careFor(name: string, care: PathCare): PathCare {
  const { isInUse: _, ...forFiles } = care;
  return findFlag(name)?.argument === 'folder' ? care : forFiles;
}
