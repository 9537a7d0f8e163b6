/** Where variables live while a function runs: in its registers, or in cells that closures share. */

import { cellsRegister } from './interpreter.js';
import type { CellSource, Variable } from './scope.js';
import { type LuaValue, type Registers, SharedCell } from './values.js';

export type Write = (registers: Registers, value: LuaValue) => void;

export function cellAt(registers: Registers, position: number): SharedCell {
  return (registers[cellsRegister] as SharedCell[])[position] as SharedCell;
}

export function cellFor(registers: Registers, { variable, position }: CellSource): SharedCell {
  return position === -1
    ? (registers[variable.register] as SharedCell)
    : cellAt(registers, position);
}

/** Returns a function that initializes a variable, in a fresh SharedCell if a closure captures it. */
export function beginVariable({ register, isShared }: Variable): Write {
  return (registers, value) => {
    registers[register] = isShared ? new SharedCell(value) : value;
  };
}

export function writeVariable({ register, isShared }: Variable): Write {
  return (registers, value) => {
    if (isShared) (registers[register] as SharedCell).value = value;
    else registers[register] = value;
  };
}
