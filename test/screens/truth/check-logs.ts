/** Compares the table of logs with the nodes' logs. As for a reader, a cell's index is the heading of its column. */

import type { Element } from 'happy-dom';
import { lastIndexOf, leaderOf, type NodeView } from '../../../src/core/control/index.ts';
import {
  all,
  checkMembers,
  colourOf,
  dataOf,
  hasStage,
  numbersIn,
  type Reading,
  range,
  removedNodes,
  roleOf,
  styleOf,
  textOf,
  wordFor,
  wordIn,
} from './reading.ts';
import { termAt } from './witness.ts';

interface Indexes {
  readonly from: number;
  readonly to: number;
}

interface Entry {
  readonly index: number;
  readonly term: number | null;
  readonly state: string;
}

const glyphs: Readonly<Record<string, string>> = {
  leader: '★',
  candidate: '▲',
  learner: '○',
  paused: '‖',
  dead: '✗',
};

export function checkLogs(reading: Reading): void {
  const { body, view, same } = reading;
  const names = all(body, '.logs [data-row]');
  checkMembers(
    reading,
    names.map((name) => textOf(name, 'b')),
  );
  const columns = columnsOf(reading);
  for (const node of view.nodes) {
    const row = names.find((name) => textOf(name, 'b') === node.id)?.closest('tr');
    if (!row) continue;
    checkName(reading, node, row);
    const covered = all(row, '.slot').flatMap((slot) => {
      const first = styleOf(slot, 'grid-column');
      const last = first + Number(slot.getAttribute('colspan') ?? 1) - 1;
      const [from = 0, to = 0] = [columns.get(first)?.from, columns.get(last)?.to];
      checkSlot(reading, node, slot, { from, to });
      checkMarks(reading, node, slot, { from, to });
      return range(from, to);
    });
    same('columns', node.id, covered, range(1, Math.max(covered.length, lastIndexOf(view))));
    if (!hasStage(reading)) checkDeleted(reading, node, row);
  }
  for (const node of removedNodes(reading)) checkRemoved(reading, node);
}

/** A removed node reports nothing, but its row must have at least the entries with which it began the step. */
function checkRemoved({ body, same }: Reading, { id, report }: NodeView): void {
  const row = body.querySelector(`.logs [data-row="${id}"]`)?.closest('tr');
  const terms = range(1, report?.lastLogIndex ?? 0).map((index) => termAt(report, index));
  const shown = all(row, '.slot .log-cell > b').flatMap((one) => numbersIn(textOf(one)));
  same(
    'removed node',
    id,
    [wordIn(textOf(row, '.role')), shown.slice(0, terms.length)],
    ['removed', terms],
  );
}

/** Returns the indexes in each column of the grid. A column without a number folds those between its neighbours. */
function columnsOf({ body }: Reading): Map<number, Indexes> {
  const headings = all(body, '.logs thead th').filter((one) => /^(\d+|…)$/.test(textOf(one) ?? ''));
  const numbers = headings.map((one) => numbersIn(textOf(one))[0]);
  return new Map(
    headings.map((heading, at) => [
      styleOf(heading, 'grid-column'),
      {
        from: numbers[at] ?? (numbers[at - 1] ?? 0) + 1,
        to: numbers[at] ?? (numbers[at + 1] ?? 0) - 1,
      },
    ]),
  );
}

function checkName(reading: Reading, node: NodeView, row: Element): void {
  const { shows, same } = reading;
  const { id, state, report } = node;
  const role = state !== 'running' || shows('roles') ? roleOf(node) : null;
  const shown = textOf(row, '.role');
  if (hasStage(reading)) {
    same('glyph beside a log', id, shown ?? '', glyphs[role ?? ''] ?? '');
    return;
  }
  same('role beside a log', id, wordIn(shown), role && wordFor(role));
  const term = shows('terms') && state !== 'dead' ? `term ${report?.term}` : undefined;
  same('term beside a log', id, textOf(row, '[data-row]')?.match(/term \d+/)?.[0], term);
}

function checkSlot(reading: Reading, node: NodeView, slot: Element, { from, to }: Indexes): void {
  const { id, report } = node;
  const cell = slot.querySelector('.log-cell, .snapshot-card');
  const where = `${id}, entries ${from} to ${to}`;
  if (!report || from > report.lastLogIndex)
    reading.same('end of a log', where, textOf(cell), null);
  else if (to < report.firstLogIndex) checkSnapshot(reading, node, cell);
  else if (from < to) reading.same('fold', where, textOf(cell), '…');
  else {
    const state = from <= report.snapshotIndex ? 'in-snapshot' : commitmentOf(reading, node, from);
    checkCell(reading, id, cell, { index: from, term: termAt(report, from), state });
    // The tooltip and the text for screen readers must not contradict the cell.
    for (const words of [slot.getAttribute('title'), textOf(slot)]) {
      const claim = words?.match(/(not .*)?committed/);
      if (claim) reading.same('commitment in words', where, !claim[1], from <= report.commitIndex);
    }
  }
}

export function commitmentOf({ shows }: Reading, { report }: NodeView, index: number): string {
  if (!shows('commits')) return 'plain';
  return index <= (report?.commitIndex ?? 0) ? 'committed' : 'uncommitted';
}

/** Compares one cell with an entry. There must be no cell if the entry's term is null. */
export function checkCell(
  reading: Reading,
  place: string,
  cell: Element | null | undefined,
  { index, term, state }: Entry,
): void {
  const { witness, shows, same } = reading;
  const where = `${place}, entry ${index}`;
  same('term of a cell', where, cell ? numbersIn(textOf(cell, 'b')) : null, term && [term]);
  if (!cell || term === null) return;
  same('colour of a cell', where, dataOf(cell, 'term'), colourOf(term));
  same(`${state} cell`, where, dataOf(cell, 'state'), state);
  const shown = textOf(cell, 'code');
  const command = shows('commands') ? (witness.commandOf(index, term) ?? null) : null;
  same('command', where, command && isShortFor(shown, command) ? command : shown, command);
}

/** Any cell has room for a command of this length, such as `no-op` or `x=1`. A longer one may be left out. */
const fittingCharsMax = 5;

/** A cell may have `x=1` for `SET x 1` and `#2 INCR` for a session's request, and may end early with an ellipsis. */
function isShortFor(shown: string | null, command: string): boolean {
  const short = command
    .replace(/^SET (\S+) /, '$1=')
    .replace(/^session .*(#\d+): (\S+).*/, '$1 $2');
  if (shown === null) return short.length > fittingCharsMax;
  const [text = '', ...forms] = [shown, short, command].map((one) => one.replaceAll(' ', ''));
  return forms.some((form) =>
    text.endsWith('…') ? form.startsWith(text.slice(0, -1)) : form === text,
  );
}

function checkSnapshot(
  { witness, view, earlier, same }: Reading,
  node: NodeView,
  cell: Element | null,
): void {
  const { id, report } = node;
  const index = report?.snapshotIndex ?? 0;
  if (!cell?.matches('.snapshot-card')) {
    const [end = index] = numbersIn(textOf(cell));
    same('snapshot', id, [dataOf(cell, 'state'), end], ['in-snapshot', index]);
    return;
  }
  const nodes = [...earlier, view].flatMap((one) => one.nodes);
  const term = nodes.map((one) => termAt(one.report, index)).findLast(Boolean);
  same(
    'snapshot',
    id,
    [...numbersIn(textOf(cell, 'small')), dataOf(cell, 'term')],
    [index, term, colourOf(term)],
  );
  const keys = witness.snapshotKeysOf(node);
  same('keys of a snapshot', id, textOf(cell, 'code'), keys.join(' '));
}

function checkMarks(
  { view, shows, same }: Reading,
  { id }: NodeView,
  slot: Element,
  { from, to }: Indexes,
): void {
  const peer = leaderOf(view)?.report?.peers.find((one) => one.id === id);
  for (const name of ['nextIndex', 'matchIndex'] as const) {
    const isHere = shows(name) && peer !== undefined && from <= peer[name] && peer[name] <= to;
    same(
      `mark of ${name}`,
      `${id}, entry ${from}`,
      slot.querySelector(`.${name}`) !== null,
      isHere,
    );
  }
}

/** Whatever is listed as deleted must be gone, and whatever the step has deleted must be listed. */
function checkDeleted(reading: Reading, { id, report }: NodeView, row: Element): void {
  const { view, before, same } = reading;
  const former = before?.nodes.find((node) => node.id === id)?.report;
  const lost = range(report?.firstLogIndex ?? 1, former?.lastLogIndex ?? 0)
    .filter((index) => termAt(former, index) !== termAt(report, index))
    .map((index) => `${id} ${index} ${termAt(former, index)}`);
  const dropped = view.dropped.flatMap(({ index, entries }) =>
    entries
      .filter(({ term, heldBy }) => heldBy.includes(id) && term !== termAt(report, index))
      .map(({ term }) => `${id} ${index} ${term}`),
  );
  const listed = all(row, '[data-deleted]').map((one) => {
    const name = dataOf(one, 'deleted') ?? '';
    const [index = 0, term = 0] = numbersIn(name).slice(-2);
    checkCell(reading, id, one.querySelector('.log-cell'), { index, term, state: 'deleted' });
    return name;
  });
  same(
    'deleted entries',
    id,
    listed.filter((name) => lost.includes(name) || !dropped.includes(name)),
    lost,
  );
}

/** Dashes must be explained wherever they appear. */
export function checkLegend({ body, same }: Reading): void {
  if (!body.querySelector('.picture .log-cell[data-state="uncommitted"]')) return;
  const isDenied = ['committed', 'uncommitted'].map((state) =>
    textOf(body, `.log-key .${state}`)?.includes('not'),
  );
  same('legend', 'the two kinds of cells', isDenied, [false, true]);
}
