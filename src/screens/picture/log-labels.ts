/** Distributes the spare width of the log grid among columns, to label entries with their commands. */

import type { NodeView } from '../../core/control/index.ts';
import { cut } from './fit-text.ts';
import { isFold, type LogGrid } from './log-grid.ts';
import { widthOf } from './text-width.ts';

/** Returns the text of a log entry's command or membership change. Null while the entry's content is unknown. */
export type CommandOf = (index: number, term: number, holder?: NodeView) => string | null;

interface LogLabels {
  /** For each column of the log grid, the width of its command label, including one space. 0 if it has no label. */
  readonly chars: readonly number[];
  /** The command label that each cell of the log grid shows after the entry's term, by row and then column. */
  readonly texts: readonly (readonly string[])[];
}

type Form = (command: string) => string;

const longCharsMax = 24;
const shortCharsMax = 12;

/** Matches a background write up to its serial number. The 41st is labelled `w#41`, however much room there is. */
const backgroundWrite = /^(SADD|SET) trickle:[\da-f]{8}\S* /;

export function isBackgroundWrite(command: string): boolean {
  return backgroundWrite.test(command);
}

export const isMemberChange = (command: string) => /^[+-]\w/.test(command);

/** Returns a command's label, without the session prefix and "(forwarded)" suffix that `leto-cluster why` shows. */
function longForm(command: string): string {
  const bare = command.replace(/^session .*? #\d+: | \(forwarded\)$/g, '');
  return cut(bare.replace(backgroundWrite, 'w#'), longCharsMax);
}

/** Returns a command's label with its session id and serial number, if they fit, so that retries can be recognized. */
function numberedForm(command: string): string {
  const numbered = command.replace(/^session | \(forwarded\)$/g, '');
  return numbered !== command && widthOf(numbered) <= longCharsMax ? numbered : longForm(command);
}

/** `SET x 3` becomes `x=3`, and `+n4 voter` becomes `+n4`. */
export function shortForm(command: string): string {
  if (isMemberChange(command)) return command.replace(/ (voter|learner)/g, '');
  return cut(longForm(command).replace(/^SET (\S+) /, '$1='), shortCharsMax);
}

/** Returns the label of a large cell, which keeps a request's serial number and a new member's kind. */
export function slideCommand(command: string): string {
  const serial = /^session .*? (#\d+): /.exec(command)?.[1];
  if (serial) return `${serial} ${longForm(command).split(' ')[0]}`;
  return isMemberChange(command) ? command : shortForm(command);
}

/** Labels the log grid's cells with commands. `charsSpare` is the width left after drawing the term numbers. */
export function logLabels(grid: LogGrid, commandOf: CommandOf, charsSpare: number): LogLabels {
  const commands = grid.columns.map((column, at) =>
    grid.rows.map(({ node, cells }) => {
      const cell = cells[at];
      if (isFold(column) || cell?.type !== 'held' || cell.term === null) return '';
      return commandOf(column.from, cell.term, node);
    }),
  );
  const forms: (Form | undefined)[] = [];
  const chars = commands.map(() => 0);
  let spare = charsSpare;
  const give = (form: Form, columns: readonly number[]): boolean => {
    const needs = columns.map((at) => charsFor(commands, at, form) - (chars[at] ?? 0));
    const sum = needs.reduce((a, b) => a + b, 0);
    if (sum > spare) return false;
    spare -= sum;
    for (const at of columns) [forms[at], chars[at]] = [form, charsFor(commands, at, form)];
    return true;
  };
  const newestFirst = commands.map((_, at) => at).reverse();
  const changes = newestFirst.filter((at) =>
    commands[at]?.some((one) => isMemberChange(one ?? '')),
  );
  const others = newestFirst.filter((at) => !changes.includes(at));
  for (const form of [shortForm, longForm]) for (const at of changes) give(form, [at]);
  // When short logs diverge, show commands in at least the newer half of the columns, or in none. A few wide columns
  // among narrow ones would make the logs hard to compare.
  const newerHalf = others.slice(0, Math.ceil(others.length / 2) + 1);
  const isFigure =
    !grid.columns.some(isFold) && (grid.divergence !== null || grid.drops.length > 0);
  if (!isFigure || give(shortForm, newerHalf)) {
    const doomed = others.filter((at) => grid.columns[at]?.from === grid.divergence);
    // The newest columns may still be waiting for their commands, so first label the newest column that has one.
    const known = others.filter((at) => commands[at]?.some(Boolean)).slice(0, 1);
    if ([...doomed, ...known, ...others].every((at) => give(shortForm, [at])))
      [numberedForm, longForm].some((form) => give(form, others));
  }
  const texts = grid.rows.map((_, row) =>
    commands.map((column, at) => forms[at]?.(column[row] ?? '') ?? ''),
  );
  return { chars, texts };
}

/** Returns a column's label width. A column that is still loading copies its left neighbour, to avoid jitter. */
function charsFor(
  commands: readonly (readonly (string | null)[])[],
  at: number,
  form: Form,
): number {
  const column = commands[at] ?? [];
  const length = Math.max(0, ...column.map((command) => widthOf(form(command ?? ''))));
  if (length > 0) return length + 1;
  return column.includes(null) ? charsFor(commands, at - 1, form) : 0;
}
