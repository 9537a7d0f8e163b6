/** Sizes, and the arithmetic that divides them among the parts of the screen. */

/** A size in character cells. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export const columnsMin = 60;
export const rowsMin = 15;

export function isTooSmall({ columns, rows }: Size): boolean {
  return columns < columnsMin || rows < rowsMin;
}

/** Asks to grow a part of the screen to `rows`, or as far as there is room if that is at least `rowsMin`. */
export type RowRequest<Part> = readonly [part: Part, rows: number, rowsMin?: number];

/** Grants requests in order, skipping those that no longer fit. Returns the height of each part that got any rows. */
export function allocateRows<Part>(
  rows: number,
  requests: readonly RowRequest<Part>[],
): Map<Part, number> {
  const heights = new Map<Part, number>();
  let left = rows;
  for (const [part, wanted, least = wanted] of requests) {
    const before = heights.get(part) ?? 0;
    const after = Math.min(wanted, before + left);
    if (after < least || after <= before) continue;
    heights.set(part, after);
    left -= after - before;
  }
  return heights;
}

/** Splits `total` into `count` whole numbers that differ by one at most. */
export function evenShares(total: number, count: number): number[] {
  return Array.from({ length: count }, (_, at) => Math.floor((total + at) / count));
}
