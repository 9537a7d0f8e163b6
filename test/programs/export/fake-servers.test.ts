/** How a copy deals with servers that are old, full, busy or restricted. The servers are fakes. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { DataCopy } from '../../../src/programs/export/data-copy.ts';
import { RedisServer, type ServerAccess } from '../../../src/programs/export/redis-server.ts';
import { ServerSource } from '../../../src/programs/export/server-source.ts';
import { ServerTarget } from '../../../src/programs/export/server-target.ts';
import { changedBetween } from '../../../src/programs/export/source-state.ts';
import type { CopySource, CopyStep } from '../../../src/programs/export/steps.ts';
import { TargetFit } from '../../../src/programs/export/target-fit.ts';
import { fakeRedis, stub } from '../../engines/cluster/fakes.ts';
import { endWithTest } from '../../helpers/resources.ts';

type Replies = Readonly<Record<string, unknown>>;

/** An empty Redis 7 with one database. A reply is found by the longest start of its command, and may be a function. */
const usual: Replies = {
  PING: 'OK',
  'SELECT 0': 'OK',
  SELECT: new Error('ERR DB index is out of range'),
  DBSIZE: 0,
  INFO: 'role:master rdb_changes_since_last_save:0',
  FUNCTION: [],
  XLEN: 0,
  SMISMEMBER: [0],
  SCAN: ['0', []],
  DEL: 0,
  SET: 'OK',
  PEXPIREAT: 1,
};
const node = { RAFT: 'OK' };
const wordsOf = (lines: string) => lines.split('; ').map((line) => line.split(' '));
const inTurn =
  (...values: unknown[]) =>
  () =>
    values.length > 1 ? values.shift() : values[0];

async function open(t: TestContext, changed: Replies = {}, login: Partial<ServerAccess> = {}) {
  const replies = Object.entries({ ...usual, ...changed }).sort(([a], [b]) => b.length - a.length);
  const { asked, ...address } = await fakeRedis(t, (line) => {
    const [, found] = replies.find(([start]) => `${line} `.startsWith(`${start} `)) ?? [];
    const reply = typeof found === 'function' ? found() : found;
    return typeof reply === 'string' ? reply.replaceAll(' ', '\r\n') : reply;
  });
  const advice = { login: 'see the password', tls: '' };
  const access = {
    ...address,
    label: 'it',
    user: null,
    password: null,
    tls: null,
    advice,
    ...login,
  };
  return Object.assign(await endWithTest(t, RedisServer.open(access)), { asked });
}

/** Returns the steps and the warnings of one reading. */
async function readingOf(server: RedisServer, allowsInexact = false): Promise<string> {
  const source = new ServerSource(server, 0, allowsInexact);
  const found: string[] = [];
  for await (const steps of source.read())
    found.push(...steps.map((step) => Object.values(step).join(' ')));
  return [...found, ...source.warnings].join('\n');
}

async function copy(steps: readonly CopyStep[], server: RedisServer, skipsUnsupported = false) {
  const source = stub<CopySource>({
    clockAheadMs: null,
    warnings: [],
    countKeys: async () => 0,
    read: () => [steps],
  });
  return new DataCopy(source, await ServerTarget.open(server, true), {
    skipsUnsupported,
    onProgress() {},
  }).run();
}

test('a Sentinel, a shard and a failed login are refused, without quoting the reply to AUTH', async (t) => {
  await assert.rejects(open(t, { INFO: 'server_mode:sentinel' }), /is a Sentinel/);
  await assert.rejects(open(t, { INFO: undefined, HELLO: { mode: 'cluster' } }), /a Redis Cluster/);
  await assert.rejects(open(t, { CLUSTER: 'OK' }), /a Redis Cluster/);
  await assert.rejects(
    open(t, { PING: new Error('NOAUTH') }),
    /it needs a password; see the password$/,
  );
  await assert.rejects(open(t, {}, { password: 'x' }), /it: the user or the password is wrong;/);
  await assert.rejects(
    open(t, { auth: new Error('ERR no password is set') }, { password: 'x' }),
    /has no password/,
  );
  await open(t, { PING: new Error('NOPERM') });
  await open(t, { 'auth me x': 'OK' }, { user: 'me', password: 'x' });
  assert.ok((await open(t, node)).asked.includes('RAFT READS linearizable'));
});

test('two servers share their data if they have the same replication id, leader or address', async (t) => {
  const share = async (one: Replies, other: Replies) =>
    (await open(t, one)).sharesDataWith(await open(t, other));
  for (const of of [
    (id: string) => ({ INFO: `master_replid:${id}` }),
    (id: string) => ({ ...node, 'RAFT LEADER': id }),
  ])
    assert.deepEqual([await share(of('a'), of('a')), await share(of('a'), of('b'))], [true, false]);
  const server = await open(t);
  assert.deepEqual([await server.sharesDataWith(server), await share({}, {})], [true, false]);
});

test('a source reports all that may be missing from its copy', async (t) => {
  const info = (more: string) => ({ INFO: `${usual.INFO} ${more}` });
  const calls = (flag: string) => ({
    INFO: 'role:master',
    'INFO commandstats': inTurn('cmdstat_a:calls=1', 'cmdstat_a:calls=1', 'cmdstat_a:calls=2'),
    'COMMAND INFO a': [['a', 1, [flag]]],
  });
  const cases: readonly (readonly [Replies, RegExp])[] = [
    [{}, /^$/],
    [calls('readonly'), /^$/],
    [calls('write'), /Error: it changed while it was read.* --allow-inexact/],
    [{ INFO: undefined }, /Error: it does not show whether it is a replica/],
    [{ INFO: undefined, HELLO: { role: 'replica' } }, /Error: .*whether it is up to date/],
    [
      info('role:slave slave_repl_offset:7 master_last_io_seconds_ago:20'),
      /Error: it is a replica that has not heard from its master/,
    ],
    [info('role:slave master_link_status:down'), /Error: .*link to its master is down/],
    [
      { INFO: inTurn(...['a', 'a', 'b'].map((id) => `role:master run_id:${id}`)) },
      /Error: it restarted/,
    ],
    [{ DBSIZE: 2, ...info('db0:keys=2,expires=2') }, /^SELECT 0\nit did not list 2 of its keys.*$/],
    [{ DBSIZE: 2, ...info('db0:keys=2,expires=1') }, /Error: it did not yield all the keys/],
    [{ DBSIZE: 2, INFO: undefined, HELLO: { role: 'master' } }, /Error: it did not yield all/],
    [{ FUNCTION: undefined, ...info('redis_version:6.2') }, /^$/],
    [{ FUNCTION: undefined, ...info('number_of_libraries:0') }, /^$/],
    [{ FUNCTION: undefined, ...info('redis_version:7.0') }, /^functions, which/],
    [{ 'FT._LIST': ['books'] }, /^search indexes books$/],
    [{ HELLO: { modules: [{ name: 'search' }] } }, /^search indexes, which/],
    [
      info('db0:subexpiry=1 db1:subexpiry=0'),
      /^TTLs of hash fields db0\ndatabases that SELECT refuses db1$/,
    ],
    [{ SELECT: new Error('NOPERM') }, /^any databases from 1 on/],
  ];
  for (const [replies, expected] of cases)
    assert.match(await readingOf(await open(t, replies)).catch(String), expected);
});

test("a server's counters prove a change, prove that there was none, or leave it open", () => {
  const fieldsOf = (text: string) =>
    text.split(' ').map((field) => field.split(':') as [string, string]);
  const state = (info: string, calls: string | null) => ({
    info: new Map(fieldsOf(info.replace('unsaved', 'rdb_changes_since_last_save'))),
    writeCalls:
      calls === null
        ? null
        : new Map(fieldsOf(calls).map(([name, count]) => [name, Number(count)])),
  });
  const [replica, log] = ['role:slave db0:expires=1', 'raft_last_log_index'];
  const cases = [
    ['unsaved:5', 'unsaved:5', 'set:1', false],
    ['unsaved:5', 'unsaved:0', 'set:1', false],
    ['unsaved:5', 'unsaved:5', null, null],
    ['unsaved:5', 'unsaved:6', null, true],
    ['unsaved:5', 'unsaved:0', 'set:2', true],
    ['unsaved:5', 'unsaved:5 rdb_saves:1', 'set:2', true],
    ['unsaved:5', 'unsaved:5', 'set:1 brpop:1', null],
    ['unsaved:5', 'unsaved:0', 'set:0', null],
    ['total_commands_processed:9', 'total_commands_processed:2', 'set:1', null],
    ['evicted_keys:0', 'evicted_keys:1', 'set:1', true],
    [`${replica} unsaved:5`, `${replica} unsaved:6`, 'set:1 del:1', null],
    [`${replica} unsaved:5`, `${replica} unsaved:6`, 'set:2', true],
    [`${log}:5`, `${log}:5`, null, false],
    [`${log}:5`, `${log}:6`, 'set:1', true],
    [`${log}:5 db0:expires=1`, `${log}:6`, 'set:1', null],
    [`${log}:5 raft_current_term:1`, `${log}:6 raft_current_term:2`, 'set:1', null],
  ] as const;
  for (const [before, after, calls, expected] of cases)
    assert.equal(changedBetween(state(before, 'set:1'), state(after, calls)), expected, after);
});

test('dates are shifted if the clocks of source and target differ by more than 100 ms', async (t) => {
  t.mock.method(Date, 'now', () => 1_000_000);
  const target = await ServerTarget.open(await open(t, { TIME: ['1002', '500000'] }), false);
  const dated = (ms: number) =>
    wordsOf(`PEXPIREAT k ${ms}; XCLAIM k g c 0 1-1 TIME ${ms}; SET k 9`);
  for (const [clockAheadMs, shiftMs, warning] of [
    [null, 0, /^$/],
    [2400, 0, /^$/],
    [2601, -101, /is 101 ms behind/],
    [0, 2500, /is 2500 ms ahead/],
  ] as const) {
    await target.begin(stub<CopySource>({ clockAheadMs }));
    assert.deepEqual(
      dated(5000).map((command) => target.adapt(command)),
      dated(5000 + shiftMs),
    );
    assert.match(target.warnings.join(), warning);
  }
  const latest = ['PEXPIREAT', 'k', '9223372036854775807'];
  assert.deepEqual(target.adapt(latest), latest);
});

test('a copy fails if the target refuses or loses anything, and says what the target then holds', async (t) => {
  const steps = wordsOf('SELECT 0; DEL a; SET a 1; DEL b; SET b 2; PEXPIREAT b 5');
  const into = async (replies: Replies) => copy(steps, await open(t, replies));
  assert.deepEqual(await into({ DBSIZE: 1, DEL: 1 }), {
    keys: 2,
    expired: 1,
    databases: 1,
    libraries: 0,
    warnings: [],
  });
  await assert.rejects(into({ DEL: 1 }), /holds 0 keys instead of 1; .* 2 keys were confirmed/);
  const SET = new Error('ERR no, with args beginning with: secret');
  await assert.rejects(
    into({ SET }),
    /refused SET of "a": ERR no; it holds an incomplete copy: 1 key/,
  );
  await assert.rejects(into({ SET, MULTI: 'OK' }), /ERR no; it was not changed$/);
  let evicted = 5;
  await assert.rejects(
    into({ PEXPIREAT: () => evicted++, INFO: () => `evicted_keys:${evicted}` }),
    /evicted 1 key/,
  );
  await assert.rejects(into({ INFO: 'role:slave' }), /is a replica; name its master/);
  await assert.rejects(
    ServerTarget.open(await open(t, { FUNCTION: [[]] }), false),
    /it holds functions;/,
  );
});

test('nothing is sent after a SELECT that fails, and a pending entry must be claimed', async (t) => {
  const server = await open(t, {
    INFO: 'raft_log_start_ms:50',
    'XCLAIM a': ['1-1'],
    'XCLAIM b': [],
  });
  const target = await ServerTarget.open(server, false);
  await assert.rejects(target.write(wordsOf('DEL a; SELECT 1; DEL b')), /refused SELECT 1/);
  assert.equal(server.asked.at(-1), 'SELECT 1');
  const { warnings } = await copy(
    wordsOf('XCLAIM a g c 0 1-1 TIME 49; XCLAIM a g c 0 1-1 TIME 50'),
    server,
  );
  assert.match(warnings.join(), /^1 pending stream entr/);
  await assert.rejects(copy(wordsOf('XCLAIM b'), server), /ignored XCLAIM of "b"/);
});

test('what an old Redis cannot hold is left out only on request', async (t) => {
  const libraries = wordsOf('FUNCTION LOAD name=a; FUNCTION LOAD name=b; FUNCTION LOAD name=c');
  const stream = wordsOf(
    'XGROUP CREATE s g 0 MKSTREAM; XGROUP DESTROY s g; XSETID s 1-1; XGROUP CREATECONSUMER s g c; XSETID s 1-1 ENTRIESADDED 1; XGROUP SETID s g 0',
  );
  const redis6 = await open(t, {
    FUNCTION: undefined,
    SMISMEMBER: undefined,
    XGROUP: 'OK',
    XSETID: 'OK',
  });
  await assert.rejects(
    copy(libraries, redis6),
    /need Redis 7 \("a" and 2 more\); .* was not changed$/,
  );
  assert.match(
    (await copy(stream, redis6, true)).warnings.join(),
    /^left out consumers .*\("s"\),it is older than Redis 7/,
  );
  assert.deepEqual(
    redis6.asked.filter((line) => /^X[GS]/.test(line)).flatMap(wordsOf),
    stream.slice(0, 3),
  );
  const redis4 = await open(t, { XLEN: undefined });
  assert.deepEqual((await copy(stream, redis4, true)).warnings, [
    'left out streams, which need Redis 5 ("s")',
  ]);
  assert.ok(redis4.asked.includes('PEXPIREAT s 1'));
});

test("data may fill a target's databases, memory and largest value, but not exceed them", async (t) => {
  const check = async (replies: Replies, commands: readonly string[][]) => {
    const fit = await TargetFit.of(await open(t, replies));
    for (const command of commands) fit.check(command);
  };
  await assert.rejects(
    check({}, wordsOf('SELECT 1')),
    /database 1 has keys, but those of it end at 0/,
  );
  const data = wordsOf('DEL a; SET a 12; APPEND a 3; DEL bb; RPUSH bb 45 67');
  // Redis needs at least the names and the strings. A node also counts elements, and 120 bytes for each key.
  for (const [kind, bytes] of [
    [{}, 6],
    [node, 250],
  ] as const) {
    await check({ ...kind, INFO: `maxmemory:${bytes}` }, data);
    await assert.rejects(
      check({ ...kind, INFO: `maxmemory:${bytes - 1}` }, data),
      /the data is larger/,
    );
  }
  const largest: string[][] = Array(64).fill(['APPEND', 'k', 'x'.repeat(2 ** 20)]);
  await check(node, [...data, ...largest]);
  await check({}, [...largest, ...largest]);
  await assert.rejects(check(node, [['SET', 'k', 'x'], ...largest]), /"k" holds a value .* 64 MiB/);
});

test('a list that grows while it is read is refused or causes a warning, and one that keeps vanishing is given up', async (t) => {
  const list = { DBSIZE: 1, SCAN: ['0', ['k']], TYPE: 'list', LLEN: 1, MEMORY: 1, PEXPIRETIME: -1 };
  const read = async (items: string[], allowsInexact = false) =>
    readingOf(await open(t, { ...list, 'LRANGE k 0 511': items }), allowsInexact);
  assert.equal(await read(['a']), 'SELECT 0\nDEL k\nRPUSH k a');
  await assert.rejects(read(['a', 'b']), /it changed while it was read/);
  assert.match(await read(['a', 'b'], true), /it changed while it was read/);
  await assert.rejects(read([]), /"k" changes whenever it is read/);
});
