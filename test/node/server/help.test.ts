/** HELP lists every subcommand that works, and no other. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { commandTable } from '../../../src/node/server/commands/server-commands.ts';
import { startLeader } from './test-node.ts';

const library = "#!lua name=l\nredis.register_function('f', function() end)";

/**
 * A valid call of each subcommand, ordered so that each can succeed. The key `k` holds a string.
 */
const calls: Readonly<Record<string, string>> = {
  acl: 'cat, setuser u, getuser u, dryrun default ping, deluser u, genpass, list, load, log, save, users, whoami',
  client:
    'id, getname, setname a, setinfo lib-name a, info, list, kill id 99, unblock 99, reply on, getredir, ' +
    'tracking off, caching yes, trackinginfo, pause 0, unpause, no-evict on, no-touch on',
  cluster:
    'slots, shards, nodes, info, myid, keyslot k, countkeysinslot 0, links, failover, replicas <id>, slaves <id>',
  command: 'count, list, info get, docs get, getkeys get k, getkeysandflags get k',
  config: 'get save, set slowlog-max-len 9, resetstat, rewrite',
  debug: 'sleep 0',
  function: 'load <library>, list, stats, dump, restore x, kill, delete l, flush',
  latency: 'doctor, graph command, history command, latest, reset, histogram',
  memory: 'doctor, purge, stats, usage k',
  module: 'list, load x, unload x',
  object: 'encoding k, refcount k, idletime k, freq k',
  pubsub: 'channels, numpat, numsub, shardchannels, shardnumsub',
  raft: 'leader, status, log, reads local, follower moved, transfer n9, chunk 1 0, join :1 n9, leave n9, session s 1',
  script: 'load return, exists x, flush, kill, debug yes',
  sentinel:
    'get-master-addr-by-name m, masters, master m, replicas m, slaves m, sentinels m, ckquorum m, failover mymaster, myid',
  slowlog: 'get, len, reset',
  xgroup: 'create s g 0, setid s g $, createconsumer s g c, delconsumer s g c, destroy s g',
  xinfo: 'stream s, groups s, consumers s old',
};

/**
 * These subcommands exist but cannot succeed on an idle single-node cluster. Other tests cover
 * their success.
 */
const expectedErrors: Readonly<Record<string, RegExp>> = {
  'cluster failover': /to a replica/,
  'latency graph': /No samples/,
  'raft join': /only the supervisor adds/,
  'raft transfer': /no such voter/,
  'sentinel failover': /No suitable replica/,
};

for (const { name, subcommands = {}, isContainer, help } of commandTable.listed()) {
  if (!isContainer && !help) continue;
  test(`${name.toUpperCase()} HELP lists exactly the subcommands that work`, async (t) => {
    const client = await (await startLeader(t)).connect(t);
    for (const line of ['raft follower moved', 'set k v', 'xgroup create s old 0 mkstream'])
      assert.equal(await client.ask(line), '+OK');
    const values: Record<string, string> = {
      '<id>': String(await client.ask('cluster myid')),
      '<library>': library,
    };
    const lines = (await client.ask(`${name} help`)) as string[];
    const listed = lines.flatMap(
      (line) => line.replace(`+${name.toUpperCase()} `, '+').match(/(?<=^\+)[A-Z-]+/) ?? [],
    );

    const tried = `help, ${calls[name]}`.split(', ').map((call) => call.split(' '));
    const working: string[] = [];
    for (const [word = '', ...args] of tried) {
      client.write(encodeRequest([name, word, ...args.map((arg) => values[arg] ?? arg)]));
      const reply = await client.value();
      const isError = typeof reply === 'string' && reply.startsWith('-');
      if (!isError || expectedErrors[`${name} ${word}`]?.test(reply))
        working.push(word.toUpperCase());
    }
    assert.deepEqual(listed.sort(), working.sort());
    const untried = Object.keys(subcommands).filter(
      (word) => !tried.some(([first]) => first === word),
    );
    assert.deepEqual(untried, []);
  });
}
