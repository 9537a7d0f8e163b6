/** The instructions that end the rounds of `for` loops and begin the next ones. */

import type { Label } from './expression-compiler.js';
import type { Instruction, LuaValue, Registers } from './values.js';
import type { Write } from './variables.js';

/** The jump targets of a loop. */
export interface LoopLabels {
  readonly body: Label;
  readonly exit: Label;
}

/** Advances a numeric `for`. The counter, limit and step are in three registers starting at `control`. */
export function countStep(control: number, begin: Write, { body, exit }: LoopLabels): Instruction {
  return (registers) => {
    const by = registers[control + 2] as number;
    const counter = (registers[control] as number) + by;
    const limit = registers[control + 1] as number;
    const continues = by > 0 ? counter <= limit : limit <= counter;
    if (!continues) return exit.position;
    registers[control] = counter;
    begin(registers, counter);
    return body.position;
  };
}

/** Advances a generic `for`: exits if the iterator returned nil, or else binds its results to the loop variables. */
export function iterateStep(control: number, begins: readonly Write[], { body, exit }: LoopLabels) {
  return (registers: Registers, results: readonly LuaValue[]): number => {
    if (results[0] === undefined) return exit.position;
    registers[control + 2] = results[0];
    for (let at = 0; at < begins.length; at += 1) (begins[at] as Write)(registers, results[at]);
    return body.position;
  };
}
