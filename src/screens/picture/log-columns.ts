/**
 * Chooses the indexes that the picture of the logs shows, and folds the others. log-grid.ts fills the
 * columns with cells.
 */

/** One index, or several that are folded into one column. */
export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** Returns the columns from 1 to `end`: one for each of the indexes, and one for each gap between them. */
export function columnsAround(indexes: Iterable<number>, end: number): IndexRange[] {
  const columns: IndexRange[] = [];
  let from = 1;
  const inside = [...new Set(indexes)].filter((index) => index >= 1 && index <= end);
  for (const index of inside.sort((a, b) => a - b)) {
    if (from < index) columns.push({ from, to: index - 1 });
    columns.push({ from: index, to: index });
    from = index + 1;
  }
  return from <= end ? [...columns, { from, to: end }] : columns;
}

/**
 * Returns at most `countMax` columns from 1 to `end`. The `wanted` indexes get their own, the first ones first.
 * The columns that are left go to the neighbours of `centre`.
 */
export function chooseColumns(
  wanted: readonly number[],
  centre: number,
  end: number,
  countMax: number,
): IndexRange[] {
  const neighbours = Array.from({ length: countMax }, (_, away) => [centre - away, centre + away]);
  const shown: number[] = [];
  for (const index of new Set([...wanted, ...neighbours.flat()])) {
    if (columnsAround([...shown, index], end).length <= countMax) shown.push(index);
  }
  return columnsAround(shown, end);
}
