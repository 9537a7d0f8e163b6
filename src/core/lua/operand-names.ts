/** Names operands for runtime error messages, such as `field 'x'`. */

import { type ByteString, unreachable } from '../base/index.ts';
import { type Expression, essenceOf } from './syntax.ts';
import type { OperandName } from './values.ts';

/**
 * Returns an operand's kind and name for error messages, or undefined if it has no name. Unless `isExact`, an operand in
 * parentheses has none.
 */
export function nameOf(operand: Expression, isExact: boolean): OperandName | undefined {
  const node = isExact ? essenceOf(operand) : operand;
  switch (node.type) {
    case 'local':
    case 'upvalue':
      return { kind: node.type, name: node.variable.name };
    case 'global':
      return { kind: 'global', name: node.name };
    case 'index': {
      const key = isExact ? essenceOf(node.key) : node.key;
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
