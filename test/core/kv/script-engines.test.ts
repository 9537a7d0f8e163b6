/** Tests that state machines share no Lua engine, although they share the table of commands. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Engine } from '../../../src/core/lua/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { run } from './transcript.ts';

const library = "#!lua name=one\nredis.register_function('one', function() return 1 end)";

test('each state machine has its own Lua engines and compiles a script or function only once in each', (t) => {
  const compile = t.mock.method(Engine.prototype, 'compile');
  for (const machine of [newMachine(), newMachine()]) {
    run(machine, ['function', 'load', library]);
    for (let round = 0; round < 2; round += 1) {
      run(machine, ['eval', 'return 1', '0']);
      run(machine, ['fcall', 'one', '0']);
    }
  }
  // The engines are for scripts, for loading libraries and for calling functions.
  assert.equal(compile.mock.callCount(), 6);
  assert.equal(new Set(compile.mock.calls.map((call) => call.this)).size, 6);
});
