/** Transcripts of the commands on streams; the replies are those of Redis 7.2, except for times. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, findCommand } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';
import { dated, MachineClient, passTime, play, run, show } from './transcript.ts';

test('XADD appends entries with increasing IDs, and XRANGE returns them', () => {
  play(`
    > xadd s 1-1 a 1
    "1-1"
    > xadd s 1-* a 2 b 3
    "1-2"
    > xadd s 1-1 a 3
    (error) ERR The ID specified in XADD is equal or smaller than the target stream top item
    > xadd s 0-0 a 3
    (error) ERR The ID specified in XADD must be greater than 0-0
    > xadd s x a 3
    (error) ERR Invalid stream ID specified as stream command argument
    > xadd s 5 a
    (error) ERR wrong number of arguments for 'xadd' command
    > xadd s 5 a 3
    "5-0"
    > xlen s
    (integer) 3
    > xrange s - +
    [["1-1", ["a", "1"]], ["1-2", ["a", "2", "b", "3"]], ["5-0", ["a", "3"]]]
    > xrange s (1-1 5 count 1
    [["1-2", ["a", "2", "b", "3"]]]
    > xrevrange s + - count 1
    [["5-0", ["a", "3"]]]
    > xrange s 6 7
    []
    > xrange x - +
    []
    > xdel s 1-2 9
    (integer) 1
    > xlen s
    (integer) 2
    > xadd s maxlen 1 6 a 4
    "6-0"
    > xrange s - +
    [["6-0", ["a", "4"]]]
    > xtrim s minid 7
    (integer) 1
    > exists s
    (integer) 1
    > xadd x nomkstream 1 a 1
    (nil)
    > exists x
    (integer) 0
    > xsetid s 5
    OK
    > type s
    stream
    > object encoding s
    "stream"
    > get s
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
  `);
});

test('XREAD returns the entries after a given ID from several streams', () => {
  play(`
    > xadd s 1 a 1
    "1-0"
    > xadd s 2 a 2
    "2-0"
    > xadd t 1 b 1
    "1-0"
    > xread streams s t 1 0
    [["s", [["2-0", ["a", "2"]]]], ["t", [["1-0", ["b", "1"]]]]]
    > xread count 1 streams s 0
    [["s", [["1-0", ["a", "1"]]]]]
    > xread streams s $
    (nil)
    > xread streams s
    (error) ERR wrong number of arguments for 'xread' command
    > xread streams s >
    (error) ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.
    > xread group g c streams s 0
    (error) ERR The GROUP option is only supported by XREADGROUP. You called XREAD instead.
  `);
});

test('a consumer group delivers each entry to one consumer, and tracks it until it is acknowledged', () => {
  play(`
    > xgroup create s g 0
    (error) ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.
    > xgroup create s g $ mkstream
    OK
    > xgroup create s g 0
    (error) BUSYGROUP Consumer Group name already exists
    > xadd s 1 a 1
    "1-0"
    > xadd s 2 a 2
    "2-0"
    > xadd s 3 a 3
    "3-0"
    > xreadgroup group g alice count 2 streams s >
    [["s", [["1-0", ["a", "1"]], ["2-0", ["a", "2"]]]]]
    > xreadgroup group g bob streams s >
    [["s", [["3-0", ["a", "3"]]]]]
    > xreadgroup group g bob streams s >
    (nil)
    > xreadgroup group x bob streams s >
    (error) NOGROUP No such key 's' or consumer group 'x' in XREADGROUP with GROUP option
    > xpending s g
    [(integer) 3, "1-0", "3-0", [["alice", "2"], ["bob", "1"]]]
    > xack s g 1 9
    (integer) 1
    > xreadgroup group g alice streams s 0
    [["s", [["2-0", ["a", "2"]]]]]
    > xclaim s g bob 0 2 justid
    ["2-0"]
    > xdel s 3
    (integer) 1
    > xautoclaim s g alice 0 0
    ["0-0", [["2-0", ["a", "2"]]], ["3-0"]]
    > xinfo groups s
    [{"name": "g", "consumers": (integer) 2, "pending": (integer) 1, "last-delivered-id": "3-0", "entries-read": (integer) 3, "lag": (integer) 0}]
    > xgroup delconsumer s g alice
    (integer) 1
    > xpending s g
    [(integer) 0, (nil), (nil), (nil)]
    > xgroup destroy s g
    (integer) 1
    > xack s g 1
    (integer) 0
  `);
});

test('XPENDING reports how long each unacknowledged stream entry has been idle', () => {
  play(`
    > xadd s 1 a 1
    "1-0"
    > xgroup create s g 0
    OK
    > xreadgroup group g alice streams s >
    [["s", [["1-0", ["a", "1"]]]]]
    + 500
    > xpending s g - + 10
    [["1-0", "alice", (integer) 500, (integer) 1]]
    > xpending s g idle 1000 - + 10
    []
    > xclaim s g bob 1000 1
    []
    > xinfo consumers s g
    [{"name": "alice", "pending": (integer) 1, "idle": (integer) 500, "inactive": (integer) 500}, {"name": "bob", "pending": (integer) 0, "idle": (integer) 0, "inactive": (integer) -1}]
    > xadd s * a 2
    "1700000000500-0"
  `);
});

test('XADD * generates increasing IDs from the timestamp of its Raft log entry', () => {
  const { machine } = new MachineClient();
  const add = (...options: Parameters<typeof run>[2][]) =>
    show(run(machine, ['xadd', 's', 'maxlen', '5', '*', 'f', 'v'], ...options));
  assert.equal(add(), '"0-1"');
  assert.deepEqual([add(dated), add(dated)], ['"1700000000000-0"', '"1700000000000-1"']);
  assert.equal(add({ ...dated, dateMs: 1 }), '"1700000000000-2"');
  const needsDate = findCommand('xadd')?.needsDate;
  assert.deepEqual(
    [needsDate?.(['s', '*', 'f', 'v']), needsDate?.(['s', '1', 'f', 'v'])],
    [true, false],
  );
});

test('XCLAIM TIME sets the delivery time of a pending entry', () => {
  const { machine } = new MachineClient();
  const ask = (line: string, metadata = dated) => show(run(machine, line.split(' '), metadata));
  for (const line of [
    'xgroup create s g 0 mkstream',
    'xadd s 1-1 f v',
    'xreadgroup group g a streams s >',
  ])
    ask(line);
  const later = { ...dated, logTimeMs: 1000, dateMs: dated.dateMs + 1000 };
  ask(`xclaim s g b 0 1-1 time ${dated.dateMs + 400}`, later);
  assert.match(ask('xpending s g - + 10', later), /"b", \(integer\) 600, /);
});

test('an entry can be claimed from the millisecond in which it has been idle for long enough', () => {
  play(`
    > xadd s 1 f v
    "1-0"
    > xgroup create s g 0
    OK
    > xclaim s g ann 0 1 force justid
    ["1-0"]
    + 100
    > xpending s g idle 101 - + 1
    []
    > xpending s g idle 100 - + 1
    [["1-0", "ann", (integer) 100, (integer) 1]]
    > xclaim s g bob 101 1 justid
    []
    > xclaim s g bob 100 1 justid idle 30
    ["1-0"]
    > xautoclaim s g ann 31 0 justid
    ["0-0", [], []]
    > xautoclaim s g ann 30 0 justid
    ["0-0", ["1-0"], []]
    > xclaim s g bob 0 1 justid idle -50
    ["1-0"]
    + 7
    > xpending s g - + 1
    [["1-0", "bob", (integer) 7, (integer) 1]]
  `);
});

/** Returns a client whose consumer `c` has read all entries of the stream `s` 40 ms ago. */
function clientWithPending(count: number): MachineClient {
  const client = new MachineClient();
  for (let id = 1; id <= count; id += 1) client.run(['xadd', 's', `${id}`, 'f', 'v']);
  client.run('xgroup create s g 0'.split(' '));
  passTime(client.machine, 5);
  client.run('xreadgroup group g c streams s >'.split(' '));
  passTime(client.machine, 40);
  return client;
}

test('XINFO shows when each consumer was seen and each entry delivered', () => {
  const client = clientWithPending(2);
  const ask = (line: string) => show(client.run(line.split(' '))).replace(/\(integer\) |"/g, '');
  assert.equal(ask('xinfo consumers s g'), '[{name: c, pending: 2, idle: 40, inactive: 40}]');
  const date = dated.dateMs + 5;
  const consumer = `{name: c, seen-time: ${date}, active-time: ${date}, pel-count: 2, pending: [[1-0, ${date}, 1]]}`;
  const group = 'name: g, last-delivered-id: 2-0, entries-read: 2, lag: 0, pel-count: 2';
  assert.equal(
    ask('xinfo stream s full count 1').split('groups: ')[1],
    `[{${group}, pending: [[1-0, c, ${date}, 1]], consumers: [${consumer}]}]}`,
  );
});

test('XAUTOCLAIM claims 100 entries by default, and looks at ten entries for each that it may claim', () => {
  const client = clientWithPending(130);
  const ask = (line: string) => show(client.run(line.split(' ')));
  assert.equal(ask('xautoclaim s g c 41 0 count 2'), '["21-0", [], []]');
  assert.match(ask('xautoclaim s g c 0 0 justid'), /^\["101-0", \["1-0", .*"100-0"\], \[\]\]$/);
});

test('a long list of pending entries survives a snapshot', () => {
  const { machine } = clientWithPending(130);
  const words = 'xpending s g - + 999'.split(' ');
  assert.deepEqual(
    run(restore(slicesOf(machine.beginSnapshot(), 999)), words),
    run(machine, words),
  );
});

test('every attempt to read or claim resets idle, and only a newly pending entry resets inactive', () => {
  for (const [line, inactiveMs] of [
    ['xreadgroup group g c streams s >', 40],
    ['xreadgroup group g c block 0 streams s >', 40],
    ['xreadgroup group g c streams s 0', 40],
    ['xadd s 9 f v;xreadgroup group g c noack streams s >', 40],
    ['xclaim s g c 999 1', 40],
    ['xautoclaim s g c 999 0', 40],
    ['xadd s 9 f v;xreadgroup group g c streams s >', 0],
    ['xclaim s g c 0 1 justid', 0],
    ['xautoclaim s g c 0 0', 0],
  ] as const) {
    const { machine } = clientWithPending(2);
    for (const words of line.split(';')) run(machine, words.split(' '));
    for (const each of [machine, restore(slicesOf(machine.beginSnapshot(), 999))]) {
      const shown = show(run(each, ['xinfo', 'consumers', 's', 'g'])).replace(
        /\(integer\) |"/g,
        '',
      );
      assert.match(shown, new RegExp(`idle: 0, inactive: ${inactiveMs}}`), line);
    }
  }
});

test('XINFO shows Unix times in a transaction, a script and a function that write', () => {
  const client = clientWithPending(1);
  const words = ['xinfo', 'stream', 's', 'full'];
  const call = "return redis.call('xinfo', 'stream', 's', 'full')";
  const library = `#!lua name=l\nredis.register_function('f', function() ${call} end)`;
  client.run(['function', 'load', library]);
  for (const command of [
    words,
    ['transaction', '0', '4', ...words],
    ['eval', call, '0'],
    ['fcall', 'f', '0'],
  ]) {
    const times = show(client.run(command)).match(/\d{13}/g);
    assert.deepEqual(times, Array(4).fill(`${dated.dateMs + 5}`), command[0]);
  }
});

test('deleted entries still fill their node, also after a snapshot', () => {
  const { machine } = new MachineClient();
  for (let id = 1; id <= 250; id += 1) run(machine, ['xadd', 's', `${id}`, 'f', 'v']);
  run(machine, ['xtrim', 's', 'maxlen', '220']);
  run(machine, ['xdel', 's', '150', '200', '250']);
  const restored = restore(slicesOf(machine.beginSnapshot(), 999));
  assert.equal(restored.digest(), machine.digest());
  for (const each of [machine, restored]) {
    const ask = (line: string) => show(run(each, line.split(' ')));
    assert.match(ask('xinfo stream s'), /"radix-tree-keys": \(integer\) 3,/);
    assert.equal(ask('xtrim s minid ~ 200'), '(integer) 70');
    assert.equal(ask('xtrim s maxlen ~ 1'), '(integer) 98');
  }
});

test('entries from before rule set 8 are trimmed in nodes of their own', () => {
  const machine = newMachine({ ruleSet: 7 });
  const latest = { ...dated, ruleSet: allRuleSets.length };
  for (let id = 1; id <= 280; id += 1)
    run(machine, ['xadd', 's', `${id}`, 'f', 'v'], id <= 130 ? dated : latest);
  run(machine, ['xdel', 's', '1', '130', '131']);
  for (const each of [restore(slicesOf(machine.beginSnapshot(), 999)), machine]) {
    const trimmed = [100, 99, 99, 99, 99].map((limit) =>
      show(run(each, ['xtrim', 's', 'maxlen', '~', '0', 'limit', `${limit}`])),
    );
    assert.deepEqual(
      trimmed,
      [100, 28, 99, 50, 0].map((count) => `(integer) ${count}`),
    );
  }
});
