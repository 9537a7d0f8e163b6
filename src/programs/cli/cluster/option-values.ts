/**
 * Parsers for option values (numbers, durations, sizes), built on the value types of src/core/control. They throw
 * commander's InvalidArgumentError, which becomes a usage error that names the option.
 */

import { InvalidArgumentError, type Option } from 'commander';
import {
  anyNumber,
  durationInMs,
  durationInSeconds,
  durationRange,
  ratio,
  refusalOf,
  size,
  type ValueKind,
  wholeDuration,
} from '../../../core/control/index.ts';

type Parser<T> = (text: string) => T;

const parsersWithUnits = new WeakSet<object>();

export function takesUnit({ parseArg }: Option): boolean {
  return parseArg !== undefined && parsersWithUnits.has(parseArg);
}

function withUnit<T>(parser: Parser<T>): Parser<T> {
  parsersWithUnits.add(parser);
  return parser;
}

export function parserOf<T>(kind: ValueKind<T>): Parser<T> {
  return (text) => {
    const value = kind.read(text);
    if (value !== null) return value;
    throw new InvalidArgumentError(refusalOf(kind, text));
  };
}

export const readNumber = parserOf(anyNumber);
export const readRatio = withUnit(parserOf(ratio));
export const readMs = withUnit(parserOf(durationInMs));
export const readRange = withUnit(parserOf(durationRange));
/** Parses a time such as `1m30s`, and returns whole milliseconds. */
export const readTime = withUnit(parserOf(wholeDuration));

/** A size in bytes, with the text that the user typed, so that a missing unit can be warned about. */
export interface TypedSize {
  readonly bytes: number;
  readonly text: string;
}

export const readSize = withUnit((text): TypedSize => ({ bytes: parserOf(size)(text), text }));

export function readWhole(min: number, max: number): Parser<number> {
  return (text) => {
    const value = readNumber(text);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`It must be a whole number from ${min} to ${max}.`);
  };
}

/** Parses a port number; 0 means any free port. */
export const readPort = readWhole(0, 65_535);

export function readSeconds(min: number, max: number, { isWhole = false } = {}): Parser<number> {
  return withUnit((text) => {
    const value = parserOf(durationInSeconds)(text);
    if (value >= min && value <= max && (!isWhole || Number.isInteger(value))) return value;
    const number = isWhole ? 'a whole number' : 'a number';
    throw new InvalidArgumentError(`It must be ${number} from ${min} to ${max}, in seconds.`);
  });
}
