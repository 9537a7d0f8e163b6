import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  decodeCommand,
  encodeCommand,
  findCommand,
  joinCommands,
  mayGrowMemory,
  transactionWordsMax,
} from '../../../src/core/kv/index.ts';
import {
  decodeSessionReply,
  encodeSessionReply,
} from '../../../src/core/kv/replies/reply-codec.ts';
import { newMachine } from '../../helpers/machines.ts';
import { plain, play, run, show } from './transcript.ts';

function command(line: string) {
  const [name = '', ...args] = line.split(' ');
  const spec = findCommand(name);
  assert.ok(spec, `${name} is no command`);
  return { spec, args };
}

const transactionOf = (...lines: string[]) =>
  joinCommands({ watched: [], commands: lines.map(command) });

test('the commands of a transaction run in order', () => {
  play(`
    > transaction 0 3 set a 5 2 incr a 2 get a
    [OK, (integer) 6, "6"]
    > transaction_ro 0 2 get a 1 dbsize
    ["6", (integer) 1]
  `);
});

test('a failing command in a transaction does not roll back the others, as in Redis', () => {
  play(`
    > transaction 0 3 set a x 2 incr a 3 set b 1 4 set b 2 never
    [OK, (error) ERR value is not an integer or out of range, OK, (error) ERR syntax error]
    > mget a b
    ["x", "1"]
  `);
});

const malformed = [
  'transaction 0 2 set a 1',
  'transaction 0 4 set a 1',
  'transaction 0 0 set',
  'transaction 0 -1 set',
  'transaction 0 x set',
  'transaction 0 2 nonsense a',
  'transaction 0 2 set a',
  'transaction 0 1 set 2 get a',
  'transaction 0 3 transaction 0 1 dbsize',
  'transaction_ro 0 3 set a 1',
  'transaction_ro 0 2 get a 2 incr a',
  'transaction 0 set a 1',
  'transaction x 3 set a 1',
  'transaction 9 3 set a 1',
];

for (const line of malformed) {
  test(`the malformed transaction "${line}" is rejected and changes nothing`, () => {
    const machine = newMachine();
    assert.match(show(run(machine, line.split(' '))), /^\(error\) ERR a transaction is the number/);
    assert.equal(machine.store.size, 0);
  });
}

test('a transaction is aborted if a watched key has changed', () => {
  const machine = newMachine();
  const ask = (line: string) => show(run(machine, line.split(' ')));
  const watched = (key: string) => JSON.parse(ask(`fingerprint ${key}`))[0];
  const attempt = (key: string, fingerprint: string) =>
    show(run(machine, ['transaction', '1', key, fingerprint, '2', 'incr', 'runs']));

  const absent = watched('k');
  assert.equal(attempt('k', absent), '[(integer) 1]');
  const changes = ['set k 1', 'set k 2', 'expire k 9', 'persist k', 'append k !', 'del k'];
  for (const change of changes) {
    const before = watched('k');
    assert.notEqual(ask(change), '(integer) 0', change);
    assert.equal(attempt('k', before), '(nil)', change);
  }
  assert.equal(attempt('k', absent), '(nil)');
});

test('before rule set 8, watching a value of more than 1 MiB is rejected', () => {
  const machine = newMachine({ ruleSet: 7 });
  run(machine, ['set', 'k', 'x'.repeat(2 ** 20 + 1)]);
  assert.match(show(run(machine, ['fingerprint', 'k'])), /too large to watch/);
  const fingerprint = '1-1-1-';
  assert.equal(
    show(run(machine, ['transaction', '1', 'k', fingerprint, '2', 'del', 'k'])),
    '(nil)',
  );
});

test('a transaction with too many arguments is rejected', () => {
  const words = Array.from({ length: transactionWordsMax / 2 + 1 }, () => ['1', 'dbsize']).flat();
  assert.match(show(run(newMachine(), ['transaction', '0', ...words])), /too long/);
  assert.match(show(run(newMachine(), ['transaction_ro', '0', ...words])), /too long/);
});

test('a transaction that only reads is turned into the internal read-only command transaction_ro', () => {
  assert.equal(transactionOf('get a', 'dbsize').spec.name, 'transaction_ro');
  assert.equal(transactionOf('get a', 'del a').spec.name, 'transaction');
});

test('a transaction counts as needing more memory if it contains APPEND, but not if it has only DEL and GET', () => {
  assert.equal(mayGrowMemory(transactionOf('del a', 'get b')), false);
  assert.equal(mayGrowMemory(transactionOf('del a', 'append b 1')), true);
});

test('a transaction is encoded as a single log entry', () => {
  const { spec, args } = transactionOf('set a 1', 'del b c');
  const decoded = decodeCommand(encodeCommand({ spec, args }, plain));
  assert.deepEqual([decoded.spec.name, decoded.args], [spec.name, args]);
});

test('a retried transaction gets the same reply as its first attempt, including nested replies', () => {
  const machine = newMachine();
  const words = 'transaction 0 3 set a 7 2 get a 2 get b 2 mget a 3 set c never!'.split(' ');
  const session = { logTimeMs: 0, session: { id: 'one', serial: 1 } };
  const reply = run(machine, words, session);
  assert.deepEqual(run(machine, words, session), reply);
  assert.deepEqual(decodeSessionReply(encodeSessionReply(reply)), reply);
  for (const bytes of ['*1:?', '*2', '*:', '*9::7', '*-1::7', '*2::72::7x']) {
    assert.equal(decodeSessionReply(bytes), null, bytes);
  }
});
