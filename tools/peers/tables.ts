/** Measures several systems in turn, and compares them in Markdown. */

/** A table row: its label, and for each system the value measured in each round. */
export type FigureRow = readonly [label: string, values: readonly (readonly number[])[]];

/**
 * Returns the order of the systems in a round. It rotates, so that each system gets each place equally often. After
 * a full rotation it is reversed, because a system's background work may slow the one that follows it.
 */
export function orderIn<System>(round: number, systems: readonly System[]): System[] {
  const isReversed = Math.floor(round / systems.length) % 2 === 1;
  const order = isReversed ? systems.toReversed() : systems;
  const first = round % systems.length;
  return [...order.slice(first), ...order.slice(0, first)];
}

/**
 * Measures each system once per round, so that changes in the machine's speed affect all systems equally. Returns a
 * function that takes a figure's name and returns its values, by system and round.
 * @param row The number of the row in a table that measures its rows one by one. It continues the rotation, so that
 * even rows of a single round do not all begin with the same system.
 */
export async function inRounds<System, Figures extends Record<string, number>>(
  rounds: number,
  systems: readonly System[],
  measure: (system: System) => Promise<Figures>,
  row = 0,
): Promise<(figure: keyof Figures) => number[][]> {
  const results = systems.map((): Figures[] => []);
  for (let round = 0; round < rounds; round += 1) {
    for (const [at, system] of orderIn(row * rounds + round, [...systems.entries()]))
      results[at]?.push(await measure(system));
  }
  return (figure) => results.map((all) => all.map((figures) => Number(figures[figure])));
}

/**
 * Returns a Markdown table. The first system is ours, and each other system gets an extra column
 * with our median divided by its median.
 */
export function comparison(
  heading: string,
  names: readonly string[],
  rows: readonly FigureRow[],
): string {
  const ratios = names.slice(1).map((name) => `Ratio to ${name}`);
  const lines = rows.map(([label, values]) => {
    const [ours = Number.NaN, ...others] = values.map(medianOf);
    return [label, ...values.map(withRange), ...others.map((other) => ratioOf(ours, other))];
  });
  return table([heading, ...names, ...ratios], lines);
}

/** Returns a Markdown table whose first column has labels, and whose other columns have figures. */
export function table(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |\n`;
  const rule = `|---|${'---:|'.repeat(headings.length - 1)}\n`;
  return line(headings) + rule + rows.map(line).join('');
}

export function namesOf(systems: readonly { readonly name: string }[]): string[] {
  return systems.map(({ name }) => name);
}

export function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (Number(sorted[Math.floor(middle)]) + Number(sorted[Math.ceil(middle)])) / 2;
}

/**
 * Formats `ours / other`, or returns a dash if `other` is not positive or `ours` is negative. That can happen when a
 * figure is the difference between two measurements.
 */
function ratioOf(ours: number, other: number): string {
  return other > 0 && ours >= 0 ? (ours / other).toFixed(2) : '-';
}

function withRange(values: readonly number[]): string {
  const [lowest, highest] = [Math.min(...values), Math.max(...values)].map(formatFigure);
  const median = formatFigure(medianOf(values));
  return lowest === highest ? median : `${median} (${lowest} to ${highest})`;
}

export function formatFigure(value: number): string {
  if (!Number.isFinite(value)) return '-';
  return value.toLocaleString('en-US', { maximumFractionDigits: Math.abs(value) < 10 ? 2 : 0 });
}
