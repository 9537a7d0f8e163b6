import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allRuleSets,
  denialOf,
  describeUser,
  findCommand,
  type JudgedCommand,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import { usersOfLines } from '../../../src/core/kv/store/user-lines.ts';
import { newMachine } from '../../helpers/machines.ts';
import { lineOf } from './call-tables.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { run, show } from './transcript.ts';

const hash = 'a'.repeat(64);

test('ACL users, with their passwords and rules, survive a snapshot', () => {
  const machine = newMachine();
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
  run(machine, ['user_set', 'another', `#${hash}`, 'default', 'off', `#${hash}`]);
  run(machine, ['user_delete', 'nobody']);
  const restored = restore(slicesOf(machine.beginSnapshot(), 100)).keyspace.users;
  const { users } = machine.keyspace;
  assert.deepEqual(restored.all(), users.all());
  assert.deepEqual(restored.toTexts(), users.toTexts());
  assert.equal(users.secret, 'secret');
  assert.equal(users.get('default')?.passwords[0], hash);
});

test('an invalid ACL rule is rejected without creating or changing the user', () => {
  const machine = newMachine();
  const reply = run(machine, ['user_set', 'secret', 'nopass', 'ann', 'on', 'nonsense']);
  assert.equal(reply.type, 'error');
  assert.equal(machine.keyspace.users.size, 0);
  run(machine, ['user_set', 'secret', 'nopass', 'ann', 'on']);
  run(machine, ['user_set', 'secret', 'nopass', 'ann', 'off', 'nonsense']);
  assert.equal(machine.keyspace.users.get('ann')?.isOn, true);
});

function machineWith(name: string, rules: readonly string[], ruleSet?: number): StateMachine {
  const machine = newMachine({ ruleSet });
  const reply = run(machine, ['user_set', 'secret', 'nopass', name, ...rules]);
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
  const machine = machineWith('ann', ['on', '~a(b)', '+config|get', '(~( +set)'], 1);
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

test('misspelt rules, which earlier releases logged, are applied and survive a snapshot', () => {
  const rules = ['+@all', '-config|sett', '-acl|', '+get|b|c', '-transaction'];
  const { users } = restore(slicesOf(machineWith('ann', rules).beginSnapshot(), 100)).keyspace;
  assert.deepEqual(users.get('ann')?.commands, rules);
});

test('from rule set 6 on, the calls of a script have the ACL categories that they have in Redis', () => {
  for (const [rule, call] of [
    ['+@connection', 'time'],
    ['+@read', 'object help'],
    ['+@read', 'xinfo help'],
    ['+@write', 'xgroup help'],
  ] as const)
    for (const rules of allRuleSets) {
      const machine = machineWith('ann', ['on', rule], rules.number);
      const script = ['eval', 'return redis.pcall(unpack(ARGV))', '0', ...call.split(' ')];
      const reply = show(run(machine, ['for_user', 'ann', ...script]));
      assert.equal(
        /can't run this command|no permissions to run/.test(reply),
        rules.number >= 6,
        `${call}: ${reply}`,
      );
    }
});

function userWith(rules: string) {
  return machineWith('ann', lineOf(rules).words).keyspace.users.get('ann') ?? assert.fail();
}

test('each ACL rule adds to, replaces or removes the earlier ones', () => {
  const other = 'b'.repeat(64);
  const nothing = 'resetchannels -@all';
  for (const [rules, described] of [
    ['ON sanitize-payload', `on ${nothing}`],
    [`nopass #${hash} #${hash} #${other} !${other}`, `off #${hash} ${nothing}`],
    [`#${hash} nopass`, `off nopass ${nothing}`],
    [`#${hash} resetpass`, `off ${nothing}`],
    ['nopass resetpass on off', `off ${nothing}`],
    ['~a ~a %r~b %W~c %RW~d', `off ~a %R~b %W~c ~d ${nothing}`],
    ['~a ~* &a &* +get +@all', 'off ~* &* +@all'],
    ['allkeys allchannels allcommands', 'off ~* &* +@all'],
    ['~* &* +@all resetkeys resetchannels nocommands', `off ${nothing}`],
    ['&a &b &a', 'off resetchannels &a &b -@all'],
    ['+get|a +getex +GET +set -set', `off ${nothing} +getex +get -set`],
    ['(+del) clearselectors "(~a +get)"', `off ${nothing} (~a ${nothing} +get)`],
    ['on nopass ~a &a +get (+del) reset', `off ${nothing}`],
  ] as const)
    assert.equal(describeUser(userWith(rules)), `user ann ${described}`);
});

test('an invalid ACL rule is rejected with the reason', () => {
  for (const [rules, reason] of [
    ['(+get', /Syntax error/],
    ['"~a b"', /Syntax error/],
    ['%X~a', /Syntax error/],
    [`#${hash}a`, /exactly 64 characters/],
    [`!${hash}`, /does not exist/],
    ['~* %R~a', /Try 'resetkeys'/],
    ['&* &a', /Try 'resetchannels'/],
  ] as const)
    assert.match(
      show(run(newMachine(), ['user_set', '', '', 'ann', ...lineOf(rules).words])),
      reason,
    );
});

const keyless = { kind: null, group: 'pubsub', keys: null } as const;
const nodeCommands: readonly JudgedCommand[] = [
  { ...keyless, name: 'publish', channels: 'first' },
  { ...keyless, name: 'psubscribe', channels: 'patterns' },
  { ...keyless, name: 'auth', isAllowedBeforeAuth: true },
];

test('a command is allowed only if one selector permits it with all its keys and channels', () => {
  const denials: Readonly<Record<string, Record<string, string | null>>> = {
    '+@all ~* &*': { flushall: null },
    '+@all ~* &* -@dangerous +keys': {
      flushall: 'command flushall',
      'keys *': null,
      'psubscribe a*': null,
      'user_delete a': 'command user_delete',
    },
    '~* +xinfo -xinfo|groups +get|a': {
      'xinfo stream s': null,
      'xinfo GROUPS s': 'command xinfo|groups',
      'get a': null,
      'get b': 'command get',
      'auth a': null,
    },
    '+@all &* %R~r* %W~w ~b': {
      'copy r1 w': null,
      'copy w b': 'key w',
      'copy b r': 'key r',
      'del r': 'key r',
      'lpush r a': 'key r',
      'exists r w x': 'key x',
      'sort b by nosort get #': null,
      'sort b BY r*': 'key *',
      'sort b get r*': 'key *',
    },
    '+sort %R~*': { 'sort a by w*': null },
    '+sort ~a %W~*': { 'sort a by w*': 'key *', 'sort a get w*': 'key *' },
    '+@all ~* &n*': {
      'publish news a': null,
      'publish a news': 'channel a',
      'psubscribe n* ne*': 'channel ne*',
      'sort a by w*': null,
    },
    '+mget ~a "(+mget +del ~b)"': { 'mget b': null, 'mget a b': 'key b', 'del a': 'key a' },
  };
  for (const [rules, lines] of Object.entries(denials))
    for (const [line, expected] of Object.entries(lines)) {
      const [name = '', ...args] = line.split(' ');
      const command = findCommand(name) ?? nodeCommands.find((one) => one.name === name);
      const denial = denialOf(userWith(rules), command ?? assert.fail(name), args);
      assert.equal(denial && `${denial.reason} ${denial.object}`, expected, `${rules}: ${line}`);
    }
});

test('there may be 1,000 users, each with rules of 64 KiB', () => {
  const machine = newMachine();
  const set = (name: number, rule: string) =>
    show(run(machine, ['user_set', '', '', `${name}`, rule]));
  for (let name = 1; name <= 1000; name += 1) assert.equal(set(name, 'on'), 'OK');
  assert.match(set(1001, 'on'), /at most 1000 users/);
  const room = 65_536 - 'user 1 on  resetchannels -@all'.length;
  assert.match(set(1, '~'.repeat(room + 1)), /at most 65536 bytes/);
  assert.equal(set(1, '~'.repeat(room)), 'OK');
});

test('a line of ACL text that lacks a part of its user is rejected as damaged', () => {
  const read = (line: string) => usersOfLines(['1', 'secret', line]);
  const words = '1 user ann on resetchannels -@all'.split(' ');
  assert.equal(read(words.join(' ')).size, 1);
  for (const at of words.keys())
    assert.throws(() => read(words.toSpliced(at, 1).join(' ')), { code: 'LETO_DATA_DAMAGED' });
  assert.throws(() => read(words.with(1, 'other').join(' ')), { code: 'LETO_DATA_DAMAGED' });
});

test("a script has its user's permissions, which do not carry over to the next script", () => {
  const machine = machineWith('ann', ['on', '~a', '&a', '+get', '+publish']);
  const script = '"return redis.pcall(unpack(ARGV))" 0';
  for (const [line, reply] of [
    [`for_user ann eval ${script} publish a x`, /^\(integer\) 0/],
    [`for_user ann eval ${script} publish b x`, /No permissions to access a channel/],
    [`for_user ann eval ${script} del a`, /no permissions to run/],
    [`for_user_ro ann eval_ro ${script} get b`, /No permissions to access a key/],
    [`eval ${script} get b`, /^\(nil\)/],
    [`for_user bob eval ${script} get a`, /NOPERM the user .* does not exist/],
    [`for_user_ro ann eval_ro ${script} publish a x`, /Write commands are not allowed/],
    [`for_user_ro ann eval ${script} get a`, /a command of a user is/],
    ['for_user ann eval return', /a command of a user is/],
  ] as const)
    assert.match(show(run(machine, lineOf(line).words)), reply, line);
});

test('from rule set 8 on, a user keeps skip-sanitize-payload and joins the rules for one key pattern', () => {
  for (const [ruleSet, keys, skips] of [
    [7, ['%R~a', '%W~a'], undefined],
    [8, ['~a'], true],
  ] as const) {
    const machine = newMachine({ ruleSet });
    for (const rules of ['skip-sanitize-payload %R~a', '%W~a'])
      run(machine, ['user_set', 'secret', 'nopass', 'ann', ...rules.split(' ')]);
    const user = restore(slicesOf(machine.beginSnapshot(), 100)).keyspace.users.get('ann');
    assert.deepEqual([user?.keys, user?.skipsSanitizing], [keys, skips]);
  }
});
