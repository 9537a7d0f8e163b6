import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { FollowerMode } from '../../../src/core/control/index.ts';
import type { Outcome } from '../../../src/core/replica/index.ts';
import { replyTo } from '../../../src/node/server/forward/outcome-reply.ts';
import { n1 } from '../../core/raft/node.ts';

const leader = { id: n1, address: { host: '127.0.0.1', port: 5379 } };

function textOf(outcome: Outcome, follower: FollowerMode = 'error', key: string | null = 'foo') {
  const reply = replyTo(outcome, (id) => ({ follower, leader: id === n1 ? leader : null, key }));
  assert.equal(reply.type, 'error');
  return reply.type === 'error' ? reply.text : '';
}

const led: Outcome = { type: 'notLeader', leader: n1 };
const unled: Outcome = { type: 'notLeader', leader: null };

test('a follower\'s error gives the leader\'s address if known, in either "not leader" or Redis Cluster format, as configured', () => {
  assert.equal(textOf(led), 'not leader, leader is n1 at 127.0.0.1:5379');
  assert.equal(textOf(unled), 'not leader');
  assert.equal(textOf(led, 'moved'), 'MOVED 12182 127.0.0.1:5379');
  assert.equal(textOf(led, 'moved', null), 'MOVED 0 127.0.0.1:5379');
  assert.equal(textOf(unled, 'moved'), 'CLUSTERDOWN no leader');
  assert.equal(textOf(unled, 'proxy'), 'CLUSTERDOWN no leader');
});

test('a write gets an UNCERTAIN error when its outcome is unknown, but never when it was definitely rejected', () => {
  const text = textOf({ type: 'uncertain', reason: 'the reason' });
  assert.equal(text, 'UNCERTAIN the reason: the write may or may not happen');
  for (const outcome of [led, unled, { type: 'overloaded' }, { type: 'outOfMemory' }] as const) {
    for (const mode of ['error', 'moved', 'proxy'] as const) {
      assert.doesNotMatch(textOf(outcome, mode), /UNCERTAIN|may/);
    }
  }
});

test('a command rejected for lack of memory gets the same OOM error as in Redis', () => {
  const text = "OOM command not allowed when used memory > 'maxmemory'.";
  assert.equal(textOf({ type: 'outOfMemory' }), text);
});

test('the server passes an ordinary Redis reply from the state machine to the client unchanged', () => {
  const reply = { type: 'bulk', bytes: 'value' } as const;
  assert.equal(
    replyTo(reply, () => assert.fail()),
    reply,
  );
});
