/** Tests the binary form of messages: round trips, damage, and the exact bytes of each type. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LogIndex, nodeId, type Term } from '../../../src/core/raft/index.ts';
import { ByteReader, ByteWriter } from '../../../src/node/codec/index.ts';
import type { PeerMessage } from '../../../src/node/transport/index.ts';
import { readMessages, writeMessage } from '../../../src/node/transport/wire.ts';
import * as raft from '../../core/raft/messages.ts';
import { chunkOf } from '../../core/raft/node.ts';
import { fc } from '../../helpers/fast-check.ts';
import { anyMessage, messageArbitraries } from './arbitrary-messages.ts';
import { receiver, sender } from './messages.ts';

function frameOf(...messages: readonly PeerMessage[]): Uint8Array {
  const writer = new ByteWriter();
  for (const message of messages) writeMessage(writer, message);
  return writer.take();
}

function read(frame: Uint8Array): PeerMessage[] {
  return readMessages(new ByteReader(frame), sender, receiver);
}

const damaged = { name: 'LetoError', code: 'LETO_DATA_DAMAGED' };

for (const [type, messages] of messageArbitraries) {
  test(`${type} survives encoding and decoding`, async () => {
    await fc.assert(
      fc.property(messages, (message) => {
        assert.deepEqual(read(frameOf(message)), [message]);
      }),
    );
  });
}

test('a frame holds any number of messages, in their order', async () => {
  await fc.assert(
    fc.property(fc.array(anyMessage, { maxLength: 12 }), (messages) => {
      assert.deepEqual(read(frameOf(...messages)), messages);
    }),
  );
});

test('the disk health check fields of AppendEntries and its reply survive encoding and decoding', () => {
  const request = raft.appendEntries(sender, receiver, 3);
  const reply = raft.appendEntriesReply(sender, receiver, 3);
  const marked = [
    { ...request, diskTest: 7 },
    { ...reply, isTestingDisk: true },
  ] as const;
  assert.deepEqual(read(frameOf(...marked, request, reply)), [...marked, request, reply]);
  assert.deepEqual(frameOf(marked[0]), frameOf(raft.longTurn(sender, receiver, 0, 7), request));
});

test("a vote's log time survives encoding and decoding, in the prefix that 0.7.0 skips", () => {
  const vote = raft.requestVoteReply(sender, receiver, 3, true);
  const timed = { ...vote, logTimeMs: 2 ** 40 };
  assert.deepEqual(read(frameOf(timed, vote)), [timed, vote]);
  assert.deepEqual(frameOf(timed), frameOf(raft.longTurn(sender, receiver, 0, 2 ** 40), vote));
});

test('a decoded message takes its sender and receiver from the connection, not from the encoded bytes', () => {
  const frame = frameOf(raft.preVoteReply(sender, receiver, 3, true));
  const [message] = readMessages(new ByteReader(frame), receiver, sender);
  assert.equal(message?.from, receiver);
  assert.equal(message?.to, sender);
});

test('decoding a truncated message throws LETO_DATA_DAMAGED', async () => {
  await fc.assert(
    fc.property(anyMessage, fc.nat(), (message, at) => {
      const frame = frameOf(message);
      assert.throws(() => read(frame.subarray(0, 1 + (at % (frame.length - 1)))), damaged);
    }),
  );
});

test('arbitrary bytes either decode as messages or throw LETO_DATA_DAMAGED', async () => {
  const noise = fc.oneof(
    fc.uint8Array({ maxLength: 80 }),
    fc
      .tuple(fc.integer({ min: 1, max: 11 }), fc.uint8Array({ maxLength: 60 }))
      .map(([type, bytes]) => Uint8Array.from([type, ...bytes])),
    fc.tuple(anyMessage, fc.nat(), fc.nat(255)).map(([message, at, byte]) => {
      const frame = frameOf(message);
      frame[at % frame.length] = byte;
      return frame;
    }),
  );
  await fc.assert(
    fc.property(noise, (bytes) => {
      try {
        for (const message of read(bytes)) assert.equal(message.to, receiver);
      } catch (error) {
        assert.equal((error as { code?: unknown }).code, 'LETO_DATA_DAMAGED');
      }
    }),
    { numRuns: 3000 },
  );
});

test('decoding a message of an unknown type throws LETO_DATA_DAMAGED', () => {
  for (const type of [0, 12, 100, 255]) {
    assert.throws(() => read(Uint8Array.from([type, 1, 1, 1, 1])), damaged);
  }
});

const flags = [
  {
    what: 'the leadership transfer flag of RequestVote',
    message: raft.requestVote(sender, receiver, 1, [1, 1]),
    at: 4,
  },
  {
    what: 'the voteGranted flag of RequestVoteReply',
    message: raft.requestVoteReply(sender, receiver, 1, false),
    at: 2,
  },
  {
    what: 'the byte that selects a lease or a heartbeat round in ReadIndex',
    message: raft.readIndex(sender, receiver, 1, 5),
    at: 3,
  },
  {
    what: 'the byte that says whether ReadIndexReply holds an index',
    message: raft.readIndexReply(sender, receiver, 1, 5, null),
    at: 3,
  },
  {
    what: 'the byte that marks AppendEntriesReply as a rejection',
    message: raft.appendEntriesReply(sender, receiver, 1, {
      rejection: raft.rejection(6, { term: null, index: 4 }),
    }),
    at: 4,
  },
];

for (const { what, message, at } of flags) {
  test(`decoding throws LETO_DATA_DAMAGED if ${what} has an invalid value`, () => {
    const frame = frameOf(message);
    assert.deepEqual(read(frame), [message]);
    frame[at] = 7;
    assert.throws(() => read(frame), damaged);
  });
}

test('decoding a snapshot configuration with more than 64 members throws LETO_DATA_DAMAGED', () => {
  const voters = Array.from({ length: 65 }, (_, at) => nodeId(`n${at}`));
  const fields = { last: [5, 1], chunk: chunkOf(['ab']), learners: [] } as const;
  const most = raft.installSnapshot(sender, receiver, 1, { ...fields, voters: voters.slice(1) });
  assert.deepEqual(read(frameOf(most)), [most]);
  const tooMany = raft.installSnapshot(sender, receiver, 1, { ...fields, voters });
  assert.throws(() => read(frameOf(tooMany)), damaged);
});

/**
 * The exact encoding of each message type. It may change only together with the protocol version, because different
 * releases may run in one cluster.
 */
const forms: readonly [PeerMessage, readonly number[]][] = [
  [raft.preVote(sender, receiver, 3, [300, 2]), [1, 3, 0xac, 2, 2]],
  [raft.preVoteReply(sender, receiver, 3, true), [2, 3, 1]],
  [raft.requestVote(sender, receiver, 3, [7, 2]), [3, 3, 7, 2, 0]],
  [raft.requestVote(sender, receiver, 3, [7, 2], { isTransfer: true }), [3, 3, 7, 2, 1]],
  [raft.requestVoteReply(sender, receiver, 3, false), [4, 3, 0]],
  [
    raft.appendEntries(sender, receiver, 2, {
      prev: [6, 1],
      commit: 5,
      round: 9,
      entries: [{ index: 7 as LogIndex, term: 2 as Term, kind: 'command', data: 'ab' }],
    }),
    [5, 2, 6, 1, 5, 0, 0, 9, 1, 7, 2, 1, 2, 0x61, 0x62],
  ],
  [raft.appendEntriesReply(sender, receiver, 2, { match: 8, round: 9 }), [6, 2, 9, 8, 0]],
  [
    raft.appendEntriesReply(sender, receiver, 2, {
      rejection: raft.rejection(6, { term: null, index: 4 }),
    }),
    [6, 2, 1, 0, 1, 6, 4],
  ],
  [
    raft.appendEntriesReply(sender, receiver, 2, {
      rejection: raft.rejection(6, { term: 1, index: 4 }),
    }),
    [6, 2, 1, 0, 2, 6, 4, 1],
  ],
  [{ type: 'Ping', from: sender, to: receiver, term: 2 as Term }, [15, 2]],
  [
    { type: 'PingReply', from: sender, to: receiver, term: 2 as Term, voter: nodeId('n3') },
    [16, 2, 2, 0x6e, 0x33],
  ],
  [raft.readIndex(sender, receiver, 2, 70, 'round'), [7, 2, 70, 0]],
  [raft.readIndex(sender, receiver, 2, 70, 'lease'), [7, 2, 70, 1]],
  [raft.readIndexReply(sender, receiver, 2, 70, null), [8, 2, 70, 0]],
  [raft.readIndexReply(sender, receiver, 2, 70, 12), [8, 2, 70, 1, 12]],
  [
    raft.installSnapshot(sender, receiver, 2, {
      last: [300, 1],
      voters: [nodeId('n1'), nodeId('n2')],
      learners: [nodeId('n3')],
      chunk: { number: 4, data: 'ab', checksum: 0x01020304, isLast: true },
    }),
    [9, 2, 0xac, 2, 1, 2, 2, 0x6e, 0x31, 2, 0x6e, 0x32, 1, 2, 0x6e, 0x33, 0]
      .concat([4, 4, 3, 2, 1])
      .concat([1, 2, 0x61, 0x62]),
  ],
  [
    raft.installSnapshot(sender, receiver, 2, {
      last: [300, 1],
      voters: [nodeId('n1')],
      addresses: { n1: '[::]:8' },
      chunk: { number: 0, data: 'a', checksum: 0, isLast: true },
    }),
    [9, 2, 0xac, 2, 1, 1, 2, 0x6e, 0x31, 0, 2, 2, 0x6e, 0x31]
      .concat([6, 0x5b, 0x3a, 0x3a, 0x5d, 0x3a, 0x38])
      .concat([0, 0, 0, 0, 0, 1, 1, 0x61]),
  ],
  [raft.installSnapshotReply(sender, receiver, 2, 300, 5), [10, 2, 0xac, 2, 5]],
  [raft.timeoutNow(sender, receiver, 2), [11, 2]],
];

for (const [message, bytes] of forms) {
  test(`${message.type} is encoded as the bytes ${bytes.join(' ')}`, () => {
    assert.deepEqual([...frameOf(message)], bytes);
  });
}
