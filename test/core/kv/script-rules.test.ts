/** Tests what scripts and functions have gained in rule set 8, where real Redis cannot serve as the reference. */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { writtenKeyBytesMax } from '../../../src/core/kv/commands/scripts/called-commands.ts';
import {
  allRuleSets,
  findCommand,
  joinCommands,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import {
  decodeSessionReply,
  encodeSessionReply,
} from '../../../src/core/kv/replies/reply-codec.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { eventBytes, KeyEvents } from '../../../src/core/kv/store/key-events.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import { sourceBytesMax } from '../../../src/core/lua/load-library.ts';
import { encodeReply, readReply } from '../../../src/node/resp/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import * as generated from '../../product/redis/generated-scripts.ts';
import { readTable } from './call-tables.ts';
import { MachineClient, plain, run, show } from './transcript.ts';

const ask = (machine: StateMachine, ...words: string[]) => show(run(machine, words));

test('under rule set 7, the generated scripts keep the results and the steps that they have in release 0.7.0', () => {
  const client = new MachineClient(allRuleSets.slice(0, 7));
  const hash = createHash('sha1');
  for (const words of Object.values(generated).flat())
    hash.update(`${show(client.run(words))} ${client.machine.keyspace.scripts.spentSteps}`);
  // After an edit of the scripts, take the new hash from a run of that release.
  assert.equal(hash.digest('hex'), 'ae457bc73ea6f71738ca9442242f4827222f0402');
});

test("scripts and functions have Valkey's global `server`", () => {
  const machine = newMachine();
  assert.equal(
    ask(machine, 'eval', "return server == redis and server.call('incr', 'a')", '0'),
    '(integer) 1',
  );
  const code =
    "#!lua name=a\nserver.register_function('f', function() return server.call('incr', 'a') end)";
  assert.equal(ask(machine, 'function', 'load', code), '"a"');
  assert.equal(ask(machine, 'fcall', 'f', '0'), '(integer) 2');
});

test('a library whose top-level code uses standard globals is refused, but keeps working if it was loaded under rule set 7', () => {
  const code =
    "#!lua name=a\nlocal max = math.max redis.register_function('f', function() return max(1, 2) end)";
  assert.match(ask(newMachine(), 'function', 'load', code), /nonexistent global variable 'math'/);
  const machine = newMachine({ ruleSet: 7 });
  assert.equal(ask(machine, 'function', 'load', code), '"a"');
  const reply = run(machine, ['fcall', 'f', '0'], { ...plain, ruleSet: latestRuleSet.number });
  assert.equal(show(reply), '(integer) 2');
});

test('when memory is full, the flags of a script decide whether it runs', () => {
  const machine = newMachine();
  ask(machine, 'set', 'a', '1');
  const whenFull = (script: string) =>
    show(run(machine, ['eval', script, '0'], { ...plain, usedBytesMax: 1 }));
  assert.match(whenFull("#!lua\nreturn redis.call('del', 'a')"), /^\(error\) OOM/);
  assert.match(whenFull("return redis.call('incr', 'a')"), /^\(error\) OOM/);
  assert.equal(whenFull("#!lua flags=allow-oom\nreturn redis.call('incr', 'a')"), '(integer) 2');
  assert.equal(whenFull("#!lua flags=no-writes\nreturn redis.call('get', 'a')"), '"2"');
  assert.equal(whenFull("return redis.call('del', 'a')"), '(integer) 1');
});

test("redis.acl_check_cmd judges a command by the rules of the script's user, whatever its arguments", () => {
  const machine = newMachine();
  ask(machine, 'user_set', 'secret', 'nopass', 'ann', 'on', '~a', '&news', '+@all', '-del');
  const script = 'return redis.acl_check_cmd(unpack(ARGV))';
  const check = (...words: string[]) =>
    ask(machine, 'for_user', 'ann', 'eval', script, '0', ...words);
  for (const line of ['get a', 'publish news x', 'ping'])
    assert.equal(check(...line.split(' ')), '(integer) 1');
  for (const line of ['get b', 'del a', 'publish other x'])
    assert.equal(check(...line.split(' ')), '(nil)');
  assert.match(check('config', 'get', 'x'), /cannot check 'config' for a restricted user/);
  assert.match(check('for_user'), /Invalid command/);
  for (const { words } of readTable('kv/every-command.txt').flatMap(({ calls }) => calls))
    for (let count = 1; count <= words.length; count += 1)
      assert.match(check(...words.slice(0, count)), /^\((integer|nil)\)|acl_check_cmd/);
});

test('a transaction that writes caches the script of its EVAL_RO', () => {
  const machine = newMachine();
  const commands = [
    ['eval_ro', 'return 1', '0'],
    ['incr', 'a'],
    ['evalsha', sha1('return 1'), '0'],
  ].map(([name = '', ...args]) => ({ spec: findCommand(name) ?? assert.fail(), args }));
  const { spec, args } = joinCommands({ watched: [], commands });
  assert.equal(ask(machine, spec.name, ...args), '[(integer) 1, (integer) 1, (integer) 1]');
});

test('a script either has all its keyspace events or is undone, whether or not its node has events', () => {
  const key = 'k'.repeat(2 ** 16 - eventBytes);
  const writesMax = writtenKeyBytesMax / 2 ** 16;
  for (const hasEvents of [false, true]) {
    const machine = newMachine();
    let count = 0;
    if (hasEvents)
      machine.keyspace.events = new KeyEvents(() => {
        count += 1;
      });
    const script = "for at = 1, ARGV[1] do redis.call('set', KEYS[1], at, 'ex', 100) end";
    assert.match(
      ask(machine, 'eval', script, '1', key, `${writesMax + 1}`),
      /bytes of keys; nothing was changed/,
    );
    assert.deepEqual([count, machine.store.size], [0, 0]);
    assert.equal(ask(machine, 'eval', script, '1', key, `${writesMax}`), '(nil)');
    // Each SET has the events `set` and `expire`, and the first also has `new`.
    assert.equal(count, hasEvents ? 2 * writesMax + 1 : 0);
  }
});

test('only its length limits a chain of elseif branches', () => {
  const machine = newMachine();
  const branch = 'elseif a then ';
  const count = Math.floor(sourceBytesMax / branch.length) - 3;
  const longest = `local a if a then ${branch.repeat(count)}end return 7`.padEnd(sourceBytesMax);
  assert.equal(ask(machine, 'eval', longest, '0'), '(integer) 7');
  const refusal = `(error) ERR the Lua code is longer than ${sourceBytesMax} bytes`;
  assert.equal(ask(machine, 'eval', `${longest} `, '0'), refusal);
  assert.equal(ask(machine, 'function', 'load', `#!lua name=a\n${longest}`), refusal);
});

test("the RESP3 types in a script's reply survive a snapshot and a forwarding node", () => {
  const script = `redis.setresp(3)
    return {true, false, {big_number = '12'}, {verbatim_string = {format = 'mkd', string = 'a'}}}`;
  const reply = run(newMachine(), ['eval', script, '0']);
  const sent = encodeReply(reply, 3);
  assert.equal(sent, '*4\r\n#t\r\n#f\r\n(12\r\n=5\r\nmkd:a\r\n');
  assert.deepEqual(readReply(Buffer.from(sent, 'latin1'), 0), reply);
  assert.deepEqual(decodeSessionReply(encodeSessionReply(reply)), reply);
});

test('cmsgpack packs the lowest 64-bit integer as an integer from rule set 8 on', () => {
  const script = 'return cmsgpack.pack(-2^63):byte(1)';
  const tags = [7, 8].map((ruleSet) => ask(newMachine({ ruleSet }), 'eval', script, '0'));
  assert.deepEqual(tags, [`(integer) ${0xca}`, `(integer) ${0xd3}`]);
});
