import assert from 'node:assert/strict';
import { test } from 'node:test';
import { denialOf, StateMachine } from '../../../src/core/kv/index.js';
import { usersOfLines } from '../../../src/core/kv/store/user-lines.js';
import { restore, slicesOf, stateOf } from './machine-state.js';
import { plain, run } from './transcript.js';

const hash = 'a'.repeat(64);

test('ACL users, with their passwords and rules, survive a snapshot', () => {
  const machine = new StateMachine();
  run(machine, [
    'user_set',
    'secret',
    'nopass',
    'ann',
    'on',
    `#${hash}`,
    '~k*',
    '+get',
    '(+set ~x)',
  ]);
  run(machine, ['user_set', 'another', `#${hash}`, 'default', 'off']);
  run(machine, ['user_delete', 'nobody']);
  const restored = restore(slicesOf(machine.beginSnapshot(), 100)).keyspace.users;
  const { users } = machine.keyspace;
  assert.deepEqual(restored.all(), users.all());
  assert.deepEqual(restored.toTexts(), users.toTexts());
  assert.equal(users.secret, 'secret');
  assert.equal(users.get('default')?.passwords[0], hash);
});

test('an invalid ACL rule is rejected without creating or changing the user', () => {
  const machine = new StateMachine();
  const reply = run(machine, ['user_set', 'secret', 'nopass', 'ann', 'on', 'nonsense']);
  assert.equal(reply.type, 'error');
  assert.equal(machine.keyspace.users.size, 0);
  run(machine, ['user_set', 'secret', 'nopass', 'ann', 'on']);
  run(machine, ['user_set', 'secret', 'nopass', 'ann', 'off', 'nonsense']);
  assert.equal(machine.keyspace.users.get('ann')?.isOn, true);
});

function machineWith(name: string, rules: readonly string[], ruleSet = 1): StateMachine {
  const machine = new StateMachine();
  const reply = run(machine, ['user_set', 'secret', 'nopass', name, ...rules], {
    ...plain,
    ruleSet,
  });
  assert.equal(reply.type, 'simple');
  return machine;
}

/**
 * Returns the users after a round trip through ACL text lines, the snapshot format of older
 * versions.
 */
function roundTripAsLines({ keyspace: { users } }: StateMachine) {
  return usersOfLines(users.toTexts()).all();
}

const awkwardUsers: readonly (readonly [name: string, ...rules: string[]])[] = [
  ['app', 'on', '(~cache:(eu):* +get)'],
  ['app', '(&a) ~) +get|))', '(+set|\t)', '()'],
  ['(app', '~a)'],
  ['app', '+get|a b'],
  ['app', '+get|\u00a0', '-get|a\nb'],
  ['app', '+config|get', '+get|x +@all'],
  ['app', '+get|x ~* nopass on'],
  ['app', '+get|x +get'],
  ['app', '+@all', '-get|a  (b', '-flushall'],
  ['app', '+get|x (allkeys allcommands)'],
  ['a on nopass ~* &* +@all'],
  ['', 'on'],
];

for (const [name, ...rules] of awkwardUsers)
  test(`the ACL user ${JSON.stringify([name, ...rules])} is unchanged after being saved and restored, in a snapshot or as a line of ACL text`, () => {
    for (const ruleSet of [1, 2]) {
      const machine = machineWith(name, rules, ruleSet);
      const slices = slicesOf(machine.beginSnapshot(), 100);
      assert.ok(slices[0]?.startsWith('\u000210'));
      assert.deepEqual(stateOf(restore(slices)), stateOf(machine));
      assert.deepEqual(roundTripAsLines(machine), machine.keyspace.users.all());
    }
  });

test('a state machine that has not been upgraded from version 1 saves ACL users in the old snapshot format', () => {
  const machine = machineWith('ann', ['on', '~a(b)', '+config|get', '(~( +set)']);
  const slices = slicesOf(machine.beginSnapshot(), 100);
  assert.ok(slices[0]?.startsWith('\u00018'));
  assert.deepEqual(stateOf(restore(slices)), stateOf(machine));
});

test('a user restored from a line of ACL text loses permissions granted after a rule with a space, such as "+get|a b"', () => {
  const [user] = roundTripAsLines(
    machineWith('ann', ['+del', '+get|a b', '+set', '-keys', '(~* +@all)']),
  );
  assert.deepEqual(user?.commands, ['-@all', '+del', '+get|a b', '-keys']);
  assert.deepEqual(user?.selectors, []);
});

test('an ACL user with only +@connection is denied TIME as a direct command, but may still call it from a script', () => {
  const machine = machineWith('ann', ['on', '+@connection']);
  const user = machine.keyspace.users.get('ann');
  assert.ok(user && denialOf(user, { name: 'time', kind: null, group: 'server', keys: null }, []));
  const reply = run(machine, ['for_user', 'ann', 'eval', "return #redis.call('time')", '0']);
  assert.deepEqual(reply, { type: 'integer', value: 2 });
});
