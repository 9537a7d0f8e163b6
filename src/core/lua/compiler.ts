/** Turns a script into the instructions that the interpreter runs. Expressions are in expression-compiler.ts. */

import { type ByteString, unreachable } from '../base/index.ts';
import { type CompilerContext, ExpressionCompiler, Label, localOf } from './expression-compiler.ts';
import { otherFrame } from './interpreter.ts';
import { Lexer } from './lexer.ts';
import { setIndex, toNumber } from './operators.ts';
import { parse } from './parser.ts';
import { type Read, type ReadList, readAfter, type Save } from './reads.ts';
import type { Variable } from './scope.ts';
import {
  type Block,
  type Expression,
  type FunctionBody,
  isMultiple,
  type Statement,
  type Target,
} from './syntax.ts';
import {
  type Instruction,
  isTrue,
  type LuaValue,
  type Prototype,
  type Registers,
  SharedCell,
} from './values.ts';
import {
  assignment,
  beginVariable,
  cellAt,
  declaration,
  type Write,
  writeVariable,
} from './variables.ts';

/**
 * Compiles Lua source to its main function.
 * @throws {LuaError} on a syntax error
 */
export function compile(context: CompilerContext, source: ByteString, depth = 0): Prototype {
  const lexer = new Lexer(source, context.chunk, context.interpreter.isExact);
  return new FunctionCompiler(context, parse(lexer, depth)).compile();
}

type StatementOf<Type extends Statement['type']> = Extract<Statement, { readonly type: Type }>;

class FunctionCompiler extends ExpressionCompiler {
  /** The exit labels of the enclosing loops, innermost last. `break` jumps to the last label. */
  readonly #loopEnds: Label[] = [];

  compile(): Prototype {
    const { scope, block, endLine } = this.body;
    this.#shareParameters();
    this.#block(block);
    const { interpreter, code, sites } = this;
    this.emit({ line: endLine, names: [] }, () => () => interpreter.leave([]));
    return {
      code,
      sites,
      chunk: this.context.chunk,
      parameterCount: scope.parameters.length,
      isVararg: scope.isVararg,
      registers: new Array(this.registerCount).fill(undefined),
      chargedRegisterCount: this.chargedRegisterCount,
    };
  }

  protected override function(body: FunctionBody): Prototype {
    return new FunctionCompiler(this.context, body).compile();
  }

  /** Boxes each parameter that a closure captures in a SharedCell. */
  #shareParameters(): void {
    const { scope, line } = this.body;
    for (const { isShared, register } of scope.parameters) {
      if (!isShared) continue;
      this.emit({ line, names: [] }, (next) => (registers) => {
        registers[register] = new SharedCell(registers[register] as LuaValue);
        return next;
      });
    }
  }

  #block(block: Block): void {
    for (const statement of block) {
      const freeRegisters = this.markRegisters();
      this.#statement(statement);
      freeRegisters();
    }
  }

  #statement(statement: Statement): void {
    switch (statement.type) {
      case 'declaration':
        this.#declaration(statement);
        break;
      case 'localFunction':
        this.#localFunction(statement);
        break;
      case 'assignment':
        this.#assignment(statement);
        break;
      case 'call':
        this.value(statement.call);
        break;
      case 'block':
        this.#block(statement.block);
        break;
      case 'if':
        this.#if(statement);
        break;
      case 'while':
        this.#while(statement);
        break;
      case 'repeat':
        this.#repeat(statement);
        break;
      case 'count':
        this.#count(statement);
        break;
      case 'iterate':
        this.#iterate(statement);
        break;
      case 'return':
        this.#return(statement);
        break;
      case 'break':
        this.#jump(this.#loopEnds.at(-1) as Label, statement.line);
        break;
      default:
        unreachable(statement);
    }
  }

  #write(write: Write, read: Read, line: number): void {
    this.emit({ line, names: [] }, (next) => (registers) => {
      write(registers, read(registers));
      return next;
    });
  }

  #jump(label: Label, line: number): void {
    this.emit({ line, names: [] }, () => () => label.position);
  }

  /** Jumps when the condition is false. */
  #test(condition: Expression, otherwise: Label): void {
    const read = this.value(condition);
    this.emit(
      { line: condition.line, names: [] },
      (next) => (registers) => (isTrue(read(registers)) ? next : otherwise.position),
    );
  }

  #declaration({ variables, values, line }: StatementOf<'declaration'>): void {
    const reads = this.#adjusted(values, variables.length, line);
    variables.forEach((variable, at) => {
      this.emit({ line, names: [] }, (next) => declaration(variable, reads[at] as Read, next));
    });
  }

  /**
   * Adjusts an expression list to `count` values, padding with nil. Calls run before any value is used. Simple
   * expressions are read lazily, which is safe because the statement cannot change them in between.
   */
  #adjusted(values: readonly Expression[], count: number, line: number): Read[] {
    const last = values.at(-1);
    const isOpen = last !== undefined && isMultiple(last) && values.length <= count;
    const singles = this.values(isOpen ? values.slice(0, -1) : values, isOpen && last.isLong);
    const savesAll = this.context.hasExactOperands && singles.length > count;
    const saves: Save[] = [];
    const reads = singles.slice(0, count).map((read) => (savesAll ? this.save(read, saves) : read));
    // Evaluate surplus expressions too, because they may raise errors.
    for (const read of singles.slice(count)) this.hold(readAfter(saves.splice(0), read), line);
    if (!isOpen) {
      while (reads.length < count) reads.push(() => undefined);
      return reads;
    }
    const rest = this.#holdList(this.all(last), line);
    const restAt = reads.length;
    for (let at = restAt; at < count; at += 1) {
      reads.push((registers) => rest(registers)[at - restAt]);
    }
    return reads;
  }

  #holdList(list: ReadList, line: number): ReadList {
    const register = this.takeRegister();
    this.emit({ line, names: [] }, (next) => (registers) => {
      registers[register] = list(registers);
      return next;
    });
    return (registers) => registers[register] as LuaValue[];
  }

  /** Declares the variable before creating the closure, so that the function can call itself. */
  #localFunction({ variable, value, line }: StatementOf<'localFunction'>): void {
    this.emit({ line, names: [] }, (next) => declaration(variable, null, next));
    this.#assignLocal(variable, value, line);
  }

  #assignLocal(variable: Variable, value: Expression, line: number): void {
    const read = this.value(value);
    this.emit({ line, names: [] }, (next) => assignment(variable, read, next));
  }

  #assignment({ targets, values, line }: StatementOf<'assignment'>): void {
    const [target, ...others] = targets;
    const [value, ...otherValues] = values;
    if (target && value && others.length + otherValues.length === 0) {
      if (target.type === 'local') this.#assignLocal(target.variable, value, line);
      else this.#assignOne(target, value, line);
      return;
    }
    const writes = this.context.hasExactOperands
      ? this.#writesTo(targets, line)
      : targets.map((each) => this.#writeTo(each, 'all', line));
    const reads = this.#adjusted(values, targets.length, line).map((read) => this.hold(read, line));
    for (let at = targets.length - 1; at >= 0; at -= 1) {
      this.#write(writes[at] as Write, reads[at] as Read, line);
    }
  }

  #assignOne(target: Target, value: Expression, line: number): void {
    if (target.type !== 'index' || !this.context.hasExactOperands) {
      const write = this.#writeTo(target, value.isLong ? 'computed' : 'none', line);
      this.#write(write, this.value(value), line);
      return;
    }
    const { interpreter } = this;
    const reads = this.operands([target.object, target.key, value]);
    const [object, key, read] = reads as [Read, Read, Read];
    const site = this.siteOf(target, target.object);
    this.emit({ line, names: [] }, (next) => (registers) => {
      setIndex(interpreter, object(registers), key(registers), read(registers), site);
      return next;
    });
  }

  /**
   * Compiles the targets of a multiple assignment. As in Lua, a local variable that is a target's table or key is read
   * only for the store. But if the variable is itself a later target, it is copied at that point.
   */
  #writesTo(targets: readonly Target[], line: number): Write[] {
    const uses = new Map<Variable, { read: Read }>();
    const partOf = (node: Expression): Read => {
      const local = localOf(node);
      if (!local?.isVolatile) return this.hold(this.value(node), line);
      const use = uses.get(local) ?? { read: this.readVariable(local) };
      uses.set(local, use);
      return (registers) => use.read(registers);
    };
    return targets.map((target) => {
      if (target.type === 'index')
        return this.#writeToIndex(target, partOf(target.object), partOf(target.key));
      if (target.type === 'local') {
        const use = uses.get(target.variable);
        if (use) use.read = this.hold(use.read, line);
        uses.delete(target.variable);
      }
      return this.#writeTo(target, 'all', line);
    });
  }

  #writeToIndex(target: Extract<Target, { type: 'index' }>, object: Read, key: Read): Write {
    const { interpreter } = this;
    const site = this.siteOf(target, target.object);
    return (registers, value) =>
      setIndex(interpreter, object(registers), key(registers), value, site);
  }

  /**
   * Compiles an assignment to `target`. For `object[key] = value`, `held` says which of `object` and `key` are
   * evaluated before `value`. `computed` means those that are neither a local variable nor a constant.
   * With `hasExactOperands`, such a target is compiled by `#assignOne` or `#writesTo` instead.
   */
  #writeTo(target: Target, held: 'all' | 'computed' | 'none', line: number): Write {
    const { interpreter } = this;
    switch (target.type) {
      case 'local':
        return writeVariable(target.variable);
      case 'upvalue': {
        const { position } = target;
        return (registers, value) => {
          cellAt(registers, position).value = value;
        };
      }
      case 'global': {
        const { globals } = this.context;
        const site = this.siteOf(target);
        return (_registers, value) => setIndex(interpreter, globals, target.name, value, site);
      }
      case 'index': {
        const parts = [target.object, target.key];
        const isHeld = ({ type }: Expression) =>
          held === 'all' || (held === 'computed' && type !== 'local' && type !== 'constant');
        const [object, key] = this.values(parts).map((read, at) =>
          isHeld(parts[at] as Expression) ? this.hold(read, line) : read,
        );
        return this.#writeToIndex(target, object as Read, key as Read);
      }
      default:
        return unreachable(target);
    }
  }

  #if({ branches, otherwise, line }: StatementOf<'if'>): void {
    const end = new Label();
    for (const { condition, block } of branches) {
      const next = new Label();
      this.#test(condition, next);
      this.#block(block);
      this.#jump(end, line);
      this.place(next);
    }
    this.#block(otherwise);
    this.place(end);
  }

  #loop(block: Block, exit: Label): void {
    this.#loopEnds.push(exit);
    this.#block(block);
    this.#loopEnds.pop();
  }

  #while({ condition, block, line }: StatementOf<'while'>): void {
    const [start, exit] = [new Label(), new Label()];
    this.place(start);
    this.#test(condition, exit);
    this.#loop(block, exit);
    this.#jump(start, line);
    this.place(exit);
  }

  #repeat({ condition, block }: StatementOf<'repeat'>): void {
    const [start, exit] = [new Label(), new Label()];
    this.place(start);
    this.#loop(block, exit);
    this.#test(condition, start);
    this.place(exit);
  }

  #count(statement: StatementOf<'count'>): void {
    const { variable, control, start, limit, step, block, line } = statement;
    // Lua evaluates all three values before it checks any. Old logs check each one as it is read.
    const reads = this.values(step ? [start, limit, step] : [start, limit]).map(
      (read, at): Read =>
        this.context.hasExactOperands
          ? read
          : (registers) => this.#loopNumber(read(registers), at, line),
    );
    const [readStart, readLimit, readStep] = reads as [Read, Read, Read?];
    const [test, body, exit] = [new Label(), new Label(), new Label()];
    this.emit({ line, names: [] }, () => (registers) => {
      const startValue = readStart(registers);
      const limitValue = readLimit(registers);
      const stepValue = readStep ? readStep(registers) : 1;
      const first = this.#loopNumber(startValue, 0, line);
      const last = this.#loopNumber(limitValue, 1, line);
      const by = this.#loopNumber(stepValue, 2, line);
      registers[control] = first - by;
      registers[control + 1] = last;
      registers[control + 2] = by;
      return test.position;
    });
    this.place(body);
    this.#loop(block, exit);
    this.place(test);
    const begin = beginVariable(variable);
    this.emit({ line, names: [] }, () => countStep(control, begin, { body, exit }));
    this.place(exit);
  }

  #loopNumber(value: LuaValue, at: number, line: number): number {
    const number = toNumber(this.interpreter, value);
    if (number !== undefined) return number;
    throw this.interpreter.errorAt(
      { line, names: [] },
      `'for' ${loopValueNames[at]} must be a number`,
    );
  }

  #iterate(statement: StatementOf<'iterate'>): void {
    const { variables, control, values, block, line } = statement;
    this.#adjusted(values, 3, line).forEach((read, at) => {
      this.hold(read, line, control + at);
    });
    const [test, body, exit] = [new Label(), new Label(), new Label()];
    this.#jump(test, line);
    this.place(body);
    this.#loop(block, exit);
    this.place(test);
    this.#nextItem(control, variables, line, { body, exit });
    this.place(exit);
  }

  #nextItem(control: number, variables: readonly Variable[], line: number, labels: LoopLabels) {
    const { interpreter } = this;
    const proceed = iterateStep(control, variables.map(beginVariable), labels);
    const site = { line, names: [] };
    const surcharge = variables.length >> 2;
    this.emit(site, () => (registers) => {
      if (surcharge > 0) interpreter.meter.surcharge(surcharge);
      const args = [registers[control + 1] as LuaValue, registers[control + 2] as LuaValue];
      const results = interpreter.enter(registers[control] as LuaValue, args, site);
      return results === null ? otherFrame : proceed(registers, results);
    });
    this.emit(site, () => (registers) => proceed(registers, interpreter.results));
  }

  #return({ values, line }: StatementOf<'return'>): void {
    const { interpreter } = this;
    const [only, ...others] = values;
    if (only?.type !== 'call' || others.length > 0) {
      const list = this.list(values);
      this.emit({ line, names: [] }, () => (registers) => interpreter.leave(list(registers)));
      return;
    }
    const [called, args] = this.callParts(only, this.value(only.callee));
    const site = this.siteOfCall(only);
    this.emit(site, () => (registers) => {
      const results = interpreter.replace(called(registers), args(registers), site);
      return results === null ? otherFrame : interpreter.leave(results);
    });
    this.emit(site, () => () => interpreter.leave(interpreter.results));
  }
}

const loopValueNames = ['initial value', 'limit', 'step'];

interface LoopLabels {
  readonly body: Label;
  readonly exit: Label;
}

/** Advances a numeric `for`. The counter, limit and step are in three registers starting at `control`. */
function countStep(control: number, begin: Write, { body, exit }: LoopLabels): Instruction {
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
function iterateStep(control: number, begins: readonly Write[], { body, exit }: LoopLabels) {
  return (registers: Registers, results: readonly LuaValue[]): number => {
    if (results[0] === undefined) return exit.position;
    registers[control + 2] = results[0];
    for (let at = 0; at < begins.length; at += 1) (begins[at] as Write)(registers, results[at]);
    return body.position;
  };
}
