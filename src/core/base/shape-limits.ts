/** Bounds parsed JSON from elsewhere, before any code recurses into it, loops over it or computes with it. */

export interface ShapeLimits {
  /** The levels of lists and objects. */
  readonly depthMax: number;
  /** The items of one list, or the fields of one object. */
  readonly itemsMax: number;
  readonly textLengthMax: number;
}

/** Returns what exceeds the limits, as in `a list of more than 100 items`, or null when nothing does. */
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
