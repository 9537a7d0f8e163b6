/** Compares the keys that ACL rules are checked against with the keys that a command really uses. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, denialOf, findCommand, keysOf } from '../../../src/core/kv/index.ts';
import { describeWords } from '../fuzz/fuzz-target.ts';
import {
  type KeyUse,
  keyedNames,
  type ObservedCall,
  observedCalls,
  rulesWithout,
} from './key-uses.ts';
import { MachineClient, run, show } from './transcript.ts';

const callsEach = Number(process.env.CASES ?? 6);
const calling = ['for_user', 'ann', 'eval', 'return redis.pcall(unpack(ARGV))', '0'];
const specOf = (name: string) => findCommand(name) ?? assert.fail();
const hasOptionsWithKeys = (name: string) => specOf(name).hasMovableKeys === true;
const callsOf = (name: string) =>
  observedCalls(name, callsEach * (hasOptionsWithKeys(name) ? 50 : 1));

function uncheckedUses({ words, uses, machine }: ObservedCall): string[] {
  const [name = '', ...args] = words;
  const isChecked = (use: KeyUse) => {
    run(machine, ['user_set', 'secret', 'nopass', 'ann', ...rulesWithout(use, words)]);
    const user = machine.keyspace.users.get('ann') ?? assert.fail();
    const inScript = show(run(machine, [...calling, ...words]));
    return (
      denialOf(user, specOf(name), args)?.reason === 'key' &&
      /can't access|access a key|not allowed from script|Unknown Redis command/.test(inScript)
    );
  };
  return uses
    .filter((use) => !isChecked(use))
    .map(({ key, needs }) => `${describeWords(words)}: ${key} (${needs})`);
}

test('a call is denied without the permission for any key that it uses, also in a script', () => {
  assert.deepEqual(
    keyedNames.flatMap((name) => [...callsOf(name)].flatMap(uncheckedUses)),
    [],
  );
});

test('a valid call needs no permission for a word that only looks like one of its keys', () => {
  const unused: string[] = [];
  for (const name of keyedNames.filter(hasOptionsWithKeys)) {
    const accepted = [...callsOf(name)].filter(({ isAccepted }) => isAccepted);
    assert.ok(accepted.length > callsEach, `too few calls of ${name} are valid`);
    for (const { words, uses } of accepted)
      for (const { key } of keysOf(specOf(name), words.slice(1)))
        if (!uses.some((use) => use.key === key)) unused.push(`${describeWords(words)}: ${key}`);
  }
  assert.deepEqual(unused, []);
});

test('a call with a mistake still has the keys that Redis finds by their keywords', () => {
  for (const [line, keys] of [
    ['sort list limit from count store sorted', ['list', 'sorted']],
    ['georadius places east north 1 km storedist near', ['places', 'near']],
    ['xread count many streams a b 0 0', ['a', 'b']],
  ] as const) {
    const [name = '', ...args] = line.split(' ');
    assert.deepEqual(
      keysOf(specOf(name), args).map(({ key }) => key),
      keys,
    );
  }
});

test('before rule set 7, a script is checked against the keys that follow a keyword', () => {
  for (const rules of allRuleSets) {
    const client = new MachineClient(allRuleSets.slice(0, rules.number));
    const ask = (line: string) => show(client.run(line.split(' ')));
    const isDenied = (line: string) =>
      /can't access|access a key/.test(show(client.run([...calling, ...line.split(' ')])));
    ask('user_set secret nopass ann on ~stream* ~store +@all');
    ask('xgroup create payroll streams 0 mkstream');
    assert.deepEqual(
      [
        isDenied('xreadgroup count 1 group streams streamer streams payroll >'),
        isDenied('sort stream store store alpha'),
      ],
      [rules.number >= 7, rules.number < 7],
    );
  }
});

test('from rule set 7 on, a script tells the BLOCK option from a name', () => {
  for (const rules of allRuleSets) {
    const client = new MachineClient(allRuleSets.slice(0, rules.number));
    const isRefused = (options: string) => {
      const words = [...calling.slice(2), 'xreadgroup', ...options.split(' '), 'streams', 's', '>'];
      return /BLOCK option/.test(show(client.run(words)));
    };
    assert.deepEqual(
      [
        isRefused('group g c block 1'),
        isRefused('group streams c block 1'),
        isRefused('group block c'),
      ],
      [true, rules.number >= 7, rules.number < 7],
    );
  }
});
