/** Shared helpers for validating the options of the library's functions. */

import * as v from 'valibot';
import { isOptionsObject, nearestWord } from '../../core/control/index.ts';

export const abortSignalOption = v.custom<AbortSignal>(
  (value) => value !== null && typeof value === 'object' && 'aborted' in value,
  'an AbortSignal',
);

/** Goes before the schema of an object, which would take an array or a promise for an object without options. */
export const optionsObject = v.custom<Record<string, unknown>>(isOptionsObject, 'an object');

/** Formats a validation issue as "<option> is <value>; it must be ...", or suggests a name for an unknown option. */
export function optionComplaint(issue: v.BaseIssue<unknown>, names: readonly string[]): string {
  const { expected, message, path, received } = issue;
  const name = String(path?.[0]?.key ?? 'options');
  if (expected !== 'never') return `${name} is ${received}; it must be ${message}`;
  return `there is no option ${name}; the nearest is ${nearestWord(name, names)}`;
}
