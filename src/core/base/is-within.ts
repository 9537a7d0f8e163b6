/**
 * Returns true when a value is a number from `min` to `max`. Strings such as `'5'` are rejected: they compare like
 * numbers, but `+` would concatenate them.
 */
export function isWithin(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && value >= min && value <= max;
}
