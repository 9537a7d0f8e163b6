/**
 * Parses the file given with -config, which has one flag and its value per line (see flags.ts and config-syntax.ts).
 * An optional line such as `version 1` gives the version of the file format. The default is 1.
 *
 * @example
 * # the first node
 * id id1
 * raftdir = "~/leto data"  # moved from /tmp
 * v
 */

import { badOption, checkFormatVersion, LetoError } from '../../../core/base/index.ts';
import { isPasswordName, nearestWord, shownWord } from '../../../core/control/index.ts';
import { readTextFile, typedFileBytesMax } from '../../../node/platform/index.ts';
import { parseSettingLine, type SettingLine } from './config-syntax.ts';
import { checkLiteralFolder, isPathFlag, pathOfSetting, withUserPaths } from './flag-paths.ts';
import { type Flag, type FlagValues, flagNames, flags, parseSetting } from './flags.ts';

type PlacedLine = SettingLine & { readonly place: string; readonly written: string };

const configKind = {
  label: '-config',
  bytesMax: typedFileBytesMax,
  code: 'LETO_BAD_OPTION',
} as const;
/** The line length limit: twice Linux's PATH_MAX. It also bounds the time to parse a line. */
export const configLineCharsMax = 8192;

const configVersion = 1;
const versionForm = /^[1-9]\d*$/;

const switchWords = new Map([
  ...['true', 'yes', 'on'].map((word) => [word, 'true'] as const),
  ...['false', 'no', 'off'].map((word) => [word, 'false'] as const),
]);

/**
 * Adds the settings from the -config file to the command-line flags, which take precedence. Expands `~` in all paths.
 * @throws {LetoError} LETO_BAD_OPTION, with the line of the file; LETO_DATA_FOREIGN when the file is for a newer build
 */
export function withConfigFile(typed: FlagValues): FlagValues {
  const given = withUserPaths(typed);
  const file = given.get('config');
  if (file === undefined) return given;
  const lines = settingLines(file, readTextFile(file, configKind));
  for (const { name, value } of lines) {
    if (name === 'version' && versionForm.test(value))
      checkFormatVersion(file, Number(value), configVersion);
  }
  const settings = new Map<string, string>();
  const add = (line: PlacedLine) => {
    const { name } = line;
    if (name === 'config') throw badOption('a file of settings cannot name another one');
    if (name === 'init') throw badOption('init is for the command line, so that it runs only once');
    if (settings.has(name)) throw badOption(`${name} is set twice`);
    if (name === 'raftdir' && !given.has(name)) checkLiteralFolder(line.written, line);
    if (name === 'version') checkVersion(line.value);
    else if (!isPathFlag(name)) settings.set(name, settingOf(line));
    else settings.set(name, given.get(name) ?? pathOfSetting(line));
  };
  for (const line of lines) {
    try {
      add(line);
    } catch (error) {
      throw error instanceof LetoError ? badOption(`${line.place}: ${error.message}`) : error;
    }
  }
  return new Map([...settings, ...given]);
}

function settingLines(file: string, text: string): PlacedLine[] {
  return text.split('\n').flatMap((written, at) => {
    const place = `${file}:${at + 1}`;
    if (written.length > configLineCharsMax && !written.startsWith('#'))
      throw badOption(`${place}: the line is longer than ${configLineCharsMax} characters`);
    const line = parseSettingLine(written);
    return line ? [{ ...line, name: knownName(line.name), place, written }] : [];
  });
}

/** Returns the canonical flag name, ignoring case, `-` and `_`: `PasswordFile` becomes `password-file`. */
function knownName(written: string): string {
  const letters = (name: string) => name.toLowerCase().replace(/[-_]/g, '');
  return [...flagNames, 'version'].find((name) => letters(name) === letters(written)) ?? written;
}

function checkVersion(text: string): void {
  if (!versionForm.test(text))
    throw badOption(`version is "${shownWord(text)}"; write: version ${configVersion}`);
}

function settingOf({ name, value, mistake }: SettingLine): string {
  if (mistake !== null) throw badOption(mistake);
  const isSwitch = flags.some((flag: Flag) => flag.name === name && !flag.argument);
  const parsed = parseSetting(name, (isSwitch && switchWords.get(value.toLowerCase())) || value);
  if (parsed !== null) return parsed;
  if (isPasswordName(name))
    throw badOption(
      `there is no setting ${name}; put the password in a file, and name that with password-file`,
    );
  if (shownWord(name, flagNames) !== name)
    throw badOption('there is no such setting; leto -h lists the flags');
  const nearest = nearestWord(name.toLowerCase(), flagNames);
  throw badOption(`there is no setting ${name}; the nearest is ${nearest}`);
}
