import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCommand } from '../../../src/core/kv/index.ts';
import type { Request } from '../../../src/core/replica/index.ts';
import { connection, oneReplica, type ReplicaNode } from './replica-node.ts';

/** A script that needs more steps than a node runs in one pass of its event loop. */
const long = 'for i = 1, 1.5e6 do end return 1';

function evaluate(node: ReplicaNode, name: 'eval' | 'eval_ro'): Request {
  const spec = findCommand(name);
  assert.ok(spec);
  const request = { command: { spec, args: [long, '0'] }, client: connection(), session: null };
  node.replica.handle({ type: 'request', request });
  return request;
}

for (const name of ['eval', 'eval_ro'] as const) {
  test(`a node yields to the event loop between slow ${name} scripts`, () => {
    const node = oneReplica();
    const requests = [1, 2, 3].map(() => evaluate(node, name));
    const read = node.send(connection(), 'dbsize');
    const answersPerTurn: number[] = [];
    for (let hasMore = true; hasMore;) {
      const effects = node.turn();
      answersPerTurn.push(effects.answers.length);
      hasMore = effects.hasMore || effects.persist !== null;
    }
    assert.ok(answersPerTurn.filter((count) => count > 0).length >= 3, answersPerTurn.join(' '));
    for (const request of requests) {
      assert.deepEqual(node.outcome(request), { type: 'integer', value: 1 });
    }
    assert.deepEqual(node.outcome(read), { type: 'integer', value: 0 });
    assert.equal(node.state.lastApplied, node.state.commitIndex);
  });
}
