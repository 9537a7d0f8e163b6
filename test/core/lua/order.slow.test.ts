/** Compares the order in which Lua evaluates operands, and the names in its errors, with the results of Redis 7.0. */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { MachinePeer } from '../../product/redis/peers.ts';
import { assertRecorded } from '../kv/recordings.ts';
import { MachineClient, show } from '../kv/transcript.ts';
import { answersIn, boundaryScripts, orderTable } from './boundaries.ts';

test(`the statements in ${orderTable} have the same events and results as in Redis`, () => {
  const machine = new MachinePeer();
  const answers = boundaryScripts(orderTable).flatMap((words) => answersIn(machine.ask(words, 2)));
  assertRecorded(orderTable, answers, 'redis/boundaries');
});

test('under rule set 5, those statements keep the results and the steps that they have in release 0.5.0', () => {
  const client = new MachineClient(allRuleSets.slice(0, 5));
  const hash = createHash('sha1');
  for (const words of boundaryScripts(orderTable)) {
    const reply = client.run(words);
    assert.equal(reply.type, 'array');
    hash.update(`${show(reply)} ${client.machine.keyspace.scripts.spentSteps}`);
  }
  // After an edit of the statements, take the new hash from a run in which src/core/lua is unchanged.
  assert.equal(hash.digest('hex'), 'b7aefe887f0cc3c24342f863aaf5a5f63a1f59a7');
});
