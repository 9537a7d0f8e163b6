/** Finds out which variable a name means, and where it lies when its function runs. */

import type { ByteString } from '../base/index.js';

/** The limits of Lua 5.1 for one function. */
const variablesMax = 200;
const upvaluesMax = 60;

export interface Variable {
  readonly name: ByteString;
  readonly register: number;
  /** True when an inner function uses it, so that both share a cell. */
  isShared: boolean;
}

/** Where a function finds a cell for one that it makes: in its own register, or among its own cells. */
export interface CellSource {
  readonly variable: Variable;
  /** -1 when the variable belongs to the function that makes the closure. */
  readonly position: number;
}

type Resolution =
  | { readonly type: 'local'; readonly variable: Variable }
  | { readonly type: 'upvalue'; readonly variable: Variable; readonly position: number }
  | null;

/** The variables of one function while it is parsed. */
export class FunctionScope {
  /** The registers that its variables need. */
  registerCount: number;
  parameters: readonly Variable[] = [];
  isVararg = false;
  /** How many loops are around the current statement. */
  loopDepth = 0;
  readonly cells: CellSource[] = [];
  readonly #firstRegister: number;
  readonly #visible: Variable[] = [];
  /** For each name the variables that it stands for; the last one hides the others. */
  readonly #named = new Map<ByteString, Variable[]>();
  /** What names of outer functions stand for, which cannot change while this one is parsed. */
  readonly #outerNames = new Map<ByteString, Resolution>();

  /** `fail` reports that a limit is passed. */
  constructor(
    readonly outer: FunctionScope | null,
    readonly line: number,
    firstRegister: number,
    readonly fail: (message: ByteString) => never,
  ) {
    this.#firstRegister = firstRegister;
    this.registerCount = firstRegister;
  }

  /** Makes a variable. It is visible only after `show`. */
  declare(name: ByteString, ahead = 0): Variable {
    const position = this.#visible.length + ahead;
    this.#check(position + 1, variablesMax, 'local variables');
    const register = this.#firstRegister + position;
    this.registerCount = Math.max(this.registerCount, register + 1);
    return { name, register, isShared: false };
  }

  show(variables: readonly Variable[]): void {
    for (const variable of variables) {
      this.#visible.push(variable);
      const named = this.#named.get(variable.name);
      if (named) named.push(variable);
      else this.#named.set(variable.name, [variable]);
    }
  }

  /** Makes parameters of the variables so far. */
  endParameters(): void {
    this.parameters = [...this.#visible];
  }

  get visibleCount(): number {
    return this.#visible.length;
  }

  /** Hides the variables of a block that ends; `count` were visible before it. */
  hide(count: number): void {
    for (const { name } of this.#visible.splice(count)) this.#named.get(name)?.pop();
  }

  resolve(name: ByteString): Resolution {
    const variable = this.#named.get(name)?.at(-1);
    if (variable) return { type: 'local', variable };
    const known = this.#outerNames.get(name);
    if (known) return known;
    const found = this.outer?.resolve(name) ?? null;
    if (found === null) return null;
    found.variable.isShared = true;
    const position = found.type === 'local' ? -1 : found.position;
    this.#check(this.cells.length + 1, upvaluesMax, 'upvalues');
    const upvalue = {
      type: 'upvalue',
      variable: found.variable,
      position: this.cells.length,
    } as const;
    this.cells.push({ variable: found.variable, position });
    this.#outerNames.set(name, upvalue);
    return upvalue;
  }

  #check(count: number, max: number, what: string): void {
    if (count <= max) return;
    const who = this.line === 0 ? 'main function' : `function at line ${this.line}`;
    this.fail(`${who} has more than ${max} ${what}`);
  }
}
