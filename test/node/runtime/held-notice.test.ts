import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import type { FromNode } from '../../../src/core/control/index.ts';
import { HeldNotice } from '../../../src/node/runtime/telemetry/held-notice.ts';

function newNotice(t: TestContext) {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const posts: FromNode[] = [];
  return { posts, notice: new HeldNotice((message) => posts.push(message)) };
}

test('a node whose clock is stopped notifies the controlling thread once per burst of incoming Raft messages', (t) => {
  const { posts, notice } = newNotice(t);
  for (let message = 0; message < 20; message += 1) notice.messageHeld();
  mock.timers.tick(1000);
  assert.deepEqual(posts, [{ type: 'heldChanged' }]);
  notice.messageHeld();
  mock.timers.tick(1000);
  assert.equal(posts.length, 2);
});

test('a node whose clock is stopped notifies the controlling thread of its next timeout only when the deadline changes', (t) => {
  const { posts, notice } = newNotice(t);
  for (const ms of [500, 500, 500, 700, 700]) {
    notice.nextTimerIsAt(ms);
    mock.timers.tick(1000);
  }
  assert.equal(posts.length, 2);
});

test('a node that shuts down no longer notifies the controlling thread of queued Raft messages', (t) => {
  const { posts, notice } = newNotice(t);
  notice.messageHeld();
  notice.stop();
  mock.timers.tick(1000);
  assert.deepEqual(posts, []);
});
