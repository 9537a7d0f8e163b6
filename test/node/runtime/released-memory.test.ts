/**
 * Tests that a deleted large value is freed: no substring kept for display or logging holds on to it, and an idle node
 * runs the garbage collector.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { printable } from '../../../src/core/base/index.ts';
import { CommandSplitter, encodePart } from '../../../src/core/kv/index.ts';
import { IdleCollector } from '../../../src/node/runtime/idle-collector.ts';
import { shownWords } from '../../../src/node/server/statistics/shown-words.ts';
import { usedHeapBytes } from '../../core/kv/heap.ts';
import { atEnd } from '../../helpers/resources.ts';

const valueBytes = 32 * 2 ** 20;

function largeValue(): string {
  return ['x'.repeat(valueBytes), 'y'].join('');
}

const excerpts: Record<string, (value: string) => unknown> = {
  'a SLOWLOG entry': (value) => shownWords(['set', 'key', value], false),
  'the printable start of a value': (value) => printable(value, 100),
  'one of the Raft log entries that a large command is split into': (value) =>
    encodePart(new CommandSplitter([value], 1000).take(0)),
};

for (const [what, excerptOf] of Object.entries(excerpts)) {
  test(`an excerpt of a large value (${what}) does not keep the whole value in memory`, () => {
    const before = usedHeapBytes();
    const excerpt = (() => excerptOf(largeValue()))();
    assert.ok(usedHeapBytes() - before < valueBytes / 2);
    assert.ok(excerpt);
  });
}

test('an idle thread runs the garbage collector to free a large unused value', {
  timeout: 30_000,
}, async (t) => {
  const before = usedHeapBytes();
  t.mock.timers.enable({ apis: ['setInterval'] });
  const collector = new IdleCollector();
  atEnd(t, () => collector.stop());
  const values = [largeValue()];
  assert.ok(usedHeapBytes() - before > valueBytes / 2);
  values.length = 0;
  // Give up after 5 s, because after 8 s V8 may collect the garbage by itself, and the test would pass for the wrong
  // reason.
  for (let check = 0; process.memoryUsage().heapUsed - before > valueBytes / 2; check += 1) {
    assert.ok(check < 100, 'the garbage is still there');
    await delay(50);
    t.mock.timers.tick(5000);
  }
});
