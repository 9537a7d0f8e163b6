/** Parses Lua expressions. The subclass in parser.ts parses statements, including those in function bodies. */

import type { ByteString } from '../base/index.ts';
import { FunctionScope } from './scope.ts';
import {
  type BinaryOperator,
  type Block,
  type Expression,
  expression,
  type FunctionBody,
  type TableField,
  type UnaryOperator,
} from './syntax.ts';
import type { TokenReader } from './token-reader.ts';

/** How strongly binary operators bind to the left and to the right. */
const priorities: Readonly<Record<string, readonly [left: number, right: number]>> = {
  or: [1, 1],
  and: [2, 2],
  '<': [3, 3],
  '>': [3, 3],
  '<=': [3, 3],
  '>=': [3, 3],
  '~=': [3, 3],
  '==': [3, 3],
  '..': [5, 4],
  '+': [6, 6],
  '-': [6, 6],
  '*': [7, 7],
  '/': [7, 7],
  '%': [7, 7],
  '^': [10, 9],
};
const unaryPriority = 8;

const unaryOperators = new Set(['-', 'not', '#']);
const callStarts = new Set(['(', '{', '<string>']);

export abstract class ExpressionParser {
  protected readonly tokens: TokenReader;
  protected scope: FunctionScope;

  constructor(tokens: TokenReader, scope: FunctionScope) {
    this.tokens = tokens;
    this.scope = scope;
  }

  protected abstract block(): Block;

  protected expression(limit = 0): Expression {
    return this.tokens.nested(() => {
      let left = this.#operand();
      for (;;) {
        const operator = this.tokens.current.type;
        const priority = Object.hasOwn(priorities, operator) ? priorities[operator] : undefined;
        if (priority === undefined || priority[0] <= limit) return left;
        this.tokens.next();
        const right = this.expression(priority[1]);
        left = this.#binary(operator, left, right);
      }
    });
  }

  protected expressions(): Expression[] {
    const found = [this.expression()];
    while (this.tokens.skip(',')) found.push(this.expression());
    return found;
  }

  #binary(operator: string, left: Expression, right: Expression): Expression {
    const line = this.tokens.lastLine;
    if (operator === 'and' || operator === 'or') {
      return expression({ type: 'logical', operator, left, right }, line, [left, right]);
    }
    if (operator === '..') {
      const operands = right.type === 'concat' ? [left, ...right.operands] : [left, right];
      return expression({ type: 'concat', operands }, line, operands);
    }
    const shape = { type: 'binary', operator: operator as BinaryOperator, left, right } as const;
    return expression(shape, line, [left, right]);
  }

  #operand(): Expression {
    const { type } = this.tokens.current;
    if (!unaryOperators.has(type)) return this.#simple();
    this.tokens.next();
    const operand = this.expression(unaryPriority);
    const line = this.tokens.lastLine;
    if (type === '-' && operand.type === 'constant' && typeof operand.value === 'number') {
      return expression({ type: 'constant', value: -operand.value }, line);
    }
    return expression({ type: 'unary', operator: type as UnaryOperator, operand }, line, [operand]);
  }

  #simple(): Expression {
    const { current, line } = this.tokens;
    switch (current.type) {
      case '<number>':
      case '<string>':
        this.tokens.next();
        return expression({ type: 'constant', value: current.value }, line);
      case 'nil':
      case 'true':
      case 'false':
        this.tokens.next();
        return expression({ type: 'constant', value: constants[current.type] }, line);
      case '...':
        if (!this.scope.isVararg) {
          throw this.tokens.error("cannot use '...' outside a vararg function");
        }
        this.tokens.next();
        return expression({ type: 'vararg' }, line);
      case '{':
        return this.#table();
      case 'function':
        this.tokens.next();
        return this.functionBody(false, this.tokens.line);
      default:
        return this.suffixed();
    }
  }

  /** Parses a name or parenthesized expression, followed by any field accesses and calls. */
  protected suffixed(): Expression {
    let found = this.#prefix();
    for (;;) {
      const { type } = this.tokens.current;
      if (type === '.') {
        this.tokens.next();
        found = this.field(found, this.nameConstant());
      } else if (type === '[') {
        found = this.field(found, this.#bracketKey());
      } else if (type === ':') {
        this.tokens.next();
        found = this.#call(found, this.tokens.name());
      } else if (callStarts.has(type)) {
        found = this.#call(found, null);
      } else {
        return found;
      }
    }
  }

  protected field(object: Expression, key: Expression): Expression {
    return expression({ type: 'index', object, key }, this.tokens.lastLine, [object, key]);
  }

  protected nameConstant(): Expression {
    return expression({ type: 'constant', value: this.tokens.name() }, this.tokens.lastLine);
  }

  #prefix(): Expression {
    const { line } = this.tokens;
    if (this.tokens.skip('(')) {
      const inner = this.expression();
      this.tokens.close(')', '(', line);
      return expression({ type: 'single', inner }, line, [inner]);
    }
    if (!this.tokens.is('<name>')) throw this.tokens.error('unexpected symbol');
    return this.variable(this.tokens.name());
  }

  protected variable(name: ByteString): Expression {
    const found = this.scope.resolve(name) ?? ({ type: 'global', name } as const);
    return expression(found, this.tokens.lastLine);
  }

  #call(callee: Expression, method: ByteString | null): Expression {
    const { line } = this.tokens;
    const args = this.#args(line);
    return expression({ type: 'call', callee, method, args }, line, [callee, ...args]);
  }

  #args(line: number): Expression[] {
    const { current } = this.tokens;
    if (current.type === '{') return [this.#table()];
    if (current.type === '<string>') {
      this.tokens.next();
      return [expression({ type: 'constant', value: current.value }, line)];
    }
    if (current.type !== '(') throw this.tokens.error('function arguments expected');
    if (line !== this.tokens.lastLine) {
      throw this.tokens.error('ambiguous syntax (function call x new statement)');
    }
    this.tokens.next();
    const args = this.tokens.is(')') ? [] : this.expressions();
    this.tokens.close(')', '(', line);
    return args;
  }

  #table(): Expression {
    const { line } = this.tokens;
    this.tokens.expect('{');
    const fields: TableField[] = [];
    while (!this.tokens.is('}')) {
      fields.push(this.#tableField());
      if (!this.tokens.skip(',') && !this.tokens.skip(';')) break;
    }
    this.tokens.close('}', '{', line);
    return expression({ type: 'table', fields, endLine: this.tokens.lastLine }, line);
  }

  #tableField(): TableField {
    const isNamed = this.tokens.is('<name>') && this.tokens.peek().type === '=';
    if (!isNamed && !this.tokens.is('[')) return { key: null, value: this.expression() };
    const key = isNamed ? this.nameConstant() : this.#bracketKey();
    this.tokens.expect('=');
    const value = this.expression();
    return { key, value, line: this.tokens.lastLine };
  }

  #bracketKey(): Expression {
    this.tokens.next();
    const key = this.expression();
    this.tokens.expect(']');
    return key;
  }

  /** Parses the parameters and the block of a function that begins at `line`. */
  protected functionBody(isMethod: boolean, line: number): Expression {
    const fail = this.tokens.fail.bind(this.tokens);
    const scope = new FunctionScope(this.scope, line, fail);
    this.scope = scope;
    this.tokens.expect('(');
    if (isMethod) scope.show([scope.declare('self')]);
    this.#parameters();
    scope.endParameters();
    this.tokens.expect(')');
    const block = this.block();
    const endLine = this.tokens.line;
    this.tokens.close('end', 'function', line);
    this.scope = scope.outer as FunctionScope;
    const body: FunctionBody = { scope, block, line, endLine };
    return expression({ type: 'function', body }, this.tokens.lastLine);
  }

  #parameters(): void {
    const { scope, tokens } = this;
    if (tokens.is(')')) return;
    do {
      if (tokens.skip('...')) scope.isVararg = true;
      else if (tokens.is('<name>')) scope.show([scope.declare(tokens.name())]);
      else throw tokens.error("<name> or '...' expected");
    } while (!scope.isVararg && tokens.skip(','));
  }
}

const constants = { nil: undefined, true: true, false: false } as const;
