/** Tests what a node reports about its work: SLOWLOG, LATENCY, MEMORY and the counters of INFO. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Value } from './test-client.js';
import { startLeader } from './test-node.js';

test('SLOWLOG records commands above the configured threshold and omits passwords', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.ask('config set slowlog-log-slower-than 0 slowlog-max-len 3');
  await client.ask('client setname me');
  await client.ask('auth default secret');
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
  assert.match(String(await client.ask('latency graph command')), /^00:01:01 #{40} 9000 ms\n/);
  assert.match(String(await client.ask('latency doctor')), /^command: 2 seconds/);
  assert.equal(await client.ask('latency reset'), 1);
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

test('MONITOR shows each command, but no password', async (t) => {
  const node = await startLeader(t);
  const [client, monitor] = [await node.connect(t), await node.connect(t)];
  assert.equal(await monitor.ask('monitor'), '+OK');
  client.write('*3\r\n$3\r\nSET\r\n$2\r\nk"\r\n$2\r\n\u0000\n\r\n');
  client.send('select 1', 'auth default secret', 'ping');
  await client.values(4);
  const lines = (await monitor.values(4)).map((line) =>
    String(line).replace(/^\+[0-9]+\.[0-9]{6} \[([0-9]+) 127\.0\.0\.1:[0-9]+\]/, '$1'),
  );
  assert.deepEqual(lines, [
    '0 "SET" "k\\"" "\\x00\\n"',
    '0 "select" "1"',
    '1 "auth" "(redacted)"',
    '1 "ping"',
  ]);
  await monitor.ask('reset');
  assert.equal(node.service.monitors.isEmpty, true);
});
