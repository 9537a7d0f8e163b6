/**
 * Sends the same random commands to the state machine and to redis-server 7.0, and compares all
 * replies byte for byte. `CALLS=100000 npm test -- redis/differential` sends more than usual.
 */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { fc } from '../../helpers/fast-check.ts';
import { missing } from '../../helpers/tools.ts';
import { callGroups } from './call-groups.ts';
import type { Call } from './calls.ts';
import { MachinePeer, RedisPeer } from './peers.ts';
import { replyText } from './reply-text.ts';

/** The total number of commands across all tests. */
const callCount = Number(process.env.CALLS ?? 5000);
const callsPerRun = 30;

const skip = missing('redis-server');
const redis = skip ? null : RedisPeer.start({ after });
const machine = new MachinePeer();

for (const [what, calls] of Object.entries(callGroups)) {
  test(`replies match those of Redis for random commands on ${what}`, { skip }, async () => {
    const drawn = fc.array(fc.oneof(...calls), { minLength: 1, maxLength: callsPerRun });
    const numRuns = Math.ceil((2 * callCount) / callsPerRun / Object.keys(callGroups).length);
    await fc.assert(fc.property(drawn, fc.constantFrom(2, 3), compare), { numRuns });
  });
}

async function compare(calls: readonly Call[], protocol: 2 | 3): Promise<void> {
  const peer = await redis;
  assert.ok(peer);
  machine.reset(await peer.version());
  const start = [['hello', String(protocol)], ['select', '0'], ['flushall'], ['function', 'flush']];
  const replies = (await peer.ask([...start, ...calls.map(({ words }) => words)])).slice(4);
  const [ours, theirs] = [[] as string[], [] as string[]];
  calls.forEach(({ words, unordered }, at) => {
    const shown = words.map((word) => JSON.stringify(word)).join(' ');
    const theirReply = replies[at];
    assert.ok(theirReply);
    ours.push(`${shown} -> ${replyText(machine.ask(words, protocol), unordered)}`);
    theirs.push(`${shown} -> ${replyText(theirReply, unordered)}`);
  });
  assert.deepEqual(ours, theirs);
}
