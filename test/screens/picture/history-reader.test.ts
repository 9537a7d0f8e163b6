import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { HistoryReader } from '../../../src/screens/picture/history-reader.ts';
import { FakeCluster, healthy } from '../tui/fixtures.ts';

test('the history of a Raft log entry is fetched once a second, and only while the entry is selected', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { ask, questions } = new FakeCluster(healthy());
  const read = new Set<number>();
  const reader = new HistoryReader(ask, ({ index }) => read.add(index));
  const askedInASecond = async () => {
    await turn();
    questions.length = 0;
    t.mock.timers.tick(1000);
    return questions.length;
  };
  for (const index of [7, 8, 7]) reader.watch(index);
  assert.deepEqual([await askedInASecond(), await askedInASecond()], [1, 1]);
  assert.deepEqual([...read], [7]);
  reader.watch(null);
  assert.equal(await askedInASecond(), 0);
});
