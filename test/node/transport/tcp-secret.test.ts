/** Tests the secret that peers share: mismatches, replays, a man in the middle, and impostors. */

import assert from 'node:assert/strict';
import { createServer, type Socket } from 'node:net';
import { mock, type TestContext, test } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import type { Protection } from '../../../src/node/transport/index.ts';
import { probePort } from '../../../src/node/transport/index.ts';
import { encodeHelloAnswer, readHelloAnswer } from '../../../src/node/transport/tcp-answers.ts';
import { FrameDecoder, frameBytesMax } from '../../../src/node/transport/tcp-frames.ts';
import { makeNonce } from '../../../src/node/transport/tcp-proof.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { watchTimers } from '../runtime/stopped-time.ts';
import { Changes } from './changes.ts';
import { receiver, vote } from './messages.ts';
import { callingPair, DialingEndpoint, start } from './pair.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { relay, type Tampering } from './relay.ts';
import { selfSigned } from './self-signed.ts';
import { host, open } from './tcp-network.ts';

function withSecret(secret: string): Protection {
  return { secret, tls: null };
}

const secret = 'the secret of this test';
const protection = withSecret(secret);

const mismatches: readonly [what: string, caller: Protection, called: Protection, why: RegExp][] = [
  ['without the secret', open, protection, /^cannot connect to n2: it requires a secret; /],
  ['with another secret', withSecret('another secret'), protection, /: its secret differs; /],
  ['with a secret that dials a peer without one', protection, open, /: it has no secret; /],
];

/** Makes a node redial without delay, and counts its redials. */
function skipRedialDelays(t: TestContext) {
  const { setTimeout: realSetTimeout } = globalThis;
  const changes = new Changes();
  let redials = 0;
  mock.method(globalThis, 'setTimeout', (callback: () => void, delayMs: number) => {
    if (delayMs > 1000) return realSetTimeout(callback, delayMs);
    redials += 1;
    changes.happened();
    return realSetTimeout(callback, 0);
  });
  // Freeze the clock. A node reports the reason for a rejection again if the connection lasted long, which could happen
  // on a busy machine.
  mock.method(performance, 'now', () => 0);
  t.after(() => mock.restoreAll());
  return { redialled: (count: number) => changes.until(() => redials >= count) };
}

for (const [what, caller, called, why] of mismatches) {
  test(`a node ${what} reports the reason only once when a peer rejects it repeatedly`, async (t) => {
    const { redialled } = skipRedialDelays(t);
    const { a, b, fromA, call } = await callingPair(t, caller, called);
    call();
    fromA.send([vote(1)]);
    await redialled(5);
    assert.equal(a.reasons.length, 1);
    assert.match(a.reasons[0] ?? '', why);
    assert.deepEqual(b.messages, []);
  });
}

test('the secret never appears on the wire, and a replayed connection is rejected', async (t) => {
  const { b, fromA, call, port } = await callingPair(t, protection, protection);
  const said: Uint8Array[] = [];
  const middle = await relay(t, port, (payload) => {
    said.push(Uint8Array.from(payload));
    return [payload];
  });
  call(middle.port);
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  assert.ok(!Buffer.concat(middle.heard).includes(secret));
  const replayer = await RawClient.connect(t, port);
  replayer.write(...said.map(framed));
  await replayer.closed();
  fromA.send([vote(2)]);
  await b.receivedTerm(2);
  assert.equal(b.messages.length, 2, 'the replay is not received and does not evict the node');
});

/**
 * The number of the first frame that carries messages. The hello and the proof of the secret come
 * before it.
 */
const firstMessage = 2;

function flipped(payload: Uint8Array): Uint8Array {
  const copy = Uint8Array.from(payload);
  copy[0] = (copy[0] as number) ^ 1;
  return copy;
}

const tamperings: readonly [what: string, tamper: Tampering][] = [
  ['alters', (payload, number) => [number === firstMessage ? flipped(payload) : payload]],
  ['repeats', (payload, number) => (number === firstMessage ? [payload, payload] : [payload])],
  ['omits', (payload, number) => (number === firstMessage ? [] : [payload])],
  [
    'inserts',
    (payload, number) => (number < firstMessage ? [payload] : [frameOf(vote(9)), payload]),
  ],
  ['empties', (payload, number) => [number < firstMessage ? payload : new Uint8Array()]],
];

for (const [what, tamper] of tamperings) {
  test(`the connection is dropped when a man in the middle ${what} a frame`, async (t) => {
    const { a, b, fromA, call, port } = await callingPair(t, protection, protection);
    const middle = await relay(t, port, tamper);
    call(middle.port);
    fromA.send([vote(1)]);
    fromA.send([vote(2)]);
    await a.lostPeers(1);
    const heard = what === 'repeats' ? [vote(1)] : [];
    assert.deepEqual(b.messages, heard);
  });
}

const introductions: readonly [who: string, says: readonly Buffer[]][] = [
  ['has no secret', [helloFrame(), framed(frameOf(vote(9)))]],
  [
    'sends a random proof of the shared secret',
    [helloFrame({}, makeNonce()), framed(makeNonce()), framed(frameOf(vote(9)))],
  ],
  [
    'sends a Raft message without proving that it knows the secret',
    [helloFrame({}, makeNonce()), framed(frameOf(vote(9)))],
  ],
];

for (const [who, says] of introductions) {
  test(`a node keeps its connection to the real peer when an impostor ${who}`, async (t) => {
    const { a, b, fromA, call, port } = await callingPair(t, protection, protection);
    call();
    fromA.send([vote(1)]);
    await b.receivedTerm(1);
    const impostor = await RawClient.connect(t, port);
    impostor.write(...says);
    await impostor.closed();
    fromA.send([vote(2)]);
    await b.receivedTerm(2);
    assert.deepEqual(b.messages, [vote(1), vote(2)]);
    assert.deepEqual(a.lost, []);
  });
}

/** Starts a server that poses as a peer, and answers each frame that it receives. */
async function impostor(t: TestContext, answer: (frame: Buffer, number: number) => Uint8Array) {
  const heard: Buffer[] = [];
  const server = createServer((socket: Socket) => {
    const decoder = new FrameDecoder(frameBytesMax);
    socket.on('error', () => {});
    socket.on('data', (chunk: Buffer) => {
      for (const frame of decoder.decode(chunk)) {
        socket.write(framed(answer(frame, heard.length)));
        heard.push(Buffer.from(frame));
      }
    });
  });
  return { port: await listen(endWithTest(t, server), { host, port: 0, flag: '--port' }), heard };
}

test("a node sends no Raft messages to a fake peer that echoes the node's authentication proof", async (t) => {
  const { port, heard } = await impostor(t, (frame, number) =>
    number % 2 === 0
      ? encodeHelloAnswer({ type: 'nonce', bytes: makeNonce() })
      : encodeHelloAnswer({ type: 'proof', bytes: frame }),
  );
  const a = new DialingEndpoint(vote(1).from);
  const fromA = await start(t, a, protection);
  fromA.link(receiver, { host, port });
  fromA.send([vote(1)]);
  const [reason = ''] = await a.refused();
  assert.match(reason, /it may be an impostor$/);
  assert.equal(heard.length, 4, 'two frames on each of two connections, none of them a message');
  assert.deepEqual(a.lost, []);
});

test('a fake server that skips authentication receives no Raft messages from a node with a secret', async (t) => {
  const { port, heard } = await impostor(t, () => encodeHelloAnswer({ type: 'pulse' }));
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const fromA = await start(t, new DialingEndpoint(vote(1).from), protection);
  const changes = new Changes();
  const look = setInterval(changes.happened, 1);
  t.after(() => clearInterval(look));
  fromA.link(receiver, { host, port });
  fromA.send([vote(1)]);
  await changes.until(() => heard.length > 0);
  mock.timers.tick(5000);
  // The node abandons the connection and dials the impostor again after a delay.
  while (heard.length < 2) {
    mock.timers.tick(20);
    await new Promise((resolve) => setImmediate(resolve));
  }
  assert.ok(heard.every((frame) => frame.includes('leto-raft')));
});

test('with TLS, both ends need a certificate that the other trusts', async (t) => {
  const [own, foreign] = [selfSigned(), selfSigned()];
  for (const [tls, reason] of [
    [own, null],
    [{ ...own, ca: foreign.ca }, /the TLS handshake failed/],
    [{ ...foreign, ca: own.ca }, /TLS/],
    [null, /both nodes use TLS/],
  ] as const) {
    const { a, b, fromA, call } = await callingPair(
      t,
      { secret: null, tls },
      { secret: null, tls: own },
    );
    call();
    fromA.send([vote(1)]);
    if (reason) assert.match(String(await a.refused()), reason);
    else await b.receivedTerm(1);
    assert.equal(b.messages.length, reason ? 0 : 1);
  }
});

test('a probe tells a Raft port, even one with a secret, from another program and from a port that is silent for 2 s', async (t) => {
  const timers = watchTimers(t, 2000);
  const probe = ({ port }: { port: number }) => probePort({ host, port }, null);
  assert.equal(await probe(await start(t, new DialingEndpoint(receiver), protection)), 'raft');
  for (const answer of [Buffer.from('hello'), encodeHelloAnswer({ type: 'pulse' })])
    assert.equal(await probe(await impostor(t, () => answer)), 'other');
  const silent = endWithTest(
    t,
    createServer((socket) => socket.on('error', () => {}).once('data', () => timers.fire(2000))),
  );
  assert.equal(
    await probe({ port: await listen(silent, { host, port: 0, flag: '--port' }) }),
    'silent',
  );
});

test('a nonce keeps its bytes when the buffer of its frame is used again', () => {
  const nonce = { type: 'nonce', bytes: Uint8Array.from(makeNonce()) } as const;
  const frame = Uint8Array.from(encodeHelloAnswer(nonce));
  const answer = readHelloAnswer(frame);
  frame.fill(0);
  assert.deepEqual(answer, nonce);
});

test('the answers to a handshake keep the numbers that other releases know, and must have their exact length', () => {
  const reasons = [
    'version',
    'cluster',
    'node',
    'secretMissing',
    'secretUnexpected',
    'secretMismatch',
    'senderStore',
    'receiverStore',
    'twin',
  ] as const;
  for (const [number, reason] of reasons.entries())
    assert.deepEqual([...encodeHelloAnswer({ type: 'refusal', reason })], [3, number]);
  for (const bytes of [[], [0, 0], [1, 0], [2, 0], [3], [3, 9], [3, 0, 0], [4]])
    assert.throws(() => readHelloAnswer(Uint8Array.from(bytes)), { code: 'LETO_DATA_DAMAGED' });
});
