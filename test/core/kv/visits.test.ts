/**
 * Tests the limit on how many elements a command may process. Without it, one log entry could block all nodes for
 * hours, and again at each restart when the log is replayed.
 */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { assertPresent, type Reply } from '../../../src/core/base/index.ts';
import { findCommand, joinCommands } from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, MachineClient, run, show } from './transcript.ts';

const size = 10_000;
const { visitsMax } = latestRuleSet;
const repeated = Math.ceil(visitsMax / size) + 1;
const client = new MachineClient();
const members = Array.from({ length: size }, (_, at) => `m${at}`);

before(() => {
  client.run(['sadd', 's', ...members]);
  client.run([
    'geoadd',
    'g',
    ...members.flatMap((member, at) => [`${13 + at / size}`, '48', member]),
  ]);
  client.run(['rpush', 'l', ...members]);
  client.run(['zadd', 'z', ...members.flatMap((member, at) => [`${at}`, member])]);
  for (const member of members) client.run(['xadd', 'x', '*', 'f', member]);
});

function times<T>(count: number, items: readonly T[]): T[] {
  return Array.from({ length: count }, () => items).flat();
}

const names = times(repeated, ['s']);
for (const words of [
  ['sunionstore', 'd', ...names],
  ['sintercard', `${repeated}`, ...names],
  ['zunionstore', 'd', `${repeated}`, ...times(repeated, ['z'])],
  ['xread', 'streams', ...times(repeated, ['x']), ...times(repeated, ['0'])],
  ['sort', 's', 'by', 'nosort', ...times(repeated, ['get', '#'])],
])
  test(`the "${words[0]}" command is rejected when it would scan a large key hundreds of times`, () => {
    const reply = show(client.run(words));
    assert.match(reply, /looks at more than \d+ elements/);
  });

test('a Lua script is aborted for doing too much work when it calls SORT with too many GET patterns', () => {
  const script = "return #redis.call('sort', 's', 'by', 'nosort', unpack(ARGV))";
  for (const [machine, limit] of [
    [newMachine(), /^\(error\) .*bytes of memory/],
    [newMachine({ ruleSet: 1 }), /^\(error\) .*steps/],
  ] as const) {
    run(machine, ['sadd', 's', ...members]);
    const sortWith = (patterns: number) =>
      show(run(machine, ['eval', script, '0', ...times(patterns, ['get', '#'])]));
    assert.equal(sortWith(1), `(integer) ${size}`);
    assert.match(sortWith(repeated), limit);
  }
});

/** Runs commands as EXEC does. */
function exec(lines: readonly string[]): Reply {
  const commands = lines.map((line) => {
    const [name = '', ...args] = line.split(' ');
    return { spec: assertPresent(findCommand(name), name), args };
  });
  const { spec, args } = joinCommands({ watched: [], commands });
  return run(client.machine, [spec.name, ...args], dated);
}

test('a transaction that would scan too many set members is rejected before any command runs', () => {
  const reply = exec(['set k 1', ...times(repeated, ['sintercard 1 s'])]);
  assert.match(show(reply), /^\(error\) ERR the transaction is too long.* nothing of it has run/);
  assert.equal(client.machine.store.has('k'), false);
});

test('a transaction that exceeds its work limit midway fails later expensive commands (SMEMBERS) but still runs cheap ones (DEL)', () => {
  const reply = exec(['set k 1', 'sunionstore d s', ...times(repeated, ['smembers d']), 'del k']);
  assert.ok(reply.type === 'array');
  assert.equal(reply.items[2]?.type, 'array');
  assert.match(show(reply.items.at(-2) as Reply), /^\(error\) ERR the transaction is too long/);
  assert.deepEqual(reply.items.at(-1), { type: 'integer', value: 1 });
});

for (const line of [
  'sinter s few',
  'geosearch g fromlonlat 13 48 byradius 500 km count 3 any',
  'sintercard 2 s s limit 5',
  'zintercard 2 z s limit 5',
  'sinter s missing',
  'lpos l m7',
  'lpos l m9990 rank -1',
  'sinterstore d few s',
  'sintercard 2 s few',
  'sdiff few s',
  'sdiffstore d few s',
  'zinter 2 z few',
  'zinterstore d 2 z few',
  'zintercard 2 few z',
  'zdiff 2 few z',
  'zdiffstore d 2 few z',
  'sort_ro z by nosort limit 5 3',
])
  test(`"${line}" costs only the few elements that it reaches, in a transaction and in a script`, () => {
    client.run(['sadd', 'few', 'm1', 'm2', 'other']);
    const alone = show(client.run(line.split(' ')));
    const reply = exec(times(repeated, [line]));
    assert.ok(reply.type === 'array');
    assert.equal(show(reply.items.at(-1) as Reply), alone);
    const script = 'for i = 1, 1000 do redis.call(unpack(ARGV)) end return 1';
    assert.equal(show(client.run(['eval', script, '0', ...line.split(' ')])), '(integer) 1');
  });

for (const line of [
  'lpos l m5000',
  'geosearch g fromlonlat 13 48 byradius 500 km count 3',
  'sintercard 2 s s limit 5000',
  'zintercard 2 z s',
  'lrem l 0 m1',
  'lrem l -1 m1',
  'linsert l after absent m',
  'sinter s s',
  'sdiff s few',
  'zdiff 2 z few',
  'sort_ro s by nosort limit 0 1',
])
  test(`"${line}" costs all elements of the large key that it walks`, () => {
    assert.match(show(exec(times(repeated, [line]))), /^\(error\) ERR the transaction is too long/);
  });

test('a script may add and remove an element at the end of a large list or sorted set 20,000 times', () => {
  const script = `for i = 1, 20000 do
    redis.call('rpush', 'l', 'job'); redis.call('lrem', 'l', -1, 'job')
    redis.call('zadd', 'z', -1, 'job'); redis.call('zremrangebyscore', 'z', -1, -1)
  end return redis.call('llen', 'l') + redis.call('zcard', 'z')`;
  assert.equal(show(client.run(['eval', script, '0'])), `(integer) ${2 * size}`);
});
