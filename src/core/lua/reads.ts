/**
 * Builds the closures that evaluate expressions from a frame's registers. Each handles its operator's fast path inline
 * and falls back to operators.ts.
 */

import { unreachable } from '../base/index.ts';
import { type Interpreter, varargRegister } from './interpreter.ts';
import {
  arithmetic,
  concatenate,
  equals,
  getIndex,
  getLength,
  isLess,
  isLessOrEqual,
} from './operators.ts';
import type { BinaryOperator, UnaryOperator } from './syntax.ts';
import { Table } from './table.ts';
import { isTrue, type LuaTable, type LuaValue, type Registers, type Site } from './values.ts';

/** A compiled expression that evaluates to one value. */
export type Read = (registers: Registers) => LuaValue;

/** A compiled expression list that evaluates to a fresh array. */
export type ReadList = (registers: Registers) => LuaValue[];

export function readRegister(register: number): Read {
  return (registers) => registers[register] as LuaValue;
}

/** Wraps a large parenthesized expression so that it counts towards the script's work and nesting limits. */
export function readEnclosed(interpreter: Interpreter, inner: Read): Read {
  return (registers) => interpreter.readEnclosed(inner, registers);
}

/** A register, and the value to save in it. */
export type Save = readonly [number, Read];

/** Returns a read that first saves other values. */
export function readAfter(saves: readonly Save[], read: Read): Read {
  if (saves.length === 0) return read;
  return (registers) => {
    for (let at = 0; at < saves.length; at += 1) {
      const save = saves[at] as Save;
      registers[save[0]] = save[1](registers);
    }
    return read(registers);
  };
}

export function readVarargs({ meter }: Interpreter): ReadList {
  return (registers) => {
    const values = registers[varargRegister] as LuaValue[];
    meter.surcharge(values.length >> 3);
    return values.slice();
  };
}

export function readIndex(interpreter: Interpreter, object: Read, key: Read, site: Site): Read {
  return (registers) => {
    const holder = object(registers);
    const name = key(registers);
    const value = holder instanceof Table ? (holder as LuaTable).get(name) : undefined;
    return value === undefined ? getIndex(interpreter, holder, name, site) : value;
  };
}

/** Like `readIndex`, for a constant key. */
export function readField(interpreter: Interpreter, object: Read, key: LuaValue, site: Site): Read {
  return (registers) => {
    const holder = object(registers);
    const value = holder instanceof Table ? (holder as LuaTable).get(key) : undefined;
    return value === undefined ? getIndex(interpreter, holder, key, site) : value;
  };
}

export function readUnary(
  interpreter: Interpreter,
  operator: UnaryOperator,
  operand: Read,
  site: Site,
): Read {
  switch (operator) {
    case 'not':
      return (registers) => !isTrue(operand(registers));
    case '#':
      return (registers) => getLength(interpreter, operand(registers), site);
    case '-':
      return (registers) => {
        const value = operand(registers);
        if (typeof value === 'number') return -value;
        return arithmetic(interpreter, 'negate', value, value, site);
      };
    default:
      return unreachable(operator);
  }
}

export function readBinary(
  interpreter: Interpreter,
  operator: BinaryOperator,
  left: Read,
  right: Read,
  site: Site,
): Read {
  switch (operator) {
    case '+':
      return (registers) => {
        const a = left(registers);
        const b = right(registers);
        if (typeof a === 'number' && typeof b === 'number') return a + b;
        return arithmetic(interpreter, '+', a, b, site);
      };
    case '-':
      return (registers) => {
        const a = left(registers);
        const b = right(registers);
        if (typeof a === 'number' && typeof b === 'number') return a - b;
        return arithmetic(interpreter, '-', a, b, site);
      };
    case '*':
    case '/':
    case '%':
    case '^':
      return (registers) =>
        arithmetic(interpreter, operator, left(registers), right(registers), site);
    case '==':
      return (registers) => equals(interpreter, left(registers), right(registers));
    case '~=':
      return (registers) => !equals(interpreter, left(registers), right(registers));
    case '<':
      return (registers) => isLess(interpreter, left(registers), right(registers), site);
    case '<=':
      return (registers) => isLessOrEqual(interpreter, left(registers), right(registers), site);
    case '>':
      return (registers) => {
        const a = left(registers);
        return isLess(interpreter, right(registers), a, site);
      };
    case '>=':
      return (registers) => {
        const a = left(registers);
        return isLessOrEqual(interpreter, right(registers), a, site);
      };
    default:
      return unreachable(operator);
  }
}

export function readConcat(interpreter: Interpreter, operands: readonly Read[], site: Site): Read {
  const list = readList(operands);
  return (registers) => concatenate(interpreter, list(registers), site);
}

/** Compiles an expression list such as `a, b, f()`. `rest` is a final expression that can have multiple values. */
export function readList(reads: readonly Read[], rest: ReadList | null = null): ReadList {
  if (rest !== null) {
    if (reads.length === 0) return rest;
    const start = readList(reads);
    return (registers) => {
      const values = start(registers);
      const more = rest(registers);
      for (let at = 0; at < more.length; at += 1) values.push(more[at]);
      return values;
    };
  }
  const [first, second, third] = reads;
  if (!first) return () => [];
  if (!second) return (registers) => [first(registers)];
  if (!third) return (registers) => [first(registers), second(registers)];
  if (reads.length === 3) {
    return (registers) => [first(registers), second(registers), third(registers)];
  }
  const blank: LuaValue[] = Array.from(reads, () => undefined);
  return (registers) => {
    const values = blank.slice();
    for (let at = 0; at < reads.length; at += 1) values[at] = (reads[at] as Read)(registers);
    return values;
  };
}
