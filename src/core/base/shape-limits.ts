/** Checks the depth and size of untrusted parsed JSON before other code processes it. */

export interface ShapeLimits {
  /** Maximum nesting depth of arrays and objects. */
  readonly depthMax: number;
  /** Maximum number of items in one array, or fields in one object. */
  readonly itemsMax: number;
  readonly textLengthMax: number;
}

/** Describes the first limit that `value` exceeds, as in `a list of more than 100 items`, or returns null. */
export function excessIn(value: unknown, limits: ShapeLimits, depth = 0): string | null {
  const { depthMax, itemsMax, textLengthMax } = limits;
  if (typeof value === 'string') {
    return value.length > textLengthMax ? `a text of more than ${textLengthMax} characters` : null;
  }
  if (typeof value === 'number') {
    return Math.abs(value) > Number.MAX_SAFE_INTEGER ? `the oversized number ${value}` : null;
  }
  if (typeof value !== 'object' || value === null) return null;
  if (depth === depthMax) return `more than ${depthMax} levels of nesting`;
  const items: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  if (items.length > itemsMax) return `a list of more than ${itemsMax} items`;
  for (const item of items) {
    const excess = excessIn(item, limits, depth + 1);
    if (excess !== null) return excess;
  }
  return null;
}
