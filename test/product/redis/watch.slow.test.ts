/**
 * Compares with redis-server which commands abort a transaction that watches a key. `CALLS` sets the number of random
 * calls, as in differential.slow.test.ts.
 */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { allCommands, findCommand, keysOf } from '../../../src/core/kv/index.ts';
import { eventCases } from '../../core/kv/event-cases.ts';
import { MachineClient, passTime } from '../../core/kv/transcript.ts';
import { aborts, takeFingerprint, watchKey } from '../../core/kv/watching.ts';
import { fc } from '../../helpers/fast-check.ts';
import { missing } from '../../helpers/tools.ts';
import { callGroups } from './call-groups.ts';
import { RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

type Words = readonly string[];

const callCount = Number(process.env.CALLS ?? 5000);
const callsPerRun = 30;
const databases = [0, 1, 2, 3];
const expiryMs = 100;

const skip = missing('redis-server');
const started = skip ? null : await start();

/** Starts Redis, with a further connection for each key that is watched at a time. */
async function start() {
  const redis = await RedisPeer.start({ after });
  const watchers = Array.from({ length: 10 * databases.length }, () => redis.another({ after }));
  return { redis, watchers: await Promise.all(watchers) };
}

/** Empties Redis, and returns it together with a new state machine. */
async function begin() {
  const { redis, watchers } = started ?? assert.fail();
  await redis.ask([['select', '0'], ['flushall'], ['function', 'flush']]);
  return { redis, watchers, client: new MachineClient() };
}
type Servers = Awaited<ReturnType<typeof begin>>;

/** Runs commands on both servers. `sleep` waits for the keys that were given `expiryMs`. */
async function send({ redis, client }: Servers, commands: readonly Words[]): Promise<void> {
  for (const words of commands) {
    if (words[0] === 'sleep') {
      passTime(client.machine, expiryMs);
      await setTimeout(expiryMs + 5);
    } else {
      client.run(words);
      // Inside a transaction, a blocking command does not wait.
      await redis.ask([['multi'], words, ['exec']]);
    }
  }
}

/** Watches each key by itself in each database, runs the commands, and compares whose transactions are aborted. */
async function compare(servers: Servers, keys: Words, commands: readonly Words[], note = '') {
  const { machine } = servers.client;
  const places = [...new Set(keys)].flatMap((key) => databases.map((at) => [key, at] as const));
  const { watchers } = servers;
  const askEach = (commandsFor: (key: string, database: number) => Words[]) =>
    Promise.all(places.map((place, at) => (watchers[at] as RedisPeer).ask(commandsFor(...place))));
  await askEach((key, database) => [
    ['select', `${database}`],
    ['watch', key],
  ]);
  const watches = places.map((place) => watchKey(machine, ...place));
  const early = places.map((place) => takeFingerprint(machine, ...place));
  await send(servers, commands);
  const named = (aborted: readonly boolean[]) => places.filter((_, at) => aborted[at]).join(' ');
  const replies = await askEach(() => [['multi'], ['exec']]);
  const expected = named(replies.map((pair) => pair.map(sentText).includes('*-1\r\n')));
  const label = `${note}${commands.map((words) => words.join(' ')).join('; ')}`;
  const check = (aborted: readonly boolean[], when: string) =>
    assert.equal(`${label} ${when}: ${named(aborted)}`, `${label} ${when}: ${expected}`);
  check(
    watches.map((watch) => aborts(machine, watch.forExec())),
    'before EXEC',
  );
  for (const watch of watches) watch.end();
  // An EXEC that a SWAPDB overtakes is aborted in doubt.
  if (commands.some(([name]) => name === 'swapdb')) return;
  check(
    early.map((watched) => aborts(machine, watched)),
    'while EXEC is on its way',
  );
}

const call = 'redis.pcall(unpack(ARGV))';
const forms = {
  alone: (words: Words) => words,
  'in a script': (words: Words) => ['eval', call, '0', ...words],
  'in a script that then fails': (words: Words) => ['eval', `${call} error('no')`, '0', ...words],
};

function isPlain([name = '']: Words): boolean {
  const spec = findCommand(name);
  return !spec?.isRefusedInScripts && !spec?.timeout;
}

const keysIn = (words: Words) => words.slice(1).filter((word) => /^[a-z]/i.test(word));

test('the fixed cases have every command that writes keys', () => {
  const names = new Set(eventCases.map(({ words }) => words[0]));
  const lacking = [...allCommands()].filter(
    ({ name, kind, since, group }) =>
      kind === 'write' && since && group !== 'scripting' && !names.has(name),
  );
  assert.deepEqual(
    lacking.map(({ name }) => name),
    [],
  );
});

for (const [where, form] of Object.entries(forms)) {
  test(`each write ${where}, also when repeated, aborts the same transactions as in Redis`, {
    skip,
  }, async () => {
    for (const repeats of [1, 2]) {
      const servers = await begin();
      for (const { words } of eventCases)
        for (let count = 0; count < repeats; count += 1)
          await compare(servers, keysIn(words), [isPlain(words) ? form(words) : words]);
    }
  });
}

const values = {
  nothing: [],
  'a string': ['set k 1'],
  'an empty string': ['set k '],
  'a long string': ['setbit k 900000 1', 'setbit k 3 1'],
  'a string with a TTL': ['set k 1 ex 1000'],
  'a HyperLogLog': ['pfadd k a'],
  'a list': ['rpush k a b'],
  'a set': ['sadd k 1 2'],
  'a hash': ['hset k a 1'],
  'a sorted set': ['zadd k 1 a 2 b'],
  'a stream': ['xadd k 2-1 a 1', 'xgroup create k group 0'],
};
const split = (lines: readonly string[]) => lines.map((line) => line.split(' '));

/** Writes that may leave a key as it was, besides those among the fixed cases. */
const idleWrites = split(
  `append s |setrange s 0 |setrange s 0 1|setrange s 200000 |set s 1 xx|set s 1 get|set s 1 keepttl|incrby s 0
  incrbyfloat s 0|getex s|expire s 1000 nx|expire s 9 gt|expire s 5000 lt|setbit s 3 1|setbit s 0 0|pfadd s
  pfmerge s|pfmerge s s|bitfield s get u8 0|bitfield s incrby u8 0 0|bitop or s s|bitfield s set u1 3 1
  bitfield s set u1 0 0 overflow fail incrby u2 0 9|lpop s 0|lset s 0 a|lrem s 0 z
  linsert s before z z|sort s alpha store s|spop s 0|sadd s 1|srem s 9|sunionstore s s|hset s a 1|hsetnx s a 1
  hincrby s a 0|hincrbyfloat s a 0|hdel s z|zadd s 1 a|zadd s xx 1 z|zadd s gt 0 a|zincrby s 0 a|zadd s incr 0 a
  zpopmin s 0|zremrangebyrank s 5 9|zunionstore s 1 s|zrangestore s s 0 -1|xtrim s maxlen 9|xdel s 9-9
  xadd s nomkstream 9-9 a 1|xadd s maxlen 0 9-9 a 1|xgroup create s other 0 mkstream|renamenx s s|move s 1`.split(
    /\||\n */,
  ),
);

for (const [what, lines] of Object.entries(values)) {
  test(`each write to ${what} aborts the same transactions as in Redis`, { skip }, async () => {
    for (const words of [...eventCases.map((each) => each.words), ...idleWrites]) {
      const spec = findCommand(words[0] ?? '') ?? assert.fail();
      const [first] = keysOf(spec, words.slice(1));
      const renamed = words.map((word) => (word === first?.key ? 'k' : word));
      const servers = await begin();
      await send(servers, split(lines));
      await compare(servers, ['k'], [renamed]);
    }
  });
}

const scenes = [
  ['', 'set k 1; del k'],
  ['', 'set k 1; flushdb'],
  ['', 'set k 1; rename k other'],
  ['', `set k 1 px ${expiryMs}; sleep`],
  ['set k 1', 'incr k; decr k'],
  ['set k 1', 'flushall; set k 1'],
  ['set k 1', 'expire k 100; persist k'],
  ['set k 1', 'rename k other; rename other k'],
  ['set k 1', 'swapdb 0 1; swapdb 0 1'],
  ['set k 1', 'swapdb 0 0'],
  ['set k 1; copy k k db 1', 'swapdb 0 1'],
  ['set k 1', 'swapdb 0 1; swapdb 1 2; swapdb 2 0'],
  ['set k 1', 'move k 1; select 1; move k 0'],
  ['sadd k a', 'srem k a; sadd k a'],
  [`set k 1 px ${expiryMs}`, 'sleep'],
  [`set k 1 px ${expiryMs}; sleep`, 'del k; swapdb 0 1; flushall'],
] as const;

test('expiry and changes that cancel out abort the same transactions as in Redis', {
  skip,
}, async () => {
  for (const scene of scenes) {
    const [before = [], between = []] = scene.map((text) => split(text ? text.split('; ') : []));
    const servers = await begin();
    await send(servers, before);
    await compare(servers, ['k', 'other'], between, `${scene[0]}; WATCH; `);
  }
});

for (const [what, calls] of Object.entries(callGroups)) {
  test(`random commands on ${what} abort the same transactions as in Redis`, { skip }, async () => {
    const drawn = fc.array(fc.oneof(...calls), { maxLength: callsPerRun, size: 'max' });
    const property = fc.asyncProperty(drawn, async (list) => {
      const servers = await begin();
      const isKey = (word: string) => /^[a-z]+[1-3]$/.test(word);
      const all = list.flatMap((words) => words.filter(isKey));
      for (const words of list) {
        const own = words.filter(isKey);
        // Redis counts PFCOUNT as a write when it caches its result in the value.
        if (words[0] === 'pfcount') await send(servers, [words]);
        else await compare(servers, own.length > 0 ? own : all.slice(0, 2), [words]);
      }
    });
    const numRuns = Math.ceil((2 * callCount) / callsPerRun / Object.keys(callGroups).length);
    await fc.assert(property, { numRuns });
  });
}
