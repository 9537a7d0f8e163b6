/** Tests the check that all nodes hold the same data, against fake members that may differ. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bulkReply, errorReply, type Reply } from '../../../src/core/base/index.js';
import { NodeReader } from '../../../src/programs/check/node-reader.js';
import { stressEntries } from '../../../src/programs/check/stress-entries.js';
import type { StressProgress } from '../../../src/programs/check/stress-progress.js';
import { verify } from '../../../src/programs/check/verify.js';
import { FakeMember, type FalseReport } from './fake-member.js';
import { FakeNode, type Reaction } from './fake-node.js';

const entryCount = 1200;

function filled(id: string, falseReport: FalseReport = {}): FakeMember {
  const member = new FakeMember(id, falseReport);
  for (const { key, value } of stressEntries(0, entryCount)) member.answer(['SET', key, value]);
  return member;
}

/** Compares the data of three fake members. The first and third are correct, and the test supplies the second. */
async function verifyWith(
  second: FakeMember,
  react: (args: string[]) => Reaction = (args) => second.answer(args),
  observe: (progress: StressProgress) => void = () => {},
) {
  await using one = await filled('n1').listen();
  await using two = await FakeNode.listen(react);
  await using three = await filled('n3').listen();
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
  const found = await verifyWith(filled('n2'), undefined, ({ step }) => steps.add(step));
  assert.deepEqual(found, {
    nodes: ['n1', 'n2', 'n3'],
    commitIndex: entryCount,
    term: 1,
    log: { from: 1, to: entryCount },
    keys: entryCount,
    differences: [],
  });
  assert.deepEqual([...steps], ['comparing logs', 'comparing states']);
});

test("comparing the nodes' data reports which key is missing on a node, and how many keys that node has", async () => {
  const member = filled('n2');
  member.machine.store.delete('entry:700');
  const { differences } = await verifyWith(member);
  assert.deepEqual(differences, ['n2: key entry:700 is missing', 'n2: 1199 keys, not 1200']);
});

test("comparing the nodes' data reports a wrong key count for a node with an extra key", async () => {
  const member = filled('n2');
  member.machine.store.set('stray', 'x');
  const { differences } = await verifyWith(member);
  assert.deepEqual(differences, ['n2: 1201 keys, not 1200']);
});

test("comparing the nodes' Raft logs finds a differing entry near the end of a long log", async () => {
  const { differences } = await verifyWith(
    filled('n2', { forged: { index: 1100, command: 'DEL entry:1099' } }),
  );
  assert.equal(differences.length, 1);
  assert.match(differences[0] ?? '', /^n2: entry 1100 is "DEL entry:1099" of term 1, not "SET /);
});

test("comparing the nodes' Raft logs skips entries that one node has already compacted", async () => {
  const { log, differences } = await verifyWith(filled('n2', { firstLogIndex: 1151 }));
  assert.deepEqual(differences, []);
  assert.deepEqual(log, { from: 1151, to: entryCount });
});

test('while the nodes\' data is being compared, a read that fails with "UNCERTAIN no quorum" is retried', async () => {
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
