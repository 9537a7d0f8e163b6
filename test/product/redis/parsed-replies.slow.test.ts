/**
 * Compares the replies that clients parse with those of redis-server 7.2. Our leader and a
 * follower in proxy mode are compared with a master, and a follower in any other mode with a
 * replica.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { Prng } from '../../../src/core/base/index.ts';
import { followerModes } from '../../../src/core/control/index.ts';
import { findCommand } from '../../../src/core/kv/index.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { formsByName } from '../../core/fuzz/command-forms.ts';
import { CommandGenerator } from '../../core/fuzz/command-generator.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';
import { itemsOf, type ReplyTree, replyText } from './reply-text.ts';

type Words = readonly string[];

const wordsIn = (text: string): Words[] => text.split(/\s*[,\n]\s*/).map((line) => line.split(' '));

const skip = missing('redis-server');
const scope = fileScope();
let started: ReturnType<typeof startServers> | undefined;

async function startServers() {
  const cluster = await endWithTest(scope, startCluster(steadyTiming));
  const { port: leader } = await cluster.leader();
  const follower =
    cluster.status().nodes.find(({ respPort }) => respPort !== leader)?.respPort ?? assert.fail();
  const flags = () => ['--dir', temporaryFolder(scope), '--repl-diskless-sync-delay', '0'];
  const master = await RedisPeer.start(scope, ...flags());
  const replica = await RedisPeer.start(
    scope,
    ...flags(),
    '--replicaof',
    '127.0.0.1',
    `${master.port}`,
  );
  const library =
    "#!lua name=l\nredis.register_function{function_name='r', callback=function() return 1 end, flags={'no-writes'}}";
  // The data includes an ACL user, because followers then authenticate to the leader under a separate name, and the
  // tests should cover that case.
  const data = [
    ...wordsIn('acl setuser ann on nopass, zadd z 1 a, set k 1'),
    ['function', 'load', library],
  ];
  await master.ask(data);
  await (await RedisPeer.connect(scope, leader)).ask(data);
  await (await RedisPeer.connect(scope, follower)).ask(
    wordsIn('get k, raft follower proxy, set k 1'),
  );
  while (textOf((await replica.ask([['get', 'k']]))[0]) !== '1') await setTimeout(20);
  await replica.ask(data.slice(0, 1));
  return { leader, follower, master, replica };
}

/**
 * Opens a connection to one of our nodes, and one to the Redis master or replica that it is compared with. `place` is
 * "leader" or the mode of a follower.
 */
async function connectBoth(t: TestContext, place: string) {
  started ??= startServers();
  const { leader, follower, master, replica } = await started;
  const ours = await RedisPeer.connect(t, place === 'leader' ? leader : follower);
  if (place !== 'leader') await ours.ask([['raft', 'follower', place]]);
  if (place === 'moved') await ours.ask([['readonly']]);
  return {
    ours,
    theirs: await (place === 'leader' || place === 'proxy' ? master : replica).another(t),
  };
}

function textOf(reply: ReplyTree | undefined): string {
  if (!reply || !('line' in reply)) return '';
  return reply.line.replace(/^(\$\d+\r\n|=\d+\r\n...:)(.*)\r\n$/s, '$2');
}

/** Returns the RESP type of each part of a reply, by its path. */
function typesOf(reply: ReplyTree, path = ''): [path: string, type: string][] {
  if ('line' in reply) return [[path, reply.line.charAt(0)]];
  const { header, items } = reply;
  const isMap = header.startsWith('%');
  const parts = items.flatMap((item, at) => {
    if (isMap) return at % 2 === 0 ? [] : typesOf(item, `${path}/${textOf(items[at - 1])}`);
    return typesOf(item, `${path}/${at}`);
  });
  return [[path, header.charAt(0)], ...parts];
}

/** Returns, for each field in a text, whether its value is a number. */
function fieldsOf(text: string, separator: string, sign: string): Map<string, boolean> {
  const fields = text.split(separator).filter((field) => !/^(#|$)/.test(field));
  return new Map(
    fields.map((field) => {
      const at = field.indexOf(sign);
      assert.ok(at > 0, `"${field}" is no field`);
      return [field.slice(0, at), /^-?\d+(\.\d+)?$/.test(field.slice(at + 1))];
    }),
  );
}

/** Commands for which our reply has every part that Redis's has. */
const complete =
  wordsIn(`hello, time, acl whoami, acl log 1, acl users, acl cat string, acl genpass, client id
  client getname, client getredir, client trackinginfo, config get maxmemory databases save appendonly
  command count, command getkeys mset a 1 b 2, slowlog len, latency latest, latency history none, latency doctor
  latency histogram time, memory usage k, memory doctor, pubsub channels, pubsub numsub a, pubsub numpat
  pubsub shardchannels, pubsub shardnumsub a, function list, function stats, script exists a, module list, lastsave
  dbsize, object encoding k, zscore z a, zscan z 0, scan 0 match k, lolwut`);
/** Commands for which our reply omits some parts, but the rest must match Redis. */
const partial = wordsIn(
  'memory stats, command info get, command docs get, acl getuser ann, config get *',
);

function assertSameTypes(words: Words, own: ReplyTree, other: ReplyTree): void {
  const types = new Map(typesOf(own));
  // Which histogram buckets exist depends on timing.
  const mayLack = partial.includes(words) || words[1] === 'histogram';
  for (const [path, type] of typesOf(other))
    if (types.has(path) || !mayLack)
      assert.equal(types.get(path), type, `${words.join(' ')}: ${path}`);
}

for (const place of ['leader', ...followerModes]) {
  test(`replies to introspection commands have the same RESP types as in Redis (${place === 'leader' ? place : `follower in ${place} mode`})`, {
    skip,
  }, async (t) => {
    const { ours, theirs } = await connectBoth(t, place);
    for (const protocol of ['2', '3']) {
      const start = wordsIn(`hello ${protocol}, acl log reset, auth nobody x, auth default x`);
      // Redis 7.2 drops the error of a failed AUTH if an earlier reply is still unsent, so this is no pipeline.
      for (const words of start) await Promise.all([ours.ask([words]), theirs.ask([words])]);
      // Compare the replies that omit fields only in RESP3. RESP2 sends a map as a flat array, in which a missing field
      // would shift all later ones.
      for (const words of protocol === '2' ? complete : [...complete, ...partial]) {
        const [[own], [other]] = [await ours.ask([words]), await theirs.ask([words])];
        assertSameTypes(words, own ?? assert.fail(), other ?? assert.fail());
      }
    }
  });

  test(`CLIENT LIST, INFO, SLOWLOG and MONITOR have the same format as in Redis (${place === 'leader' ? place : `follower in ${place} mode`})`, {
    skip,
  }, async (t) => {
    const { ours, theirs } = await connectBoth(t, place);
    const commands =
      wordsIn(`client setname me, client no-evict on, client info, client list, info everything
      config set slowlog-log-slower-than 0, get k, ping, slowlog get 1, config set slowlog-log-slower-than 10000`);
    const [own, other] = [await ours.ask(commands), await theirs.ask(commands)];
    const expected = fieldsOf(textOf(other[2]).trim(), ' ', '=');
    for (const line of `${textOf(own[2])}${textOf(own[3])}`.trim().split('\n'))
      assert.deepEqual([...fieldsOf(line, ' ', '=')].slice(0, expected.size), [...expected], line);
    assert.match(textOf(own[2]), / name=me .* flags=e /);
    const [ownInfo, otherInfo] = [own, other].map((replies) =>
      fieldsOf(textOf(replies[4]), '\r\n', ':'),
    );
    for (const [name, isNumber] of ownInfo ?? [])
      assert.equal(isNumber, otherInfo?.get(name) ?? isNumber, name);
    const entryOf = (reply?: ReplyTree) =>
      typesOf(reply ?? assert.fail()).filter(([path]) => path.length <= 4);
    assert.deepEqual(entryOf(own[8]), entryOf(other[8]));
    for (const peer of [ours, theirs]) {
      const monitor = await peer.another(t);
      await monitor.ask([['monitor']]);
      const isEcho = (reply: ReplyTree) => textOf(reply).includes('"echo"');
      const [seen] = await Promise.all([
        monitor.until([], isEcho),
        peer.ask([['echo', 'a "b"\n']]),
      ]);
      assert.match(
        textOf(seen.find(isEcho)),
        /^\+\d+\.\d{6} \[0 127\.0\.0\.1:\d+\] "echo" "a \\"b\\"\\n"$/,
      );
    }
  });
}

test('COMMAND reports the same arity and key positions as Redis', { skip }, async (t) => {
  const { ours, theirs } = await connectBoth(t, 'leader');
  const [own, other] = await Promise.all(
    [ours, theirs].map(async (peer) => {
      const [table] = await peer.ask([['command']]);
      const rows = itemsOf(table).map((row) => itemsOf(row).map(textOf));
      return new Map(
        rows.map(([name, arity, , ...keys]) => [name, [arity, ...keys.slice(0, 3)].join()]),
      );
    }),
  );
  const differing = [...(own ?? [])].filter(([name, row]) => row !== (other?.get(name) ?? row));
  // Redis reports the channels of sharded pub/sub commands as keys.
  assert.deepEqual(differing.map(([name]) => name).sort(), [
    'spublish',
    'ssubscribe',
    'sunsubscribe',
  ]);
});

/** Commands that the random generator omits, or only sometimes produces. */
const furtherCalls = [
  ...wordsIn(`script flush, script kill, script help, function list, function stats, function kill, function help
    xgroup help, fcall r 0, publish c m, spublish c m, touch k, watch k, unwatch, select 0, ping, echo a`),
  ['script', 'load', 'return 1'],
  ['eval', '#!lua flags=no-writes\nreturn 1', '0'],
];

for (const mode of followerModes.filter((each) => each !== 'proxy')) {
  test(`a follower serves every command that a Redis replica serves, when set to refuse writes with "${mode}" replies`, {
    skip,
  }, async (t) => {
    const { ours, theirs } = await connectBoth(t, mode);
    const generator = new CommandGenerator(new Prng(1));
    const drawn = [...formsByName.keys()]
      .filter((name) => findCommand(name)?.since !== undefined)
      .flatMap((name) => [generator.draw(name), generator.draw(name), generator.draw(name)])
      .filter(([name = '', ...args]) => name !== 'xread' || !args.includes('block'))
      // In mode `error`, a follower redirects every script that may write.
      .filter(([name]) => mode !== 'error' || (name !== 'eval' && name !== 'evalsha'));
    const calls = [...drawn, ...furtherCalls];
    const [own, other] = [await ours.ask(calls), await theirs.ask(calls)];
    const isRefused = (at: number) => /^-(READONLY|MOVED|not leader)/.test(textOf(own[at]));
    const isServed = (at: number) => !textOf(other[at]).startsWith('-');
    assert.deepEqual(
      calls.filter((_, at) => isServed(at) && isRefused(at)),
      [],
    );
    assert.ok(calls.filter((_, at) => isServed(at)).length > 150, 'the replica serves too little');
  });
}

test('COMMAND GETKEYS names the same keys as in Redis, also for invalid calls', {
  skip,
}, async (t) => {
  const { ours, theirs } = await connectBoth(t, 'leader');
  const generator = new CommandGenerator(new Prng(1));
  const valid = [...formsByName.keys()]
    .filter((name) => findCommand(name)?.since !== undefined)
    .flatMap((name) => Array.from({ length: 8 }, () => generator.draw(name)));
  const invalid = valid.flatMap((words) =>
    [1, 2].flatMap((at) => ['0', '-1', 'x', '99'].map((count) => words.toSpliced(at, 1, count))),
  );
  const stores = wordsIn('sort k store a store b, sort k store a store b x');
  const calls = [...valid, ...invalid, ...stores]
    // Redis finds no key in a PFMERGE without sources, and counts the keys by the first digits of a word such as `2.5`.
    .filter((words) => !/^pfmerge \S*$|^\S+ (\S+ )?[\s+]*\d+[^\d ]/s.test(words.join(' ')))
    .map((words) => ['command', 'getkeys', ...words]);
  const [own, other] = [await ours.ask(calls), await theirs.ask(calls)];
  const differing = calls
    .map((words, at) => [
      words.join(' '),
      own[at] && replyText(own[at]),
      other[at] && replyText(other[at]),
    ])
    .filter(([, one, another]) => one !== another);
  assert.deepEqual(differing, []);
});
