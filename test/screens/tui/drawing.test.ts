import assert from 'node:assert/strict';
import { test } from 'node:test';
import { widthOf } from '../../../src/screens/picture/fit-text.js';
import { healthy, makeEvent, withEvents } from './fixtures.js';
import { show } from './harness.js';

const wide = { columns: 120, rows: 40 };

test('wide characters stay within their panel, and the panel beside it stays in place', async () => {
  const warning = { ...makeEvent(30, 'n2', 'killed'), text: `n2 warns: ${'猫'.repeat(200)}` };
  const shown = await show(withEvents(healthy(), warning), wide);
  shown.press(`/\x1b[200~${'猫'.repeat(70)}\x1b[201~`);
  await shown.sees('filter events: …猫');
  await shown.settled();
  const lines = shown.screen().split('\n');
  shown.close();
  for (const line of lines) assert.ok(widthOf(line) <= wide.columns, line);
  const beside = lines.filter((line) => line.includes('猫') && !line.startsWith('filter'));
  assert.ok(beside.length > 1);
  const columnOf = (text: string) =>
    widthOf(lines.find((line) => line.includes(text))?.split(text)[0] ?? '');
  assert.equal(columnOf(' 6 inspector'), columnOf(' 4 messages'));
});

test('control characters in any text reach the terminal as blanks', async () => {
  const shown = await show({ ...healthy(), cluster: 'a\x1b[2J\nb\x07\uE000' }, wide);
  const [title] = shown.screen().split('\n');
  shown.close();
  assert.match(title ?? '', /^leto-cluster a \[2J b \uE000 {2}leader n1/);
});
