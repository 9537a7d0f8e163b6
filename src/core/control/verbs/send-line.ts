/**
 * The line that `leto-cluster send` takes: Redis commands with `;` between them, as in a lesson. Between double
 * quotes, a written line means the same to sh, PowerShell and cmd, and none of them runs any part of it.
 */

import { type ByteString, badOption, splitWords, toUtf8 } from '../../base/index.js';

type Commands = readonly (readonly string[])[];

const unsafeCharacter = /[^\p{L}\p{N}_+=:,./*?@#~(){}[\]-]/gu;
const token = /<\d+ bytes>|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^\s;]+|;/g;

/** A word such as `<1000 bytes>` stands for that many zeros. */
const filler = /<(\d+) bytes>/;

export const sendLimits = {
  /** The size of one `<1000 bytes>`. */
  fillerBytesMax: 10_000_000,
  /** What one line sends, with all its repetitions. */
  commandsMax: 100_000,
  sentBytesMax: 256 * 1024 ** 2,
} as const;

/** Returns the line for a shell. `unsafe` matches the characters to escape, where fewer will do. */
export function writeSendLine(commands: Commands, unsafe = unsafeCharacter): string {
  const write = (word: string) => (filler.test(word) ? word : word.replace(unsafe, escaped));
  return commands.map((words) => words.map(write).join(' ')).join('; ');
}

function escaped(character: string): string {
  const units = character.split('').map((unit) => unit.charCodeAt(0).toString(16));
  return units.map((hex) => `\\u${hex.padStart(4, '0')}`).join('');
}

/**
 * Returns the words as they are sent, `times` over. Quoted ones have the escapes of redis-cli.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readSendLine(line: string, times = 1): readonly (readonly ByteString[])[] {
  const commands: string[][] = [[]];
  for (const word of line.match(token) ?? []) {
    if (word === ';') commands.push([]);
    else commands.at(-1)?.push(word);
  }
  const given = commands.filter((words) => words.length > 0);
  if (given.length === 0) throw badOption('give a Redis command, such as: get greeting');
  checkAmounts(given, times);
  const round = given.map((words) => words.map(readToken));
  return Array.from({ length: times }, () => round).flat();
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

/** Returns the word as it is sent. */
export function expandWord(word: string): string {
  return filler.test(word) ? '0'.repeat(bytesOf(word)) : word;
}

/** @throws {LetoError} LETO_BAD_OPTION when the value would be too large */
function bytesOf(word: string): number {
  const { fillerBytesMax } = sendLimits;
  if (!filler.test(word)) return word.length;
  const bytes = Number(filler.exec(word)?.[1]);
  if (bytes <= fillerBytesMax) return bytes;
  throw badOption(`a value has at most ${fillerBytesMax} bytes`);
}

/** @throws {LetoError} LETO_BAD_OPTION when the commands, sent `times` over, exceed `sendLimits` */
export function checkAmounts(commands: Commands, times: number): void {
  const { commandsMax, sentBytesMax } = sendLimits;
  const sizes = commands.flat().map(bytesOf);
  if (times * commands.length > commandsMax) {
    throw badOption(`an action sends at most ${commandsMax} commands; repeat it less often`);
  }
  if (Math.max(1, times) * sizes.reduce((sum, bytes) => sum + bytes, 0) > sentBytesMax) {
    throw badOption(`an action sends at most ${sentBytesMax} bytes; use fewer or smaller values`);
  }
}
