/** Chooses which log indexes get a column in the log grid (log-grid.ts), and collapses the ranges between them. */

/** The log indexes that one column of the log table covers: a single index, or a collapsed range. */
export interface IndexRange {
  readonly from: number;
  readonly to: number;
}

/** Splits log indexes 1 to `end` into table columns: one for each of `indexes`, and one for each gap around them. */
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
 * Returns at most `countMax` columns that cover indexes 1 to `end`. The `wanted` indexes, in priority order, get a
 * column each. Any remaining columns go to the indexes nearest `centre`.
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
