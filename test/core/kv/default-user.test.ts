/** Tests which ACL rules override the default user's configured password, and to whom a session belongs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { integerReply } from '../../../src/core/base/index.ts';
import {
  CommandSplitter,
  encodeCommand,
  encodePart,
  encodeTime,
  findCommand,
  type StateMachine,
  UsersPreview,
  usesConfiguredPassword,
} from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';

const [configured, other] = ['a', 'b'].map((digit) => digit.repeat(64));

function entry(line: string, metadata = {}): string {
  const [name = '', ...args] = line.split(' ');
  const spec = findCommand(name);
  assert.ok(spec);
  return encodeCommand({ spec, args }, { logTimeMs: 0, session: null, ...metadata });
}

const setDefault = (rules: string, ruleSet: number, password = `#${configured}`) =>
  entry(`user_set secret ${password} default ${rules}`, { ruleSet });

const restored = (machine: StateMachine) => restore(slicesOf(machine.beginSnapshot(), 100));

function passwordIn(machine: StateMachine) {
  const user = machine.keyspace.users.get('default');
  assert.ok(user);
  if (usesConfiguredPassword(user)) return 'configured';
  return user.isOpen ? 'none needed' : user.passwords;
}

for (const [what, rules, expected] of [
  [
    'rules about commands, keys and channels',
    '-hgetall resetkeys resetchannels off (+get)',
    'configured',
  ],
  ['an added password', `#${other}`, [configured, other]],
  ['a replaced password', `resetpass #${other} -get`, [other]],
  ['a removed password', `!${configured}`, []],
  ['reset', 'nopass reset', []],
  ['nopass', 'nopass -get', 'none needed'],
  ['a password after nopass', `nopass #${other}`, [other]],
  ['configpass after nopass', 'nopass CONFIGPASS', 'configured'],
  ['configpass after a password', `#${other} configpass`, 'configured'],
] as const)
  test(`the default user has the expected password after ${what}, also in a snapshot`, () => {
    const machine = newMachine({ ruleSet: 1 });
    for (const rule of rules.split(' '))
      assert.equal(machine.apply(setDefault(rule, 5)).type, 'simple');
    assert.deepEqual(passwordIn(machine), expected);
    assert.deepEqual(passwordIn(restored(machine)), expected);
    assert.equal(restored(machine).digest(), machine.digest());
  });

test('a log from before rule set 5 keeps a password that it copied, but its nopass is no override', () => {
  const after = (data: string) => {
    const machine = newMachine({ ruleSet: 1 });
    machine.apply(data);
    return passwordIn(restored(machine));
  };
  assert.deepEqual(after(setDefault('-get', 4)), [configured]);
  assert.equal(after(setDefault('-get', 4, 'nopass')), 'configured');
  assert.equal(after(setDefault('nopass', 4)), 'configured');
  assert.equal(newMachine({ ruleSet: 1 }).apply(setDefault('configpass', 4)).type, 'error');
});

test('a nopass from before rule set 5 stays in doubt until a rule about passwords settles it', () => {
  const after = (...log: string[]) => {
    const machine = log.reduce(
      (before, data) => {
        before.apply(data);
        return restored(before);
      },
      newMachine({ ruleSet: 1 }),
    );
    return machine.keyspace.users.get('default')?.isOpenByRule;
  };
  const old = setDefault('nopass', 4);
  assert.equal(after(old, setDefault('-get', 5)), undefined);
  assert.equal(after(old, setDefault('nopass -get', 5)), true);
  assert.equal(after(old, setDefault('configpass -get', 5)), false);
  assert.equal(after(setDefault('-get', 5)), false);
});

const increment = (ruleSet: number, owner?: number) =>
  entry('incr n', { ruleSet, session: { id: 'c', serial: 1, owner } });

for (const owner of [undefined, 1])
  test(`only the ${owner ? 'named' : 'default'} user that sent a write gets its saved reply, also after a snapshot`, () => {
    const first = newMachine({ ruleSet: 1 });
    first.apply(increment(5, owner));
    for (const machine of [restored(first), first]) {
      for (const each of [2, undefined, 2, 1])
        assert.equal(machine.apply(increment(5, each)).type, each === owner ? 'integer' : 'error');
      assert.deepEqual(machine.apply(entry('incr n')), integerReply(2n));
    }
  });

test('a write from before rule set 5 does not run twice if its user retries it afterwards', () => {
  const machine = newMachine({ ruleSet: 1 });
  machine.apply(increment(4));
  machine.apply(entry('set a b', { ruleSet: 5 }));
  assert.deepEqual(restored(machine).apply(increment(5, 1)), integerReply(1n));
});

test('a preview of a log has the users that applying it gives, wherever the preview begins', () => {
  const splitter = new CommandSplitter([entry(`user_delete ann ${'x'.repeat(100)}`)], 50);
  const parts = Array.from({ length: splitter.count }, () => encodePart(splitter.take(0)));
  const retried = entry('user_set secret nopass bob on', { session: { id: 'c', serial: 1 } });
  const log = [
    ...[entry('user_set secret nopass ann on'), entry('set a b', { ruleSet: 5 }), retried],
    ...[
      entry('user_set secret nopass default nopass'),
      entry('user_set secret nopass bob off'),
      retried,
    ],
    ...[...parts.slice(0, 1), entry('set a c'), encodeTime(0), ...parts.slice(1)],
  ];
  const whole = newMachine({ ruleSet: 1 });
  for (const data of log) whole.apply(data);
  for (let applied = 0; applied < log.length; applied += 1) {
    const machine = newMachine({ ruleSet: 1 });
    for (const data of log.slice(0, applied)) machine.apply(data);
    const digest = machine.digest();
    const preview = new UsersPreview(machine);
    const names = log.slice(applied).flatMap((data) => preview.take(data));
    assert.deepEqual(preview.users.all(), whole.keyspace.users.all());
    assert.ok(names.includes('ann'));
    assert.equal(machine.digest(), digest);
  }
});

test('a preview skips the entries that this release cannot apply', () => {
  const change = entry('user_delete ann', { logTimeMs: 7 });
  const others = [
    entry('set a b'),
    encodeTime(7),
    encodePart(new CommandSplitter([change], 5).take(7)),
    change.slice(0, 2),
  ];
  for (const data of [...others, setDefault('off', 99)])
    assert.deepEqual(new UsersPreview(newMachine({ ruleSet: 1 })).take(data), []);
});

test('a preview does not complete an abandoned ACL change with the parts of a later command', () => {
  const partsOf = (line: string) => {
    const splitter = new CommandSplitter([entry(line.padEnd(80, 'x'))], 50);
    return Array.from({ length: splitter.count }, () => encodePart(splitter.take(0)));
  };
  const preview = new UsersPreview(newMachine({ ruleSet: 1 }));
  for (const data of [...partsOf('user_delete ').slice(0, 1), ...partsOf('del ')])
    assert.deepEqual(preview.take(data), []);
});
