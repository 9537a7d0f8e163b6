/**
 * Assertions that stay on in production, because stopping a node is safer than corrupting its log. For exhaustive
 * switches over a union, see unreachable.ts.
 */

import { LetoError } from './errors.ts';

/**
 * Throws when `condition` is falsy. The message ends with `values`, which are passed separately so
 * that no text is built while the condition holds.
 *
 * @example
 * assert(entry.index === expected, 'a gap in the log', entry.index, expected);
 *
 * @throws {LetoError} LETO_ASSERTION
 */
export function assert(
  condition: unknown,
  message: string,
  ...values: readonly unknown[]
): asserts condition {
  if (condition) return;
  const details = values.length === 0 ? '' : ` (${values.map(String).join(', ')})`;
  throw new LetoError('LETO_ASSERTION', `${message}${details}`);
}

/**
 * Returns the value as non-null, for cases where the type checker cannot prove it.
 * @throws {LetoError} LETO_ASSERTION when the value is null or undefined
 */
export function assertPresent<T>(value: T | null | undefined, message: string): T {
  if (value === undefined || value === null) throw new LetoError('LETO_ASSERTION', message);
  return value;
}
