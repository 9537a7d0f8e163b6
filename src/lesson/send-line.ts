/**
 * The line that `leto-cluster send` takes: Redis commands with `;` between them, as in a lesson. Between double
 * quotes, a written line means the same to sh, PowerShell and cmd, and none of them runs any part of it.
 */

import { type ByteString, badOption, splitWords, toUtf8 } from '../base/index.js';
import { expandWord, isFiller } from './parse-actions.js';

type Commands = readonly (readonly string[])[];

const unsafeCharacter = /[^\p{L}\p{N}_+=:,./*?@#~(){}[\]-]/gu;
const token = /<\d+ bytes>|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^\s;]+|;/g;

export function writeSendLine(commands: Commands): string {
  const write = (word: string) => (isFiller(word) ? word : word.replace(unsafeCharacter, escaped));
  return commands.map((words) => words.map(write).join(' ')).join('; ');
}

function escaped(character: string): string {
  const units = character.split('').map((unit) => unit.charCodeAt(0).toString(16));
  return units.map((hex) => `\\u${hex.padStart(4, '0')}`).join('');
}

/**
 * Returns the words as they are sent. Quoted ones have the escapes of redis-cli.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readSendLine(line: string): readonly (readonly ByteString[])[] {
  const commands: ByteString[][] = [[]];
  for (const word of line.match(token) ?? []) {
    if (word === ';') commands.push([]);
    else commands.at(-1)?.push(readToken(word));
  }
  const given = commands.filter((words) => words.length > 0);
  if (given.length === 0) throw badOption('give a Redis command, such as: get greeting');
  return given;
}

function readToken(word: string): ByteString {
  if (/^['"]/.test(word)) {
    const [bytes] = splitWords(toUtf8(word)) ?? [];
    if (bytes !== undefined) return bytes;
    throw badOption(`a quote is not closed; add ${word[0]} at its end`);
  }
  return toUtf8(
    expandWord(word).replace(/\\u([\da-f]{4})/gi, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
  );
}
