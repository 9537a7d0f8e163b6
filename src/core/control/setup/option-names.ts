/** Rejects unknown option names, so that a misspelt option is not silently ignored. */

import { badOption } from '../../base/index.js';

/**
 * @throws {LetoError} LETO_BAD_OPTION when `options` has a name that is not `allowed`
 * @example checkOptionNames({ delay: 5 }, ['drop', 'delayMs']); // there is no option delay; use drop or ...
 */
export function checkOptionNames(options: object, allowed: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !allowed.includes(name));
  if (unknown === undefined) return;
  const names = allowed.join(' or ');
  throw badOption(`there is no option ${unknown}; use ${names}`);
}
