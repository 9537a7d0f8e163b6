/** Tests the check that all nodes hold the same data, against fake members that may differ. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { NodeReader } from '../../../src/programs/check/node-reader.ts';
import { stressEntries } from '../../../src/programs/check/stress-entries.ts';
import type { StressProgress } from '../../../src/programs/check/stress-progress.ts';
import { verify } from '../../../src/programs/check/verify.ts';
import { replyOf } from '../../engines/cluster/fakes.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeMember, type FalseReport } from './fake-member.ts';
import { FakeNode, type Reaction } from './fake-node.ts';

/** One more than a slice of the log, and than two batches of keys. */
const entryCount = 1001;

function filled(id: string, falseReport: FalseReport = {}): FakeMember {
  const member = new FakeMember(id, falseReport);
  for (const { key, value } of stressEntries(0, entryCount)) member.answer(['SET', key, value]);
  return member;
}

const [first, third] = [filled('n1'), filled('n3')];

/** Compares the data of three fake members. The first and third are correct, and the test supplies the second. */
async function verifyWith(
  second: FakeMember,
  react: (args: string[]) => Reaction = (args) => second.answer(args),
  observe: (progress: StressProgress) => void = () => {},
) {
  await using one = await first.listen();
  await using two = await FakeNode.listen(react);
  await using three = await third.listen();
  const nodes = [one, two, three];
  // Abort at the end, because the other readers would keep retrying after one fails.
  const ended = new AbortController();
  const { signal } = ended;
  const readers = nodes.map(({ address }, at) => new NodeReader(`n${at + 1}`, address, signal));
  try {
    return await verify(readers, entryCount, signal, observe);
  } finally {
    ended.abort();
    for (const reader of readers) reader.close();
  }
}

test('comparing three identical nodes covers all keys and Raft log entries, and reports no differences', async () => {
  const steps = new Set<string>();
  const found = await verifyWith(filled('n2'), undefined, ({ step, done, total }) =>
    steps.add(`${step} ${done}/${total}`),
  );
  assert.deepEqual(found, {
    nodes: ['n1', 'n2', 'n3'],
    commitIndex: entryCount,
    term: 1,
    log: { from: 1, to: entryCount },
    keys: entryCount,
    differences: [],
  });
  assert.deepEqual(
    [...steps],
    [
      'comparing logs 0/1001',
      'comparing logs 1000/1001',
      'comparing states 0/1001',
      'comparing states 500/1001',
      'comparing states 1000/1001',
    ],
  );
});

test("comparing the nodes' data reports which key is missing on a node, and how many keys that node has", async () => {
  const member = filled('n2');
  member.machine.store.delete('entry:700');
  const { differences } = await verifyWith(member);
  assert.deepEqual(differences, ['n2: key entry:700 is missing', 'n2: 1000 keys, not 1001']);
});

test("comparing the nodes' data reports a wrong key count for a node with an extra key", async () => {
  const member = filled('n2');
  member.machine.store.set('stray', 'x');
  const { differences } = await verifyWith(member);
  assert.deepEqual(differences, ['n2: 1002 keys, not 1001']);
});

test("comparing the nodes' Raft logs finds a differing entry near the end of a long log", async () => {
  const { differences } = await verifyWith(
    filled('n2', { forged: { index: 1001, command: 'DEL entry:1000' } }),
  );
  assert.equal(differences.length, 1);
  assert.match(differences[0] ?? '', /^n2: entry 1001 is "DEL entry:1000" of term 1, not "SET /);
});

test("comparing the nodes' Raft logs skips entries that one node has already compacted", async () => {
  const { log, differences } = await verifyWith(filled('n2', { firstLogIndex: 951 }));
  assert.deepEqual(differences, []);
  assert.deepEqual(log, { from: 951, to: entryCount });
});

test('while the nodes\' data is being compared, a read that fails with "UNCERTAIN no quorum" is retried', async (t) => {
  fakeClock(t);
  const member = filled('n2');
  let refusals = 0;
  const react = (args: string[]): Reply => {
    if (args[0] !== 'MGET' || refusals === 2) return member.answer(args);
    refusals += 1;
    return errorReply('UNCERTAIN no quorum');
  };
  assert.deepEqual((await verifyWith(member, react)).differences, []);
  assert.equal(refusals, 2);
});

test("a non-retryable error or an unexpected reply aborts the comparison of the nodes' data", async () => {
  const member = filled('n2');
  await assert.rejects(
    verifyWith(member, () => errorReply('NOAUTH Authentication required.')),
    { code: 'LETO_NODE_STATE', message: /^n2 replied to RAFT with "NOAUTH/ },
  );
  await assert.rejects(
    verifyWith(member, () => bulkReply('yes')),
    { code: 'LETO_NODE_STATE', message: /another version/ },
  );
});

test("comparing the nodes' data reports a wrong value once, on either side of each batch, and reads the last key twice", async () => {
  const member = filled('n2', { forged: { index: 1000, command: 'no-op' } });
  for (const number of [0, 499, 500, 1000]) member.machine.store.set(`entry:${number}`, '');
  const { differences } = await verifyWith(member);
  assert.deepEqual(
    differences.map((line) => line.split(', not ')[0]),
    [
      'n2: entry 1000 is "no-op" of term 1',
      ...[0, 499, 500, 1000, 1000].map((number) => `n2: key entry:${number} holds ""`),
    ],
  );
});

test('nodes get 60 s to agree, and are then compared up to the lowest commitIndex', async (t) => {
  const clock = fakeClock(t, 20_000);
  const member = filled('n2', { term: 2 });
  member.log.pop();
  const { commitIndex, term, differences } = await verifyWith(member);
  assert.deepEqual([clock.nowMs, commitIndex, term], [80_000, 1000, 2]);
  assert.deepEqual(
    differences.map((line) => line.split(';')[0]),
    [
      'n2: term is 2',
      'n2: lastLogIndex is 1000',
      'n2: lastLogTerm is 2',
      'n2: commitIndex is 1000',
    ],
  );
});

test('a node is read field by field, again after it has hung up, and for at most 30 s', async (t) => {
  const clock = fakeClock(t, 10_000);
  const numbers = {
    term: 6,
    lastLogIndex: 5,
    lastLogTerm: 4,
    commitIndex: 3,
    lastApplied: 2,
    firstLogIndex: 1,
  };
  const fields = Object.entries(numbers).flatMap(([name, value]) => [
    bulkReply(name),
    integerReply(value),
  ]);
  // The node has the name of a field.
  const status = arrayReply([
    ...['id', 'term', 'voters'].map(bulkReply),
    arrayReply([bulkReply('n2')]),
    ...fields,
  ]);
  const reactions: Reaction[] = ['hang up', status, nullReply];
  await using node = await FakeNode.listen(() => reactions.shift() ?? errorReply('BUSY now'));
  const reader = endWithTest(t, new NodeReader('n1', node.address, t.signal));
  assert.deepEqual(await reader.raftStatus(), { node: 'term', voters: ['n2'], ...numbers });
  assert.equal(await reader.value('a'), null);
  await assert.rejects(reader.size(), {
    code: 'LETO_TIMED_OUT',
    message: 'n1 did not answer DBSIZE within 30 s: BUSY now',
  });
  assert.equal(clock.nowMs, 50_000);
  const close = t.mock.method(ClientConnection.prototype, 'close');
  reader.close();
  assert.equal(close.mock.callCount(), 1);
});

test('a missing key is read as null, and an interrupted read is not tried again', async (t) => {
  const interrupt = new AbortController();
  await using node = await FakeNode.listen(([name]) => {
    if (name === 'MGET') return arrayReply([nullReply, bulkReply('')]);
    interrupt.abort();
    return errorReply('BUSY now');
  });
  const reader = endWithTest(t, new NodeReader('n1', node.address, interrupt.signal));
  assert.deepEqual(await reader.values(['a', 'b']), [null, '']);
  await assert.rejects(reader.size(), { name: 'AbortError' });
});

test('entries that a node compacts just before its log is read do not count as missing', async (t) => {
  let firstLogIndex = 1;
  await using node = await FakeNode.listen(([, subcommand]) => {
    if (subcommand === 'STATUS')
      return replyOf({
        id: 'n1',
        lastLogIndex: 5,
        lastLogTerm: 1,
        term: 1,
        commitIndex: 5,
        lastApplied: 5,
        firstLogIndex,
        voters: [],
      });
    firstLogIndex = 6;
    return arrayReply([]);
  });
  const reader = endWithTest(t, new NodeReader('n1', node.address, t.signal));
  assert.deepEqual(await reader.logSlice(1, 5), { node: 'n1', firstLogIndex: 6, entries: [] });
});
