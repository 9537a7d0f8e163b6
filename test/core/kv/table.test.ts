/** Tests the properties that every entry in the table of Redis commands must have. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allCommands,
  allRuleSets,
  type CommandSpec,
  categoriesOf,
  findCommand,
  hasRightArity,
  keysOf,
} from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { newMachine } from '../../helpers/machines.ts';
import { readTable } from './call-tables.ts';
import { assertRecorded } from './recordings.ts';
import { run, show } from './transcript.ts';

test('findCommand ignores letter case, and returns undefined for unknown names', () => {
  assert.equal(findCommand('GET')?.name, 'get');
  assert.equal(findCommand('gEt'), findCommand('get'));
  assert.equal(findCommand('nonsense'), undefined);
  assert.equal(findCommand('constructor'), undefined);
});

test("a command's arity includes its name, and a negative arity is a minimum", () => {
  assert.ok(hasRightArity(2, 1));
  assert.ok(!hasRightArity(2, 0) && !hasRightArity(2, 2));
  assert.ok(hasRightArity(-3, 2) && hasRightArity(-3, 9));
  assert.ok(!hasRightArity(-3, 1));
});

test('every command has a unique lower-case name, a summary, and an arity greater than the position of its first key', () => {
  const names = [...allCommands()].map((spec) => spec.name);
  assert.equal(new Set(names).size, names.length);
  for (const { name, summary, arity, keys } of allCommands()) {
    assert.match(name, /^[a-z_]+$/);
    assert.match(summary, /^[A-Z].*\.$/);
    // EVAL and FCALL may have no key at all.
    if (keys && /^(eval|fcall)/.test(name)) continue;
    if (keys) assert.ok(Math.abs(arity) > keys.first, name);
  }
});

test('only the expected write commands, such as DEL and EXPIRE, are allowed when memory is full', () => {
  const removals = [...allCommands()].filter(
    ({ kind, growsMemory }) => kind === 'write' && !growsMemory,
  );
  const expected = [
    ...['del', 'delete', 'unlink', 'flushall', 'flushdb', 'getdel', 'getex', 'rename', 'renamenx'],
    ...['move', 'swapdb'],
    ...['expire', 'pexpire', 'expireat', 'pexpireat', 'persist'],
    ...['hdel', 'lrem', 'ltrim', 'lpop', 'rpop', 'lmpop', 'srem', 'smove', 'spop', 'zrem'],
    ...['zpopmin', 'zpopmax', 'zmpop'],
    ...['blpop', 'brpop', 'blmpop', 'bzpopmin', 'bzpopmax', 'bzmpop'],
    ...['xtrim', 'xdel', 'xack', 'xreadgroup', 'xclaim', 'xautoclaim'],
    ...['zremrangebyrank', 'zremrangebyscore', 'zremrangebylex'],
    ...['user_set', 'user_delete'],
  ];
  assert.deepEqual(removals.map(({ name }) => name).sort(), expected.sort());
});

test('no read-only command has the growsMemory flag, which makes a command fail when memory is full', () => {
  for (const { name, kind, growsMemory } of allCommands()) {
    if (kind === 'read') assert.ok(!growsMemory, name);
  }
});

test('the command table records which Redis version introduced each command, except internal commands and the non-Redis DELETE', () => {
  for (const { name, since, internalTo } of allCommands())
    assert.equal(since === undefined, internalTo !== undefined || name === 'delete', name);
});

test('a user-defined command runs even if its definition omits the estimate of its execution cost', () => {
  const { cost: _, ...published } = findCommand('strlen') ?? assert.fail();
  const command = { spec: published as CommandSpec, args: ['k'] };
  assert.deepEqual(newMachine().run(command), { type: 'integer', value: 0 });
});

test("scripts can call GETRANGE in version 2 of the cluster's command set, but not in version 1", () => {
  const [first, second] = allRuleSets.map(({ number }) => {
    const machine = newMachine({ ruleSet: number });
    run(machine, ['set', 'k', 'hello']);
    return show(run(machine, ['eval', "return redis.call('getrange', 'k', 1, 3)", '0']));
  });
  assert.match(`${first}`, /Unknown Redis command/);
  assert.equal(second, '"ell"');
});

test("each command's arity, ACL categories, keys and kinds of access to them are those of Redis", () => {
  const table = 'kv/every-command.txt';
  // Redis lets a user who may only write call XCLAIM. write-only-users.slow.test.ts covers that difference.
  const asInRedis = { ...latestRuleSet, hidesDataFromWriters: false };
  const lines = readTable(table).flatMap(({ calls }) => calls);
  const answers = lines.map(({ text, words: [name = '', ...args] }) => {
    const spec = findCommand(name) ?? assert.fail(name);
    // Redis has categories only for the subcommands of a command such as XINFO.
    const categories = spec.isContainer ? [] : [...categoriesOf(spec)].map((one) => `@${one}`);
    const keys = keysOf(spec, args, asInRedis).flatMap(({ key, flags }) => [key, flags]);
    return { call: text, answer: [spec.arity, ...categories.sort(), ...keys].join(' ') };
  });
  assertRecorded(table, answers, 'redis/boundaries');
});
