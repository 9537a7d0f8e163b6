/**
 * The file of -config: a flag and its value on each line, as in redis.conf. What the flags are is in
 * flags.ts. The line `version 1` may name the version of the format, which is 1 without it.
 *
 * @example
 * # the first node
 * id id1
 * raftdir /var/lib/leto
 * v
 */

import { closest } from 'fastest-levenshtein';
import { checkFormatVersion, LetoError } from '../../base/index.js';
import { readSmallFile } from '../shell/secret-files.js';
import { type FlagValues, flagNames, parseSetting } from './flags.js';

/** A flag, and the rest of the line as its value, which may be in quotes. */
const settingForm = /^(\S+)(?:\s+("?)(.*)\2)?$/;

const configVersion = 1;
const versionForm = /^[1-9]\d*$/;

/**
 * Adds the settings of the file that -config names. A flag of the command line counts more.
 * @throws {LetoError} LETO_BAD_OPTION, with the line of the file; LETO_DATA_FOREIGN when the file is for a
 * newer build
 */
export function withConfigFile(given: FlagValues): FlagValues {
  const file = given.get('config');
  if (file === undefined) return given;
  const settings = new Map<string, string>();
  const lines = settingLines(readSmallFile(file, '-config').text);
  for (const { name, value } of lines) {
    if (name === 'version' && versionForm.test(value))
      checkFormatVersion(file, Number(value), configVersion);
  }
  for (const { number, name, value } of lines) {
    const complaint = settings.has(name)
      ? `${name} is set twice`
      : addSetting(settings, name, value);
    if (complaint !== null)
      throw new LetoError('LETO_BAD_OPTION', `${file}:${number}: ${complaint}`);
  }
  return new Map([...settings, ...given]);
}

function settingLines(text: string): { number: number; name: string; value: string }[] {
  return text.split('\n').flatMap((untrimmed, at) => {
    const line = untrimmed.trim();
    if (line === '' || line.startsWith('#')) return [];
    const [, name = '', , value = ''] = settingForm.exec(line) ?? [];
    return [{ number: at + 1, name, value }];
  });
}

/** Returns what is wrong; null when nothing is. */
function addSetting(settings: Map<string, string>, name: string, text: string): string | null {
  if (name === 'config') return 'a file of settings cannot name another one';
  if (name === 'version')
    return versionForm.test(text) ? null : `version is "${text}"; write: version ${configVersion}`;
  try {
    const value = parseSetting(name, text);
    if (value === null)
      return `there is no setting ${name}; the nearest is ${closest(name, flagNames)}`;
    settings.set(name, value);
    return null;
  } catch (error) {
    return (error as LetoError).message;
  }
}
