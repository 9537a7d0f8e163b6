/** Where variables live while a function runs: in its registers, or in cells that closures share. */

import { cellsRegister } from './interpreter.ts';
import type { Read } from './reads.ts';
import type { CellSource, Variable } from './scope.ts';
import { type Instruction, type LuaValue, type Registers, SharedCell } from './values.ts';

export type Write = (registers: Registers, value: LuaValue) => void;

export function cellAt(registers: Registers, position: number): SharedCell {
  return (registers[cellsRegister] as SharedCell[])[position] as SharedCell;
}

/** Collects the cells that a new closure captures from the running function. */
export function cellsFor(registers: Registers, sources: readonly CellSource[]): SharedCell[] {
  const cells = new Array<SharedCell>(sources.length);
  for (let at = 0; at < sources.length; at += 1) {
    const { variable, position } = sources[at] as CellSource;
    cells[at] =
      position === -1 ? (registers[variable.register] as SharedCell) : cellAt(registers, position);
  }
  return cells;
}

/** Returns a function that initializes a variable, in a fresh SharedCell if a closure captures it. */
export function beginVariable({ register, isShared }: Variable): Write {
  return (registers, value) => {
    registers[register] = isShared ? new SharedCell(value) : value;
  };
}

/** Returns an instruction that does the same as `beginVariable`, with one call less. Null stands for nil. */
export function declaration(
  { register, isShared }: Variable,
  read: Read | null,
  next: number,
): Instruction {
  return (registers) => {
    const value = read === null ? undefined : read(registers);
    registers[register] = isShared ? new SharedCell(value) : value;
    return next;
  };
}

/** Returns an instruction that does the same as `writeVariable`, with one call less. */
export function assignment(
  { register, isShared }: Variable,
  read: Read,
  next: number,
): Instruction {
  return (registers) => {
    const value = read(registers);
    if (isShared) (registers[register] as SharedCell).value = value;
    else registers[register] = value;
    return next;
  };
}

export function writeVariable({ register, isShared }: Variable): Write {
  return (registers, value) => {
    if (isShared) (registers[register] as SharedCell).value = value;
    else registers[register] = value;
  };
}
