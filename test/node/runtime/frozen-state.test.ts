/** Tests the state that `export` restores from a backup and reads like a Redis server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeCommand } from '../../../src/core/kv/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { FrozenState } from '../../../src/node/runtime/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { chunksOf } from '../storage/fixtures.ts';
import { command } from './requests.ts';

test('a frozen state verifies its chunks, and answers as the cluster would have at the time of its last entry', async () => {
  const machine = newMachine();
  for (const [logTimeMs, line, database] of [
    [1000, 'set gone 1 px 500', 0],
    [1000, 'set kept 1 px 9000', 0],
    [2000, 'mset a 1 b 2', 15],
  ] as const)
    machine.apply(encodeCommand({ ...command(line), database }, { logTimeMs, session: null }));
  const { data } = machine.beginSnapshot().take(10_000);
  const [first, last] = chunksOf([data.slice(0, 9), data.slice(9)]);
  assert.ok(first && last);
  const state = new FrozenState('the backup');
  await state.add(first);
  await assert.rejects(state.add(first), { code: 'LETO_DATA_DAMAGED' });
  await state.begin();
  for (const chunk of [first, last]) await state.add(chunk);
  const ask = async (...lines: string[]) =>
    (await state.askAll(lines.map((line) => line.split(' ')))).map((reply) =>
      encodeReply(reply, 2).trim(),
    );

  state.setDate(null, 70_000);
  assert.deepEqual(await ask('DBSIZE', 'PTTL kept', 'PEXPIRETIME kept'), [':1', ':8000', ':78000']);
  state.setDate(50_000, 70_000);
  assert.deepEqual(await ask('PEXPIRETIME kept', 'TIME'), [':60000', '*2\r\n$2\r\n52\r\n$1\r\n0']);
  assert.deepEqual(await ask('SELECT 15', 'SELECT 16', 'DBSIZE', 'FUNCTION LIST'), [
    '+OK',
    '-ERR DB index is out of range',
    ':2',
    '*0',
  ]);
  assert.match(String(await ask('GET', 'NONSENSE')), /^-ERR wrong number .*,-ERR unknown command/);
});
