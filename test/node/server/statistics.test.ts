/** Tests what a node reports about its work: SLOWLOG, LATENCY, MEMORY and the counters of INFO. */

import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { test } from 'node:test';
import { errorReply } from '../../../src/core/base/index.ts';
import { CommandStatistics } from '../../../src/node/server/statistics/command-statistics.ts';
import { LatencyEvents } from '../../../src/node/server/statistics/latency-events.ts';
import { shownWords } from '../../../src/node/server/statistics/shown-words.ts';
import { SlowLog } from '../../../src/node/server/statistics/slow-log.ts';
import { startSecond, stopTime } from '../runtime/stopped-time.ts';
import type { Value } from './test-client.ts';
import { assertFields, fieldsOf } from './test-client.ts';
import { startFrozen, startLeader } from './test-node.ts';

test('SLOWLOG records commands above the configured threshold and omits passwords', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.ask('config set slowlog-log-slower-than 0 slowlog-max-len 3');
  await client.ask('client setname me');
  await client.ask('auth default secret');
  await client.check(['slowlog get 1', /,auth,\(redacted\),127/]);
  client.send(`set k ${'v'.repeat(200)}`, `del ${'k '.repeat(40)}k`);
  assert.deepEqual(await client.values(2), ['+OK', 1]);
  assert.equal(await client.ask('slowlog len'), 3);
  await client.ask('config set slowlog-log-slower-than -1');
  const commands = (await client.ask('slowlog get')) as Value[][];
  assert.equal(commands.length, 3);
  const [, removal, write] = commands;
  assert.deepEqual(write?.[3], ['set', 'k', `${'v'.repeat(128)}... (72 more bytes)`]);
  const words = removal?.[3] as Value[];
  assert.deepEqual([words.length, words.at(-1)], [32, '... (11 more arguments)']);
  assert.match(String(write?.[4]), /^127\.0\.0\.1:[0-9]+$/);
  assert.equal(write?.[5], 'me');
  assert.doesNotMatch(JSON.stringify(commands), /secret/);
  await client.ask('slowlog reset');
  assert.equal(await client.ask('slowlog len'), 0);
});

test('LATENCY reports events above the configured threshold', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  assert.match(String(await client.ask('latency doctor')), /monitoring is disabled/);
  await client.ask('config set latency-monitor-threshold 5000');
  assert.match(String(await client.ask('latency doctor')), /Nothing took 5000 ms/);
  node.service.statistics.latency.happened('command', 7500.5, () => 61_000);
  node.service.statistics.latency.happened('command', 9000, () => 61_400);
  node.service.statistics.latency.happened('command', 6000, () => 62_000);
  assert.deepEqual(await client.ask('latency latest'), [['command', 62, 6000, 9000]]);
  assert.deepEqual(await client.ask('latency history command'), [
    [61, 9000],
    [62, 6000],
  ]);
  await client.check(
    ['latency graph command', /^00:01:01 #{40} 9000 ms\n00:01:02 #{27} 6000 ms$/],
    [
      'latency doctor',
      'command: 2 seconds with latency spikes, 7500 ms on average, 9000 ms at most.',
    ],
    ['latency reset other', 0],
    ['latency reset', 1],
    ['latency latest', []],
  );
});

test('INFO counts calls and errors per command until CONFIG RESETSTAT', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('set k x', 'incr k', 'get', 'nonsense', 'multi', 'get k', 'exec');
  await client.values(7);
  const text = String(await client.ask('info commandstats errorstats stats'));
  assert.match(
    text,
    /cmdstat_set:calls=1,usec=[0-9]+,usec_per_call=[0-9.]+,rejected_calls=0,failed_calls=0/,
  );
  assert.match(text, /cmdstat_incr:calls=1,.*failed_calls=1/);
  assert.match(text, /cmdstat_get:calls=1,.*rejected_calls=1/);
  assert.match(text, /cmdstat_exec:calls=1,/);
  assert.match(text, /errorstat_ERR:count=3/);
  assert.match(text, /total_net_input_bytes:[1-9]/);
  const histogram = (await client.ask('latency histogram set')) as Value[];
  assert.equal(histogram[0], 'set');
  assert.deepEqual((histogram[1] as Value[]).slice(0, 2), ['calls', 1]);
  await client.ask('config resetstat');
  const after = String(await client.ask('info commandstats errorstats stats'));
  assert.doesNotMatch(after, /cmdstat_set|errorstat/);
  assert.match(after, /total_commands_processed:1\r/);
});

test('MEMORY USAGE estimates the size of a key in the selected database', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send(
    'select 2',
    'set key value',
    'memory usage key samples 0',
    'select 0',
    'memory usage key',
  );
  assert.deepEqual((await client.values(5)).slice(2), [3 + 5 + 120, '+OK', null]);
  const stats = (await client.ask('memory stats')) as Value[];
  assert.equal(stats[stats.indexOf('keys.count') + 1], 1);
  assert.match(
    String(await client.ask('memory doctor')),
    /^No part of the memory is near its limit/,
  );
});

test('MONITOR shows each command that is accepted, but no password, nothing in @admin, and not its own RESET', async (t) => {
  const node = await startLeader(t);
  const [client, monitor] = [await node.connect(t), await node.connect(t)];
  assert.equal(await monitor.ask('monitor'), '+OK');
  client.write('*3\r\n$3\r\nSET\r\n$2\r\nk"\r\n$2\r\n\u0000\n\r\n');
  client.send('select 1', 'auth default secret', 'nonsense', 'config get save', 'ping');
  await client.values(6);
  const lines = (await monitor.values(4)).map((line) =>
    String(line).replace(/^\+[0-9]+\.[0-9]{6} \[([0-9]+) 127\.0\.0\.1:[0-9]+\]/, '$1'),
  );
  assert.deepEqual(lines, [
    '0 "SET" "k\\"" "\\x00\\n"',
    '1 "select" "1"',
    '1 "auth" "(redacted)"',
    '1 "ping"',
  ]);
  await monitor.check(['reset', '+RESET'], ['ping', '+PONG']);
  assert.equal(node.service.monitors.isEmpty, true);
});

/** Starts a leader on which only the test lets time pass. `write` runs a command whose disk write takes `tookMs`. */
async function startTimed(t: TestContext) {
  const pass = stopTime(t);
  const node = await startLeader(t);
  const client = await node.connect(t);
  const write = async (line: string, tookMs: number) => {
    const { log } = node.replica.raftState;
    const { lastIndex } = log;
    node.isDiskWorking = false;
    client.send(line);
    await node.until(() => log.lastIndex > lastIndex);
    pass(tookMs);
    node.resumeDisk();
    await client.value();
  };
  return { node, client, pass, write, address: `127.0.0.1:${client.socket.localPort}` };
}

test('the threshold and the durations of SLOWLOG are in microseconds, and its dates in seconds', async (t) => {
  const { client, pass, write, address } = await startTimed(t);
  await write('set a fast', 9.75);
  await write('set a slow', 10);
  pass(2900);
  await client.check(['config set slowlog-log-slower-than 1500', '+OK']);
  await write('rpush b fast', 1.25);
  await write('rpush b slow', 1.5);
  // The time of a blocking command does not count.
  await write('blpop b 0', 50);
  await client.check(['config set slowlog-log-slower-than -1', '+OK']);
  await write('set a unseen', 50);
  assert.deepEqual(await client.ask('slowlog get'), [
    [1, startSecond + 2, 1500, ['rpush', 'b', 'slow'], address, ''],
    [0, startSecond, 10_000, ['set', 'a', 'slow'], address, ''],
  ]);
});

test('SLOWLOG GET returns 10 commands by default, and all 128 for -1', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('config set slowlog-log-slower-than 0', ...Array(130).fill('ping'));
  await client.values(131);
  for (const [count, length] of Object.entries({ '': 10, ' 0': 0, ' 11': 11, ' -1': 128 }))
    assert.equal(((await client.ask(`slowlog get${count}`)) as Value[]).length, length);
});

test('the slow log keeps the latest commands, numbered consecutively, however many arrive at once', () => {
  const log = new SlowLog(false);
  const origin = { address: '', client: { name: '' } };
  let kept: number[] = [];
  let next = 0;
  for (const lengthMax of [3, 5, 2, 0, 1, 4]) {
    log.lengthMax = lengthMax;
    for (const count of [0, 1, 2, 7, 3]) {
      for (const end = next + count; next < end; next += 1) {
        log.add({ words: [`${next}`], origin }, 2 * next);
        kept.unshift(next);
      }
      kept = kept.slice(0, lengthMax);
      assert.deepEqual(
        log.commands.map(({ id, tookMs, words }) => [id, tookMs, words]),
        kept.map((id) => [id, 2 * id, [`${id}`]]),
      );
    }
  }
  log.add({ words: ['last'], origin }, 1);
  log.clear();
  assert.deepEqual(log.commands, []);
});

test('SLOWLOG and MONITOR shorten a command only beyond 32 words and 128 bytes, and hide all that may hold a password', () => {
  const word = 'x'.repeat(128);
  const words: string[] = Array(32).fill(word);
  assert.deepEqual(shownWords(words, false), words);
  assert.deepEqual(shownWords([...words, 'y'], false), [
    ...words.slice(1),
    '... (2 more arguments)',
  ]);
  assert.deepEqual(shownWords([`${word}y`], false), [`${word}... (1 more bytes)`]);
  for (const name of ['AUTH', 'hello', 'acl', 'config', 'migrate', 'user_set']) {
    assert.deepEqual(shownWords([name, 'secret'], false), [name, '(redacted)']);
    assert.deepEqual(shownWords([name], false), [name]);
  }
});

test('INFO and LATENCY HISTOGRAM report durations in microseconds, and LATENCY LATEST in milliseconds', async (t) => {
  const { client, write } = await startTimed(t);
  await write('del a', 100);
  await client.check(['config set latency-monitor-threshold 3', '+OK'], ['get', /^-ERR/]);
  for (const tookMs of [1, 1.25, 2.75]) await write('set a 1', tookMs);
  await client.check(['latency latest', []]);
  await write('set a 1', 3);
  await client.check(
    ['latency latest', [['command', startSecond, 3, 3]]],
    [
      'latency histogram SET get',
      ['set', ['calls', 4, 'histogram_usec', [1024, 1, 2048, 2, 4096, 4]]],
    ],
  );
  assert.deepEqual(Object.keys(fieldsOf(await client.ask('latency histogram'))), [
    'del',
    'config',
    'set',
    'latency',
  ]);
  assertFields(await client.info('info commandstats'), {
    cmdstat_set: 'calls=4,usec=8000,usec_per_call=2000.00,rejected_calls=0,failed_calls=0',
    cmdstat_get: 'calls=0,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0',
    cmdstat_config: 'calls=1,usec=0,usec_per_call=0.00,rejected_calls=0,failed_calls=0',
  });
});

test('the latency monitor keeps the longest spike of each of the last 160 seconds that had one', () => {
  const latency = new LatencyEvents();
  latency.thresholdMs = 1;
  const expected = Array.from({ length: 161 }, (_, second) => ({ second, tookMs: 7 }));
  for (const { second } of expected)
    for (const tookMs of [5, 7.9, 6])
      latency.happened('command', tookMs, () => second * 1000 + 999);
  assert.deepEqual(latency.samplesOf('command'), expected.slice(1));
});

test('errors are counted under at most 128 prefixes, and under ERR if they have none', () => {
  const statistics = new CommandStatistics();
  const prefixes = Array.from({ length: 130 }, (_, at) => 'X'.repeat(at + 1));
  for (const text of ['not leader', 'Oops', ...prefixes, 'X again'])
    statistics.refused(null, errorReply(text));
  const errors = new Map(statistics.errors());
  assert.deepEqual([errors.size, errors.get('ERR'), errors.get('X')], [128, 2, 2]);
  assert.deepEqual([statistics.errorCount, [...statistics.commands()]], [133, []]);
  statistics.reset();
  assert.equal(statistics.errorCount, 0);
});

test('INFO, TIME, LASTSAVE, CLIENT LIST and MONITOR report times in the units of Redis', async (t) => {
  const { node, client, pass, address } = await startTimed(t);
  t.mock.method(process, 'cpuUsage', () => ({ user: 2_500_000, system: 1234 }));
  pass(5900);
  await client.check(['lastsave', startSecond], ['snapshot', '+OK']);
  pass(172_794_000);
  const other = await node.connect(t);
  await other.check(
    ['client list id 1', / age=172799 idle=172794 /],
    ['set a 1', '+OK'],
    ['lastsave', startSecond + 5],
  );
  const second = startSecond + 172_799;
  assertFields(await other.info(), {
    uptime_in_seconds: 172_799,
    uptime_in_days: 1,
    server_time_usec: second * 1_000_000 + 900_000,
    rdb_last_save_time: startSecond + 5,
    used_cpu_user: '2.500000',
    used_cpu_sys: '0.001234',
    raft_log_start_ms: Date.now() - node.replica.logTimeMs,
  });
  await other.ask('monitor');
  await client.check(['time', new RegExp(`^${second},900\\d{3}$`)]);
  assert.equal(await other.value(), `+${second}.900000 [0 ${address}] "time"`);
  pass(100);
  assert.equal((await client.info()).uptime_in_days, 2);
  pass(1999);
  await client.check(['client list id 2', / idle=2 /]);
});

test('INFO measures the commands per second since its last measurement, at most every 100 ms', async (t) => {
  const { client, pass } = await startTimed(t);
  const rates = [];
  for (const ms of [500, 99, 1, 300]) {
    pass(ms);
    await client.ask('ping');
    rates.push((await client.info('info stats')).instantaneous_ops_per_sec);
  }
  assert.deepEqual(rates, [4, 4, 40, 7]);
});

test('INFO counts the traffic of open and closed connections, and the clients that it refused', async (t) => {
  const node = await startLeader(t);
  const [client, gone] = [await node.connect(t), await node.connect(t)];
  for (const each of [client, gone]) await each.ask('ping');
  node.service.connectionsMax = 2;
  assert.equal(await (await node.connect(t)).closed(), '-ERR max number of clients reached\r\n');
  gone.socket.end();
  await node.until(() => node.service.connections.size === 1);
  assertFields(await client.info(), {
    total_net_input_bytes: 3 * '*1\r\n$4\r\nping\r\n'.length,
    total_net_output_bytes: 2 * '+PONG\r\n'.length,
    rejected_connections: 1,
    connected_clients: 1,
    maxclients: 2,
  });
  await client.ask('config resetstat');
  assertFields(await client.info(), { rejected_connections: 0, total_connections_received: 0 });
});

test('INFO counts subscriptions, blocked clients, scripts and the keys of each database', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  for (const line of ['subscribe a', 'psubscribe a b', 'ssubscribe a b c'])
    await (await node.connect(t)).ask(line);
  for (const line of [
    'set a 1 px 1',
    'select 3',
    'mset a 1 b 1 c 1',
    'expire a 99',
    'script load return',
    'lpop a',
  ])
    await client.ask(line);
  for (const line of ['blpop list 0', 'wait 1 0']) (await node.connect(t)).send(line);
  const { waitingClients, replicaWaits, clientPause } = node.service;
  node.clock.advance(5);
  await node.until(
    () => waitingClients.size + replicaWaits.size === 2 && node.replica.machine.store.size === 0,
  );
  await client.ask('client pause 90000 write');
  (await node.connect(t)).send('set a 1');
  await node.until(() => clientPause.postponedCount === 1);
  assertFields(await client.info(), {
    pubsub_channels: 1,
    pubsub_patterns: 2,
    pubsubshard_channels: 3,
    connected_clients: 7,
    blocked_clients: 3,
    number_of_cached_scripts: 1,
    expired_keys: 1,
    total_error_replies: 1,
    errorstat_WRONGTYPE: 'count=1',
    db0: undefined,
    db3: 'keys=3,expires=1,avg_ttl=0',
  });
  const flags = String(await client.ask('client list')).match(/(?<=flags=)\w+/g);
  assert.deepEqual(flags, ['N', 'P', 'P', 'P', 'b', 'b', 'b']);
  await client.ask('client unpause');
});

test('INFO and RAFT report each position in the log under its own name', async (t) => {
  const [, client] = await startFrozen(t);
  assertFields(await client.info(), {
    raft_current_term: 11,
    raft_last_log_term: 1,
    raft_last_log_index: 6,
    raft_commit_index: 5,
    raft_last_applied: 4,
    raft_snapshot_index: 2,
    master_repl_offset: 5,
    rdb_changes_since_last_save: 2,
    rdb_bgsave_in_progress: 0,
    loading: 0,
    aof_enabled: 1,
  });
  assertFields(fieldsOf(await client.ask('raft status')), {
    term: 11,
    lastLogTerm: 1,
    lastLogIndex: 6,
    commitIndex: 5,
    lastApplied: 4,
    firstLogIndex: 3,
    snapshotIndex: 2,
    snapshotTerm: 1,
  });
  await client.check(
    ['raft log 4 6', /^4,1,.*,applied,5,1,.*,committed,6,1,.*,uncommitted$/],
    ['role', ['master', 5, []]],
  );
});

test('INFO and MEMORY report the bytes of the keys, the log and the clients against their own limits', async (t) => {
  const [node, client] = await startFrozen(t);
  const mebibyte = 1024 ** 2;
  const [keyBytes, logBytes, clientBytes] = [
    3 * (2 + 120),
    node.replica.raftState.log.bytes,
    192 * mebibyte,
  ];
  const total = keyBytes + logBytes + clientBytes;
  const limitTo = (maxMemoryBytes: number) =>
    Object.assign(node.service.settings, { maxMemoryBytes });
  t.mock.getter(node.service.clientMemory, 'bytes', () => clientBytes);
  t.mock.method(process.memoryUsage, 'rss', () => 300.25 * mebibyte);
  limitTo(100 * mebibyte);
  assertFields(await client.info('info memory'), {
    used_memory: keyBytes,
    used_memory_human: '0.00M',
    used_memory_dataset: keyBytes,
    used_memory_log: logBytes,
    mem_clients_normal: clientBytes,
    used_memory_total: total,
    used_memory_rss: 300.25 * mebibyte,
    used_memory_rss_human: '300.25M',
    maxmemory: 100 * mebibyte,
    maxmemory_human: '100.00M',
    maxmemory_log: 512 * mebibyte,
    maxmemory_clients: 256 * mebibyte,
    maxmemory_total: 868 * mebibyte,
  });
  assert.deepEqual(fieldsOf(await client.ask('memory stats')), {
    'total.allocated': total,
    'replication.backlog': logBytes,
    'clients.normal': clientBytes,
    'keys.count': 3,
    'keys.bytes-per-key': 122,
    'dataset.bytes': keyBytes,
    'process.resident': 300.25 * mebibyte,
    'dataset.percentage': `${(100 * keyBytes) / total}`,
  });
  limitTo(Math.ceil(keyBytes / 0.8));
  await client.check(['memory doctor', /^No part/]);
  limitTo(Math.floor(keyBytes / 0.8));
  await client.check(['memory doctor', /^80 % of the limit: the values[^\n]*$/]);
});

test('MEMORY reports an empty node and the cost of an expiry, and falls back on the peak size of the process', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  t.mock.method(process.memoryUsage, 'rss', () => {
    throw new Error('too many open files');
  });
  t.mock.method(process, 'resourceUsage', () => ({ maxRSS: 3 }));
  const stats = async () => fieldsOf(await client.ask('memory stats'));
  assertFields(await stats(), {
    'keys.bytes-per-key': 0,
    'dataset.percentage': '0',
    'process.resident': 3072,
  });
  await client.ask('set key value ex 100');
  assert.equal(await client.ask('memory usage key'), (await stats())['dataset.bytes']);
});
