/** Compares the commands that a follower in mode `moved` redirects with those that a replica of Redis Cluster does. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Prng } from '../../../src/core/base/index.ts';
import { findCommand, keysOf } from '../../../src/core/kv/index.ts';
import { formsByName } from '../../core/fuzz/command-forms.ts';
import { CommandGenerator } from '../../core/fuzz/command-generator.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { startElected } from '../../node/server/test-cluster.ts';
import { RedisPeer } from './peers.ts';

type Words = readonly string[];

async function startMember(t: TestContext) {
  const busPort = `${await reservePorts(1)}`;
  const flags = ['--cluster-enabled', 'yes', '--cluster-port', busPort, '--bind', '127.0.0.1'];
  return { busPort, peer: await RedisPeer.start(t, ...flags, '--dir', temporaryFolder(t)) };
}

async function startReplica(t: TestContext): Promise<RedisPeer> {
  const [master, { peer }] = [await startMember(t), await startMember(t)];
  await master.peer.ask([['cluster', 'addslotsrange', '0', '16383']]);
  await peer.ask([['cluster', 'meet', '127.0.0.1', `${master.peer.port}`, master.busPort]]);
  const [, id = ''] = (await master.peer.askText(['cluster', 'myid'])).split('\r\n');
  while ((await peer.askText(['cluster', 'replicate', id])).startsWith('-')) await setTimeout(50);
  while (!(await peer.askText(['get', 'a'])).startsWith('-MOVED')) await setTimeout(50);
  return peer;
}

/** Random calls of every command that has keys. None of them blocks a replica, unless it is XREAD with BLOCK. */
function callsOnKeys(): Words[] {
  const generator = new CommandGenerator(new Prng(1));
  return [...formsByName.keys()].flatMap((name) => {
    const spec = findCommand(name);
    if (!spec?.since) return [];
    return Array.from({ length: 5 }, () => generator.draw(name)).filter(
      ([, ...args]) =>
        keysOf(spec, args).length > 0 && !(name === 'xread' && /block/i.test(args.join())),
    );
  });
}

const otherCalls =
  'watch a, unwatch, memory usage a, dbsize, keys *, scan 0, randomkey, spublish c m, publish c m'
    .split(', ')
    .map((line) => line.split(' '));

async function redirectOf(peer: RedisPeer, call: Words, isQueued: boolean): Promise<string> {
  if (isQueued) await peer.ask([['multi']]);
  const reply = await peer.askText(call);
  if (isQueued) await peer.ask([['discard']]);
  return /^-(MOVED \d+|CROSSSLOT)/.exec(reply)?.[1] ?? 'served';
}

test('a follower redirects the same calls as a replica of Redis Cluster, and names the same slot', {
  skip: missing('redis-server'),
}, async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'moved' } });
  const [ours, theirs] = [await RedisPeer.connect(t, nodes[1].port), await startReplica(t)];
  const calls = [...callsOnKeys(), ...otherCalls];
  for (const mode of ['readonly', 'readwrite']) {
    for (const peer of [ours, theirs]) await peer.ask([[mode]]);
    for (const call of calls)
      for (const isQueued of [false, true]) {
        const expected = await redirectOf(theirs, call, isQueued);
        // Nodes do not shard keys, so they allow keys of several slots.
        if (expected === 'CROSSSLOT') continue;
        const about = JSON.stringify({ mode, isQueued, call });
        assert.equal(await redirectOf(ours, call, isQueued), expected, about);
      }
  }
});
