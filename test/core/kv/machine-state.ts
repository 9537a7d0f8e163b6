/** Helpers for tests that compare state machines and take their snapshots. */

import {
  type CommandMetadata,
  type StateMachine,
  StateMachineRestorer,
  type StateMachineSnapshot,
} from '../../../src/core/kv/index.ts';
import type { Store } from '../../../src/core/kv/store/store.ts';
import type { Value } from '../../../src/core/kv/store/store-snapshot.ts';
import { fc } from '../../helpers/fast-check.ts';
import { contentOf, entriesOf } from './content.ts';
import { run } from './transcript.ts';

/** Returns a copy of everything on which `apply` and `read` depend. */
export function stateOf(machine: StateMachine) {
  const { keyspace, sessions, logTimeMs } = machine;
  return {
    digest: machine.digest(),
    logTimeMs,
    ruleSet: keyspace.rules.number,
    changeCount: keyspace.ownership.changeCount,
    recentWrites: [keyspace.recentWrites.count, keyspace.recentWrites.save()],
    usedBytes: keyspace.usedBytes,
    scriptRuns: keyspace.scripts.runCount,
    scripts: [...keyspace.scripts.values()],
    libraries: keyspace.scripts.libraries.values(),
    users: [keyspace.users.births, keyspace.users.secret, keyspace.users.all()],
    size: keyspace.size,
    sessions: [...sessions.values()],
    forgotten: structuredClone(sessions.forgotten),
    databases: new Map(keyspace.filled().map((store) => [store.number, keysOf(store)])),
  };
}

function keysOf(store: Store) {
  const describe = ([key, value]: readonly [string, Value]) =>
    [key, [contentOf(value), store.deadlineMs(key)]] as const;
  return new Map(entriesOf(store).map(describe));
}

interface Step {
  readonly words: readonly string[];
  readonly passedMs: number;
  readonly session: CommandMetadata['session'];
  readonly database: number;
}

const key = fc.constantFrom('', 'a', 'b', 'c', 'd', 'k'.repeat(40));
const value = fc.oneof(
  fc.constantFrom('', '0', '41', '9223372036854775807', '\u0000\u00ff\r\n'),
  fc.string({ unit: 'binary-ascii', maxLength: 30 }),
  fc.integer({ min: 100, max: 3000 }).map((length) => 'v'.repeat(length)),
);
const lifetimeMs = fc.constantFrom('1', '10', '30', '2000000');
/** The keys of the generated collections. There are only a few, so that the same collections keep growing and changing. */
const collection = fc.constantFrom('h', 'l', 's', 'z', 'x');
const member = fc.oneof(fc.constantFrom('a', 'b', '1', '2'), value);
const many = fc
  .integer({ min: 1, max: 700 })
  .map((count) => Array.from({ length: count }, (_, at) => `${at}`));
const collectionWords = fc.oneof(
  fc.tuple(fc.constant('hset'), fc.constant('h'), member, value),
  fc.tuple(fc.constantFrom('lpush', 'rpush'), fc.constant('l'), member),
  fc.tuple(fc.constant('sadd'), fc.constant('s'), member),
  fc.tuple(fc.constant('zadd'), fc.constant('z'), fc.constantFrom('1', '2.5', '-0'), member),
  many.map((members) => ['sadd', 's', ...members]),
  many.map((members) => ['rpush', 'l', ...members]),
  many.map((members) => ['hset', 'h', ...members, ...members.slice(0, members.length % 2)]),
  many.map((members) => ['zadd', 'z', ...members.flatMap((each) => [each, each])]),
  fc.tuple(fc.constant('hdel'), fc.constant('h'), member),
  fc.tuple(fc.constant('lrem'), fc.constant('l'), fc.constant('0'), member),
  fc.tuple(fc.constant('ltrim'), fc.constant('l'), fc.constantFrom('0', '5'), fc.constant('300')),
  fc.tuple(fc.constantFrom('spop', 'zpopmin'), fc.constantFrom('s', 'z'), fc.constant('3')),
  fc.tuple(fc.constant('zremrangebyrank'), fc.constant('z'), fc.constant('2'), fc.constant('200')),
  fc.tuple(fc.constant('xadd'), fc.constant('x'), fc.constantFrom('*', '5-*'), member, value),
  fc.tuple(
    fc.constant('setbit'),
    fc.constant('bits'),
    fc.constantFrom('3', '200000'),
    fc.constantFrom('0', '1'),
  ),
  fc.constant(['xgroup', 'create', 'x', 'g', '0', 'mkstream']),
  fc.constantFrom('>', '0').map((id) => ['xreadgroup', 'group', 'g', id, 'streams', 'x', id]),
  fc.tuple(fc.constantFrom('xdel', 'xtrim'), fc.constant('x'), fc.constant('maxlen'), member),
  fc.tuple(fc.constantFrom('rename', 'renamenx'), collection, collection),
  fc.tuple(fc.constant('copy'), collection, collection, fc.constant('replace')),
  fc.tuple(fc.constantFrom('del', 'persist', 'incr'), collection),
  fc.tuple(fc.constant('pexpire'), collection, lifetimeMs),
);
const script = fc.constantFrom(
  "return redis.call('set', KEYS[1], ARGV[1])",
  "return redis.call('set', KEYS[1], math.random(1e9))",
  "redis.call('append', KEYS[1], tostring({})) return redis.call('get', KEYS[1])",
  'local t = {} for key in pairs({[{}] = 1, [{}] = 2, x = 3}) do t[#t + 1] = tostring(key) end return t',
  "redis.call('del', KEYS[1]) error('no')",
);
const words = fc.oneof(
  { weight: 12, arbitrary: collectionWords },
  { weight: 8, arbitrary: fc.tuple(fc.constant('set'), key, value) },
  fc.tuple(fc.constant('set'), key, value, fc.constantFrom('nx', 'xx', 'get')),
  fc.tuple(fc.constant('set'), key, value, fc.constant('px'), lifetimeMs),
  fc.tuple(fc.constant('set'), key, value, fc.constant('keepttl')),
  fc.tuple(fc.constant('pexpire'), key, lifetimeMs),
  fc.tuple(fc.constant('persist'), key),
  fc.tuple(fc.constant('mset'), key, value, key, value),
  fc.tuple(fc.constant('append'), key, value),
  fc.tuple(fc.constantFrom('incr', 'decr'), key),
  { weight: 4, arbitrary: fc.tuple(fc.constant('del'), key, key) },
  fc.tuple(fc.constantFrom('flushall', 'flushdb')),
  fc.tuple(fc.constant('move'), collection, fc.constantFrom('0', '1')),
  fc.tuple(fc.constant('swapdb'), fc.constantFrom('0', '1'), fc.constantFrom('1', '2')),
  fc.tuple(fc.constant('eval'), script, fc.constant('1'), key, value),
);

/** Generates a random write command. `passedMs` is how far the state machine's clock advances before it. */
export const step: fc.Arbitrary<Step> = fc.record({
  words,
  passedMs: fc.oneof(fc.nat(20), fc.constantFrom(0, 1_800_000, 3_600_000)),
  database: fc.constantFrom(0, 0, 0, 1),
  session: fc.option(
    fc.record({ id: fc.constantFrom('me', 'you', 's'.repeat(30)), serial: fc.nat(5) }),
  ),
});

export function apply(machine: StateMachine, { words, passedMs, session, database }: Step) {
  return run(machine, words, { logTimeMs: machine.logTimeMs + passedMs, session }, database);
}

/** Returns the remaining slices of a snapshot. */
export function slicesOf(snapshot: StateMachineSnapshot, bytesMax: number): string[] {
  for (const slices: string[] = []; ;) {
    const { data, isLast } = snapshot.take(bytesMax);
    slices.push(data);
    if (isLast) return slices;
  }
}

export function restore(
  slices: readonly string[],
  ruleSets?: StateMachine['ruleSets'],
): StateMachine {
  const restorer = new StateMachineRestorer(undefined, ruleSets);
  for (const slice of slices) restorer.take(slice);
  return restorer.finish();
}

/** Returns distinct keys with equal hashes. Only the first and the last 64 bytes of a key are hashed. */
export function sameHashKeys(count: number): string[] {
  const end = 'x'.repeat(64);
  return Array.from({ length: count }, (_, at) => `${end}${1000 + at}${end}`);
}
