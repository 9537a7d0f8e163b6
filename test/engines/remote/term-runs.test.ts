import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NodeReport } from '../../../src/core/control/index.ts';
import { findTermRuns } from '../../../src/engines/remote/term-runs.ts';
import { fc } from '../../helpers/fast-check.ts';

test('findTermRuns finds the first index of each term in a log, even after compaction', async () => {
  const length = fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 1e6 }));
  const lengths = fc.array(length, { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1000 }), lengths, async (firstLogIndex, all) => {
      let next = firstLogIndex;
      const runs = all.map((count, at) => {
        next += count;
        return { from: next - count, term: 2 * at + 1 };
      });
      const termAt = (index: number) => runs.findLast(({ from }) => from <= index)?.term ?? 0;
      const log = { firstLogIndex, lastLogIndex: next - 1, lastLogTerm: termAt(next - 1) };
      const found = await findTermRuns(log as NodeReport, async (indexes) => indexes.map(termAt));
      assert.deepEqual(found, runs);
    }),
  );
});
