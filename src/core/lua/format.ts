/** `string.format`, with C's rules for flags, width and precision. */

import type { ByteString } from '../base/index.ts';
import { type ArgumentReader, toInteger } from './arguments.ts';
import type { Interpreter } from './interpreter.ts';
import { formatFixed, formatGeneral, formatScientific } from './numbers.ts';
import { convertPieces, copyPart, TextBuilder } from './texts.ts';
import type { LuaValue } from './values.ts';

const flagsMax = 5;
const specificationCharsMax = 32;
const specification = /^([-+ #0]*)(\d?\d?)(?:\.(\d?\d?))?/;

/** `%s` copies strings of this length or more unformatted unless a precision is given, as in Lua 5.1. */
const paddedBytesMax = 100;

/** The Lua steps charged for each `string.format` specifier. A floating-point one costs `decimalSteps` more. */
const itemSteps = 20;
const decimalSteps = 100;

/** Formatting a float to more digits than this is slow, so a script is charged `digitSteps` for each further one. */
const quickDigitsMax = 14;
const digitSteps = 8;

interface Style {
  readonly flags: string;
  readonly width: number;
  /** Null when the format specifier gives no precision. */
  readonly precision: number | null;
}

export function format(
  interpreter: Interpreter,
  check: ArgumentReader,
  args: LuaValue[],
): ByteString {
  const pattern = check.text(args, 1);
  interpreter.meter.spendSteps(pattern.length >> 4);
  const text = new TextBuilder(interpreter.meter);
  let used = 1;
  for (let at = 0; at < pattern.length;) {
    const percent = pattern.indexOf('%', at);
    text.add(pattern.slice(at, percent === -1 ? undefined : percent));
    if (percent === -1) break;
    if (pattern[percent + 1] === '%') {
      interpreter.meter.surcharge(2);
      text.add('%');
      at = percent + 2;
      continue;
    }
    used += 1;
    if (used > args.length) throw check.error(used, 'no value');
    const { style, end } = readStyle(interpreter, pattern, percent + 1);
    interpreter.meter.spendSteps(itemSteps);
    text.add(formatItem(interpreter, check, pattern[end] ?? '', style, args, used));
    at = end + 1;
  }
  interpreter.meter.spendBytes(text.length);
  return text.join();
}

/** Parses a specifier's flags, width and precision. `end` is the position of its conversion letter. */
function readStyle(
  interpreter: Interpreter,
  pattern: ByteString,
  at: number,
): { readonly style: Style; readonly end: number } {
  const [found = '', flags = '', width = '', precision] =
    specification.exec(pattern.slice(at, at + specificationCharsMax)) ?? [];
  if (flags.length > flagsMax) throw interpreter.errorInCall('invalid format (repeated flags)');
  const end = at + found.length;
  if (/\d/.test(pattern[end] ?? '')) {
    throw interpreter.errorInCall('invalid format (width or precision too long)');
  }
  const digits = precision === undefined ? null : Number(precision);
  return { style: { flags, width: Number(width), precision: digits }, end };
}

function formatItem(
  interpreter: Interpreter,
  check: ArgumentReader,
  kind: string,
  style: Style,
  args: LuaValue[],
  at: number,
): ByteString {
  switch (kind) {
    case 'c': {
      const char = String.fromCharCode(check.int(args, at) & 0xff);
      // Truncate at a NUL byte, as C does.
      return pad(char, style).split('\0', 1)[0] as string;
    }
    case 'd':
    case 'i':
      return formatInteger(BigInt(toInteger(check.number(args, at))), style);
    case 'o':
    case 'u':
    case 'x':
    case 'X':
      return formatUnsigned(toUnsigned(check.number(args, at)), kind, style);
    case 'e':
    case 'E':
    case 'f':
    case 'g':
    case 'G':
      interpreter.meter.spendSteps(decimalSteps);
      interpreter.meter.surcharge(
        digitSteps * Math.max(0, (style.precision ?? 0) - quickDigitsMax),
      );
      return formatDecimal(check.number(args, at), kind, style, interpreter.isExact);
    case 'q':
      return quote(interpreter, check.text(args, at));
    case 's':
      interpreter.meter.spendSteps(check.text(args, at).length >> 4);
      return formatText(check.text(args, at), style);
    default:
      throw interpreter.errorInCall(`invalid option '%${kind}' to 'format'`);
  }
}

function formatText(text: ByteString, style: Style): ByteString {
  if (style.precision === null && text.length >= paddedBytesMax) return text;
  const [shown = ''] = text.split('\0', 1);
  return pad(copyPart(shown, 0, style.precision ?? shown.length), style);
}

/** Casts to a 64-bit unsigned integer. Values that are too large become 0, as on common CPUs. */
function toUnsigned(value: number): bigint {
  if (value >= 2 ** 63) return value < 2 ** 64 ? BigInt(value) : 0n;
  return BigInt.asUintN(64, BigInt(toInteger(value)));
}

function formatInteger(value: bigint, style: Style): ByteString {
  const digits = String(value < 0n ? -value : value);
  return padNumber(signFor(value < 0n, style), withPrecision(digits, value, style), style);
}

function formatUnsigned(value: bigint, kind: string, style: Style): ByteString {
  const base = kind === 'o' ? 8 : kind === 'u' ? 10 : 16;
  let digits = withPrecision(value.toString(base), value, style);
  const isMarked = style.flags.includes('#');
  if (isMarked && kind === 'o' && !digits.startsWith('0')) digits = `0${digits}`;
  const text = padNumber(isMarked && base === 16 && value !== 0n ? '0x' : '', digits, style);
  return kind === 'X' ? text.toUpperCase() : text;
}

function withPrecision(digits: string, value: bigint, { precision }: Style): string {
  return precision === 0 && value === 0n ? '' : digits.padStart(precision ?? 1, '0');
}

function formatDecimal(value: number, kind: string, style: Style, isExact: boolean): ByteString {
  const precision = style.precision ?? 6;
  const isMarked = style.flags.includes('#');
  const size = Number.isNaN(value) ? value : Math.abs(value);
  let digits: string;
  if (kind === 'f') digits = formatFixed(size, precision, isExact);
  else if (kind === 'e' || kind === 'E') digits = formatScientific(size, precision, isExact);
  else digits = formatGeneral(size, precision, isExact, isMarked);
  if (isMarked && !digits.includes('.') && Number.isFinite(value)) {
    digits = digits.replace(/^\d+/, '$&.');
  }
  const isNegative = value < 0 || Object.is(value, -0) || Number.isNaN(value);
  const isNumber = Number.isFinite(value);
  const plain = isNumber ? style : { ...style, flags: style.flags.replaceAll('0', '') };
  const text = padNumber(signFor(isNegative, style), digits.replace(/^-/, ''), {
    ...plain,
    precision: null,
  });
  return kind === 'E' || kind === 'G' ? text.toUpperCase() : text;
}

function signFor(isNegative: boolean, { flags }: Style): string {
  if (isNegative) return '-';
  if (flags.includes('+')) return '+';
  return flags.includes(' ') ? ' ' : '';
}

function padNumber(sign: string, digits: string, style: Style): ByteString {
  const isZeroed =
    style.flags.includes('0') && !style.flags.includes('-') && style.precision === null;
  return isZeroed
    ? sign + digits.padStart(style.width - sign.length, '0')
    : pad(sign + digits, style);
}

function pad(text: ByteString, { flags, width }: Style): ByteString {
  return flags.includes('-') ? text.padEnd(width) : text.padStart(width);
}

const quoted: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\\n',
  '\r': '\\r',
  '\0': '\\000',
};

const escapeSteps = 4;

function quote(interpreter: Interpreter, text: ByteString): ByteString {
  interpreter.meter.spendSteps(text.length);
  const escapeChar = (char: string) => {
    interpreter.meter.surcharge(escapeSteps);
    return quoted[char] as string;
  };
  return `"${convertPieces(text, (piece) => piece.replace(/["\\\n\r\0]/g, escapeChar)).join('')}"`;
}
