/** Tests which permissions leave a port unprotected if their user needs no password. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Users } from '../../../src/core/kv/index.ts';
import { hasWideAccess } from '../../../src/node/server/access/wide-access.ts';
import { commandTable } from '../../../src/node/server/commands/server-commands.ts';

const words = (text: string) => text.trim().split(/\s+/);
const allowing = (text: string) => words(text).map((name) => `+${name}`);

const wide: Readonly<Record<string, readonly string[]>> = {
  'a command that changes a whole database': [
    ...allowing('flushall flushdb swapdb flushall|async flushdb|sync swapdb|0 @keyspace'),
    '~pub:* +@all -@admin -flushall -flushdb',
    '~pub:* +@all -@admin -flushall -swapdb',
    '~pub:* +@all -@admin -flushdb -swapdb',
  ],
  'an admin command': allowing('monitor shutdown debug join leave snapshot @admin @dangerous @all'),
  'an admin subcommand': [
    ...allowing('acl|setuser acl|list config|get config|set client|kill raft|log cluster|failover'),
    ...allowing('acl config client raft slowlog'),
    ...['+config -config|set', '+module'],
    '+@all -@dangerous +client|pause',
  ],
  'a read or a write of every key': [
    ...words('~* allkeys %RW~* ~** ~?* ~*? ~*?*').flatMap((keys) => [
      `${keys} +get`,
      `${keys} +set`,
    ]),
    ...['%R~* +get', '%R~** +get', '%W~* +set', '%W~?* +del', '~pub:* ~* +get'],
    ...['~* +@read', '~* +@all -@dangerous', '~* +object|encoding'],
    ...['~* +xinfo', '~* +memory', '~* +function'],
  ],
  'a wide selector': [
    ...['(+swapdb)', '(+monitor)', '(+config|set)', '(%R~* +get)', '(%W~* +set)'],
    '~pub:* +get (~pub:* +set) (~* +get)',
    '~* +get (+ping)',
  ],
};

const narrow: Readonly<Record<string, readonly string[]>> = {
  'commands without keys': [
    '-@all',
    '+ping',
    '~* &* +ping +info +publish +subscribe',
    '~* +xinfo|help +function|list +lolwut',
  ],
  'subcommands that are not for administrators': allowing(
    'acl|whoami client|id client|setname raft|status command',
  ),
  'some of the keys': [
    ...['+get +set', '~pub:* +get +set', '~*:pub +get', '~*a* +get', '~? +get', '%R~pub:* +@read'],
    '~pub:* &* +@all -@dangerous',
    '~pub:* +@all -@admin -flushall -flushdb -swapdb',
  ],
  'wide rules that later ones take back': [
    '+swapdb -swapdb',
    '+config|set -config',
    '~* +get resetkeys',
    '(+monitor) clearselectors',
  ],
  'every key in one selector, and the commands in another': [
    '~* (+get)',
    '+get (~*)',
    '(~* +ping) (~pub:* +get)',
  ],
};

for (const [table, isWide] of [
  [wide, true],
  [narrow, false],
] as const)
  for (const [what, cases] of Object.entries(table))
    test(`a user with ${what} has ${isWide ? 'wide' : 'no wide'} access`, () => {
      for (const rules of cases) {
        const user = new Users().preview('ann', rules.match(/\(.*?\)|\S+/g) ?? [], 'nopass');
        assert.equal(hasWideAccess(user, commandTable.listed()), isWide, rules);
      }
    });
