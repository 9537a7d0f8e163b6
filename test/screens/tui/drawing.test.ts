import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { widthOf } from '../../../src/screens/picture/index.ts';
import { paintFor } from '../../../src/screens/tui/terminal/paint.ts';
import { checkScreen } from './check-screen.ts';
import { deadLeader, election, healthy, makeEvent, withEvents } from './fixtures.ts';
import { show } from './harness.ts';

const wide = { columns: 120, rows: 40 };

test('wide characters stay within their panel, and the panel beside it stays in place', async () => {
  const warning = { ...makeEvent(30, 'n2', 'killed'), text: `n2 warns: ${'猫'.repeat(200)}` };
  const shown = await show(withEvents(healthy(), warning), wide);
  shown.press('6');
  await shown.sees('Inspector');
  shown.press('5');
  shown.press(`/\x1b[200~${'猫'.repeat(70)}\x1b[201~`);
  await shown.sees('filter events: …猫');
  await shown.settled();
  const lines = shown.screen().split('\n');
  shown.close();
  for (const line of lines) assert.ok(widthOf(line) <= wide.columns, line);
  const beside = lines.filter((line) => line.includes('猫') && !line.startsWith(' filter'));
  assert.ok(beside.length > 1);
  for (const line of beside)
    assert.equal(widthOf(line.split(/(?<=[│╮])[│╭]/)[0] ?? ''), wide.columns / 2, line);
});

test('control characters in displayed text are replaced with spaces', async () => {
  const shown = await show({ ...healthy(), cluster: 'a\x1b[2J\nb\x07\uE000' }, wide);
  const [title] = shown.screen().split('\n');
  shown.close();
  assert.match(title ?? '', /^ leader n1 .* a \[2J b \uE000$/);
});

test("a node's card keeps its height when its border changes colour or shape", async (t) => {
  const size = { columns: 80, rows: 24 };
  const shown = await show(healthy(), size, paintFor(24, 'dark'));
  t.after(shown.close);
  const logsRow = () =>
    shown
      .screen()
      .split('\n')
      .findIndex((line) => line.includes('Logs'));
  const before = logsRow();
  for (const [view, seen] of [
    [deadLeader(), 'DEAD'],
    [election(), 'candidate'],
    [healthy(), 'LEADER'],
  ] as const) {
    shown.cluster.become(view);
    await shown.sees(seen);
    checkScreen(stripVTControlCharacters(shown.screen()), size);
    assert.equal(logsRow(), before);
  }
});
