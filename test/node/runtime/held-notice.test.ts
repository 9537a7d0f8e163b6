import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import type { FromNode } from '../../../src/core/control/index.js';
import { HeldNotice } from '../../../src/node/runtime/telemetry/held-notice.js';

function newNotice(t: TestContext) {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const posts: FromNode[] = [];
  return { posts, notice: new HeldNotice((message) => posts.push(message)) };
}

test('while time is stopped, a burst of queued Raft messages causes only one notification that the queue changed', (t) => {
  const { posts, notice } = newNotice(t);
  for (let message = 0; message < 20; message += 1) notice.messageHeld();
  mock.timers.tick(1000);
  assert.deepEqual(posts, [{ type: 'heldChanged' }]);
  notice.messageHeld();
  mock.timers.tick(1000);
  assert.equal(posts.length, 2);
});

test("while time is stopped, a node sends a notification about its next timer only when that timer's deadline changes", (t) => {
  const { posts, notice } = newNotice(t);
  for (const ms of [500, 500, 500, 700, 700]) {
    notice.nextTimerIsAt(ms);
    mock.timers.tick(1000);
  }
  assert.equal(posts.length, 2);
});

test('a pending notification about queued Raft messages is cancelled on shutdown', (t) => {
  const { posts, notice } = newNotice(t);
  notice.messageHeld();
  notice.stop();
  mock.timers.tick(1000);
  assert.deepEqual(posts, []);
});
