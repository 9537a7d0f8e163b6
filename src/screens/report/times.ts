/** Formats times within a recording. */

import { clockText } from '../../core/control/index.js';

const second = 1000;
const minute = 60 * second;

/** Formats milliseconds to the millisecond, as `34.210 s` or `2:04.210`. */
export function preciseText(ms: number): string {
  const fraction = String(Math.round(ms) % second).padStart(3, '0');
  return ms < minute
    ? `${Math.floor(Math.round(ms) / second)}.${fraction} s`
    : `${clockText(ms)}.${fraction}`;
}
