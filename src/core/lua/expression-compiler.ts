/**
 * Compiles Lua expressions. A small one becomes a JS closure that reads the call frame's value slots (registers). Calls
 * and large expressions store their value in a register first, so that every instruction is short and Lua calls do not
 * use the JS stack. Evaluation order matches Lua 5.1.
 */

import { type ByteString, unreachable } from '../base/index.ts';
import { type Interpreter, otherFrame, varargRegister } from './interpreter.ts';
import { nameOf } from './operand-names.ts';
import { getIndex, rawSet } from './operators.ts';
import {
  type Read,
  type ReadList,
  readAfter,
  readBinary,
  readConcat,
  readEnclosed,
  readField,
  readIndex,
  readList,
  readRegister,
  readUnary,
  readVarargs,
  type Save,
} from './reads.ts';
import type { Variable } from './scope.ts';
import {
  type Expression,
  essenceOf,
  type FunctionBody,
  isMultiple,
  leftOf,
  type TableField,
  withoutParentheses,
} from './syntax.ts';
import {
  type Chunk,
  Closure,
  type Instruction,
  isTrue,
  type LuaTable,
  type LuaValue,
  type Prototype,
  type SharedCell,
  type Site,
} from './values.ts';
import { cellAt, cellsFor } from './variables.ts';

/** A table constructor stores its array items in batches of this size, as in Lua 5.1. */
const itemsPerBatch = 50;

/** The most registers of `save` that a call gets for free. They are enough for a batch of items. */
const unchargedRegistersMax = 64;

type Call = Extract<Expression, { readonly type: 'call' }>;
type KeyedField = Exclude<TableField, { readonly key: null }>;
type Composite = Extract<Expression, { readonly type: 'index' | 'call' | 'binary' | 'logical' }>;

/** An array item in a table constructor. A pending one is evaluated only when its batch is stored. */
interface Item {
  read: Read;
  isPending: boolean;
}

/** A jump target, whose position is filled in once it is known. */
export class Label {
  position = -1;
}

/** The parts of an engine that its compiled code uses. */
export interface CompilerHost {
  readonly interpreter: Interpreter;
  readonly globals: LuaTable;
  /** The values of the globals that differ between runs. The rest are immutable, and inlined at compile time. */
  readonly changingGlobals: ReadonlyMap<LuaValue, SharedCell>;
  /**
   * Whether operands are evaluated and named exactly as in Lua 5.1. Old logs replay without this. Then operands that
   * have no call may be evaluated out of order, which shows in their metamethods and in which error comes first.
   */
  readonly hasExactOperands: boolean;
}

/** The context shared by all functions compiled from one source text. */
export interface CompilerContext extends CompilerHost {
  readonly chunk: Chunk;
}

export abstract class ExpressionCompiler {
  protected readonly context: CompilerContext;
  protected readonly body: FunctionBody;
  protected readonly code: Instruction[] = [];
  protected readonly sites: Site[] = [];
  protected readonly interpreter: Interpreter;
  /** The first register not in use by the current statement. */
  protected freeRegister: number;
  protected registerCount: number;
  /** How many of the registers in use belong to `save`. */
  #savedCount = 0;
  /** What `registerCount` would be without `save`. */
  #unsavedRegisterCount: number;

  constructor(context: CompilerContext, body: FunctionBody) {
    this.context = context;
    this.body = body;
    this.interpreter = context.interpreter;
    this.freeRegister = body.scope.registerCount;
    this.registerCount = this.freeRegister;
    this.#unsavedRegisterCount = this.freeRegister;
  }

  protected abstract function(body: FunctionBody): Prototype;

  protected emit(site: Site, make: (next: number) => Instruction): void {
    this.code.push(make(this.code.length + 1));
    this.sites.push(site);
  }

  protected siteOf({ line }: Expression, ...operands: readonly Expression[]): Site {
    return { line, names: operands.map((each) => nameOf(each, this.context.hasExactOperands)) };
  }

  protected siteOfCall(node: Call): Site {
    const { line, callee, method } = node;
    if (method === null) return this.siteOf(node, callee);
    return { line, names: [{ kind: 'method', name: method }] };
  }

  protected place(label: Label): void {
    label.position = this.code.length;
  }

  protected takeRegister(): number {
    const register = this.freeRegister;
    this.freeRegister += 1;
    this.registerCount = Math.max(this.registerCount, this.freeRegister);
    this.#unsavedRegisterCount = Math.max(
      this.#unsavedRegisterCount,
      this.freeRegister - this.#savedCount,
    );
    return register;
  }

  /** Returns a function that frees all registers taken from now on. */
  protected markRegisters(): () => void {
    const [freeRegister, savedCount] = [this.freeRegister, this.#savedCount];
    return () => {
      this.freeRegister = freeRegister;
      this.#savedCount = savedCount;
    };
  }

  protected get chargedRegisterCount(): number {
    return Math.max(this.#unsavedRegisterCount, this.registerCount - unchargedRegistersMax);
  }

  /** Emits code that saves an expression's value in a temporary register, so later side effects cannot change it. */
  protected hold(read: Read, line: number, register = this.takeRegister()): Read {
    this.emit({ line, names: [] }, (next) => (registers) => {
      registers[register] = read(registers);
      return next;
    });
    return readRegister(register);
  }

  /**
   * Like `hold`, but the value is saved by the instruction that passes `saves` to `readAfter`. The register is not
   * charged either, so that a script that stays within its limits without `hasExactOperands` also does with it.
   */
  protected save(read: Read, saves: Save[]): Read {
    this.#savedCount += 1;
    const register = this.takeRegister();
    saves.push([register, read]);
    return readRegister(register);
  }

  /**
   * Compiles a single-valued expression. Left-associative chains such as `a.b.c` and `1 + 1 + 1` can be arbitrarily
   * long, so they are walked iteratively rather than recursively.
   */
  protected value(node: Expression): Read {
    const chain: Composite[] = [];
    let first = node;
    for (let inner = leftOf(first); inner !== null; inner = leftOf(first)) {
      chain.push(first as Composite);
      first = inner;
    }
    let read = this.#single(first as Exclude<Expression, Composite>);
    for (const composite of chain.reverse()) {
      read = this.#composite(composite, read);
      const isLarge = composite.size === 1 && composite.type !== 'call';
      if (isLarge) read = this.hold(read, composite.line);
    }
    return read;
  }

  /** Compiles an expression to return all of its values (several for a call or `...`) in a new array. */
  protected all(node: Expression): ReadList {
    if (node.type === 'vararg') return readVarargs(this.interpreter);
    if (node.type !== 'call') return readList([this.value(node)]);
    const register = this.#call(node, this.value(node.callee), true);
    return (registers) => registers[register] as LuaValue[];
  }

  /** Compiles an expression list. A trailing call or `...` expands to all of its values. */
  protected list(nodes: readonly Expression[], first: readonly Read[] = []): ReadList {
    const last = nodes.at(-1);
    if (!last || !isMultiple(last)) return readList([...first, ...this.values(nodes)]);
    const reads = this.values(nodes.slice(0, -1), last.isLong);
    return readList([...first, ...reads], this.all(last));
  }

  /** Compiles expressions in order, saving a value in a register if a later call could change it. */
  protected values(nodes: readonly Expression[], isFollowedByLong = false): Read[] {
    const lastLong = isFollowedByLong ? nodes.length : nodes.findLastIndex((node) => node.isLong);
    return nodes.map((node, at) => {
      const read = this.value(node);
      return at < lastLong && !isFixed(node) ? this.hold(read, node.line) : read;
    });
  }

  /**
   * Compiles the operands of an operator or of a store, which the caller must read in order. Lua uses a local variable
   * in place, so its value is the one that it has after the other operands have run.
   * @param first The first operand, if it is already compiled.
   */
  protected operands(nodes: readonly Expression[], first?: Read): Read[] {
    const lastLong = nodes.findLastIndex((node) => node.isLong);
    const locals = nodes.map(localOf);
    const reads = nodes.map((node, at) => {
      const local = locals[at];
      if (local) return this.readVariable(local);
      const read = at === 0 && first ? first : this.value(node);
      return at < lastLong && !isFixed(node) ? this.hold(read, node.line) : read;
    });
    const volatileAt = locals.findIndex((local) => local?.isVolatile);
    if (volatileAt === -1) return reads;
    const saves: Save[] = [];
    for (let at = volatileAt + 1; at < nodes.length; at += 1) {
      if (locals[at] || nodes[at]?.type === 'constant') continue;
      reads[at] = this.save(reads[at] as Read, saves);
    }
    return reads.with(volatileAt, readAfter(saves, reads[volatileAt] as Read));
  }

  protected readVariable(variable: Variable): Read {
    const { register } = variable;
    if (!variable.isShared) return readRegister(register);
    return (registers) => (registers[register] as SharedCell).value;
  }

  #single(node: Exclude<Expression, Composite>): Read {
    switch (node.type) {
      case 'constant': {
        const { value } = node;
        return () => value;
      }
      case 'vararg':
        return (registers) => (registers[varargRegister] as LuaValue[])[0];
      case 'local':
        return this.readVariable(node.variable);
      case 'upvalue': {
        const { position } = node;
        return (registers) => cellAt(registers, position).value;
      }
      case 'global':
        return this.#global(node.name, this.siteOf(node));
      case 'function':
        return this.#closure(node.body);
      case 'single': {
        const { inner, isLarge } = withoutParentheses(node);
        return isLarge ? readEnclosed(this.interpreter, this.value(inner)) : this.value(inner);
      }
      case 'unary': {
        const operand = this.value(node.operand);
        const read = readUnary(
          this.interpreter,
          node.operator,
          operand,
          this.siteOf(node, node.operand),
        );
        return node.size === 1 ? this.hold(read, node.line) : read;
      }
      case 'concat': {
        const site = this.siteOf(node, ...node.operands);
        const read = readConcat(this.interpreter, this.values(node.operands), site);
        return node.size === 1 ? this.hold(read, node.line) : read;
      }
      case 'table':
        return this.#table(node.fields, node.line, node.endLine);
      default:
        return unreachable(node);
    }
  }

  #composite(node: Composite, first: Read): Read {
    switch (node.type) {
      case 'index': {
        const [object, key] = this.#pair(node.object, first, node.key);
        const fixed = this.#fixedField(node.object, node.key);
        if (fixed !== undefined) return () => fixed;
        const site = this.siteOf(node, node.object);
        return node.key.type === 'constant'
          ? readField(this.interpreter, object, node.key.value, site)
          : readIndex(this.interpreter, object, key, site);
      }
      case 'binary': {
        const [left, right] = this.#pair(node.left, first, node.right);
        const site = this.siteOf(node, node.left, node.right);
        return readBinary(this.interpreter, node.operator, left, right, site);
      }
      case 'logical':
        return this.#logical(node.operator === 'and', first, node.right, node.line);
      case 'call':
        return readRegister(this.#call(node, first, false));
      default:
        return unreachable(node);
    }
  }

  /** Compiles two operands, of which the left is already compiled as `first`. */
  #pair(left: Expression, first: Read, right: Expression): readonly [Read, Read] {
    if (this.context.hasExactOperands) return this.operands([left, right], first) as [Read, Read];
    const isHeld = right.isLong && left.type !== 'local' && !isFixed(left);
    const held = isHeld ? this.hold(first, left.line) : first;
    return [held, this.value(right)];
  }

  #logical(isAnd: boolean, left: Read, node: Expression, line: number): Read {
    if (!node.isLong) {
      const right = this.value(node);
      return (registers) => {
        const value = left(registers);
        return isTrue(value) === isAnd ? right(registers) : value;
      };
    }
    const register = this.takeRegister();
    const end = new Label();
    this.emit({ line, names: [] }, (next) => (registers) => {
      const value = left(registers);
      registers[register] = value;
      return isTrue(value) === isAnd ? next : end.position;
    });
    this.hold(this.value(node), line, register);
    this.place(end);
    return readRegister(register);
  }

  #global(name: ByteString, site: Site): Read {
    const { globals, changingGlobals } = this.context;
    const fixed = this.#fixedGlobal(name);
    if (fixed !== undefined) return () => fixed;
    const cell = changingGlobals.get(name);
    if (cell) return () => cell.value ?? getIndex(this.interpreter, globals, name, site);
    return () => globals.get(name) ?? getIndex(this.interpreter, globals, name, site);
  }

  #fixedGlobal(name: LuaValue): LuaValue {
    const { globals, changingGlobals } = this.context;
    return changingGlobals.has(name) ? undefined : globals.get(name);
  }

  /** Constant-folds a field of a read-only library, such as `math.floor`. Returns undefined for anything else. */
  #fixedField(object: Expression, key: Expression): LuaValue {
    if (object.type !== 'global' || key.type !== 'constant') return undefined;
    const table = this.#fixedGlobal(object.name);
    if (table === this.context.globals) return this.#fixedGlobal(key.value);
    if (typeof table !== 'object') return undefined;
    return 'isReadonly' in table && table.isReadonly ? table.get(key.value) : undefined;
  }

  #closure(body: FunctionBody): Read {
    const prototype = this.function(body);
    const sources = body.scope.cells;
    const { meter } = this.interpreter;
    return (registers) => {
      const cells = cellsFor(registers, sources);
      meter.spendBytes(closureBytes);
      if (cells.length > 1) meter.surchargeBytes((cells.length - 1) * cellBytes);
      return new Closure(meter.takeId(), prototype, cells);
    };
  }

  /** Compiles a call. Returns the register that holds its first result or, if `isAll`, the array of results. */
  #call(node: Call, callee: Read, isAll: boolean): number {
    const [called, args] = this.callParts(node, callee);
    const register = this.takeRegister();
    const site = this.siteOfCall(node);
    const { interpreter } = this;
    this.emit(site, (next) => (registers) => {
      const results = interpreter.enter(called(registers), args(registers), site);
      if (results === null) return otherFrame;
      registers[register] = isAll ? results : results[0];
      return next + 1;
    });
    this.emit(site, (next) => (registers) => {
      registers[register] = isAll ? interpreter.results : interpreter.results[0];
      return next;
    });
    return register;
  }

  /** Compiles the callee and the argument list of a call. */
  protected callParts(node: Call, callee: Read): readonly [Read, ReadList] {
    const { method, args, line } = node;
    const isLong = args.some((arg) => arg.isLong);
    if (method === null) {
      const held = isLong && !isFixed(node.callee) ? this.hold(callee, line) : callee;
      return [held, this.list(args)];
    }
    const object = isFixed(node.callee) ? callee : this.hold(callee, line);
    const site = this.siteOf(node, node.callee);
    const found = readField(this.interpreter, object, method, site);
    return [isLong ? this.hold(found, line) : found, this.list(args, [object])];
  }

  #table(fields: readonly TableField[], line: number, endLine: number): Read {
    const register = this.takeRegister();
    const last = fields.at(-1);
    const rest = last && last.key === null && isMultiple(last.value) ? last.value : null;
    const itemCount = fields.filter(({ key }) => key === null).length - (rest === null ? 0 : 1);
    const arraySize = roundedSize(itemCount);
    const nodeCount = roundedSize(fields.filter(({ key }) => key !== null).length);
    this.emit({ line, names: [] }, (next) => (registers) => {
      registers[register] = this.interpreter.newTable(arraySize, nodeCount);
      return next;
    });
    const lastLong = fields.findLastIndex((field) => field.key?.isLong || field.value.isLong);
    let items: Item[] = [];
    let storedCount = 0;
    // After the last long field, only `save` takes registers, and it needs them only until the batch is stored.
    let freeSaved = () => {};
    fields.forEach((field, at) => {
      if (at === lastLong + 1) freeSaved = this.markRegisters();
      if (items.length === itemsPerBatch) {
        this.#storeItems(register, storedCount, readList(items.map(({ read }) => read)), endLine);
        storedCount += items.length;
        items = [];
        freeSaved();
      }
      if (field.key !== null) this.#storeField(register, field, items);
      else if (field.value !== rest) items.push(this.#item(field.value, at < lastLong));
    });
    const reads = items.map(({ read }) => read);
    const final = readList(reads, rest && this.all(rest));
    if (items.length > 0 || rest) this.#storeItems(register, storedCount, final, endLine);
    freeSaved();
    return readRegister(register);
  }

  #item(node: Expression, isFollowedByLong: boolean): Item {
    const read = this.value(node);
    if (isFixed(node)) return { read, isPending: false };
    if (isFollowedByLong) return { read: this.hold(read, node.line), isPending: false };
    return { read, isPending: true };
  }

  /** Compiles a field with a key. Where the order matters, it first evaluates the pending items before it. */
  #storeField(register: number, field: KeyedField, items: Item[]): void {
    const { hasExactOperands } = this.context;
    const saves: Save[] = [];
    if (hasExactOperands && isActive(field)) {
      for (const item of items.filter(({ isPending }) => isPending)) {
        item.read = this.save(item.read, saves);
        item.isPending = false;
      }
    }
    const pair = [field.key, field.value];
    const reads = hasExactOperands ? this.operands(pair) : this.values(pair);
    const [key, value] = [readAfter(saves, reads[0] as Read), reads[1] as Read];
    const site = { line: field.line, names: [] };
    this.emit(site, (next) => (registers) => {
      const table = registers[register] as LuaTable;
      rawSet(this.interpreter, table, key(registers), value(registers), site);
      return next;
    });
  }

  #storeItems(register: number, storedCount: number, items: ReadList, line: number): void {
    const { meter } = this.interpreter;
    this.emit({ line, names: [] }, (next) => (registers) => {
      const table = registers[register] as LuaTable;
      const values = items(registers);
      meter.stepsLeft -= values.length;
      table.reserveArray(storedCount + values.length);
      for (let at = 0; at < values.length; at += 1) table.set(storedCount + at + 1, values[at]);
      return next;
    });
  }
}

/** The estimated size of a closure with one upvalue, and of each additional upvalue. */
const closureBytes = 160;
const cellBytes = 32;

/** True if no side effect within the same Lua statement can change this expression's value. */
function isFixed(node: Expression): boolean {
  return node.type === 'constant' || (node.type === 'local' && !node.variable.isShared);
}

/** Returns the local variable that an expression amounts to, if any. */
export function localOf(node: Expression): Variable | null {
  const essence = essenceOf(node);
  return essence.type === 'local' ? essence.variable : null;
}

/** True unless storing a field can neither fail nor affect or depend on the items before it. */
function isActive({ key, value }: KeyedField): boolean {
  return !(key.type === 'constant' && key.value !== undefined && isFixed(value));
}

/** Rounds a table constructor's size hint up to four significant bits, as Lua 5.1 does. */
function roundedSize(size: number): number {
  let [digits, shift] = [size, 0];
  for (; digits >= 16; shift += 1) digits = (digits + 1) >> 1;
  return digits << shift;
}
