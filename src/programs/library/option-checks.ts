/** What the checks of the library's options share. */

import { closest } from 'fastest-levenshtein';
import * as v from 'valibot';

export const abortSignalOption = v.custom<AbortSignal>(
  (value) => value !== null && typeof value === 'object' && 'aborted' in value,
  'an AbortSignal',
);

/** The text of each check ends the sentence "<option> is <value>; it must be ...". */
export function optionComplaint(issue: v.BaseIssue<unknown>, names: readonly string[]): string {
  const { expected, message, path, received } = issue;
  const name = String(path?.[0]?.key ?? 'options');
  if (expected !== 'never') return `${name} is ${received}; it must be ${message}`;
  return `there is no option ${name}; the nearest is ${closest(name, names)}`;
}
