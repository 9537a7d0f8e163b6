/** Lexical scoping: resolves names to locals or upvalues, and assigns registers to locals. */

import type { ByteString } from '../base/index.ts';
import { firstLocalRegister } from './interpreter.ts';

/** The maximum numbers of local variables and of upvalues in one function, as in Lua 5.1. */
const variablesMax = 200;
const upvaluesMax = 60;

export interface Variable {
  readonly name: ByteString;
  readonly register: number;
  /** True when a closure captures the variable. Its value is then boxed, so that both functions see changes. */
  isShared: boolean;
  /** True when a closure assigns to the variable, so that any call or metamethod may change it. */
  isVolatile: boolean;
}

/** Where a new closure gets an upvalue from: a register of the enclosing function, or one of its upvalues. */
export interface CellSource {
  readonly variable: Variable;
  /** The variable's index among the enclosing function's upvalues, or -1 if it is a local of that function. */
  readonly position: number;
}

type Resolution =
  | { readonly type: 'local'; readonly variable: Variable }
  | { readonly type: 'upvalue'; readonly variable: Variable; readonly position: number }
  | null;

/** The variables of one function while it is parsed. */
export class FunctionScope {
  readonly outer: FunctionScope | null;
  readonly line: number;
  readonly fail: (message: ByteString) => never;
  registerCount = firstLocalRegister;
  parameters: readonly Variable[] = [];
  isVararg = false;
  loopDepth = 0;
  readonly cells: CellSource[] = [];
  readonly #visible: Variable[] = [];
  /** The variables in scope for each name. The last shadows the others. */
  readonly #named = new Map<ByteString, Variable[]>();
  /** Caches names resolved in enclosing functions, whose scopes cannot change while this function is parsed. */
  readonly #outerNames = new Map<ByteString, Resolution>();

  /** `fail` is called when the function has too many locals or upvalues. */
  constructor(outer: FunctionScope | null, line: number, fail: (message: ByteString) => never) {
    this.outer = outer;
    this.line = line;
    this.fail = fail;
  }

  /** Allocates a register for a local variable, which comes into scope only when passed to `show`. */
  declare(name: ByteString, ahead = 0): Variable {
    const position = this.#visible.length + ahead;
    this.#check(position + 1, variablesMax, 'local variables');
    const register = firstLocalRegister + position;
    this.registerCount = Math.max(this.registerCount, register + 1);
    return { name, register, isShared: false, isVolatile: false };
  }

  show(variables: readonly Variable[]): void {
    for (const variable of variables) {
      this.#visible.push(variable);
      const named = this.#named.get(variable.name);
      if (named) named.push(variable);
      else this.#named.set(variable.name, [variable]);
    }
  }

  /** Marks the variables declared so far as the function's parameters. */
  endParameters(): void {
    this.parameters = [...this.#visible];
  }

  get visibleCount(): number {
    return this.#visible.length;
  }

  /** Ends a block's scope, keeping only the first `count` visible variables. */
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
