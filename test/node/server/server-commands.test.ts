import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCommand } from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import type { TestClient, Value } from './test-client.ts';
import { assertFields, fieldsOf } from './test-client.ts';
import { settings, startLeader, type TestNode } from './test-node.ts';

const arity = (name: string) => `-ERR wrong number of arguments for '${name}' command`;

/** Commands and their answers in RESP2. */
const cases: readonly [line: string, reply: Value][] = [
  ['ping', '+PONG'],
  ['PiNg', '+PONG'],
  ['ping hello', 'hello'],
  ['ping a b', arity('ping')],
  ['echo hello', 'hello'],
  ['echo', arity('echo')],
  ['ECHO a b', arity('echo')],
  ['select 0', '+OK'],
  ['select 15', '+OK'],
  ['select 16', '-ERR DB index is out of range'],
  ['select -1', '-ERR DB index is out of range'],
  ['select x', '-ERR value is not an integer or out of range'],
  ['select', arity('select')],
  ['auth', arity('auth')],
  ['auth a b c', '-ERR syntax error'],
  ['client', arity('client')],
  ['client getname', null],
  ['client getname x', "-ERR wrong number of arguments for 'client|getname' command"],
  ['client nonsense', "-ERR unknown subcommand 'nonsense'. Try CLIENT HELP."],
  ['config', arity('config')],
  ['config get', "-ERR wrong number of arguments for 'config|get' command"],
  ['config nonsense', "-ERR unknown subcommand 'nonsense'. Try CONFIG HELP."],
  ['config set a', "-ERR wrong number of arguments for 'config|set' command"],
  ['config set a b', "-ERR Unknown option or number of arguments for CONFIG SET - 'a'"],
  [
    'config set save x',
    "-ERR CONFIG SET failed (possibly related to argument 'save') - can't set immutable config",
  ],
  [
    'config set slowlog-max-len x',
    "-ERR CONFIG SET failed (possibly related to argument 'slowlog-max-len') - argument couldn't be parsed into an integer",
  ],
  [
    'config set timeout 0 timeout 0',
    "-ERR CONFIG SET failed (possibly related to argument 'timeout') - duplicate parameter",
  ],
  ['config set timeout 0 MaxMemory-Policy noeviction', '+OK'],
  ['config rewrite', '-ERR The server is running without a config file'],
  ['config resetstat', '+OK'],
  ['time x', arity('time')],
  ['wait x 0', '-ERR value is not an integer or out of range'],
  ['wait 0 x', '-ERR timeout is not an integer or out of range'],
  ['wait 0 -1', '-ERR timeout is negative'],
  ['wait 0 0', 0],
  ['wait 1 10', 0],
  ['latency latest', []],
  ['latency history x', []],
  ['latency graph x', "-ERR No samples available for event 'x'"],
  ['latency reset a b', 0],
  ['slowlog get x', '-ERR count should be greater than or equal to -1'],
  ['slowlog get -2', '-ERR count should be greater than or equal to -1'],
  ['slowlog get -1', []],
  ['slowlog len', 0],
  ['slowlog reset', '+OK'],
  ['memory usage k', null],
  ['memory usage k samples x', '-ERR value is not an integer or out of range'],
  ['memory usage k samples', '-ERR syntax error'],
  ['memory usage k samples -1', '-ERR syntax error'],
  ['memory usage k foo 1', '-ERR syntax error'],
  ['memory purge', '+OK'],
  ['failover', '-ERR FAILOVER requires connected replicas.'],
  ['failover abort', '-ERR No failover in progress.'],
  ['failover now', '-ERR syntax error'],
  ['debug sleep 0', '+OK'],
  ['debug sleep 61', '-ERR DEBUG SLEEP takes up to 60 seconds'],
  ['command nonsense', "-ERR unknown subcommand 'nonsense'. Try COMMAND HELP."],
  ['raft', arity('raft')],
  ['raft nonsense', "-ERR unknown subcommand 'nonsense'. Try RAFT HELP."],
  ['get', arity('get')],
  ['GET a b', arity('get')],
  ['set a', arity('set')],
  ['mset a', arity('mset')],
  ['mset a b c', arity('mset')],
  ['incrby a', arity('incrby')],
  ['del', arity('del')],
  ['DELETE', arity('delete')],
  ['dbsize x', arity('dbsize')],
];

for (const [line, reply] of cases) {
  test(`"${line}" returns ${JSON.stringify(reply)}`, async (t) => {
    const client = await (await startLeader(t)).connect(t);
    assert.deepEqual(await client.ask(line), reply);
  });
}

const unknown: readonly [words: readonly string[], text: string][] = [
  [['foo'], "ERR unknown command 'foo', with args beginning with: "],
  [['foo', 'a'], "ERR unknown command 'foo', with args beginning with: 'a' "],
  [['Foo', 'a', 'b c'], "ERR unknown command 'Foo', with args beginning with: 'a' 'b c' "],
  [[''], "ERR unknown command '', with args beginning with: "],
  [
    ['x\r\n+OK', 'a\x00b', '\xff'],
    "ERR unknown command 'x  +OK', with args beginning with: 'a' '\xff' ",
  ],
  [
    ['foo', 'x'.repeat(120), 'y'.repeat(30), 'z'],
    `ERR unknown command 'foo', with args beginning with: '${'x'.repeat(120)}' 'yyyyy' `,
  ],
];

for (const [words, text] of unknown) {
  test(`an unknown command gets the same error as in Redis: ${JSON.stringify(text)}`, async (t) => {
    const client = await (await startLeader(t)).connect(t);
    client.write(encodeRequest(words));
    assert.equal(await client.line(), `-${text}`);
    assert.equal(await client.ask('ping'), '+PONG');
  });
}

test('the error for a huge unknown command is short', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const long = 'x\r\n'.repeat(350_000);
  client.write(encodeRequest([long, long, long]));
  const line = await client.line();
  assert.ok(line.length < 512);
  assert.match(line, /^-ERR unknown command 'x {2}x/);
  assert.equal(await client.ask('ping'), '+PONG');
});

test('keys and values may be empty or contain any byte', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const bytes = String.fromCharCode(...Array.from({ length: 256 }, (_, byte) => byte));
  client.write(encodeRequest(['SET', bytes, bytes]) + encodeRequest(['GET', bytes]));
  assert.deepEqual(await client.values(2), ['+OK', bytes]);
  client.write(encodeRequest(['SET', '', '']) + encodeRequest(['GET', '']));
  assert.deepEqual(await client.values(2), ['+OK', '']);
});

async function connected(t: Parameters<typeof startLeader>[0]): Promise<[TestNode, TestClient]> {
  const node = await startLeader(t);
  return [node, await node.connect(t)];
}

test('CONFIG GET finds parameters by name or by pattern', async (t) => {
  const [node, client] = await connected(t);
  assert.deepEqual(await client.ask('config get save'), ['save', '']);
  assert.deepEqual(await client.ask('CONFIG GET AppendOnly'), ['appendonly', 'yes']);
  assert.deepEqual(await client.ask('config get nothing'), []);
  assert.deepEqual(await client.ask('config get append*'), [
    'appendfsync',
    'always',
    'appendonly',
    'yes',
  ]);
  assert.deepEqual(await client.ask('config get s?ve p?rt'), [
    'port',
    String(node.port),
    'save',
    '',
  ]);
  assert.deepEqual(await client.ask('config get max*y'), [
    ...['maxmemory', String(settings.maxMemoryBytes)],
    ...['maxmemory-policy', 'noeviction'],
  ]);
  assert.deepEqual(await client.ask('config get [a].*(b'), []);
  const all = (await client.ask('config get *')) as Value[];
  assert.ok(all.length > 40);
  assert.deepEqual(await client.ask('config get **'), all);
});

test('CONFIG SET parses size units as Redis does', async (t) => {
  const [, client] = await connected(t);
  const same = await client.ask('config set proto-max-bulk-len 67108864');
  assert.deepEqual(await client.ask('config set proto-max-bulk-len 64MB'), same);
  assert.doesNotMatch(String(same), /ERR/);
  for (const size of ['64m', '64MiB', '0.0625gb']) {
    assert.match(String(await client.ask(`config set proto-max-bulk-len ${size}`)), /^-ERR CONFIG/);
  }
});

test('CONFIG GET does not hang on patterns that cause catastrophic backtracking', async (t) => {
  const [, client] = await connected(t);
  assert.deepEqual(await client.ask(`config get ${'*'.repeat(5000)}x`), []);
  assert.deepEqual(await client.ask(`config get ${'*m'.repeat(5000)}x`), []);
  assert.deepEqual(await client.ask(`config get ${'*?'.repeat(8)}x`), []);
});

test('COMMAND INFO, COMMAND DOCS and CONFIG GET accept at most 1,024 names', async (t) => {
  const [, client] = await connected(t);
  for (const line of ['command info', 'command docs', 'config get']) {
    const names = (count: number) => `${line}${' save'.repeat(count)}`;
    assert.ok(Array.isArray(await client.ask(names(1024))));
    assert.match(
      String(await client.ask(names(1025))),
      /^-ERR too many (names|patterns): at most 1024 are allowed/,
    );
  }
});

test('CONFIG GET, COMMAND DOCS and RAFT STATUS reply with maps in RESP3', async (t) => {
  const [, client] = await connected(t);
  await client.ask('hello 3');
  assert.deepEqual(await client.ask('config get save'), new Map([['save', '']]));
  const docs = (await client.ask('command docs get')) as Map<Value, Value>;
  assert.ok(docs.get('get') instanceof Map);
  assert.ok((await client.ask('raft status')) instanceof Map);
});

test('COMMAND lists every command with its subcommands', async (t) => {
  const [, client] = await connected(t);
  const all = (await client.ask('command')) as Value[][];
  assert.equal(await client.ask('command count'), all.length);
  assert.deepEqual(all, await client.ask('command info'));
  const named = all.flatMap((info) => [info, ...(info[9] as Value[][])]).map(([name]) => name);
  assert.deepEqual(await client.ask('command list'), named);
  assert.equal(new Set(named).size, named.length);
  for (const name of ['get', 'raft', 'command', 'client|list', 'script|kill', 'xinfo|stream'])
    assert.ok(named.includes(name), name);
  assert.equal(((await client.ask('command docs')) as Value[]).length, 2 * all.length);
});

test('the error for an unknown subcommand suggests "<command> HELP", and that HELP subcommand exists', async (t) => {
  const [, client] = await connected(t);
  const containers = ((await client.ask('command list')) as string[]).filter((name) =>
    name.endsWith('|help'),
  );
  assert.ok(containers.length > 12);
  // The CLUSTER command is available only in follower mode "moved", in which followers redirect clients as Redis
  // Cluster does.
  await client.ask('raft follower moved');
  for (const name of [...containers, 'raft|help', 'command|help']) {
    const [command] = name.split('|');
    assert.match(String(await client.ask(`${command} nonsense`)), /Try [A-Z]+ HELP\.$/);
    assert.ok(Array.isArray(await client.ask(`${command} help`)), name);
  }
});

test("COMMAND INFO returns a command's arity, flags and key positions in Redis's format, and null for an unknown command", async (t) => {
  const [, client] = await connected(t);
  const [get, nothing, set, mset, auth, encoding, sort, publish, blpop] = (await client.ask(
    'command info GET nonsense set mset auth object|encoding sort publish blpop',
  )) as Value[];
  const categories = ['+@fast', '+@read', '+@string'];
  assert.deepEqual(get, ['get', 2, ['+readonly', '+fast'], 1, 1, 1, categories, [], [], []]);
  assert.equal(nothing, null);
  assert.deepEqual((set as Value[]).slice(0, 6), ['set', -3, ['+write', '+denyoom'], 1, 1, 1]);
  assert.deepEqual((mset as Value[]).slice(3, 6), [1, -1, 2]);
  assert.deepEqual((auth as Value[])[2], ['+loading', '+stale', '+no_auth', '+fast']);
  assert.deepEqual((encoding as Value[]).slice(0, 6), [
    'object|encoding',
    3,
    ['+readonly'],
    2,
    2,
    1,
  ]);
  assert.ok(((sort as Value[])[2] as Value[]).includes('+movablekeys'));
  // Without the `pubsub` flag, a Redis Cluster client may look for a key in a PUBLISH command and fail.
  assert.ok(((publish as Value[])[2] as Value[]).includes('+pubsub'));
  assert.ok(((blpop as Value[])[2] as Value[]).includes('+blocking'));
});

test('SAVE and BGSAVE succeed even when nothing has changed since the last snapshot', async (t) => {
  const [node, client] = await connected(t);
  await client.ask('set a 1');
  assert.equal(await client.ask('save'), '+OK');
  const { index } = node.replica.raftState.snapshot;
  assert.equal(index, node.replica.raftState.lastApplied);
  assert.equal(await client.ask('save'), '+OK');
  node.service.lastSave.atMs = 0;
  assert.equal(await client.ask('bgsave'), '+Background saving started');
  await node.until(() => node.service.lastSave.atMs > 0);
  assert.ok(Math.abs(Number(await client.ask('lastsave')) - Date.now() / 1000) < 3600);
  assert.match(String(await client.ask('shutdown nosave')), /^-ERR a client cannot stop a node/);
  assert.equal(await client.ask('replicaof no one'), '+OK');
  assert.deepEqual(await client.ask('module list'), []);
});

test('COMMAND DOCS leaves out unknown names', async (t) => {
  const [, client] = await connected(t);
  const docs = (await client.ask('command docs nonsense get')) as Value[];
  assert.equal(docs[0], 'get');
  const fields = ['summary', findCommand('get')?.summary, 'since', '1.0.0'];
  assert.deepEqual(docs[1], [...fields, 'group', 'string']);
  assert.equal(docs.length, 2);
});

async function info(client: TestClient, sections = ''): Promise<Map<string, string>> {
  const text = (await client.ask(`info${sections}`)) as string;
  const lines = text.split('\r\n').filter((line) => line.includes(':'));
  return new Map(lines.map((line) => line.split(/:(.*)/s).slice(0, 2) as [string, string]));
}

async function sections(client: TestClient, names = ''): Promise<string[]> {
  const text = (await client.ask(`info${names}`)) as string;
  return [...text.matchAll(/^# (\w+)\r$/gm)].map(([, name]) => name ?? '');
}

const defaultSections = [
  ...['Server', 'Clients', 'Memory', 'Persistence', 'Stats', 'Replication', 'CPU', 'Raft'],
  ...['Errorstats', 'Cluster', 'Keyspace'],
];

test('INFO returns the default sections, all sections, or only the named ones', async (t) => {
  const [, client] = await connected(t);
  assert.deepEqual(await sections(client), defaultSections);
  assert.deepEqual(await sections(client, ' DEFAULT'), defaultSections);
  const everySection = defaultSections.toSpliced(8, 0, 'Commandstats');
  for (const all of [' all', ' everything']) {
    assert.deepEqual(await sections(client, all), everySection);
  }
  assert.deepEqual(await sections(client, ' raft SERVER'), ['Server', 'Raft']);
  assert.deepEqual(await sections(client, ' nonsense'), []);
});

test('INFO shows the state of the node', async (t) => {
  const [node, client] = await connected(t);
  await client.ask('set key value');
  await client.ask('nonsense');
  const fields = await info(client);
  const expected = {
    redis_version: '7.2.0',
    tcp_port: String(node.port),
    connected_clients: '1',
    used_memory: String(3 + 5 + 120),
    maxmemory: String(settings.maxMemoryBytes),
    maxmemory_total: String(4 * settings.maxMemoryBytes),
    total_connections_received: '1',
    total_commands_processed: '3',
    rejected_connections: '0',
    role: 'master',
    connected_slaves: '0',
    raft_node_id: 'n1',
    raft_role: 'leader',
    raft_current_term: '1',
    raft_voted_for: 'n1',
    raft_leader_id: 'n1',
    raft_leader_address: `127.0.0.1:${node.port}`,
    raft_last_log_index: '2',
    raft_last_log_term: '1',
    raft_commit_index: '2',
    raft_last_applied: '2',
    raft_snapshot_index: '0',
    raft_num_voting_nodes: '1',
    raft_synced_writes: '7',
    raft_messages_sent: '8',
    raft_messages_received: '9',
    raft_rule_set: `${latestRuleSet.number}`,
    raft_rule_set_max: `${latestRuleSet.number}`,
    db0: 'keys=1,expires=0,avg_ttl=0',
  };
  for (const [name, value] of Object.entries(expected)) assert.equal(fields.get(name), value, name);
});

test('INFO does not reveal the clusterId', async (t) => {
  const [, client] = await connected(t);
  assert.match((await info(client)).get('run_id') ?? '', /^[0-9a-f]{40}$/);
  assert.doesNotMatch((await client.ask('info')) as string, new RegExp(settings.clusterId));
});

test('the uptime does not become negative when the system clock is set back', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  t.mock.method(Date, 'now', () => 0);
  assert.match((await info(client)).get('uptime_in_seconds') ?? '', /^\d$/);
});

test('SLOWLOG is updated at the end of an event loop turn, even with no clients connected', async (t) => {
  const { service } = await startLeader(t);
  const settle = t.mock.method(service.statistics.slowLog, 'settle').mock;
  service.turnEnded();
  assert.deepEqual([service.connections.size, settle.callCount()], [0, 1]);
});

test('CONFIG GET shows the defaults of Redis, and CONFIG SET changes all given parameters or none', async (t) => {
  const [, client] = await connected(t);
  await client.check(
    ['config set slowlog-max-len 5 slowlog-log-slower-than -2', /must be between -1 and/],
    ['config set slowlog-max-len 10001', /must be between 0 and 10000 inclusive$/],
    ['config set slowlog-max-len -1', /must be between/],
    ['config set latency-monitor-threshold -1', /must be between 0 and/],
    ['config set slowlog-max-len 5 timeout', '-ERR syntax error'],
    ['config set notify-keyspace-events KQ', /Invalid event class character/],
  );
  assertFields(fieldsOf(await client.ask('config get *')), {
    bind: '127.0.0.1',
    'cluster-enabled': 'no',
    databases: '16',
    'hash-max-listpack-value': '64',
    'latency-monitor-threshold': '0',
    'list-max-listpack-size': '-2',
    'notify-keyspace-events': '',
    'set-max-intset-entries': '512',
    'slowlog-log-slower-than': '10000',
    'slowlog-max-len': '128',
    'zset-max-listpack-entries': '128',
    'zset-max-listpack-value': '64',
  });
  await client.check(
    ['config set slowlog-max-len 10000 slowlog-log-slower-than 7', '+OK'],
    ['config get slowlog*', ['slowlog-log-slower-than', '7', 'slowlog-max-len', '10000']],
    ['config set slowlog-max-len 0 latency-monitor-threshold 0', '+OK'],
  );
  for (const [given, shown] of Object.entries({
    Elg: 'glE',
    Kdtexzhsl$g: 'AK',
    mEA: 'AEm',
    Knx: 'xnK',
  })) {
    await client.ask(`config set notify-keyspace-events ${given}`);
    await client.check(['config get notify*', ['notify-keyspace-events', shown]]);
  }
});

test('commands for operators check their arguments, and those that do not apply name an alternative', async (t) => {
  const [, client] = await connected(t);
  await client.check(
    ['bgsave now', '-ERR syntax error'],
    ['bgsave SCHEDULE', '+Background saving started'],
    ['bgrewriteaof', '+Background append only file rewriting started'],
    ['slaveof NO ONE', '+OK'],
    ['replicaof 127.0.0.1 1', /^-ERR .* use FAILOVER/],
    ['module load x', '-ERR modules are not supported'],
    ['module unload x', '-ERR modules are not supported'],
    ['DUMP a', /^-ERR unknown command 'DUMP'; .* leto-cluster export$/],
    ['lolwut', /Redis ver\. 7\.2\.0\n$/],
    ['lolwut version 5', /Redis ver/],
    ['lolwut 5 x', /Redis ver/],
    ['lolwut VERSION x', /^-ERR value is not an integer/],
    ['waitaof x 0 0', /^-ERR value is not an integer/],
    ['waitaof 0 -1 0', /must be positive$/],
    ['failover to 127.0.0.1', '-ERR syntax error'],
    ['failover timeout 5 6', '-ERR syntax error'],
    ['failover TIMEOUT 5 FORCE', /requires connected replicas/],
    ['raft log 1', '-ERR syntax error'],
    ['raft log x 1', '-ERR syntax error'],
    ['raft chunk 1 x', /^-ERR RAFT CHUNK takes/],
    ['raft chunk 1 0 0', /^-ERR RAFT CHUNK takes/],
    ['raft reads fast', /^-ERR RAFT READS takes/],
    ['raft follower fast', /^-ERR RAFT FOLLOWER takes/],
    ['select 99', /^-ERR/],
    ['memory usage a', /^-ERR no database is selected/],
    ['watch a', /^-ERR no database is selected/],
    ['multi', '+OK'],
    ['exec', /^-EXECABORT/],
  );
});

test('DEBUG SLEEP blocks the thread for the given number of seconds', async (t) => {
  const [, client] = await connected(t);
  const { mock } = t.mock.method(Atomics, 'wait', () => 'timed-out');
  await client.check(
    ['debug sleep 0.25', '+OK'],
    ['debug sleep 60', '+OK'],
    ['debug sleep -1', /^-ERR/],
    ['debug sleep x', /^-ERR/],
  );
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[3]),
    [250, 60_000],
  );
});
