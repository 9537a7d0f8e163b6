/** Tests what COMMAND and ACL CAT report about the commands. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allCommands, categories } from '../../../src/core/kv/index.ts';
import type { Value } from './test-client.ts';
import { startLeader } from './test-node.ts';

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

const calls: readonly [line: string, reply: Value][] = [
  ['command getkeys mset a b c d', ['a', 'c']],
  ['command getkeys eval x 2 a b c', ['a', 'b']],
  ['command getkeys xread streams a b 1 2', ['a', 'b']],
  ['command getkeys sort a by b store c', ['a', 'c']],
  ['command getkeys zunionstore a 2 b c', ['a', 'b', 'c']],
  ['command getkeys get', '-ERR Invalid number of arguments specified for command'],
  ['command getkeys nonsense a', '-ERR Invalid command specified'],
  ['command getkeys get a b', '-ERR Invalid number of arguments specified for command'],
  ['command getkeys echo a', '-ERR The command has no key arguments'],
  ['command getkeys eval x 0', []],
  ['command getkeys memory usage a', ['a']],
  ['command getkeys watch a b', ['a', 'b']],
  ['command getkeysandflags get a', [['a', ['+RO', '+access']]]],
  ['command list filterby other x', '-ERR syntax error'],
  ['command list other pattern x', '-ERR syntax error'],
  ['command list FILTERBY PATTERN GETD*', ['getdel']],
  ['command list filterby', '-ERR syntax error'],
  ['command list filterby module x', []],
  ['command list filterby pattern getd*', ['getdel']],
];

test('COMMAND GETKEYS and COMMAND LIST FILTERBY reply as in Redis', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const [line, reply] of calls) assert.deepEqual(await client.ask(line), reply, line);
});

/** The arities in Redis 7.2. */
const arities = {
  '1': 'asking bgrewriteaof discard exec lastsave monitor multi readonly readwrite reset role save time unwatch',
  '2': 'echo select acl|list acl|users acl|whoami client|id client|unpause latency|latest slowlog|len pubsub|numpat',
  '3': 'publish spublish replicaof slaveof wait acl|getuser client|setname client|reply cluster|keyslot latency|graph',
  '4': 'waitaof client|setinfo',
  '-1': 'bgsave command failover hello info lolwut ping punsubscribe quit shutdown sunsubscribe unsubscribe',
  '-2': 'acl auth client cluster config debug latency memory module psubscribe pubsub slowlog ssubscribe subscribe watch acl|cat acl|log client|list slowlog|get pubsub|numsub',
  '-3': 'acl|deluser acl|setuser client|kill client|pause client|unblock config|get memory|usage',
  '-4': 'acl|dryrun config|set',
};

test('the commands of the server have the arities that they have in Redis', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const [arity, names] of Object.entries(arities)) {
    const described = (await client.ask(`command info ${names}`)) as Value[][];
    assert.deepEqual(
      described.map((info) => info.slice(0, 2)),
      names.split(' ').map((name) => [name, Number(arity)]),
    );
  }
  for (const info of (await client.ask('command info eval ping')) as Value[][])
    assert.deepEqual(info.slice(3, 6), [0, 0, 0]);
});
