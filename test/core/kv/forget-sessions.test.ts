/** The log entry that forgets all client sessions. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { integerReply } from '../../../src/core/base/index.ts';
import { encodeCommand, findCommand, forgetSessionsCommand } from '../../../src/core/kv/index.ts';
import { sessionTtlMs } from '../../../src/core/kv/machine/sessions.ts';
import { newMachine } from '../../helpers/machines.ts';

test('after the entry, a known and an expired session both begin anew, at any serial', () => {
  const machine = newMachine();
  const spec = findCommand('incr');
  assert.ok(spec);
  const increment = (id: string, logTimeMs: number) =>
    machine.apply(encodeCommand({ spec, args: ['a'] }, { logTimeMs, session: { id, serial: 7 } }));
  const logTimeMs = sessionTtlMs;
  increment('expired', 0);
  increment('known', logTimeMs);
  assert.deepEqual([machine.sessions.size, machine.sessions.forgotten.size], [1, 1]);
  machine.sessions.forgotten.isComplete = false;
  machine.apply(
    encodeCommand({ spec: forgetSessionsCommand, args: [] }, { logTimeMs, session: null }),
  );
  assert.deepEqual(
    [increment('expired', logTimeMs), increment('known', logTimeMs)],
    [integerReply(3n), integerReply(4n)],
  );
});

test('no client or script can send the entry', () => {
  assert.equal(findCommand(forgetSessionsCommand.name), undefined);
});
