/** Checks the table of clients and faults in docs/guides/clients.md against the clients. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missing } from '../../helpers/tools.ts';
import { pythonWithRedis } from './failovers/client-processes.ts';
import { documentedCell, documentedTable, measureTable } from './failovers/table.ts';

const skip = missing('redis-server') || (!pythonWithRedis && 'python3-redis is not installed');

/**
 * A client that should recover gets plenty of time. A client that should be stuck is observed only
 * briefly.
 */
const recoveryTimeoutMs = { recovers: 60_000, stuck: 2000 };

test('the table in docs/guides/clients.md correctly says which Redis clients recover from which faults and which get stuck', {
  skip,
}, async () => {
  const measured = await measureTable((row, setup, fault) =>
    documentedCell(row, setup, fault)?.startsWith('stuck')
      ? recoveryTimeoutMs.stuck
      : recoveryTimeoutMs.recovers,
  );
  assert.deepEqual(
    measured.split('\n'),
    documentedTable().split('\n'),
    'run `npm run tool -- failovers`',
  );
  assert.doesNotMatch(measured, /\| leto-cluster \|.*loses writes/);
});
