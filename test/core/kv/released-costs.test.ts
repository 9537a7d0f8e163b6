/** Costs decide which writes are refused and where a script is aborted, so a log replays the same only if they never change. */

import { test } from 'node:test';
import * as steps from '../../../src/core/kv/commands/scripts/command-steps.ts';
import * as visits from '../../../src/core/kv/costs/estimated-visits.ts';
import * as kv from '../../../src/core/kv/index.ts';
import { assertRecorded } from './recordings.ts';
import { costsOf } from './released-costs.ts';

test('commands on large and long values cost exactly what they cost in the latest release', () => {
  assertRecorded('kv/released-costs', costsOf({ ...kv, ...steps, ...visits }), 'kv/record-release');
});
