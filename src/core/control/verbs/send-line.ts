/**
 * Parses and formats the argument of `leto-cluster send`: Redis commands separated by `;`, as in a lesson. Inside
 * double quotes, a formatted line is safe in sh, PowerShell and cmd: none of them expands or runs any part of it.
 */

import { type ByteString, badOption, splitWords, toUtf8 } from '../../base/index.ts';
import { hiddenText, publicWordCount } from '../values/secrets.ts';

type Commands = readonly (readonly string[])[];

const unsafeCharacter = /[^\p{L}\p{N}_+=:,./*?@#~(){}[\]-]/gu;
const token = /<\d+ bytes>|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^\s;]+|;/g;

/** Matches a placeholder such as `<1000 bytes>`, which expands to that many `0` characters. */
const filler = /<(\d+) bytes>/;

export const sendLimits = {
  /** The largest size of a placeholder such as `<1000 bytes>`. */
  fillerBytesMax: 10_000_000,
  /** The most Redis commands and bytes that one typed line may send, including repetitions such as `5 x`. */
  commandsMax: 100_000,
  sentBytesMax: 256 * 1024 ** 2,
} as const;

/** Formats Redis commands as one shell-safe line, by escaping the characters that match `unsafe`. */
export function writeSendLine(commands: Commands, unsafe = unsafeCharacter): string {
  const write = (word: string) => (filler.test(word) ? word : word.replace(unsafe, escaped));
  return commands.map((words) => words.map(write).join(' ')).join('; ');
}

function escaped(character: string): string {
  const units = character.split('').map((unit) => unit.charCodeAt(0).toString(16));
  return units.map((hex) => `\\u${hex.padStart(4, '0')}`).join('');
}

/**
 * Parses a line into the commands to send, repeated `times` times. Quoted words use redis-cli's escapes.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readSendLine(line: string, times = 1): readonly (readonly ByteString[])[] {
  const given = tokensOf(line).map((matches) => matches.map(([word]) => word));
  if (given.length === 0) throw badOption('give a Redis command, such as: get greeting');
  checkAmounts(given, times);
  const round = given.map((words) => words.map(readToken));
  return Array.from({ length: times }, () => round).flat();
}

/**
 * Cuts a line at its first secret word. Later commands go too, because what looks like one may be the rest of a password
 * with a `;`. The line need not be valid.
 */
export function shownSendLine(line: string): string {
  for (const matches of tokensOf(line)) {
    const words = matches.map(([word]) => word.replace(/^['"]|['"]$/g, ''));
    const secret = matches[publicWordCount(words)];
    if (secret) return line.slice(0, secret.index) + hiddenText;
  }
  return line;
}

/** Splits a line into commands, and these into words, each with its place in the line. */
function tokensOf(line: string): RegExpMatchArray[][] {
  const commands: RegExpMatchArray[][] = [[]];
  for (const match of line.matchAll(token)) {
    if (match[0] === ';') commands.push([]);
    else commands.at(-1)?.push(match);
  }
  return commands.filter((matches) => matches.length > 0);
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

/** Expands a placeholder such as `<1000 bytes>`, and returns any other word unchanged. */
export function expandWord(word: string): string {
  return filler.test(word) ? '0'.repeat(bytesOf(word)) : word;
}

/** @throws {LetoError} LETO_BAD_OPTION when a placeholder such as `<1000 bytes>` exceeds the size limit */
function bytesOf(word: string): number {
  const { fillerBytesMax } = sendLimits;
  if (!filler.test(word)) return word.length;
  const bytes = Number(filler.exec(word)?.[1]);
  if (bytes <= fillerBytesMax) return bytes;
  throw badOption(`a value has at most ${fillerBytesMax} bytes`);
}

/** @throws {LetoError} LETO_BAD_OPTION when the commands, repeated `times` times, exceed `sendLimits` */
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
