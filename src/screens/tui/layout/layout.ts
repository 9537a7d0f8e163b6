/** Distributes the rows of the screen among panels. arrange.ts chooses the panels. */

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

/** Returns how many rows the UI may use: all but the last, as writing a terminal's last cell makes it scroll. */
export function rowsFor({ rows }: Size): number {
  return Math.max(1, rows - 1);
}

/** The rows reserved below the panels for lesson text of typical length. */
const guideRowsKept = 11;

/** Returns the height of the lesson text area. It has a minimum, so that short texts do not move the panels. */
export function rowsForGuide(lines: number, screenRows: number): number {
  return Math.max(lines, Math.min(guideRowsKept, Math.floor(screenRows / 2)));
}

export interface RowDemand {
  /** When the screen is too short for all panels, those with a higher priority get their rows first. */
  readonly priority: number;
  /** The heights that the panel can use, smallest first. The last may be Infinity, for all remaining rows. */
  readonly heights: readonly number[];
}

/**
 * Divides `rows` among panels, and returns each panel's height in the order of `demands`; 0 hides it. Works in rounds:
 * in each, every panel in priority order grows to its next listed height if enough rows are left.
 */
export function allocateRows(rows: number, demands: readonly RowDemand[]): number[] {
  const shares = demands.map(() => 0);
  let left = rows;
  const rounds = Math.max(0, ...demands.map(({ heights }) => heights.length));
  for (let round = 0; round < rounds; round += 1) {
    for (const at of byPriority(demands)) {
      const share = shares[at] ?? 0;
      const height = demands[at]?.heights[round] ?? share;
      const added = height === Number.POSITIVE_INFINITY ? left : height - share;
      if (added > left) continue;
      shares[at] = share + added;
      left -= added;
    }
  }
  return shares;
}

function byPriority(demands: readonly RowDemand[]): number[] {
  const priorityOf = (at: number) => demands[at]?.priority ?? 0;
  return demands.map((_demand, at) => at).sort((a, b) => priorityOf(b) - priorityOf(a));
}
