import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  GatheredRequests,
  gatheredWritesMax,
  gatherMsMax,
} from '../../../src/node/runtime/gathered-requests.ts';
import { connection } from '../../core/replica/replica-node.ts';
import { request } from './requests.ts';

function gather(t: TestContext, uncommitted: number) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const node = { uncommitted, isTurnDue: false };
  const requests = new GatheredRequests(
    () => node.uncommitted,
    () => {
      node.isTurnDue = true;
    },
  );
  const add = (line = 'set a b') => requests.add(request(connection(), line));
  return { node, requests, add };
}

for (const [uncommitted, count] of [
  [0, 1],
  [1, 1],
  [20, 20],
  [100_000, gatheredWritesMax],
] as const) {
  test(`a leader with ${uncommitted} uncommitted entries proposes new writes in batches of ${count}`, (t) => {
    const { node, requests, add } = gather(t, uncommitted);
    while (!node.isTurnDue) add();
    assert.equal(requests.all.length, count);
  });
}

test('a leader stops waiting to fill a batch of writes once all earlier entries are committed', (t) => {
  const { node, requests, add } = gather(t, 20);
  add();
  assert.ok(!requests.isDue);
  node.uncommitted = 0;
  assert.ok(requests.isDue);
});

test('a leader stops waiting to fill a batch of writes after a timeout, even while earlier entries are uncommitted', (t) => {
  const { node, requests, add } = gather(t, 20);
  for (let round = 0; round < 2; round += 1) {
    node.isTurnDue = false;
    add();
    assert.ok(!requests.isDue);
    t.mock.timers.tick(gatherMsMax);
    assert.ok(node.isTurnDue && requests.isDue);
    requests.remove(1);
  }
});

test('a leader stops waiting to fill a batch of writes as soon as a read arrives', (t) => {
  const { node, requests, add } = gather(t, 20);
  add();
  add('get a');
  assert.ok(node.isTurnDue);
  requests.remove(1);
  assert.ok(requests.isDue);
});
