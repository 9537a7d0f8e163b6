/** Parses the item `formerly`, which keeps the links to a step working after steps or choices have been reordered. */

import { badOption } from '../../core/base/index.ts';
import type { FormerChoices, FormerNumber, Step } from './lesson.ts';

const numberForm = /^(?:v([1-9]) )?([1-9]\d*)(?: of ([\w-]+))?$/;
const choicesForm = /^v([1-9]) choices (.+)$/;

/**
 * Reads `4`, `v1 4, v2 6`, `v2 6 of membership` or `v3 choices b a c`. A number alone is that of version 1.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseFormerly(
  value: string,
  choiceCount: number,
): Pick<Step, 'formerNumbers' | 'formerChoices'> {
  const parts = value.split(',').map((part) => part.trim());
  const orders = parts.filter((part) => part.includes('choices '));
  return {
    formerNumbers: parts.filter((part) => !orders.includes(part)).map(parseNumber),
    formerChoices: orders
      .map((part) => parseChoices(part, choiceCount))
      .sort((a, b) => a.version - b.version),
  };
}

function parseNumber(text: string): FormerNumber {
  const [, version = '1', number, lesson = null] = numberForm.exec(text) ?? [];
  if (number) return { version: Number(version), number: Number(number), lesson };
  throw badOption('write the number of a step, as in: - formerly: 3');
}

function parseChoices(text: string, choiceCount: number): FormerChoices {
  const [, version, list = ''] = choicesForm.exec(text) ?? [];
  const letters = list.split(/ +/);
  const areDistinct = new Set(letters).size === letters.length;
  if (areDistinct && letters.length === choiceCount && letters.every((one) => /^[a-z]$/.test(one)))
    return { version: Number(version), letters };
  throw badOption('write the former letter of each choice, as in: - formerly: v3 choices b a c');
}
