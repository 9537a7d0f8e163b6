/** Parses a script into its syntax tree. The rules and messages are those of Lua 5.1. */

import type { ByteString } from '../base/index.ts';
import { ExpressionParser } from './expression-parser.ts';
import type { Lexer } from './lexer.ts';
import { FunctionScope, type Variable } from './scope.ts';
import type { Block, Expression, FunctionBody, Statement, Target } from './syntax.ts';
import { TokenReader } from './token-reader.ts';

const blockEnds = new Set(['else', 'elseif', 'end', 'until', '<eof>']);

/**
 * Parses Lua source into its main function, which is variadic.
 * @param depth The current nesting depth of native calls.
 * @throws {LuaError} on a syntax error
 */
export function parse(lexer: Lexer, depth: number): FunctionBody {
  const tokens = new TokenReader(lexer, depth);
  const scope = new FunctionScope(null, 0, tokens.fail.bind(tokens));
  scope.isVararg = true;
  return new Parser(tokens, scope).main();
}

class Parser extends ExpressionParser {
  main(): FunctionBody {
    const { scope } = this;
    const block = this.block();
    if (!this.tokens.is('<eof>')) throw this.tokens.error("'<eof>' expected");
    return { scope, block, line: 0, endLine: this.tokens.line };
  }

  protected override block(): Block {
    const { visibleCount } = this.scope;
    const statements = this.#statements();
    this.scope.hide(visibleCount);
    return statements;
  }

  #statements(): Statement[] {
    return this.tokens.nested(() => {
      const statements: Statement[] = [];
      let isLast = false;
      while (!isLast && !blockEnds.has(this.tokens.current.type)) {
        isLast = this.tokens.is('return') || this.tokens.is('break');
        statements.push(this.#statement());
        this.tokens.skip(';');
      }
      return statements;
    });
  }

  #statement(): Statement {
    const { line } = this.tokens;
    switch (this.tokens.current.type) {
      case 'if':
        return this.#if(line);
      case 'while':
        return this.#while(line);
      case 'do':
        return this.#do(line);
      case 'for':
        return this.#for(line);
      case 'repeat':
        return this.#repeat(line);
      case 'function':
        return this.#function(line);
      case 'local':
        this.tokens.next();
        return this.tokens.skip('function') ? this.#localFunction(line) : this.#local(line);
      case 'return':
        return this.#return(line);
      case 'break':
        this.tokens.next();
        if (this.scope.loopDepth === 0) throw this.tokens.error('no loop to break');
        return { type: 'break', line };
      default:
        return this.#expressionStatement(line);
    }
  }

  #if(line: number): Statement {
    const branches: { condition: Expression; block: Block }[] = [];
    do {
      this.tokens.next();
      const condition = this.expression();
      this.tokens.expect('then');
      branches.push({ condition, block: this.block() });
    } while (this.tokens.is('elseif'));
    const otherwise = this.tokens.skip('else') ? this.block() : [];
    this.tokens.close('end', 'if', line);
    return { type: 'if', line, branches, otherwise };
  }

  #while(line: number): Statement {
    this.tokens.next();
    const condition = this.expression();
    this.tokens.expect('do');
    const block = this.#loopBlock();
    this.tokens.close('end', 'while', line);
    return { type: 'while', line, condition, block };
  }

  #loopBlock(): Block {
    this.scope.loopDepth += 1;
    const block = this.block();
    this.scope.loopDepth -= 1;
    return block;
  }

  #do(line: number): Statement {
    this.tokens.next();
    const block = this.block();
    this.tokens.close('end', 'do', line);
    return { type: 'block', line, block };
  }

  /** Parses `repeat ... until`. The block's locals stay in scope until after the condition. */
  #repeat(line: number): Statement {
    this.tokens.next();
    const { visibleCount } = this.scope;
    this.scope.loopDepth += 1;
    const block = this.#statements();
    this.tokens.close('until', 'repeat', line);
    const condition = this.expression();
    this.scope.loopDepth -= 1;
    this.scope.hide(visibleCount);
    return { type: 'repeat', line, block, condition };
  }

  #for(line: number): Statement {
    this.tokens.next();
    const first = this.tokens.name();
    const { visibleCount } = this.scope;
    let statement: Statement;
    if (this.tokens.is('=')) statement = this.#count(first, line);
    else if (this.tokens.is(',') || this.tokens.is('in')) statement = this.#iterate(first, line);
    else throw this.tokens.error("'=' or 'in' expected");
    this.tokens.close('end', 'for', line);
    this.scope.hide(visibleCount);
    return statement;
  }

  /** Declares the three hidden control variables of a `for` loop, then the named ones, and parses its body. */
  #forBody(names: readonly ByteString[]) {
    const hidden = [0, 1, 2].map((ahead) => this.scope.declare('(for control)', ahead));
    this.scope.show(hidden);
    const variables = names.map((name, ahead) => this.scope.declare(name, ahead));
    this.scope.show(variables);
    this.tokens.expect('do');
    return { control: (hidden[0] as Variable).register, variables, block: this.#loopBlock() };
  }

  #count(name: ByteString, line: number): Statement {
    this.tokens.next();
    const start = this.expression();
    this.tokens.expect(',');
    const limit = this.expression();
    const step = this.tokens.skip(',') ? this.expression() : null;
    const { variables, ...body } = this.#forBody([name]);
    return { type: 'count', line, start, limit, step, variable: variables[0] as Variable, ...body };
  }

  #iterate(first: ByteString, line: number): Statement {
    const names = [first];
    while (this.tokens.skip(',')) names.push(this.tokens.name());
    this.tokens.expect('in');
    const values = this.expressions();
    return { type: 'iterate', line, values, ...this.#forBody(names) };
  }

  #function(line: number): Statement {
    this.tokens.next();
    let target = this.variable(this.tokens.name());
    let isMethod = false;
    while (!isMethod && (this.tokens.is('.') || this.tokens.is(':'))) {
      isMethod = this.tokens.next().type === ':';
      target = this.field(target, this.nameConstant());
    }
    const value = this.functionBody(isMethod, line);
    return { type: 'assignment', line, targets: [this.#target(target)], values: [value] };
  }

  /** Parses `local function f`. The name is in scope in the body, so that the function can call itself. */
  #localFunction(line: number): Statement {
    const variable = this.scope.declare(this.tokens.name());
    this.scope.show([variable]);
    const value = this.functionBody(false, this.tokens.line);
    return { type: 'localFunction', line, variable, value };
  }

  #local(line: number): Statement {
    const variables: Variable[] = [];
    do variables.push(this.scope.declare(this.tokens.name(), variables.length));
    while (this.tokens.skip(','));
    const values = this.tokens.skip('=') ? this.expressions() : [];
    this.scope.show(variables);
    return { type: 'declaration', line, variables, values };
  }

  #return(line: number): Statement {
    this.tokens.next();
    const isEmpty = blockEnds.has(this.tokens.current.type) || this.tokens.is(';');
    return { type: 'return', line, values: isEmpty ? [] : this.expressions() };
  }

  #expressionStatement(line: number): Statement {
    const first = this.suffixed();
    if (first.type === 'call') return { type: 'call', line, call: first };
    const targets = [this.#target(first)];
    while (this.tokens.skip(',')) targets.push(this.#target(this.suffixed()));
    this.tokens.expect('=');
    return { type: 'assignment', line, targets, values: this.expressions() };
  }

  #target(found: Expression): Target {
    if (!isTarget(found)) throw this.tokens.error('syntax error');
    if (found.type === 'upvalue') found.variable.isVolatile = true;
    return found;
  }
}

function isTarget(found: Expression): found is Target {
  return ['local', 'upvalue', 'global', 'index'].includes(found.type);
}
