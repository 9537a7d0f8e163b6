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

test('many held messages are coalesced into one heldChanged notification', (t) => {
  const { posts, notice } = newNotice(t);
  for (let message = 0; message < 20; message += 1) notice.messageHeld();
  mock.timers.tick(1000);
  assert.deepEqual(posts, [{ type: 'heldChanged' }]);
  notice.messageHeld();
  mock.timers.tick(1000);
  assert.equal(posts.length, 2);
});

test('a notification is sent only when the time of the next timer changes', (t) => {
  const { posts, notice } = newNotice(t);
  for (const ms of [500, 500, 500, 700, 700]) {
    notice.nextTimerIsAt(ms);
    mock.timers.tick(1000);
  }
  assert.equal(posts.length, 2);
});

test('a pending notification is cancelled by stop', (t) => {
  const { posts, notice } = newNotice(t);
  notice.messageHeld();
  notice.stop();
  mock.timers.tick(1000);
  assert.deepEqual(posts, []);
});
