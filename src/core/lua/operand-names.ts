/** Names operands for runtime error messages, such as `field 'x'`. */

import { type ByteString, unreachable } from '../base/index.js';
import type { Expression } from './syntax.js';
import type { OperandName, Site } from './values.js';

export function siteOf({ line }: Expression, ...operands: readonly Expression[]): Site {
  return { line, names: operands.map(nameOf) };
}

export function calleeName({
  callee,
  method,
}: Extract<Expression, { readonly type: 'call' }>): OperandName | undefined {
  return method === null ? nameOf(callee) : { kind: 'method', name: method };
}

/** Returns an operand's kind and name for error messages, or undefined if it has no name. */
function nameOf(node: Expression): OperandName | undefined {
  switch (node.type) {
    case 'local':
    case 'upvalue':
      return { kind: node.type, name: node.variable.name };
    case 'global':
      return { kind: 'global', name: node.name };
    case 'index': {
      const { key } = node;
      const isNamed = key.type === 'constant' && typeof key.value === 'string';
      return { kind: 'field', name: isNamed ? (key.value as ByteString) : '?' };
    }
    case 'constant':
    case 'vararg':
    case 'function':
    case 'call':
    case 'binary':
    case 'logical':
    case 'concat':
    case 'unary':
    case 'table':
    case 'single':
      return undefined;
    default:
      return unreachable(node);
  }
}
