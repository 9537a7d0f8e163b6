import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCommand, joinCommands, type StateMachine } from '../../../src/core/kv/index.ts';
import { scriptsMax } from '../../../src/core/kv/store/script-cache.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { run, show } from './transcript.ts';

const ask = (machine: StateMachine, ...words: string[]) => show(run(machine, words));
const noScript = '(error) NOSCRIPT No matching script. Please use EVAL.';

test('EVALSHA runs scripts cached by EVAL or SCRIPT LOAD, and ignores the letter case of the hash', () => {
  const machine = newMachine();
  const [one, two] = ['return 1', 'return 2'].map(sha1) as [string, string];
  assert.equal(ask(machine, 'evalsha', one, '0'), noScript);
  assert.equal(ask(machine, 'eval', 'return 1', '0'), '(integer) 1');
  assert.equal(ask(machine, 'script', 'load', 'return 2'), JSON.stringify(two));
  assert.equal(ask(machine, 'evalsha', one.toUpperCase(), '0'), '(integer) 1');
  assert.equal(ask(machine, 'evalsha_ro', two, '0'), '(integer) 2');
  assert.equal(
    ask(machine, 'script', 'exists', one, two, 'x'),
    '[(integer) 1, (integer) 1, (integer) 0]',
  );
  assert.equal(ask(machine, 'script', 'flush'), 'OK');
  assert.equal(ask(machine, 'evalsha', two, '0'), noScript);
});

test('SCRIPT returns errors for bad arguments and unknown subcommands', () => {
  const machine = newMachine();
  assert.match(ask(machine, 'script', 'load'), /wrong number of arguments for 'script\|load'/);
  assert.match(ask(machine, 'script', 'load', 'return ='), /Error compiling script/);
  assert.match(ask(machine, 'script', 'flush', 'now'), /only support SYNC\|ASYNC/);
  assert.match(ask(machine, 'script', 'kill'), /NOTBUSY/);
  assert.match(ask(machine, 'script', 'nonsense'), /unknown subcommand 'nonsense'/);
});

test('EVAL rejects an invalid number of keys', () => {
  const machine = newMachine();
  assert.match(ask(machine, 'eval', 'return 1', '1'), /can't be greater/);
  assert.match(ask(machine, 'eval', 'return 1', '-1'), /can't be negative/);
  assert.match(ask(machine, 'eval_ro', 'return 1', 'x'), /not an integer/);
});

test('the script cache evicts the least recently used script first', () => {
  const machine = newMachine();
  for (let count = 0; count < scriptsMax; count += 1) {
    run(machine, ['script', 'load', `return ${count}`]);
  }
  run(machine, ['evalsha', sha1('return 0'), '0']);
  run(machine, ['script', 'load', 'return "new"']);
  assert.equal(ask(machine, 'evalsha', sha1('return 0'), '0'), '(integer) 0');
  assert.equal(ask(machine, 'evalsha', sha1('return 1'), '0'), noScript);
});

test('a read-only script (EVAL_RO or the no-writes flag) cannot write', () => {
  const machine = newMachine();
  const write = "return redis.call('set', 'a', 1)";
  assert.match(ask(machine, 'eval_ro', write, '0'), /Write commands are not allowed/);
  assert.match(ask(machine, 'eval', `#!lua flags=no-writes\n${write}`, '0'), /not allowed/);
  assert.equal(machine.store.size, 0);
  assert.deepEqual(stateOf(machine).scripts.length, 1, 'a read changes no state');
});

test("a script's earlier writes persist when it raises an error, but at the step limit only under rule set 1", () => {
  const counts = [newMachine(), newMachine({ ruleSet: 1 })].map((machine) => {
    const write = "redis.call('incr', 'n') ";
    assert.match(ask(machine, 'eval', `${write} error('no')`, '0'), /no script: [0-9a-f]{40}, on/);
    assert.match(ask(machine, 'eval', `${write} while true do end`, '0'), /ended after/);
    return ask(machine, 'get', 'n');
  });
  assert.deepEqual(counts, ['"1"', '"2"']);
});

test('a script fails when it stores more than 128 MiB', () => {
  const machine = newMachine();
  const script = "local v = ('x'):rep(1e6) for i = 1, 1e4 do redis.call('set', i, v) end";
  assert.match(ask(machine, 'eval', script, '0'), /stored more than 134217728 bytes/);
});

test('cached Lua scripts return the same results after the state machine is restored from a snapshot', () => {
  const original = newMachine();
  const scripts = [
    "return redis.call('set', 'r', math.random())",
    "redis.call('sadd', 's', unpack({1, 2, 'x'})) return redis.call('spop', 's')",
    'local t = {} for k in pairs({[{}] = 1, [{}] = 2}) do t[#t + 1] = tostring(k) end return t',
    "return redis.call('get', 'r')",
  ];
  for (const script of scripts) run(original, ['eval', script, '0']);
  const restored = restore(slicesOf(original.beginSnapshot(), 50));
  assert.deepEqual(stateOf(restored), stateOf(original));
  for (const script of [...scripts, ...scripts]) {
    const words = ['evalsha', sha1(script), '0'];
    assert.deepEqual(run(restored, words), run(original, words), script);
  }
  assert.deepEqual(stateOf(restored), stateOf(original));
});

test('EVAL works in a transaction, and runs only once when a client retries it', () => {
  const machine = newMachine();
  const spec = findCommand('eval');
  assert.ok(spec);
  const script = { spec, args: ["return redis.call('incr', KEYS[1])", '1', 'n'] };
  const joined = joinCommands({ watched: [], commands: [script, script] });
  assert.equal(ask(machine, joined.spec.name, ...joined.args), '[(integer) 1, (integer) 2]');
  const once = { logTimeMs: 0, session: { id: 'me', serial: 1 } };
  const words = ['eval', "return {map = {a = redis.call('incr', 'n')}}", '0'];
  const first = run(machine, words, once);
  assert.deepEqual(run(machine, words, once), first);
  assert.equal(show(first), '{"a": (integer) 3}');
  assert.deepEqual(restore(slicesOf(machine.beginSnapshot(), 99)).sessions.size, 1);
});

test('a shebang with a million flags is rejected with the normal unknown-flag error', () => {
  const machine = newMachine();
  const header = `#!lua flags=no-writes${',x'.repeat(1_000_000)}`;
  const reply = show(run(machine, ['eval', `${header}\nreturn 1`, '0']));
  assert.equal(reply, '(error) ERR Unexpected flag in script shebang: x');
});

test('a Lua script is aborted as too expensive if it repeatedly reads or builds large collections', () => {
  const machine = newMachine();
  const { rules } = machine.keyspace;
  const scriptLimits = { ...rules.scriptLimits, steps: 500_000 };
  machine.keyspace.rules = { ...rules, scriptLimits };
  const members = Array.from({ length: 500 }, (_, at) => `${at}`);
  ask(machine, 'sadd', 's', ...members);
  ask(machine, 'zunionstore', 'd', '1', 's');
  ask(machine, 'hset', 'h', ...members.flatMap((member) => [member, 'v']));
  for (const call of [
    "'zunionstore', 'd', 1, 's'",
    "'zrangestore', 'd', 'd', 0, -1",
    "'hgetall', 'h'",
  ]) {
    const body = `for i = 1, 200 do redis.call(${call}) end`;
    assert.match(ask(machine, 'eval', body, '0'), /ended after/, call);
  }
});

test('redis.call ignores the letter case of the command name', () => {
  const spellings = Array.from({ length: 2048 }, (_, variant) =>
    'zrangebyscore'.replace(/./g, (char, at) => ((variant >> at) & 1 ? char.toUpperCase() : char)),
  );
  const body = `local count = 0
    for _, name in ipairs(ARGV) do count = count + #redis.call(name, 'z', 0, 2) end
    return count`;
  const machine = newMachine();
  ask(machine, 'zadd', 'z', '1', 'a');
  assert.equal(ask(machine, 'eval', body, '0', ...spellings), '(integer) 2048');
});
