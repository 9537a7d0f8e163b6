/** Tests the simulated faults of links: cut, lossy and slow, in virtual time. */

import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { type Message, type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import { delayedBytesMax, delayedMessagesMax } from '../../../src/node/transport/faults.ts';
import { FaultyTransport, type Transport } from '../../../src/node/transport/index.ts';
import { testTransport } from './contract.ts';
import { append, mebibyte, receiver, sender, vote } from './messages.ts';
import { PortNetwork } from './port-network.ts';

const other = nodeId('n3');
const sound = { cut: false, drop: 0, delayMs: 0, jitterMs: 0 };

testTransport('FaultyTransport satisfies the Transport contract', (t) => {
  const ports = new PortNetwork(t);
  return {
    start: async (endpoint) =>
      new FaultyTransport(await ports.start(endpoint), { nowMs: 0, speed: 1 }, new Prng(1)),
    link: (a, b) => ports.link(a, b),
  };
});

/** A fake inner transport that records the messages that it gets, and the virtual time of each. */
class Wire implements Transport {
  readonly batches: (readonly Message[])[] = [];
  readonly atMs: number[] = [];
  isClosed = false;
  readonly #clock: { readonly nowMs: number };

  constructor(clock: { readonly nowMs: number }) {
    this.#clock = clock;
  }

  get messages(): Message[] {
    return this.batches.flat();
  }

  get terms(): number[] {
    return this.messages.map(({ term }) => term);
  }

  send(messages: readonly Message[]): void {
    this.batches.push(messages);
    for (const _ of messages) this.atMs.push(this.#clock.nowMs);
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }
}

function start(t: TestContext, speed = 1) {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const clock = { nowMs: 500, speed };
  const wire = new Wire(clock);
  const transport = new FaultyTransport(wire, clock, new Prng(7));
  const break_ = (fault: Partial<typeof sound>, peer: NodeId = receiver) =>
    transport.setFaults(new Map([[peer, { ...sound, ...fault }]]));
  /** Lets `ms` real milliseconds pass. */
  const pass = (ms: number) => {
    for (let passed = 0; passed < ms; passed += 1) {
      clock.nowMs += clock.speed;
      mock.timers.tick(1);
    }
  };
  return {
    clock,
    wire,
    transport,
    break: break_,
    heal: () => transport.setFaults(new Map()),
    pass,
  };
}

const votes = (count: number) => Array.from({ length: count }, (_, at) => vote(at + 1));

test('a link without an injected fault passes a batch of messages on unchanged', (t) => {
  const { wire, transport } = start(t);
  const batch = [vote(1), vote(2, sender, other)];
  transport.send(batch);
  assert.equal(wire.batches[0], batch);
});

test('a cut link drops all messages until it is healed, and other links are unaffected', async (t) => {
  const { wire, transport, break: break_, heal, pass } = start(t);
  break_({ cut: true });
  assert.ok(transport.isCut(receiver));
  assert.ok(!transport.isCut(other));
  transport.send([vote(1), vote(2, sender, other), vote(3)]);
  pass(1000);
  assert.deepEqual(wire.terms, [2]);
  assert.ok(!wire.isClosed);
  heal();
  assert.ok(!transport.isCut(receiver));
  transport.send([vote(4)]);
  assert.deepEqual(wire.terms, [2, 4]);
});

test('a lossy link drops about the configured fraction of messages and delivers the rest immediately, in order', (t) => {
  const { wire, transport, break: break_ } = start(t);
  break_({ drop: 0.3 });
  transport.send(votes(1000));
  const { terms } = wire;
  assert.ok(terms.length > 650 && terms.length < 750, String(terms.length));
  assert.deepEqual(
    terms,
    [...terms].sort((a, b) => a - b),
  );
});

test('a drop rate of 1 loses every message, and a drop rate of 0 loses none', (t) => {
  const { wire, transport, break: break_ } = start(t);
  break_({ drop: 1 });
  transport.send(votes(1000));
  assert.deepEqual(wire.terms, []);
  break_({ drop: 0 });
  transport.send(votes(1000));
  assert.equal(wire.terms.length, 1000);
});

test('a slow link delivers everything in order, exactly after its delay', (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 100 });
  transport.send(votes(3));
  pass(50);
  transport.send([vote(4), vote(5, sender, other)]);
  assert.deepEqual(wire.terms, [5]);
  pass(49);
  assert.deepEqual(wire.terms, [5]);
  pass(1);
  assert.deepEqual(wire.terms, [5, 1, 2, 3]);
  pass(50);
  assert.deepEqual(wire.terms, [5, 1, 2, 3, 4]);
  assert.deepEqual(wire.atMs, [550, 600, 600, 600, 650]);
});

test('jitter reorders messages but delivers all of them within the delay range', (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 20, jitterMs: 30 });
  transport.send(votes(200));
  pass(60);
  const { terms } = wire;
  const sorted = [...terms].sort((a, b) => a - b);
  assert.deepEqual(
    sorted,
    votes(200).map(({ term }) => term),
  );
  assert.notDeepEqual(terms, sorted);
  assert.ok(Math.min(...wire.atMs) >= 520);
  assert.ok(Math.max(...wire.atMs) <= 551);
});

test("after a link's delay is reduced, a new message overtakes one that is still in flight", (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 100 });
  transport.send([vote(1)]);
  break_({ delayMs: 5 });
  transport.send([vote(2)]);
  pass(5);
  assert.deepEqual(wire.terms, [2]);
  pass(95);
  assert.deepEqual(wire.terms, [2, 1]);
});

test('a link delay of 20 ms lasts 160 ms when the cluster runs at one-eighth speed', (t) => {
  const { wire, transport, break: break_, pass } = start(t, 0.125);
  break_({ delayMs: 20 });
  transport.send([vote(1)]);
  pass(159);
  assert.deepEqual(wire.terms, []);
  pass(10);
  assert.deepEqual(wire.terms, [1]);
});

test("while the cluster's clock is stopped, delayed messages are held, and deliverNext releases one at a time", (t) => {
  const { clock, wire, transport, break: break_, pass } = start(t);
  assert.equal(transport.nextDueMs, Number.POSITIVE_INFINITY);
  break_({ delayMs: 20 });
  transport.send([vote(1), vote(2)]);
  clock.speed = 0;
  transport.clockChanged();
  assert.equal(transport.nextDueMs, 520);
  pass(100);
  assert.deepEqual(wire.terms, []);
  transport.deliverNext();
  assert.deepEqual(wire.terms, [1]);
  clock.speed = 1;
  transport.clockChanged();
  pass(20);
  assert.deepEqual(wire.terms, [1, 2]);
});

test('delayed messages are lost when the link is cut', (t) => {
  const { wire, transport, break: break_, heal, pass } = start(t);
  break_({ delayMs: 20 });
  transport.send([vote(1)]);
  break_({ cut: true, delayMs: 20 });
  pass(30);
  heal();
  pass(30);
  assert.deepEqual(wire.terms, []);
});

test('healing a slow link does not speed up messages that are already in flight', (t) => {
  const { wire, transport, break: break_, heal, pass } = start(t);
  break_({ delayMs: 20 });
  transport.send([vote(1)]);
  heal();
  transport.send([vote(2)]);
  pass(20);
  assert.deepEqual(wire.terms, [2, 1]);
});

test('a slow link drops messages beyond its queue length limit', (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 20 });
  for (const round of [1, 2]) {
    transport.send(votes(delayedMessagesMax + 5));
    pass(20);
    assert.equal(wire.messages.length, round * delayedMessagesMax);
  }
});

test('a slow link drops messages beyond its byte limit until the queue drains', (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 20 });
  const half = append(delayedBytesMax / 2 - mebibyte);
  for (const round of [1, 2]) {
    transport.send([half, half, half, vote(9)]);
    pass(20);
    assert.equal(wire.messages.length, round * 3);
    assert.equal(wire.messages.at(-1)?.term, 9);
  }
});

test('closing the fault-injecting transport drops its delayed messages and closes the underlying transport', async (t) => {
  const { wire, transport, break: break_, pass } = start(t);
  break_({ delayMs: 20 });
  transport.send([vote(1)]);
  await transport.close();
  pass(100);
  assert.deepEqual(wire.messages, []);
  assert.ok(wire.isClosed);
});

test('the fault-injecting transport reports each message exactly once, as either delivered or lost', (t) => {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const clock = { nowMs: 0, speed: 1 };
  const seen: [term: number, isLost: boolean][] = [];
  const transport = new FaultyTransport(new Wire(clock), clock, new Prng(7), (message, isLost) =>
    seen.push([message.term, isLost]),
  );
  const fault = (change: Partial<typeof sound>) =>
    transport.setFaults(new Map([[receiver, { ...sound, ...change }]]));
  transport.send([vote(1)]);
  fault({ cut: true });
  transport.send([vote(2)]);
  fault({ drop: 1 });
  transport.send([vote(3)]);
  fault({ delayMs: 10 });
  transport.send([vote(4)]);
  assert.equal(seen.length, 3, 'a delayed message is neither sent on nor lost yet');
  clock.nowMs = 10;
  mock.timers.tick(10);
  transport.send([vote(5)]);
  fault({ cut: true });
  clock.nowMs = 20;
  mock.timers.tick(10);
  assert.deepEqual(seen, [
    [1, false],
    [2, true],
    [3, true],
    [4, false],
    [5, true],
  ]);
});

test('a slow link calls setTimeout with 0, not a negative delay, for a message that is already overdue', async (t) => {
  const timers = t.mock.method(globalThis, 'setTimeout');
  let nowMs = 0;
  const clock = {
    speed: 1,
    get nowMs() {
      nowMs += 10;
      return nowMs;
    },
  };
  const transport = new FaultyTransport(new Wire(clock), clock, new Prng(7));
  transport.setFaults(new Map([[receiver, { ...sound, delayMs: 5 }]]));
  transport.send([vote(1)]);
  await transport.close();
  assert.equal(timers.mock.calls[0]?.arguments[1], 0);
});
