/**
 * Tests that the real size of a state machine, in memory and in snapshots, stays close to `usedBytes`, the size that is
 * compared with the memory limit.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { ConsumerGroup } from '../../../src/core/kv/values/consumer-group.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { usedHeapBytes } from './heap.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { dated, run, show } from './transcript.ts';

type Words = readonly string[];

const mebibyte = 2 ** 20;

function machineWith(commands: readonly Words[], ruleSet?: number): StateMachine {
  const machine = newMachine({ ruleSet });
  for (const words of commands) assert.notEqual(run(machine, words, dated).type, 'error');
  return machine;
}

const script = (body: string): Words => ['eval', body, '0'];
const transaction = (commands: readonly Words[]): Words => [
  'transaction',
  '0',
  ...commands.flatMap((words) => [`${words.length}`, ...words]),
];

const keeping = {
  'substrings of large values that were later overwritten': `for i = 1, 20 do
    redis.call('set', 'large', ('x'):rep(2^21) .. i)
    redis.call('set', i, redis.call('getrange', 'large', 0, 9000))
  end`,
  'bitmaps converted from long strings of zeros': `for i = 1, 20 do
    redis.call('set', i, ('x'):rep(9000) .. ('\\0'):rep(2^21))
    redis.call('setbit', i, 1, 1)
  end`,
};

for (const [what, body] of Object.entries(keeping)) {
  test(`a store underestimates its heap use by less than 16 MiB when it holds ${what}`, () => {
    const before = usedHeapBytes();
    const machine = machineWith([script(body)]);
    assert.ok(usedHeapBytes() - before < machine.keyspace.usedBytes + 16 * mebibyte);
  });
}

test('a transaction whose reply is too large returns an error but still runs all its commands', () => {
  for (const ruleSet of [1, 2, latestRuleSet.number]) {
    const machine = machineWith([script("redis.call('set', 'k', ('x'):rep(2^25))")], ruleSet);
    const round = [
      ['append', 'k', 'x'],
      ['get', 'k'],
    ];
    const reply = run(machine, transaction(Array.from({ length: 10 }, () => round).flat()), dated);
    assert.ok(reply.type === 'array');
    assert.equal(reply.items.filter(({ type }) => type === 'bulk').length, 4);
    assert.match(encodeReply(reply, 2), /^-ERR the reply is too large/);
    assert.equal(show(run(machine, ['strlen', 'k'])), `(integer) ${2 ** 25 + 10}`);
  }
});

test('a snapshot omits the zeros of a sparse bitmap, unless the cluster still runs version 1 of the command set', () => {
  const commands = [
    ['setbit', 'sparse', '70000', '1'],
    ['setbit', 'sparse', `${8 * mebibyte + 9}`, '1'],
    ['setbit', 'zeros', `${8 * 65_536 - 1}`, '0'],
  ];
  for (const ruleSet of [1, 2, latestRuleSet.number]) {
    const machine = machineWith(commands, ruleSet);
    const slices = slicesOf(machine.beginSnapshot(), 65_536);
    assert.equal(slices.join('').length > mebibyte, ruleSet === 1);
    assert.deepEqual(stateOf(restore(slices)), stateOf(machine));
  }
});

const stream = [
  ['xadd', 's', '1-1', 'a', 'b'],
  ['xadd', 's', '2-1', 'a', 'b'],
  ['xgroup', 'create', 's', 'g', '0'],
  ['xreadgroup', 'group', 'g', 'first', 'count', '1', 'streams', 's', '>'],
];

test('new stream group and consumer names are limited to 1,024 bytes, but longer names from before an upgrade still work', () => {
  const naming = (name: string) => [
    ['xgroup', 'create', 's', name, '0'],
    ['xgroup', 'createconsumer', 's', 'g', name],
    ['xreadgroup', 'group', 'g', name, 'streams', 's', '>'],
    ['xclaim', 's', 'g', name, '0', '1-1'],
    ['xautoclaim', 's', 'g', name, '0', '0'],
  ];
  const long = 'n'.repeat(1025);
  const machine = machineWith([...stream, ...naming('n'.repeat(1024))]);
  const before = stateOf(machine);
  for (const words of naming(long))
    assert.match(show(run(machine, words, dated)), /at most 1024 bytes/);
  assert.deepEqual(stateOf(machine), before);

  const upgraded = machineWith([...stream, ...naming(long)], 1);
  for (const words of naming(long).slice(1))
    assert.notEqual(
      run(upgraded, words, { ...dated, ruleSet: latestRuleSet.number }).type,
      'error',
    );
});

test('XREADGROUP works when memory use is slightly over the limit, but returns OOM when it is 256 MiB over', () => {
  const read = ['xreadgroup', 'group', 'g', 'c', 'streams', 's', '>'];
  const machine = machineWith(stream);
  const replyTo = (words: Words) => show(run(machine, words, { ...dated, usedBytesMax: 1 }));
  assert.match(replyTo(read), /2-1/);
  for (const key of ['a', 'b', 'c', 'd']) machine.store.set(key, 'x'.repeat(64 * mebibyte));
  for (const words of [read, transaction([read]), ['xclaim', 's', 'g', 'c', '0', '1-1']])
    assert.match(replyTo(words), /^\(error\) OOM/);
  assert.equal(replyTo(['xack', 's', 'g', '1-1']), '(integer) 1');
});

// A script copies each consumer group that it changes, so the copy must be cheap even if the group has many consumers.
test('a copy of a stream consumer group shares its unchanged consumer objects with the original', () => {
  const group = new ConsumerGroup(0n, null);
  const deliver = (to: ConsumerGroup, id: bigint) =>
    to.deliver({ id, consumer: 'busy', deliveredMs: 0, deliveries: 1 });
  for (const name of ['busy', 'idle']) group.see(name, 0, null);
  deliver(group, 1n);
  const copy = group.fork();
  deliver(copy, 2n);
  deliver(group, 3n);
  assert.equal(copy.consumer('idle'), group.consumer('idle'));
  assert.deepEqual(copy.consumer('busy')?.ids.slice(), [1n, 2n]);
  assert.deepEqual(group.consumer('busy')?.ids.slice(), [1n, 3n]);
});

test('when memory is full, a script fails with OOM if its first write is SET, but not if it is DEL', () => {
  const machine = machineWith([
    ['mset', 'lock', 'me', 'job', ''],
    ['user_set', 'secret', 'nopass', 'app', 'on', '~*', '+@all'],
  ]);
  const replyTo = (words: Words) => show(run(machine, words, { ...dated, usedBytesMax: 1 }));
  const release = "if redis.call('get', 'lock') == 'me' then return redis.call('del', 'lock') end";
  assert.equal(replyTo(['for_user', 'app', ...script(release)]), '(integer) 1');
  const take = script("redis.call('get', 'lock') return redis.call('set', 'lock', 'me')");
  assert.match(replyTo(take), /^\(error\) OOM/);
  assert.equal(machine.store.has('lock'), false);
  const finish = script("redis.call('del', 'job') return redis.call('incr', 'finished')");
  assert.equal(replyTo(finish), '(integer) 1');
  assert.equal(show(run(machine, take, dated)), 'OK');
  for (const key of ['a', 'b', 'c', 'd']) machine.store.set(key, 'x'.repeat(64 * mebibyte));
  assert.match(replyTo(finish), /^\(error\) OOM/);
});
