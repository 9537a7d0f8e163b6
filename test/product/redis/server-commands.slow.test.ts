/**
 * Sends each command that a node answers itself, with every short combination of telling arguments, to a node and to
 * redis-server 7.2. Both must refuse the same calls, with the same errors.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandTable } from '../../../src/node/server/commands/server-commands.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { startLeader } from '../../node/server/test-node.ts';
import { RedisPeer } from './peers.ts';

type Words = readonly string[];

/**
 * These would end, block, silence or rewire the server or the connection. Wrong passwords are throttled, and a standalone
 * Redis lacks SENTINEL.
 */
const leftOut =
  /^(auth|shutdown|replicaof|slaveof|quit|monitor|debug|sentinel|reset|[ps]?(un)?subscribe|client (reply|pause)|module (un)?load)( |$)/;

const values = ['', 'x', '0', '1', '-1', '1.5', '9223372036854775807'];

/** The words that mean something to a command or subcommand. */
const keywords: Readonly<Record<string, string>> = {
  'acl cat': 'string',
  'acl dryrun': 'default get config',
  'acl getuser': 'default',
  'acl deluser': 'default',
  'acl log': 'reset',
  'acl setuser': 'on reset ( ) % %~a %RR~a & ~ + - # > <',
  bgsave: 'schedule',
  'client caching': 'yes no',
  'client kill': 'id addr laddr user type skipme maxage pubsub',
  'client list': 'id type master pubsub',
  'client no-evict': 'on off',
  'client no-touch': 'on off',
  'client setinfo': 'lib-name lib-ver é',
  'client setname': 'é',
  'client tracking': 'off redirect prefix bcast optin optout noloop',
  'client unblock': 'timeout error',
  'command getkeys': 'get mset eval ping config',
  'command getkeysandflags': 'get mset ping',
  'command list': 'filterby module aclcat pattern',
  'config set': 'slowlog-max-len SLOWLOG-log-slower-than notify-keyspace-events databases',
  failover: 'to timeout force abort',
  hello: '2 auth setname default',
  lolwut: 'version',
  'memory usage': 'samples',
  waitaof: '0 2',
};

/** Returns the calls with up to two arguments, or three if there are keywords. */
function callsOf(start: string): Words[] {
  const own = keywords[start]?.split(' ') ?? [];
  const longer = (calls: Words[], words: Words) =>
    calls.flatMap((call) => [...words, ...own].map((word) => [...call, word]));
  const none = [start.split(' ')];
  const one = longer(none, values);
  const three = own.length > 0 ? longer(longer(longer(none, ['x']), ['x']), ['x', '1', '-1']) : [];
  return [...none, ...one, ...longer(one, values), ...three];
}

/** True for a call that would wait for a replica, or that has a long timeout in which to do so. */
function mayBlock([name, ...args]: Words): boolean {
  return (
    /^wait/.test(name ?? '') && args.at(-1) !== '-1' && args.every((arg) => /^-?\d+$/.test(arg))
  );
}

const starts = commandTable
  .listed()
  .filter(({ kind, since }) => kind === null && since)
  .flatMap(({ name, subcommands = {} }) => [
    name,
    ...Object.keys(subcommands).map((word) => `${name} ${word}`),
  ])
  .filter((start) => !leftOut.test(start));

/** The errors with which a node refuses what it does not support, or what is beyond its limits. */
const ownRefusal =
  /client side caching is not|there is no ACL file|Usernames can't contain|argument must be between|for 'failover'. Try CLUSTER/;
/** Redis was started without an ACL file, and is often still busy with an earlier BGSAVE. */
const circumstance =
  /not configured to use an ACL file|Background .* in progress|Another child process/;

/** Returns each call's error, or `ok`. RESET keeps one call from affecting the next. */
async function outcomesOf(peer: RedisPeer, calls: readonly Words[]): Promise<string[]> {
  const replies = await peer.ask(calls.flatMap((call) => [call, ['reset']]));
  return replies
    .filter((_, at) => at % 2 === 0)
    .map((reply) => ('line' in reply && reply.line.startsWith('-') ? reply.line : 'ok'));
}

test('the commands outside the log accept and refuse the same arguments as in Redis', {
  skip: missing('redis-server'),
}, async (t) => {
  const ours = await RedisPeer.connect(t, (await startLeader(t)).port);
  const theirs = await RedisPeer.start(t, '--dir', temporaryFolder(t), '--appendonly', 'yes');
  const differences: string[] = [];
  for (const start of starts) {
    const calls = callsOf(start).filter((call) => !mayBlock(call));
    const [own, other] = await Promise.all([outcomesOf(ours, calls), outcomesOf(theirs, calls)]);
    const found = calls.flatMap((call, at) => {
      const [got = '', expected = ''] = [own[at], other[at]];
      const isFine = got === expected || ownRefusal.test(got) || circumstance.test(expected);
      return isFine ? [] : `${JSON.stringify(call)}: ${got}, not ${expected}`;
    });
    differences.push(...found.slice(0, 3));
  }
  assert.deepEqual(differences, []);
});
