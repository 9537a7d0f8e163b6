/** Parses the item `formerly`, which keeps the links to a step working after its lesson has been renumbered. */

import { badOption } from '../../core/base/index.js';
import type { FormerNumber } from './lesson.js';

const form = /^(?:v([1-9]) )?([1-9]\d*)(?: of ([\w-]+))?$/;

/**
 * Reads `4`, `v1 4, v2 6` or `v2 6 of membership`. A number alone is that of version 1.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseFormerNumbers(value: string): FormerNumber[] {
  return value.split(',').map((part) => {
    const [, version = '1', number, lesson = null] = form.exec(part.trim()) ?? [];
    if (number) return { version: Number(version), number: Number(number), lesson };
    throw badOption('write the number of a step, as in: - formerly: 3');
  });
}
