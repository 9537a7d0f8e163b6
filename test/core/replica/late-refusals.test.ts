/**
 * Tests reads whose ReadIndex is rejected by a former leader (6.4). reads.test.ts tests all other
 * reads.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readIndexReply, requestVoteReply, theOnly, timeoutNow } from '../raft/messages.ts';
import { n1, n2 } from '../raft/node.ts';
import { connection, missing, threeReplicas } from './replica-node.ts';

test('if a follower becomes leader just after its ReadIndex request is rejected, it serves the read itself', () => {
  const cluster = threeReplicas();
  const next = cluster.member(n2);
  const read = next.send(connection(), 'get k');
  cluster.collect();
  const { readId } = theOnly(cluster.network, 'ReadIndex');
  cluster.drop();
  next.step(timeoutNow(n1, n2, next.state.currentTerm));
  cluster.collect();
  const term = next.state.currentTerm;
  // n2 receives the rejection of its ReadIndex and the vote that elects it together, before it can act on either.
  next.step(readIndexReply(n1, n2, term, readId, null));
  next.step(requestVoteReply(n1, n2, term, true));
  assert.equal(next.state.role, 'leader');
  cluster.advance(10);
  assert.deepEqual(next.outcome(read), missing);
});
