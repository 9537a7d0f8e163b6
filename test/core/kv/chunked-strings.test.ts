/** Tests that a string in chunks behaves like a plain one, and that a command on a part of it pays only for that part. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Reply } from '../../../src/core/base/index.ts';
import { type StateMachine, StateMachineRestorer } from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { encodeReply, encodeReplyPieces } from '../../../src/node/resp/reply-encoder.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { usedHeapBytes } from './heap.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { type Model, modelCommand, modelKeys, runOnModel, type Words } from './string-model.ts';
import { dated, run, show } from './transcript.ts';

const mebibyte = 2 ** 20;
const lastRuleSetOfWholeStrings = 7;

function contentOf(reply: Reply): unknown {
  if (reply.type === 'array') return reply.items.map(contentOf);
  if (reply.type === 'integer') return Number(reply.value);
  if (reply.type === 'bulk') return reply.bytes;
  return reply.type === 'null' ? null : reply;
}

/** Returns a script that runs the commands, and then exceeds a limit. */
function undoneScript(commands: readonly Words[]): Words {
  const body = `local at = 1
    while ARGV[at] do redis.call(unpack(ARGV, at + 1, at + ARGV[at])) at = at + ARGV[at] + 1 end
    redis.call('setrange', 'a', 2^27, 'x')`;
  return ['eval', body, '0', ...commands.flatMap((words) => [`${words.length}`, ...words])];
}

function playOnBoth(machine: StateMachine, model: Model, commands: readonly Words[]): void {
  for (const words of commands)
    assert.deepEqual(contentOf(run(machine, words, dated)), runOnModel(model, words), words[0]);
  for (const key of modelKeys)
    assert.equal(machine.store.get(key), model.get(key)?.toString('latin1'));
}

for (const ruleSet of [lastRuleSetOfWholeStrings, latestRuleSet.number]) {
  test(`strings match a plain model despite snapshots and undone scripts, from rule set ${ruleSet} on`, async () => {
    const commands = fc.array(modelCommand, { maxLength: 15, size: 'max' });
    const property = fc.property(
      commands,
      commands,
      commands,
      commands,
      (first, second, undone, last) => {
        const [machine, model] = [newMachine({ ruleSet }), new Map()];
        playOnBoth(machine, model, first);
        const [snapshot, saved] = [machine.beginSnapshot(), stateOf(machine)];
        const start = snapshot.take(5);
        playOnBoth(machine, model, second);
        const { databases } = stateOf(machine);
        assert.match(show(run(machine, undoneScript(undone), dated)), /exceeds maximum/);
        assert.deepEqual(stateOf(machine).databases, databases);
        // A restored string is hashed from scratch, so this also checks the digests that writes have updated.
        assert.deepEqual(stateOf(restore([start.data, ...slicesOf(snapshot, 30_000)])), saved);
        run(machine, ['del', 'other'], { ...dated, ruleSet: latestRuleSet.number });
        playOnBoth(machine, model, last);
        assert.deepEqual(
          stateOf(restore(slicesOf(machine.beginSnapshot(), 30_000))),
          stateOf(machine),
        );
      },
    );
    await fc.assert(property, { numRuns: 100 });
  });
}

test('no command that keeps a sparse bitmap makes its zeros take memory', () => {
  const machine = newMachine();
  const before = usedHeapBytes();
  for (const line of [
    'setbit k 160000000 1',
    'append k x',
    'setrange k 5 x',
    'setrange far 20000000 x',
    'bitfield k incrby u8 80 1',
    'getex k ex 100',
    'copy k copy',
    'rename copy renamed',
    'bitop xor combined k far',
    'incr k',
    'incrbyfloat k 1',
    'pfadd k a',
    'pfmerge merged k',
    'lcs k far',
    'bitpos far 1',
    'set k v nx get',
  ])
    run(machine, line.split(' '), dated);
  assert.equal(
    show(run(machine, ['eval', "return redis.call('append', 'k', 'y')", '0'], dated)),
    '(integer) 20000003',
  );
  assert.ok(slicesOf(machine.beginSnapshot(), 65_536).join('').length < mebibyte);
  assert.ok(usedHeapBytes() - before < 8 * mebibyte);
  assert.ok(machine.keyspace.usedBytes < mebibyte);
  assert.equal(show(run(machine, ['bitcount', 'combined'])), '(integer) 14');
});

test('a reply sends the chunks that a string had when it was read, without joining them', () => {
  const machine = newMachine();
  run(machine, ['setrange', 'k', `${30 * mebibyte}`, 'end']);
  const before = usedHeapBytes();
  const reply = run(machine, ['get', 'k']);
  run(machine, ['setrange', 'k', '0', 'later']);
  const pieces = [...encodeReplyPieces(reply, 2)];
  assert.ok(usedHeapBytes() - before < 8 * mebibyte);
  assert.ok(pieces.join('') === encodeReply(reply, 2));
  assert.ok(pieces.join('') === `$${30 * mebibyte + 3}\r\n${'\0'.repeat(30 * mebibyte)}end\r\n`);
});

test('sparse bitmaps that APPEND made whole under an old rule set stay small through snapshots and restores', () => {
  const before = usedHeapBytes();
  const original = newMachine({ ruleSet: lastRuleSetOfWholeStrings });
  for (const key of ['a', 'b', 'c', 'd'])
    for (const words of [
      ['setbit', key, `${8 * 10 * mebibyte}`, '1'],
      ['append', key, 'x'],
    ])
      run(original, words);
  assert.ok(original.keyspace.usedBytes > 40 * mebibyte);
  const restored = (machine: StateMachine) => {
    const [snapshot, restorer] = [machine.beginSnapshot(), new StateMachineRestorer()];
    for (let slice = { data: '', isLast: false }; !slice.isLast; restorer.take(slice.data))
      slice = snapshot.take(120_000);
    return restorer.finish();
  };
  const first = restored(original);
  const second = restored(first);
  assert.ok(usedHeapBytes() - before < 20 * mebibyte);
  assert.deepEqual(stateOf(first), stateOf(original));
  assert.deepEqual(stateOf(second), stateOf(original));
});

test('a script pays the same for a small call on 20 kB as on 10 MB', () => {
  const calls = [
    "'append', 'k', 'x'",
    "'setrange', 'k', 9, 'x'",
    "'getrange', 'k', -9, -1",
    "'bitcount', 'k', 9, 99",
    "'bitpos', 'k', 0, 9, 99, 'bit'",
    "'setbit', 'k', 9, 1",
    "'strlen', 'k'",
  ];
  const [small, large] = [20_000, 10_000_000].map((length) => {
    const machine = newMachine();
    run(machine, ['set', 'k', 'x'.repeat(length)]);
    run(machine, ['append', 'k', 'x']);
    return calls.map((call) => {
      machine.takeSteps();
      assert.notEqual(
        run(machine, ['eval', `return redis.call(${call})`, '0'], dated).type,
        'error',
      );
      return machine.takeSteps();
    });
  });
  assert.deepEqual(large, small);
});
