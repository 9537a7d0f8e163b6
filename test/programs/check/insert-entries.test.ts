/** Tests how the `stress` subcommand writes its keys, against fake nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import type { Address } from '../../../src/core/control/index.ts';
import { insertEntries } from '../../../src/programs/check/insert-entries.ts';
import { stressEntries } from '../../../src/programs/check/stress-entries.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeMember } from './fake-member.ts';
import { deadAddress, FakeNode, type Reaction } from './fake-node.ts';

const options = { entries: 250, clients: 4, batch: 20 };
const { signal } = new AbortController();

function insert(nodes: readonly Address[], stopSignal = signal) {
  return insertEntries(nodes, options, stopSignal, () => {});
}

/** Asserts that the member holds every entry with its value, and nothing else. */
function assertComplete(member: FakeMember): void {
  assert.equal(member.machine.store.size, options.entries);
  for (const { key, value } of stressEntries(0, options.entries)) {
    assert.equal(member.machine.store.get(key), value);
  }
}

test('a stress run writes each key once, and reports progress after each batch of writes', async () => {
  const member = new FakeMember('n1');
  await using node = await member.listen();
  const done: number[] = [];
  const observe = (progress: { readonly done: number }) => done.push(progress.done);
  const { resent } = await insertEntries([node.address], options, signal, observe);
  assertComplete(member);
  assert.equal(member.log.length, options.entries);
  assert.equal(resent, 0);
  assert.equal(done.length, Math.ceil(options.entries / options.batch));
  assert.equal(done.at(-1), options.entries);
});

test('stress test clients follow redirects to the leader and skip dead nodes', async () => {
  const member = new FakeMember('n2');
  await using leader = await member.listen();
  const { host, port } = leader.address;
  const redirect = errorReply(`not leader, leader is n2 at ${host}:${port}`);
  await using follower = await FakeNode.listen(() => redirect);
  await insert([await deadAddress(), follower.address]);
  assertComplete(member);
});

const failures: readonly (readonly [what: string, Reaction])[] = [
  ['an UNCERTAIN error', errorReply('UNCERTAIN leadership lost')],
  ['a CLUSTERDOWN error', errorReply('CLUSTERDOWN no leader')],
  ['a closed connection', 'hang up'],
  ['an invalid reply', 'garbage'],
];

for (const [what, reaction] of failures) {
  test(`a stress run resends writes after ${what}, so that no key is missing`, async () => {
    const member = new FakeMember('n1');
    let count = 0;
    const react = (args: string[]): Reaction => {
      count += 1;
      return count === 30 ? reaction : member.answer(args);
    };
    await using node = await FakeNode.listen(react);
    const { resent } = await insert([node.address]);
    assertComplete(member);
    assert.ok(resent >= 1);
  });
}

test('a stress test stops on a non-retryable error such as OOM', async () => {
  let count = 0;
  const react = (): Reply => {
    count += 1;
    return count < 30 ? okReply : errorReply('OOM command not allowed');
  };
  await using node = await FakeNode.listen(react);
  await assert.rejects(insert([node.address]), {
    code: 'LETO_NODE_STATE',
    message: 'a SET was refused: OOM command not allowed',
  });
});

test('a stress test can be aborted even when no node is reachable', async () => {
  const stopping = new AbortController();
  const inserting = insert([await deadAddress()], stopping.signal);
  stopping.abort(new Error('enough'));
  await assert.rejects(inserting, { message: 'enough' });
});

test('a stress run resends only the refused writes of a batch, and gives up after 60 s', async (t) => {
  const clock = fakeClock(t, 20_000);
  let refusedUntilMs = 60_000;
  await using node = await FakeNode.listen(([, key]) =>
    key !== 'entry:1' && clock.nowMs < refusedUntilMs ? errorReply('BUSY now') : okReply,
  );
  const insertThree = () =>
    insertEntries([node.address], { entries: 3, clients: 1, batch: 5 }, signal, () => {});
  assert.deepEqual(await insertThree(), { insertMs: 60_000, resent: 6 });
  refusedUntilMs = clock.nowMs + 60_001;
  await assert.rejects(insertThree(), {
    code: 'LETO_TIMED_OUT',
    message: 'a batch was not acknowledged within 60 s: BUSY now',
  });
});
