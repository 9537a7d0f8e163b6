import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, leaderOf } from '../../../src/core/control/index.ts';
import { createWorld, type World } from '../../../src/engines/world/index.ts';
import {
  commandsIn,
  EntryCommands,
  isFold,
  type LogGrid,
  type LogRow,
  logGrid,
  logLabels,
} from '../../../src/screens/picture/index.ts';
import { LogReader } from '../../../src/screens/tui/input/log-reader.ts';
import { findImpossible } from '../../helpers/frames.ts';
import { change, healthy, makeEvent, makeReport, withEvents } from './fixtures.ts';
import { logOf, partitioned } from './panel-fixtures.ts';

const gridOf = (view: ClusterView, columns = 20, focus: number | null = null) =>
  logGrid(view, { narrow: columns, wide: columns }, focus);

/**
 * Returns one character per cell: the term as a digit if the entry is committed, otherwise as a
 * letter (`a` for term 1). `?` means that the cell has no single known term.
 */
function rowText({ cells }: LogRow): string {
  const chars = cells.map((cell) => {
    if (cell.type !== 'held') return cell.type === 'missing' ? '.' : '_';
    if (cell.term === null) return '?';
    return cell.isCommitted ? String(cell.term) : String.fromCharCode(96 + cell.term);
  });
  return chars.join('');
}

const rowsOf = (view: ClusterView) => gridOf(view).rows.map(rowText);
const headOf = ({ columns }: LogGrid) =>
  columns.map((one) => (isFold(one) ? `${one.from}-${one.to}` : one.from)).join(' ');
const marked = ({ columns, rows }: LogGrid, row: number, mark: string) =>
  columns
    .filter((_, at) => rows[row]?.marks[at]?.some((one) => one === mark))
    .map(({ from }) => from);

test("the log grid shows each entry's term, and marks entries as committed by each node's own commitIndex", () => {
  assert.deepEqual(rowsOf(partitioned()), [
    '11111112222bbb...',
    '111111122223333c.',
    '_____112222333c..',
    '1111111..........',
    '111111122223333c.',
  ]);
});

test('a narrow log grid collapses ranges of entries, but still shows the newest ones and where the logs diverge', () => {
  assert.equal(headOf(gridOf(partitioned(), 10)), '1-6 7 8-10 11 12 13 14 15 16 17');
  assert.equal(headOf(gridOf(partitioned(), 6)), '1-10 11 12 13-15 16 17');
});

test('the log grid narrows its columns to fit a whole short log, or to show where logs diverge', () => {
  const count = (view: ClusterView) => logGrid(view, { narrow: 30, wide: 4 }, null).columns.length;
  const upTo = (last: number) =>
    change(healthy(1), 'n1', { report: makeReport(logOf([[1, 1]], last, last)) });
  assert.deepEqual([count(upTo(12)), count(upTo(500)), count(partitioned())], [13, 10, 11]);
  assert.deepEqual([count(upTo(15)), count(upTo(16))], [16, 10]);
});

test('a log grid scrolled to older entries still shows the newest entries and where the logs diverge', () => {
  assert.equal(headOf(gridOf(partitioned(), 10, 4)), '1 2 3 4 5 6-11 12 13-15 16 17');
  assert.equal(headOf(gridOf(partitioned(), 10, 15)), headOf(gridOf(partitioned(), 10)));
});

test('the log grid marks where a node truncated its log, until the next leader is elected', () => {
  const healed = withEvents(
    partitioned(),
    makeEvent(8, 'n3', 'truncated', { from: 15, to: 16 }),
    makeEvent(9, 'n3', 'truncated', { from: 12, to: 12 }),
    makeEvent(9, 'n1', 'becameFollower', { leader: null, term: 3 }),
  );
  assert.deepEqual(rowsOf(healed), rowsOf(partitioned()));
  assert.deepEqual(marked(gridOf(healed), 2, 'dropped'), [12, 15, 16]);
  assert.deepEqual(marked(gridOf(healed), 1, 'dropped'), []);
  const later = withEvents(healed, ...healed.events, makeEvent(10, 'n2', 'becameLeader'));
  assert.deepEqual(gridOf(later).drops, []);
});

test('the log grid shows "?" for an entry whose term is unknown', () => {
  const report = makeReport({ ...logOf([[10, 3]], 12, 11), firstLogIndex: 4 as never });
  assert.deepEqual(rowsOf(change(healthy(1), 'n1', { report })), ['___??????33c.']);
});

test('the log grid shows entries that are neither in memory nor in a snapshot as unknown', () => {
  const report = makeReport({ ...logOf([[10, 3]], 12, 11), snapshotIndex: 4 as never });
  assert.deepEqual(rowsOf(change(healthy(1), 'n1', { report })), ['____?????33c.']);
});

test('the log grid shows an empty row for a node that has not reported its state yet', () => {
  const view = change(healthy(1), 'n1', { report: null });
  assert.deepEqual(rowsOf(view), ['.']);
  assert.deepEqual(rowsOf({ ...view, nodes: [] }), []);
});

test('with two leaders, the log grid shows the matchIndex and nextIndex of the leader with the higher term', () => {
  const grid = gridOf(partitioned());
  const marks = (name: string) => grid.rows.map((_, row) => marked(grid, row, name));
  assert.deepEqual(marks('matchIndex'), [[], [], [15], [7], [16]]);
  assert.deepEqual(marks('nextIndex'), [[12], [], [17], [8], [17]]);
});

test('a log of 10^12 entries can be drawn, because only the visible entries are processed', () => {
  const report = makeReport(logOf([[1, 1]], 1e12, 1e12 - 1));
  assert.deepEqual(rowsOf(change(healthy(1), 'n1', { report })), ['111111111111111111a.']);
});

function started(nodes: number): { readonly world: World; readonly leader: string } {
  const world = createWorld({ nodes });
  world.advance(2000);
  return { world, leader: leaderOf(world.view)?.id ?? '' };
}

test('the log grid keeps the first conflicting index visible, even when 400 newer entries follow it', () => {
  const { world, leader } = started(3);
  world.act({ type: 'isolate', target: leader });
  world.request(leader, 'SET doomed 1');
  world.advance(2000);
  for (let count = 0; count < 400; count += 1) world.request('leader', `SET beat ${count}`);
  world.advance(500);
  assert.equal(gridOf(world.view).divergence, 2);
  assert.equal(headOf(gridOf(world.view, 10)), '1 2 3 4 5-398 399 400 401 402 403');
  world.act({ type: 'heal' });
  for (let step = 0; step < 100; step += 1) {
    world.advance(10);
    assert.equal(findImpossible(world.view), null);
  }
  const row = world.view.nodes.findIndex(({ id }) => id === leader);
  assert.deepEqual(marked(gridOf(world.view, 10), row, 'dropped'), [2]);
  assert.match(headOf(gridOf(world.view, 10)), /^1 2 3-/);
});

test('the log grid marks the entries that a snapshot covers, even before they are compacted away', () => {
  const { world } = started(3);
  world.act({ type: 'snapshot', target: 'n2' });
  world.advance(500);
  const firsts = gridOf(world.view).rows.map(
    ({ cells: [cell] }) => cell?.type === 'held' && cell.isInSnapshot,
  );
  assert.deepEqual(firsts, [false, true, false]);
});

/** Returns the labels of a node's cells, after fetching the entries' commands. */
async function textsOf(world: World, id: string, charsSpare: number): Promise<readonly string[]> {
  const { view } = world;
  const grid = gridOf(view);
  const known = new Map<string, string>();
  const commands = new EntryCommands(
    known,
    async (question) => world.ask(question),
    () => {},
  );
  commands.follow(grid);
  // A simulated cluster answers immediately, so all answers arrive before the next turn of the
  // event loop.
  await new Promise(setImmediate);
  commands.follow(null);
  const row = view.nodes.findIndex((node) => node.id === id);
  return logLabels(grid, commandsIn(view, known), charsSpare).texts[row] ?? [];
}

test('a narrow log grid hides the text of ordinary commands but still shows membership changes', async () => {
  const { world, leader } = started(3);
  world.act({ type: 'add', learner: false });
  world.advance(2000);
  world.act({ type: 'remove', target: 'n4' });
  world.advance(2000);
  world.request(leader, 'SET x 1');
  world.advance(100);
  const row = async (charsSpare: number) => (await textsOf(world, leader, charsSpare)).join('|');
  assert.equal(await row(100), 'no-op|+n4 learner|+n4 voter|-n4|SET x 1|');
  assert.equal(await row(36), 'no-op|+n4 learner|+n4 voter|-n4|x=1|');
  assert.equal(await row(12), '|+n4|+n4|-n4||');
});

test("the log of a newly added node shows the same membership changes as the leader's log", () => {
  const { world, leader } = started(3);
  world.act({ type: 'add', learner: false });
  world.advance(2000);
  const changesAt = (node: string) =>
    world
      .ask({ type: 'log', node, from: null, to: null })
      .entries.flatMap(({ change }) => change ?? []);
  assert.deepEqual(changesAt(leader), ['+n4 learner', '+n4 voter']);
  assert.deepEqual(changesAt('n4'), ['+n4 learner', '+n4 voter']);
});

test("the log grid shows an entry's command even if only a dead node has that entry", async () => {
  const { world, leader } = started(3);
  world.act({ type: 'isolate', target: leader });
  world.request(leader, 'SET x 1');
  world.advance(50);
  world.act({ type: 'kill', target: leader });
  assert.deepEqual(await textsOf(world, leader, 100), ['no-op', 'SET x 1', '']);
});

test('the log grid reserves column width for an entry whose command text has not loaded yet', () => {
  const grid = gridOf(change(healthy(1), 'n1', { report: makeReport(logOf([[1, 1]], 2, 1)) }));
  const commandOf = (index: number) => (index === 1 ? 'SET x 1' : null);
  assert.deepEqual(logLabels(grid, commandOf, 8).chars, [4, 4, 0]);
  assert.deepEqual(logLabels(grid, commandOf, 4).chars, [4, 0, 0]);
});

test('after a lesson switches to a new cluster, the log grid discards entries that it was still fetching from the old one', async (t) => {
  const [former, next] = ['1', '2'].map((at) => {
    const { world, leader } = started(3);
    world.request(leader, `SET x ${at}`);
    world.advance(100);
    const events = world.view.events.map((event) => ({ ...event, order: 1, at }));
    return { world, view: { ...world.view, events } };
  });
  assert.ok(former && next);
  let { world } = former;
  let known: ReadonlyMap<string, string> = new Map();
  const reader = new LogReader(
    async (question) => world.ask(question),
    (commands) => {
      known = commands;
    },
  );
  t.after(() => reader.stop());
  reader.follow(former.view, gridOf(former.view));
  world = next.world;
  reader.follow(next.view, gridOf(next.view));
  await new Promise(setImmediate);
  assert.deepEqual([...known.values()], ['no-op', 'SET x 2']);
});
