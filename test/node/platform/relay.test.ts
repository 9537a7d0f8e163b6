/** Tests the relay that passes bytes between two sockets. */
import assert from 'node:assert/strict';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { relay } from '../../../src/node/platform/relay.js';

/** A socket whose buffer is full after each write, until the test takes the bytes. */
function slowSocket() {
  let take = () => '';
  const stream = new Duplex({
    writableHighWaterMark: 1,
    read() {},
    write(chunk, _encoding, done) {
      take = () => {
        done();
        return String(chunk);
      };
    },
  });
  return Object.assign(stream as Socket, { take: () => take() });
}

test('a relay passes bytes both ways with backpressure, drops them while it is cut, and flushes before it closes', async () => {
  const [one, other] = [slowSocket(), slowSocket()];
  let passes = false;
  relay(one, other, () => passes);
  one.push('lost');
  await setImmediate();
  passes = true;
  one.push('there');
  await setImmediate();
  assert.deepEqual([one.isPaused(), other.take(), one.isPaused()], [true, 'there', false]);
  one.push(null);
  await setImmediate();
  assert.equal(other.writableEnded, true);
  other.push('back');
  await setImmediate();
  other.destroy();
  await setImmediate();
  assert.deepEqual([one.destroyed, one.take()], [false, 'back']);
  await setImmediate();
  assert.equal(one.destroyed, true);
});
