/** Tests what COMMAND and ACL CAT report about the commands. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allCommands, categories } from '../../../src/core/kv/index.js';
import type { Value } from './test-client.js';
import { startLeader } from './test-node.js';

const internalNames = [...allCommands()].filter((spec) => spec.internalTo).map(({ name }) => name);

test('COMMAND and ACL CAT hide the internal commands that appear only in the Raft log', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const described = (await client.ask('command')) as Value[][];
  assert.equal(await client.ask('command count'), described.length);
  const listed = described.map(([name]) => name) as Value[];
  for (const line of [
    'command list',
    'command docs',
    ...categories.map((name) => `acl cat ${name}`),
  ])
    listed.push(...((await client.ask(line)) as Value[]));
  assert.ok(internalNames.includes('for_user'));
  for (const name of internalNames) {
    assert.ok(!listed.includes(name), name);
    assert.deepEqual(await client.ask(`command info ${name}`), [null]);
    assert.equal(await client.ask(`command getkeys ${name} a`), '-ERR Invalid command specified');
  }
});

test('ACL CAT lists every command and admin subcommand that COMMAND has, and no others', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const names = async (line: string) => ((await client.ask(line)) as string[]).sort();
  const isCommand = (name: string) => !name.includes('|');
  assert.deepEqual(
    [...(await names('acl cat fast')), ...(await names('acl cat slow'))].sort(),
    (await names('command list')).filter(isCommand),
  );
  const admin = await names('acl cat admin');
  const ofRaft = admin.filter((name) => name.startsWith('raft|'));
  assert.deepEqual(ofRaft, ['raft|chunk', 'raft|join', 'raft|leave', 'raft|log', 'raft|transfer']);
  assert.deepEqual(
    admin.filter((name) => !ofRaft.includes(name)),
    (await names('command list filterby aclcat admin')).filter(
      (name) => !name.startsWith('debug|'),
    ),
  );
});

const calls: readonly [line: string, reply: Value][] = [
  ['command getkeys mset a b c d', ['a', 'c']],
  ['command getkeys eval x 2 a b c', ['a', 'b']],
  ['command getkeys xread streams a b 1 2', ['a', 'b']],
  ['command getkeys sort a by b store c', ['a', 'c']],
  ['command getkeys zunionstore a 2 b c', ['a', 'b', 'c']],
  ['command getkeys get', "-ERR wrong number of arguments for 'command|getkeys' command"],
  ['command getkeys nonsense a', '-ERR Invalid command specified'],
  ['command list filterby', '-ERR syntax error'],
  ['command list filterby module x', []],
  ['command list filterby pattern getd*', ['getdel']],
];

test('COMMAND GETKEYS and COMMAND LIST FILTERBY reply as in Redis', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const [line, reply] of calls) assert.deepEqual(await client.ask(line), reply, line);
});
