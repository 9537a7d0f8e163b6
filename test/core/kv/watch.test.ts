/** Tests what WATCH needs besides Redis's behaviour, which test/product/redis/watch.slow.test.ts compares. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KeyWatch, type StateMachine } from '../../../src/core/kv/index.ts';
import { recentWritesMax } from '../../../src/core/kv/store/recent-writes.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';
import { plain, run } from './transcript.ts';
import { aborts, takeFingerprint, watchKey } from './watching.ts';

const copyOf = (machine: StateMachine) => restore(slicesOf(machine.beginSnapshot(), 65_536));

function writeOthers(machine: StateMachine, count: number): void {
  for (let at = 0; at < count; at += 1) machine.store.set(`other:${at % 1000}`, 'v');
}

test('however many other keys are written, only a write to the watched key aborts', () => {
  const machine = newMachine();
  run(machine, ['mset', 'kept', '1', 'touched', '1']);
  const [kept, touched] = [watchKey(machine, 'kept'), watchKey(machine, 'touched')];
  run(machine, ['set', 'touched', '1']);
  writeOthers(machine, 3 * recentWritesMax);
  for (const node of [machine, copyOf(machine)]) {
    assert.equal(aborts(node, kept.forExec()), false);
    assert.equal(aborts(node, touched.forExec()), true);
  }
});

test('a restored node judges an EXEC on its way as the others do, up to the same limit', () => {
  const machine = newMachine();
  writeOthers(machine, 1000);
  const [kept, touched] = [takeFingerprint(machine, 'kept'), takeFingerprint(machine, 'touched')];
  run(machine, ['set', 'touched', '1']);
  run(machine, ['del', 'touched']);
  writeOthers(machine, recentWritesMax - 2);
  for (const node of [copyOf(machine), machine]) {
    assert.deepEqual([aborts(node, kept), aborts(node, touched)], [false, true]);
    writeOthers(node, 1);
    assert.equal(aborts(node, kept), true);
  }
});

test('writes that are rolled back abort nothing, and push no earlier write out', () => {
  const machine = newMachine();
  writeOthers(machine, 1);
  const watch = watchKey(machine, 'kept');
  const [kept, touched] = [watch.forExec(), takeFingerprint(machine, 'other:0')];
  writeOthers(machine, 1);
  machine.keyspace.beginUndo();
  machine.store.set('kept', '1');
  writeOthers(machine, 3 * recentWritesMax);
  machine.keyspace.endUndo('undo');
  const verdicts = [watch.forExec(), kept, touched].map((each) => aborts(machine, each));
  assert.deepEqual(verdicts, [false, false, true]);
});

test('a follower that is behind the fingerprint does not count the writes before it', () => {
  const [leader, follower] = [newMachine(), newMachine()];
  const watch = new KeyWatch(follower.keyspace, 0, 'k');
  run(leader, ['set', 'k', '1']);
  watch.begin(takeFingerprint(leader, 'k').fingerprint);
  run(follower, ['set', 'k', '1']);
  assert.equal(aborts(leader, watch.forExec()), false);
  run(leader, ['set', 'k', '1']);
  assert.equal(aborts(leader, watch.forExec()), true);
});

test('a WATCH from before rule set 8 has the old form, and notices writes on both sides of the switch', () => {
  const machine = newMachine({ ruleSet: 7 });
  run(machine, ['mset', 'kept', '1', 'before', '1', 'after', '1']);
  const watches = ['kept', 'before', 'after'].map((key) => watchKey(machine, key));
  const sent = watches.map((watch) => watch.forExec());
  assert.match(sent[0]?.fingerprint ?? '', /^\d+-\d+-1-$/);
  const verdicts = () => watches.map((watch) => aborts(machine, watch.forExec()));
  run(machine, ['set', 'before', '1']);
  assert.deepEqual(verdicts(), [false, true, false]);
  run(machine, ['set', 'after', '1'], { ...plain, ruleSet: 8 });
  assert.deepEqual(verdicts(), [false, true, true]);
  assert.deepEqual(
    sent.map((each) => aborts(machine, each)),
    [false, false, true],
  );
});
