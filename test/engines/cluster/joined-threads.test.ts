/** Which threads may reset a shared cluster. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { JoinedThreads } from '../../../src/engines/cluster/joined-threads.ts';

const waitMs = 2000;

/** Returns the connected threads a, b and c, of which a has the turn. */
async function joined(t: TestContext) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const threads = new JoinedThreads();
  const connections = { a: {}, b: {}, c: {} };
  for (const [thread, connection] of Object.entries(connections)) threads.add(connection, thread);
  assert.ok(await threads.takeTurn('a', waitMs));
  const afterWait = (thread: string) => {
    const turn = threads.takeTurn(thread, waitMs);
    t.mock.timers.tick(waitMs);
    return turn;
  };
  return { threads, connections, afterWait };
}

test('a thread gets the turn once the earlier one has closed all its connections', async (t) => {
  const { threads, connections } = await joined(t);
  const second = {};
  threads.add(second, 'a');
  const turns = [threads.takeTurn('b', waitMs), threads.takeTurn('b', waitMs)];
  threads.delete(connections.a);
  assert.equal(await threads.takeTurn('c', waitMs), false);
  threads.delete(second);
  assert.deepEqual(await Promise.all(turns), [true, true]);
});

test('a waiting thread is refused when the one that has the turn injects a fault or resets', async (t) => {
  const { threads } = await joined(t);
  for (const act of [() => threads.acted('a'), () => threads.takeTurn('a', waitMs)]) {
    const turn = threads.takeTurn('b', waitMs);
    assert.notEqual(await act(), false);
    assert.equal(await turn, false);
  }
});

test('a silent thread loses the turn, and is refused for as long as its successor stays', async (t) => {
  const { threads, connections, afterWait } = await joined(t);
  assert.deepEqual([await afterWait('b'), await afterWait('a')], [true, false]);
  const turn = threads.takeTurn('a', waitMs);
  threads.delete(connections.b);
  assert.ok(await turn);
});

test('a thread that leaves while it waits does not take the turn', async (t) => {
  const { threads, connections } = await joined(t);
  const turn = threads.takeTurn('b', waitMs);
  threads.delete(connections.b);
  assert.deepEqual([await turn, await threads.takeTurn('a', waitMs)], [false, true]);
});
