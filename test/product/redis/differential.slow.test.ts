/**
 * Sends the same random commands to the state machine and to redis-server 7.2, on the same clock, and compares all
 * replies byte for byte. `CALLS=100000 npm test -- redis/differential` sends more than usual.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../helpers/fast-check.ts';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { callGroups } from './call-groups.ts';
import type { Call } from './calls.ts';
import { FrozenRedis } from './frozen-redis.ts';
import { grammarCalls, grammarStart } from './grammar-calls.ts';
import { compareRuns } from './runs.ts';
import { expiryCalls, idleCalls } from './time-calls.ts';
import { startDateMs } from './timed-machine.ts';
import { play, timedRunsOf } from './timed-runs.ts';

/** The total number of random commands across all tests. */
const callCount = Number(process.env.CALLS ?? 20_000);
/** The grammar has every command, so it gets as many calls as this number of the other groups. */
const grammarShares = 6;

const groups = { ...callGroups, 'keys that expire': expiryCalls, 'idle consumers': idleCalls };
const share = callCount / (Object.keys(groups).length + grammarShares);

const skip = missing('redis-server') || missing('faketime');
const scope = fileScope();
let started: Promise<FrozenRedis> | undefined;

async function compare(calls: fc.Arbitrary<Call>, given: readonly Call[], count: number) {
  started ??= FrozenRedis.start(scope, startDateMs);
  const redis = await started;
  assert.match(await redis.peer.version(), /^7\.2\./);
  await compareRuns(timedRunsOf(calls), count, (run) => play(redis, given, run));
}

for (const [what, calls] of Object.entries(groups))
  test(`replies match those of Redis for random commands on ${what}`, { skip }, () =>
    compare(fc.oneof(...calls), [], share),
  );

test(
  'replies match those of Redis for random calls from the grammar of all commands',
  { skip },
  () => compare(grammarCalls, grammarStart, grammarShares * share),
);
