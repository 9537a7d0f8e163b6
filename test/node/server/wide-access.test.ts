/** Tests which permissions leave a port unprotected if their user needs no password. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { StateMachine } from '../../../src/core/kv/index.js';
import { hasWideAccess } from '../../../src/node/server/access/wide-access.js';
import { commandTable } from '../../../src/node/server/commands/server-commands.js';
import { run } from '../../core/kv/transcript.js';

function isWide(rules: string): boolean {
  const machine = new StateMachine();
  run(machine, ['user_set', '', '', 'ann', ...rules.split(' ')]);
  return hasWideAccess(machine.keyspace.users.get('ann') ?? assert.fail(), commandTable.listed());
}

test('the categories of subcommands decide whether a user has wide access', () => {
  const wide = ['+config', '+raft', '+module', '+debug', '~* +xinfo', '~* +memory', '~* +function'];
  const narrow = [
    '+raft|status',
    '+command',
    '~a +xinfo',
    '~* +xinfo|help',
    '~* +function|list',
    '~* +lolwut',
  ];
  assert.deepEqual([...wide, ...narrow].filter(isWide), wide);
});
