/**
 * Tests which command the checker sends for each operation, and which outcome it records for each reply, against a fake
 * node.
 */

import assert from 'node:assert/strict';
import { Socket } from 'node:net';
import { mock, test } from 'node:test';
import {
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import type { OperationKind } from '../../../src/core/linearizability/index.ts';
import { HistoryRecorder } from '../../../src/programs/check/history-recorder.ts';
import { Requester } from '../../../src/programs/check/requester.ts';
import { commandOf, parseLeaderAddress } from '../../../src/programs/check/requests.ts';
import { deadAddress, FakeNode, type Reaction } from './fake-node.ts';

const replyTimeoutMs = 10_000;

function planOf(op: OperationKind, value: string | null = null) {
  return { op, key: 'k', value, expected: null };
}

async function perform(reaction: Reaction, op: OperationKind, value: string | null = null) {
  const timeouts = mock.method(Socket.prototype, 'setTimeout');
  using _ = { [Symbol.dispose]: () => timeouts.mock.restore() };
  await using node = await FakeNode.listen(() => {
    // Let the client's timeout expire as soon as its command has arrived.
    const call = timeouts.mock.calls.find(({ arguments: [ms] }) => ms === replyTimeoutMs);
    if (reaction === 'silence' && call?.this instanceof Socket) call.this.emit('timeout');
    return reaction;
  });
  const recorder = new HistoryRecorder();
  const requester = new Requester(recorder, replyTimeoutMs);
  const operation = await requester.perform(planOf(op, value), node.address);
  requester.close();
  assert.deepEqual(recorder.history, [operation]);
  return { operation, command: node.commands[0] };
}

const commands: readonly (readonly [
  OperationKind,
  string | null,
  Reply,
  string[],
  string | null,
])[] = [
  ['get', null, bulkReply('v'), ['GET', 'k'], 'v'],
  ['get', null, nullReply, ['GET', 'k'], null],
  ['set', 'v', okReply, ['SET', 'k', 'v'], 'OK'],
  ['cas', 'v', okReply, ['SET', 'k', 'v', 'NX'], 'OK'],
  ['cas', 'v', nullReply, ['SET', 'k', 'v', 'NX'], null],
  ['del', null, integerReply(1), ['DEL', 'k'], '1'],
  ['incr', null, integerReply(2n ** 60n), ['INCR', 'k'], '1152921504606846976'],
  ['append', 'v', integerReply(1), ['APPEND', 'k', 'v'], '1'],
];

for (const [op, value, reply, sent, result] of commands) {
  test(`the operation ${op} is sent as ${sent.join(' ')}, and its result is recorded as ${result}`, async () => {
    const { operation, command } = await perform(reply, op, value);
    assert.deepEqual(command, sent);
    assert.equal(operation?.ok, true);
    assert.equal(operation.result, result);
    assert.ok(operation.startNs <= operation.endNs);
  });
}

test('the linearizability check sends a write with a TTL as SET with the PX option', async () => {
  assert.deepEqual(commandOf({ ...planOf('cas', 'v'), ttlMs: 900 }), [
    'SET',
    'k',
    'v',
    'NX',
    'PX',
    '900',
  ]);
});

const refusals = [
  'not leader',
  'not leader, leader is n1 at 127.0.0.1:5379',
  'MOVED 3999 127.0.0.1:5379',
  "READONLY You can't write against a read only replica.",
  'CLUSTERDOWN no leader',
  'BUSY too many writes wait for a quorum',
  "OOM command not allowed when used memory > 'maxmemory'.",
];

for (const text of refusals) {
  test(`the linearizability check records a write as failed if it gets the error: ${text}`, async () => {
    const { operation } = await perform(errorReply(text), 'set', 'v');
    assert.equal(operation?.ok, false);
    assert.equal(operation.result, text);
  });
}

const unclearReactions: readonly Reaction[] = [
  errorReply('UNCERTAIN no quorum answered in time: the write may or may not happen'),
  errorReply('ERR something else'),
  { type: 'array', items: [] },
  'hang up',
  'garbage',
  'silence',
];

for (const reaction of unclearReactions) {
  test(`the linearizability check records a write's outcome as unknown if the node's response is ${JSON.stringify(reaction)}`, async () => {
    const { operation } = await perform(reaction, 'set', 'v');
    assert.equal(operation?.ok, null);
  });
}

test('the linearizability check records INCR\'s "not an integer" error as a valid result, not a failure', async () => {
  const text = 'ERR value is not an integer or out of range';
  const { operation } = await perform(errorReply(text), 'incr');
  assert.equal(operation?.ok, true);
  assert.equal(operation.result, text);
});

test('the linearizability check gives a client a new id after a write with an unknown outcome', async () => {
  const reactions: Reaction[] = [okReply, 'hang up', okReply, errorReply('not leader'), okReply];
  await using node = await FakeNode.listen(() => reactions.shift() ?? 'garbage');
  const recorder = new HistoryRecorder();
  const requester = new Requester(recorder, replyTimeoutMs);
  for (let at = 0; at < 5; at += 1) await requester.perform(planOf('set', `v${at}`), node.address);
  requester.close();
  assert.deepEqual(
    recorder.history.map(({ process, ok }) => [process, ok]),
    [
      [0, true],
      [0, null],
      [1, true],
      [1, false],
      [1, true],
    ],
  );
  assert.deepEqual(recorder.tally, { ok: 3, failed: 1, unknown: 1 });
});

test('the linearizability check records no operation if it cannot connect to the node', async () => {
  const recorder = new HistoryRecorder();
  const requester = new Requester(recorder, replyTimeoutMs);
  assert.equal(await requester.perform(planOf('set', 'v'), await deadAddress()), null);
  assert.deepEqual(recorder.history, []);
});

test('parseLeaderAddress reads the address from "not leader" and MOVED errors', () => {
  const address = { host: '127.0.0.1', port: 5381 };
  assert.deepEqual(parseLeaderAddress('not leader, leader is n3 at 127.0.0.1:5381'), address);
  assert.deepEqual(parseLeaderAddress('MOVED 12 127.0.0.1:5381'), address);
  assert.deepEqual(parseLeaderAddress('not leader'), null);
  assert.deepEqual(parseLeaderAddress('CLUSTERDOWN no leader'), null);
});
