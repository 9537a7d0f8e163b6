/**
 * Tests that a script aborted by a limit is rolled back completely, and that rollback support
 * changes nothing else.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allRuleSets,
  type CommandMetadata,
  type CommandSpec,
  CommandSplitter,
  encodeCommand,
  encodePart,
  findCommand,
  type KeyEvent,
  KeyEvents,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import { latestRuleSet, type RuleSet } from '../../../src/core/kv/rule-sets.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { bitmapCalls } from '../../product/redis/bitmap-calls.ts';
import * as collections from '../../product/redis/collection-calls.ts';
import { geoCalls, hyperLogLogCalls } from '../../product/redis/estimate-calls.ts';
import { streamCalls, streamGroupCalls } from '../../product/redis/stream-calls.ts';
import * as strings from '../../product/redis/string-calls.ts';
import { restore, slicesOf, stateOf, step } from './machine-state.ts';
import { run, show } from './transcript.ts';

type Words = readonly string[];

/** The latest rule set with much lower limits, so that tests reach them quickly. */
const undoing: RuleSet = {
  ...latestRuleSet,
  scriptLimits: { ...latestRuleSet.scriptLimits, steps: 300_000, bytes: 2 ** 20 },
  grownBytesMax: 2 ** 20,
  publishedBytesMax: 10_000,
};

/**
 * A state machine, together with what it would pass to its node: keyspace events, published messages, and the keys on
 * which blocked clients should be woken.
 */
class Node {
  readonly machine: StateMachine;
  readonly #events: KeyEvent[] = [];

  /**
   * With a small `keysInOneMapMax`, a few keys are enough to make the store switch to the sharded layout of large
   * stores.
   */
  constructor(keysInOneMapMax?: number, rules = undoing) {
    const ruleSets = [...allRuleSets.slice(0, rules.number - 1), rules];
    this.machine = newMachine({ ruleSets, keysInOneMapMax });
    const { keyspace } = this.machine;
    keyspace.events = new KeyEvents((event) => this.#events.push(event));
    keyspace.scripts.published.isHeard = true;
    for (const key of ['l', 'z', 'x', 'list1', 'list2', 'zset1', 'stream1'])
      this.machine.store.awaited.awaitKey(key);
  }

  metadata(passedMs = 0, session: CommandMetadata['session'] = null): CommandMetadata {
    const logTimeMs = this.machine.logTimeMs + passedMs;
    return { logTimeMs, dateMs: 1_700_000_000_000 + logTimeMs, session };
  }

  run(words: Words, metadata = this.metadata(), database = 0): string {
    return show(run(this.machine, words, metadata, database));
  }

  play(steps: readonly Step[]): string[] {
    return steps.map(({ words, passedMs, session, database }) =>
      this.run(words, this.metadata(passedMs, session), database),
    );
  }

  /** Returns the state, and the events and messages since the last call. */
  observe() {
    const { keyspace, parts } = this.machine;
    const stores = [0, 1, 2].map((number) => keyspace.database(number));
    return {
      ...stateOf(this.machine),
      parts: [...parts.unfinished],
      stores: stores.map((store) => [store.isSpread, store.expiringSize, store.nextDeadlineMs]),
      expiredCount: keyspace.expiredCount,
      events: this.#events.splice(0),
      messages: [...keyspace.scripts.published.take()],
      woken: stores.map(({ awaited }) => [...awaited.takeChanged()]),
    };
  }
}

const groups = [
  [...bitmapCalls, ...hyperLogLogCalls, ...geoCalls],
  streamCalls,
  streamGroupCalls,
  ...Object.values(collections),
  ...Object.values(strings),
];
const others = fc.constantFrom<Words>(
  ['select', '1'],
  ['select', '0'],
  ['publish', 'news', 'hello'],
);

/**
 * Generates the commands to run before, inside and after a script. They come mostly from one group of related commands,
 * so that they touch the same keys.
 */
const scenario = fc.constantFrom(...groups).chain((calls) => {
  const drawn = fc.oneof(
    fc.oneof(...calls),
    step.map(({ words }) => words),
  );
  const isKnown = ([name = '']: Words) => findCommand(name) !== undefined;
  const steps = fc.array(
    fc.tuple(step, drawn.filter(isKnown)).map(([each, words]) => ({ ...each, words })),
    { maxLength: 25, size: 'max' },
  );
  return fc.record({
    keysInOneMapMax: fc.constantFrom(4096, 8, 3),
    before: steps,
    calls: fc.array(fc.oneof({ weight: 8, arbitrary: drawn }, others), {
      maxLength: 20,
      size: 'max',
    }),
    after: steps,
  });
});

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/**
 * A script that runs the commands in its arguments, each preceded by its word count. The first
 * argument selects how the script ends.
 */
const body = `
local replies, at = {}, 2
while ARGV[at] do
  replies[#replies + 1] = redis.pcall(unpack(ARGV, at + 1, at + ARGV[at]))
  at = at + 1 + ARGV[at]
end
local text, kept = ('x'):rep(4000), {}
local endings = {
  steps = function() while true do end end,
  memory = function() while true do kept[#kept + 1] = text .. #kept end end,
  growth = function() for i = 1, 1e9 do redis.pcall('setrange', 'grown', i * 8000, text) end end,
  messages = function() while true do redis.pcall('publish', 'news', text) end end,
}
if endings[ARGV[1]] then pcall(endings[ARGV[1]]) end
if ARGV[1] == 'error' then error('ordinary') end
if ARGV[1] == 'reply' then for i = 1, 30 do kept = {kept, kept} end return kept end
return replies`;
const library = `#!lua name=calls\nredis.register_function('calls', function(_, ARGV) ${body} end)`;
const limits = ['steps', 'memory', 'growth', 'messages', 'reply'];

const counted = (commands: readonly Words[]) =>
  commands.flatMap((words) => [`${words.length}`, ...words]);

const forms = {
  script: (args: Words): Words => ['eval', body, '0', ...args],
  function: (args: Words): Words => ['fcall', 'calls', '0', ...args],
  transaction: (args: Words): Words => [
    'transaction',
    '0',
    ...counted([
      ['rpush', 'l', 'first'],
      [
        'eval',
        "redis.call('publish', 'news', 'first') return redis.call('hincrby', 'count', 'n', 1)",
        '0',
      ],
      ['eval', body, '0', ...args],
      ['rpush', 'l', 'last'],
    ]),
  ],
};
const form = fc.constantFrom(...Object.values(forms));

/** Setup commands for data that random commands rarely create. */
const filled = [
  'xadd stream1 1-1 a b',
  'xadd stream1 2-1 a b',
  'xadd stream1 3-1 a b',
  'xgroup create stream1 g1 0',
  'xgroup create stream1 g2 0',
  'xreadgroup group g1 alice count 2 streams stream1 >',
  'copy stream1 stream2',
  'copy stream1 x',
  'hset hash1 a 1 b 2',
  'pexpire hash1 30',
].map((line) => line.split(' '));

function prepared(keysInOneMapMax: number, before: readonly Step[], rules = undoing): Node {
  const node = new Node(keysInOneMapMax, rules);
  node.run(['function', 'load', library]);
  if (keysInOneMapMax > 3) for (const words of filled) node.run(words);
  node.play(before);
  return node;
}

const numRuns = 30;

test("exceeding a resource limit rolls back a Lua script's writes, keyspace events and published messages", async () => {
  const ending = fc.constantFrom(...limits);
  const slices = fc.constantFrom(null, 0, 1, 30);
  await fc.assert(
    fc.property(scenario, form, ending, slices, (drawn, wordsOf, limit, sliceCount) => {
      const { keysInOneMapMax, before, calls, after } = drawn;
      const [node, twin] = [prepared(keysInOneMapMax, before), prepared(keysInOneMapMax, before)];
      const atStart = stateOf(node.machine);
      const snapshot = sliceCount === null ? null : node.machine.beginSnapshot();
      const taken: { data: string; isLast: boolean }[] = [];
      while (snapshot && taken.length < (sliceCount ?? 0) && !taken.at(-1)?.isLast)
        taken.push(snapshot.take(100));
      const metadata = node.metadata(5, { id: 'client', serial: 1 });
      const reply = node.run(wordsOf([limit, ...counted(calls)]), metadata);
      assert.match(reply, /ERR the script was ended .*; nothing was changed\. script: /);
      // For comparison, the second machine runs a script that is aborted before it writes anything. The two error
      // replies may name different limits, so the DEL below replaces the reply that each session has cached.
      twin.run(wordsOf(['steps']), metadata);
      for (const each of [node, twin])
        each.run(['del', 'none'], each.metadata(0, { id: 'client', serial: 2 }));
      assert.deepEqual(node.observe(), twin.observe());
      assert.deepEqual(node.play(after), twin.play(after));
      assert.deepEqual(node.observe(), twin.observe());
      if (!snapshot) return;
      const rest = taken.at(-1)?.isLast ? [] : slicesOf(snapshot, 4096);
      assert.deepEqual(stateOf(restore([...taken.map(({ data }) => data), ...rest])), atStart);
    }),
    { numRuns },
  );
});

test('the setting that rolls back scripts at a resource limit does not affect scripts that return or raise a Lua error', async () => {
  await fc.assert(
    fc.property(scenario, form, fc.constantFrom('return', 'error'), (drawn, wordsOf, ending) => {
      const { keysInOneMapMax, before, calls, after } = drawn;
      const [kept, plain] = [true, false].map((undoesEndedScripts) => {
        const node = prepared(keysInOneMapMax, before, { ...latestRuleSet, undoesEndedScripts });
        const reply = node.run(wordsOf([ending, ...counted(calls)]));
        return [reply, node.observe(), node.play(after), node.observe()];
      });
      assert.deepEqual(kept, plain);
    }),
    { numRuns },
  );
});

test('a Lua script that is interrupted and then retried has the same result as an uninterrupted run', async () => {
  const entry = fc.record({
    ending: fc.constantFrom('return', 'error', 'steps', 'memory'),
    stepsMax: fc.constantFrom(0, 300, 1000, 100_000),
    passedMs: fc.constantFrom(0, 20, 3_600_000),
    partCount: fc.constantFrom(1, 3),
  });
  let endedCount = 0;
  await fc.assert(
    fc.property(
      scenario,
      form,
      entry,
      (drawn, wordsOf, { ending, stepsMax, passedMs, partCount }) => {
        const { keysInOneMapMax, before, calls } = drawn;
        const [node, twin] = [prepared(keysInOneMapMax, before), prepared(keysInOneMapMax, before)];
        const [name = '', ...args] = wordsOf([ending, ...counted(calls)]);
        const whole = encodeCommand(
          { spec: findCommand(name) as CommandSpec, args },
          node.metadata(passedMs, { id: 'client', serial: 1 }),
        );
        const splitter = new CommandSplitter([whole], Math.ceil(whole.length / partCount));
        const parts = Array.from({ length: partCount }, () =>
          encodePart(splitter.take(node.machine.logTimeMs)),
        );
        for (const data of partCount === 1 ? [whole] : parts) {
          let reply = node.machine.applyIfShort(data, null, stepsMax);
          if (reply === null) {
            endedCount += 1;
            assert.deepEqual(node.observe(), twin.observe());
            assert.ok(node.machine.estimateEntryUs({ kind: 'command', data }) > 0);
            reply = node.machine.applyIfShort(data, null, stepsMax);
          }
          assert.deepEqual(reply, twin.machine.apply(data));
        }
        assert.deepEqual(node.observe(), twin.observe());
      },
    ),
    { numRuns },
  );
  assert.ok(endedCount > numRuns / 2 && endedCount < numRuns, `${endedCount}`);
});

test('an aborted Lua script is rolled back, unless its log entry uses an older version of the command semantics', () => {
  const payment =
    "redis.call('decrby', 'a', 70) while true do redis.call('get', 'a') end redis.call('incrby', 'b', 70)";
  for (const rules of allRuleSets) {
    const node = new Node(undefined, {
      ...rules,
      scriptLimits: { ...rules.scriptLimits, steps: 300_000 },
    });
    node.run(['mset', 'a', '100', 'b', '0']);
    const reply = node.run(['eval', payment, '0']);
    assert.equal(reply.includes('nothing was changed'), rules.number > 1, reply);
    assert.equal(node.run(['mget', 'a', 'b']), rules.number > 1 ? '["100", "0"]' : '["30", "0"]');
  }
});

test('keys written by a script that is then rolled back do not count as changed for WATCH', () => {
  const node = new Node();
  node.run(['set', 'text', 'a', 'px', '100']);
  node.run(['sadd', 'set', 'a']);
  const fingerprints = node.run(['fingerprint', 'text', 'set', 'absent']);
  const calls = [['persist', 'text'], ['sadd', 'set', 'b'], ['rpush', 'absent', 'a'], ['flushall']];
  node.run(forms.script(['steps', ...counted(calls)]));
  assert.equal(node.run(['fingerprint', 'text', 'set', 'absent']), fingerprints);
});

test('each kind of consumer group change is rolled back when its script is aborted', () => {
  const lines = [
    'xreadgroup group g1 bob streams stream1 >',
    'xack stream1 g1 1-1',
    'xclaim stream1 g1 bob 0 1-1',
    'xautoclaim stream1 g1 bob 0 0',
    'xgroup setid stream1 g2 $',
    'xgroup create stream1 g3 0',
    'xgroup destroy stream1 g1',
    'xgroup createconsumer stream1 g2 bob',
    'xgroup delconsumer stream1 g1 alice',
  ];
  for (const line of lines) {
    const [undone, kept, untouched] = [
      ['memory', ...counted([line.split(' ')])],
      ['return', ...counted([line.split(' ')])],
      ['memory'],
    ].map((args) => {
      const node = prepared(4096, []);
      node.run(forms.script(args));
      return node.observe();
    });
    assert.deepEqual(undone, untouched, line);
    assert.notDeepEqual(kept, untouched, line);
  }
});

test('a Lua script is aborted despite pcall when it exceeds a resource limit that Redis does not have', () => {
  const ours = [
    "redis.pcall('setrange', 'a', 2^27, 'x')",
    "redis.pcall('setbit', 'a', 2^30, 1)",
    "redis.pcall('srandmember', 'absent', -2^20 - 1)",
    "redis.call('set', 'a', ('x'):rep(2100)) redis.pcall('lcs', 'a', 'a')",
    "for i = 1, 200 do redis.call('sadd', 's', ('a'):rep(700) .. i) end redis.pcall('sscan', 's', 0, 'count', 500, 'match', '*' .. ('a'):rep(300) .. 'b')",
    "pcall(string.match, ('a'):rep(300), ('a?'):rep(300))",
    "pcall(cmsgpack.unpack, ('\\145'):rep(300) .. '\\1')",
    "local half = ('x'):rep(2^25 + 1) pcall(function() return half .. half end)",
    "pcall(string.rep, 'x', 2^26 + 1)",
  ];
  const alsoInRedis = [
    "redis.pcall('setrange', 'a', 2^29, 'x')",
    "redis.pcall('setbit', 'a', 2^32, 1)",
    'local function deeper() return 1 + deeper() end pcall(deeper)',
  ];
  for (const text of [...ours, ...alsoInRedis]) {
    const node = new Node(undefined, latestRuleSet);
    const reply = node.run(['eval', `redis.call('set', 'written', 1) ${text}`, '0']);
    const isOurs = ours.includes(text);
    assert.match(reply, isOurs ? /nothing was changed/ : /^\(nil\)$/, text);
    assert.equal(node.machine.store.has('written'), !isOurs, text);
  }
});

test('a rollback restores collections that have changed since a snapshot began, and leaves the snapshot intact', () => {
  const writes = (n: number) =>
    [`rpush l ${n}`, `sadd s ${n}`, `hset h ${n} v`, `zadd z 1 ${n}`, `xadd x ${n} a b`].map(
      (line) => line.split(' '),
    );
  const node = new Node();
  for (const words of writes(1)) node.run(words);
  const atStart = stateOf(node.machine);
  const snapshot = node.machine.beginSnapshot();
  node.run(forms.script(['return', ...counted(writes(2))]));
  const sizes = () =>
    ['llen l', 'scard s', 'hlen h', 'zcard z', 'xlen x'].map((line) => node.run(line.split(' ')));
  assert.match(node.run(forms.script(['messages', ...counted(writes(3))])), /nothing was changed/);
  assert.deepEqual(sizes(), Array(5).fill('(integer) 2'));
  assert.deepEqual(stateOf(restore(slicesOf(snapshot, 4096))), atStart);
});
