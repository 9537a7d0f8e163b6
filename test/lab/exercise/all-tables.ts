/** Compares the solver with an exhaustive search, on every table of one size. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LogTable, solveTable } from '../../../src/lab/harness/exercise/index.ts';
import {
  allTables,
  committableThrough,
  reachableTables,
  type Size,
  safeThrough,
  tableKey,
} from './exhaustive-search.ts';

export const tableOf = (logs: LogTable['logs']): LogTable => ({
  crashed: [],
  names: logs.map((_, at) => `n${at + 1}`),
  logs,
});

export function testAllTables(size: Size): void {
  test(`all tables of ${size.nodes} nodes with ${size.entries} entries and ${size.terms} terms get the answers of an exhaustive search`, () => {
    const reachable = reachableTables({ ...size, laterTerms: 3 });
    let possibleCount = 0;
    for (const logs of allTables(size)) {
      const { possible, reasons, safety } = solveTable(tableOf(logs));
      const about = JSON.stringify(logs);
      assert.equal(possible, reachable.has(tableKey(logs)), about);
      assert.equal(reasons.length === 0, possible, about);
      if (safety) assert.equal(safety.safe.length, safeThrough(logs, { futureTerms: 3 }), about);
      if (safety)
        assert.deepEqual(
          safety.committableThrough,
          committableThrough(logs, { futureTerms: 4 }),
          about,
        );
      possibleCount += Number(possible);
    }
    assert.equal(possibleCount, reachable.size);
  });
}
