/**
 * Looks for commands that show data to a user who may only write it. Each generated call runs on two stores that differ
 * only in that data. If the replies differ, or the keys that the user may read, then something has leaked.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import {
  allCommands,
  allRuleSets,
  denialOf,
  findCommand,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { CommandGenerator, inTransaction } from '../fuzz/command-generator.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { contentOf, entriesOf } from './content.ts';
import { dated, run, show } from './transcript.ts';

const drawsPerCommand = 60;

/**
 * The user may only write the keys that end in 1. Their sizes are no secret, as in Redis, and neither is whether a write
 * has changed anything. So the two versions have equal sizes, and no generated argument tells them apart.
 */
function machineWith(digit: string, ruleSet: number) {
  const machine = newMachine({ ruleSet });
  const lines = [
    'user_set secret nopass ann on %W~*1 ~*2 +@all',
    'mset string1 777# string2 41',
    'hset hash1 a 777# b 777#.5 secret# secret#',
    'rpush list1 777# 1 778#',
    'sadd set1 777# 1 778#',
    'zadd zset1 777# a 778# b 779# c 780# 1 781# secret#',
    'geoadd geo1 13.3# 38.1# a 13.4# 38.2# b 13.5# 38.3# secret#',
    'pfadd hll1 secret#',
    ...['1-1', '2-1', '3-1'].map((id) => `xadd stream1 ${id} secret# secret#`),
    'xgroup create stream1 g1 0',
    'xreadgroup group g1 secret# count 2 streams stream1 >',
    ...['rpush list2 1', 'sadd set2 1', 'zadd zset2 1 a 2 1'],
  ];
  for (const line of lines) run(machine, line.replaceAll('#', digit).split(' '), dated);
  return machine;
}

/** One version of the store. It is built again only after a call has changed it, which most calls do not. */
class Version {
  readonly #build: () => StateMachine;
  #machine: StateMachine;

  constructor(digit: string, ruleSet: number) {
    this.#build = () => machineWith(digit, ruleSet);
    this.#machine = this.#build();
  }

  /** Returns all that the user learns from the call in a script, and if it is allowed, alone and in a transaction. */
  seenBy(words: Words): string {
    const [name = '', ...args] = words;
    const { users, rules } = this.#machine.keyspace;
    const user = users.get('ann') ?? assert.fail();
    const isAllowed = !denialOf(user, findCommand(name) ?? assert.fail(name), args, rules);
    const script = ['for_user', 'ann', 'eval', 'return redis.pcall(unpack(ARGV))', '0', ...words];
    const calls = [script, ...(isAllowed ? [words, inTransaction([words])] : [])];
    return JSON.stringify(calls.map((call) => this.#outcomeOf(call)));
  }

  #outcomeOf(call: Words): readonly unknown[] {
    const { keyspace } = this.#machine;
    const summary = () => `${keyspace.usedBytes} ${keyspace.database(0).digest}`;
    const before = summary();
    const reply = show(run(this.#machine, call, dated));
    if (summary() === before) return [reply];
    this.#machine = this.#build();
    const readable = keyspace
      .filled()
      .flatMap(entriesOf)
      .filter(([key]) => key.endsWith('2'));
    return [reply, readable.map(([key, value]) => [key, contentOf(value)])];
  }
}

function leakingCommands(ruleSet: number, names: readonly string[]): string[] {
  const [one, other] = [new Version('3', ruleSet), new Version('4', ruleSet)];
  return names.filter((name) => {
    const generator = new CommandGenerator(new Prng(1));
    const calls = Array.from({ length: drawsPerCommand }, () => generator.draw(name));
    const distinct = new Map(calls.map((words) => [words.join(' ').toLowerCase(), words]));
    return distinct.values().some((words) => one.seenBy(words) !== other.seenBy(words));
  });
}

test('no command shows or copies the data of a key that its user may only write', () => {
  // A script sees only what the commands that it calls return.
  const specs = [...allCommands()].filter(
    ({ internalTo, group }) => !internalTo && group !== 'scripting',
  );
  assert.deepEqual(
    leakingCommands(
      allRuleSets.length,
      specs.map(({ name }) => name),
    ),
    [],
  );
});

test('the search finds the leaks that rule set 7 shares with Redis', () => {
  const names = ['xclaim', 'xautoclaim', 'zadd'];
  assert.deepEqual(leakingCommands(7, names), names);
});
