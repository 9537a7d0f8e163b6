/**
 * The Lua syntax tree and its constructors. Each expression records its size: a small expression without calls compiles
 * to one instruction, and any other to several.
 */

import { type ByteString, unreachable } from '../base/index.ts';
import type { FunctionScope, Variable } from './scope.ts';
import { isTrue, type LuaValue } from './values.ts';

/** The maximum operators and operands compiled into one instruction, so that no instruction runs for long. */
const operatorsMax = 4;

interface Node {
  readonly line: number;
  /**
   * How many operators and operands the expression adds to the instruction that uses it. An expression that is
   * evaluated beforehand by its own instructions, such as a call, counts as 1.
   */
  readonly size: number;
  /** True when the expression cannot be compiled into a single instruction, for example because it has a call. */
  readonly isLong: boolean;
}

export type BinaryOperator =
  '+' | '-' | '*' | '/' | '%' | '^' | '==' | '~=' | '<' | '<=' | '>' | '>=';

export type UnaryOperator = '-' | 'not' | '#';

export interface FunctionBody {
  readonly scope: FunctionScope;
  readonly block: Block;
  readonly line: number;
  readonly endLine: number;
}

export type TableField =
  | { readonly key: null; readonly value: Expression }
  | { readonly key: Expression; readonly value: Expression; readonly line: number };

/** An expression node without its `line`, `size` and `isLong`. */
type ExpressionShape =
  | { readonly type: 'constant'; readonly value: LuaValue }
  | { readonly type: 'vararg' }
  | { readonly type: 'function'; readonly body: FunctionBody }
  | { readonly type: 'local'; readonly variable: Variable }
  | { readonly type: 'upvalue'; readonly variable: Variable; readonly position: number }
  | { readonly type: 'global'; readonly name: ByteString }
  | { readonly type: 'index'; readonly object: Expression; readonly key: Expression }
  | {
      readonly type: 'call';
      readonly callee: Expression;
      /** The method name in a call like `object:method()`, where `callee` is the object. Null for a plain call. */
      readonly method: ByteString | null;
      readonly args: readonly Expression[];
    }
  | {
      readonly type: 'binary';
      readonly operator: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly type: 'logical';
      readonly operator: 'and' | 'or';
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly type: 'concat'; readonly operands: readonly Expression[] }
  | { readonly type: 'unary'; readonly operator: UnaryOperator; readonly operand: Expression }
  | { readonly type: 'table'; readonly fields: readonly TableField[]; readonly endLine: number }
  /** An expression in parentheses, which gives one value only. */
  | { readonly type: 'single'; readonly inner: Expression };

export type Expression = ExpressionShape & Node;

/** Creates an expression node, and works out from its subexpressions (`parts`) whether it fits one instruction. */
export function expression(
  shape: ExpressionShape,
  line: number,
  parts: readonly Expression[] = [],
): Expression {
  const isCall = shape.type === 'call' || shape.type === 'table';
  const size = parts.reduce((sum, part) => sum + part.size, 1);
  const isLong = isCall || size > operatorsMax || parts.some((part) => part.isLong);
  return Object.assign(shape, { line, size: isCall || size > operatorsMax ? 1 : size, isLong });
}

/** True for expressions that can yield any number of values. */
export function isMultiple({ type }: Expression): boolean {
  return type === 'call' || type === 'vararg';
}

/** Strips enclosing parentheses. `isLarge` is true if a parenthesized expression exceeded one instruction's size. */
export function withoutParentheses(node: Expression): { inner: Expression; isLarge: boolean } {
  let [inner, isLarge] = [node, false];
  for (; inner.type === 'single'; inner = inner.inner) isLarge ||= inner.size === 1;
  return { inner, isLarge };
}

/** Strips what Lua 5.1 compiles to nothing: enclosing parentheses, and a start such as `true and` or `nil or`. */
export function essenceOf(node: Expression): Expression {
  const { inner } = withoutParentheses(node);
  if (inner.type !== 'logical' || inner.left.type !== 'constant') return inner;
  return isTrue(inner.left.value) === (inner.operator === 'and') ? essenceOf(inner.right) : inner;
}

/** Returns the left operand of a chainable expression, such as `a` in `a.b` or `a + b`; otherwise null. */
export function leftOf(node: Expression): Expression | null {
  switch (node.type) {
    case 'index':
      return node.object;
    case 'call':
      return node.callee;
    case 'binary':
    case 'logical':
      return node.left;
    case 'constant':
    case 'vararg':
    case 'function':
    case 'local':
    case 'upvalue':
    case 'global':
    case 'concat':
    case 'unary':
    case 'table':
    case 'single':
      return null;
    default:
      return unreachable(node);
  }
}

export type Block = readonly Statement[];

/** An expression that can be assigned to. */
export type Target = Extract<
  Expression,
  { readonly type: 'local' | 'upvalue' | 'global' | 'index' }
>;

export type Statement = { readonly line: number } & (
  | {
      readonly type: 'declaration';
      readonly variables: readonly Variable[];
      readonly values: readonly Expression[];
    }
  | { readonly type: 'localFunction'; readonly variable: Variable; readonly value: Expression }
  | {
      readonly type: 'assignment';
      readonly targets: readonly Target[];
      readonly values: readonly Expression[];
    }
  | { readonly type: 'call'; readonly call: Expression }
  | { readonly type: 'block'; readonly block: Block }
  | {
      readonly type: 'if';
      readonly branches: readonly { readonly condition: Expression; readonly block: Block }[];
      readonly otherwise: Block;
    }
  | { readonly type: 'while'; readonly condition: Expression; readonly block: Block }
  | { readonly type: 'repeat'; readonly block: Block; readonly condition: Expression }
  | {
      readonly type: 'count';
      readonly variable: Variable;
      /** The first of three consecutive registers: counter, limit and step. */
      readonly control: number;
      readonly start: Expression;
      readonly limit: Expression;
      readonly step: Expression | null;
      readonly block: Block;
    }
  | {
      readonly type: 'iterate';
      readonly variables: readonly Variable[];
      /** The first of three consecutive registers: iterator function, state and last value. */
      readonly control: number;
      readonly values: readonly Expression[];
      readonly block: Block;
    }
  | { readonly type: 'return'; readonly values: readonly Expression[] }
  | { readonly type: 'break' }
);
