/** Tests the relay that passes bytes between two sockets. */
import assert from 'node:assert/strict';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { relay } from '../../../src/node/platform/relay.ts';
import { afterNextPoll, RelayQueue } from '../../../src/node/platform/relay-queue.ts';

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

/** Resolves once a relay has passed on what its clients have done so far, unless it holds that back. */
async function relayed(): Promise<void> {
  await setImmediate();
  await new Promise<void>(afterNextPoll);
}

test('a relay passes bytes both ways with backpressure, drops them while it is cut, and flushes before it closes', async () => {
  const [one, other] = [slowSocket(), slowSocket()];
  let passes = false;
  relay(one, other, () => passes, new RelayQueue());
  one.push('lost');
  await relayed();
  passes = true;
  one.push('there');
  await relayed();
  assert.deepEqual([one.isPaused(), other.take(), one.isPaused()], [true, 'there', false]);
  one.push(null);
  await relayed();
  assert.equal(other.writableEnded, true);
  other.push('back');
  await setImmediate();
  other.destroy();
  await setImmediate();
  assert.deepEqual([one.destroyed, one.take()], [false, 'back']);
  await setImmediate();
  assert.equal(one.destroyed, true);
});

test('when a client leaves without its reply, a later command waits until the server has closed that connection', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const queue = new RelayQueue();
  const connect = () => {
    const [client, server] = [slowSocket(), slowSocket()];
    relay(client, server, () => true, queue);
    return { client, server };
  };
  for (const end of [(server: Socket) => server.destroy(), () => t.mock.timers.runAll()]) {
    const [consumer, producer] = [connect(), connect()];
    consumer.client.push('brpop');
    producer.client.push('lpush');
    consumer.client.push(null);
    await relayed();
    assert.deepEqual([consumer.server.take(), producer.server.take()], ['brpop', '']);
    end(consumer.server);
    await relayed();
    assert.equal(producer.server.take(), 'lpush');
  }
});
