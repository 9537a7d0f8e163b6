/** Draws the screen in ASCII, for terminals that cannot show its symbols. */

import type { Paint } from './paint.ts';

/** Each ASCII character, and the symbols that it replaces. No two roles or states of a node share one. */
const symbolsByAscii: Readonly<Record<string, string>> = {
  '*': '★•◆',
  o: '●',
  O: '○◇∅',
  '^': '▲↑',
  A: '△',
  '"': '‖',
  x: '✗×',
  '/': '✂',
  '\\': '╲',
  '!': '≠',
  '~': '…≈',
  '@': '↻◍☆',
  '<': '←◀◂',
  '>': '→⇒▸▶',
  v: '↓',
  '+': '┌┐└┘╭╮╰╯┤✓✚',
  '|': '│',
  ':': '╎░',
  '%': '▒',
  _: '▁',
  '.': '·╌▂',
  '-': '─–—−▃▄',
  '=': '━▅▆',
  '#': '┏┓┗┛┃╋■▇█',
};

const asciiBySymbol: ReadonlyMap<string, string> = new Map(
  Object.entries(symbolsByAscii).flatMap(([ascii, symbols]) =>
    [...symbols].map((symbol) => [symbol, ascii] as const),
  ),
);

/** Returns a painter that replaces each of the screen's symbols by one ASCII character. Other text is unchanged. */
export function inAscii(paint: Paint): Paint {
  return (line) =>
    paint(line).replace(/\P{ASCII}/gu, (symbol) => asciiBySymbol.get(symbol) ?? symbol);
}

/** The Linux console, whose fonts lack most symbols, and terminals that predate Unicode. */
const asciiTerminals = /^(linux|vt\d+|ansi|cons25|dumb)(-|$)/;

/** Returns whether the terminal can show Unicode. Windows and containers often set no locale, but can. */
export function hasUnicode(env: NodeJS.ProcessEnv): boolean {
  if (asciiTerminals.test(env.TERM ?? '')) return false;
  return !rulesOutUtf8(env.LC_ALL || env.LC_CTYPE || env.LANG || '');
}

/**
 * A locale's name is `language_TERRITORY.charset@modifier`. Without the charset, the system chooses one: `en_IN` is
 * UTF-8 in glibc, and `en_US` is on macOS and with musl. Only `C`, `POSIX` and the modifier `euro` imply another.
 */
function rulesOutUtf8(locale: string): boolean {
  const charset = /\.([^@]+)/.exec(locale)?.[1];
  if (charset !== undefined) return !/utf-?8/i.test(charset);
  return locale === 'C' || locale === 'POSIX' || locale.endsWith('@euro');
}
