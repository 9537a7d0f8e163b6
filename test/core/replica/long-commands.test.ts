/**
 * Tests that a turn (one pass of the event loop) ends after a few slow commands, so that heartbeats
 * are sent between them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connection, oneReplica } from './replica-node.ts';

/** A turn may visit 31,250 elements, so three commands on these members are just too many. */
const members = Array.from({ length: 11_000 }, (_, at) => `m${at}`).join(' ');

for (const line of [
  'smembers s',
  'sintercard 2 s s',
  'sunionstore d s s s',
  'zrangestore d z 0 -1',
])
  test(`a replica answers at most three slow commands before it yields to the event loop, so that heartbeats can be sent: ${line}`, () => {
    const node = oneReplica({ maxMemoryBytes: 1_000_000_000 });
    const client = connection();
    node.send(client, `sadd s ${members}`);
    if (line.includes(' z ')) node.send(client, 'zunionstore z 1 s');
    node.run();
    const requests = Array.from({ length: 7 }, () => node.send(client, line));
    const answersPerTurn: number[] = [];
    for (let hasMore = true; hasMore;) {
      const effects = node.turn();
      answersPerTurn.push(effects.answers.length);
      hasMore = effects.hasMore || effects.persist !== null;
    }
    assert.ok(Math.max(...answersPerTurn) <= 3, answersPerTurn.join(' '));
    for (const request of requests) assert.ok(node.outcome(request));
  });
