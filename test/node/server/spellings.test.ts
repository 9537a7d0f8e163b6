/** Compares how server commands read numbers with the recorded replies of Redis. */

import { test } from 'node:test';
import { assertRecorded } from '../../core/kv/recordings.ts';
import { serverAnswers, serverTable, spellingsRecorder } from '../../core/kv/spellings.ts';
import { RedisPeer } from '../../product/redis/peers.ts';
import { TestNode } from './test-node.ts';

test('server commands read each spelling of a number as Redis does', async (t) => {
  const node = await TestNode.start(t);
  await node.lead();
  const peer = await RedisPeer.connect(t, node.port);
  const answers = await serverAnswers((words) => peer.askText(words));
  assertRecorded(serverTable, answers, spellingsRecorder);
});
