/**
 * Returns true when a value is a number from `min` to `max`. A text such as `'5'` compares like a number,
 * but would be joined to one where it is added.
 */
export function isWithin(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && value >= min && value <= max;
}
