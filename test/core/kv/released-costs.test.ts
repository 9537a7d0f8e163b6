/** Costs decide which writes are refused and where a script is aborted, so a log replays the same only if they never change. */

import { test } from 'node:test';
import * as steps from '../../../src/core/kv/commands/scripts/command-steps.js';
import * as visits from '../../../src/core/kv/costs/estimated-visits.js';
import * as kv from '../../../src/core/kv/index.js';
import { assertRecorded } from './recordings.js';
import { costsOf } from './released-costs.js';

test('commands on large and long values cost exactly what they cost in the latest release', () => {
  assertRecorded('kv/released-costs', costsOf({ ...kv, ...steps, ...visits }), 'kv/record-release');
});
