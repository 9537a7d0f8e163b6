/** Compares the spellings of numbers with the recorded replies of Redis, and with those of older rule sets. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, argsAfterWait, findCommand } from '../../../src/core/kv/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { formsByName } from '../fuzz/command-forms.ts';
import { readTable } from './call-tables.ts';
import { assertRecorded } from './recordings.ts';
import { dataAnswer, dataTable, spellingCases, spellingsRecorder } from './spellings.ts';
import { MachineClient, show } from './transcript.ts';

test('commands read each spelling of a number as Redis does', () => {
  const client = new MachineClient();
  const ask = (words: readonly string[]) => encodeReply(client.run(words), 2);
  let isChanged = true;
  const answers = spellingCases(dataTable).map((each) => {
    // Most spellings are refused, and leave the data ready for the next one.
    if (isChanged || !each.sharesSetup) for (const words of each.setup()) client.run(words);
    const reply = ask(each.words);
    const checks = reply.startsWith('-') ? null : each.checks;
    isChanged = checks !== null;
    return dataAnswer(each, [reply, ...(checks ?? []).map(ask)]);
  });
  assertRecorded(dataTable, answers, spellingsRecorder);
});

test('the table of spellings has every command that takes a number', () => {
  const numeric =
    /<(n:\w+|lifetime|date|cursor|count|index|offset|integer|float|score|id|place|length|timeout|database|streams)>/;
  const calls = readTable(dataTable).flatMap(({ calls }) => calls.map(({ text }) => text));
  const isListed = (name: string) =>
    calls.some((call) => call.startsWith(`${name} `) || call.includes(`'${name}'`));
  const missing = [...formsByName].filter(
    ([name, form]) => numeric.test(form) && !findCommand(name)?.internalTo && !isListed(name),
  );
  assert.deepEqual(missing, []);
});

function clientUnder(ruleSet: number): MachineClient {
  const client = new MachineClient(allRuleSets.slice(0, ruleSet));
  const setup = 'xadd s 1 f v,xgroup create s g 0,zadd z 1 a,rpush l 0x.8,set n 1e4931';
  for (const line of setup.split(',')) client.run(line.split(' '));
  return client;
}

const routes: Readonly<Record<string, (words: string[]) => string[]>> = {
  directly: (words) => words,
  'in a script': (words) => ['eval', 'return redis.pcall(unpack(ARGV))', '0', ...words],
  'in a transaction': (words) => ['transaction', '0', `${words.length}`, ...words],
};

for (const [route, wrap] of Object.entries(routes))
  test(`rule set 5 still refuses the spellings that rule set 6 adds, ${route}`, () => {
    for (const call of [
      ...['xadd s 5-01 f v', 'xadd s +5-* f v', 'xtrim s minid 01', 'xdel s 01', 'xsetid s 02'],
      ...['xrange s 00 +', 'xread streams s 00', 'xgroup setid s g 00', 'xack s g 01'],
      ...['xreadgroup group g c streams s 00', 'xclaim s g c 0 01', 'xautoclaim s g c 0 00'],
      ...['zadd z 0x1p1 a', 'zcount z 0x.8 1', 'zunion 1 z weights 0x.8', 'geoadd g 0x.8 1 a'],
      ...['incrbyfloat k 0x1', 'hincrbyfloat h f 1e000001', 'sort l', 'scan +0', 'zscan z -0'],
      ...['lcs a b minmatchlen 1000000000000000', 'blmpop -0.0001 1 l left'],
    ]) {
      const replies = [5, 6].map((ruleSet) => clientUnder(ruleSet).run(wrap(call.split(' '))));
      const refused = replies.map((reply) => show(reply).includes('(error)'));
      assert.deepEqual(refused, [true, false], call);
    }
  });

test('a transaction under rule set 5 checks a spelling before it looks at the key', () => {
  const reply = clientUnder(5).run('transaction 0 4 xtrim none minid 01'.split(' '));
  assert.match(show(reply), /Invalid stream ID/);
});

test('INCRBYFLOAT refuses a sum beyond the largest long double from rule set 6 on', () => {
  const types = [5, 6].map((ruleSet) => {
    const client = clientUnder(ruleSet);
    client.run(['incrbyfloat', 'n', '8e4931']);
    return client.run(['incrbyfloat', 'n', '9e4931']).type;
  });
  assert.deepEqual(types, ['bulk', 'error']);
});

test('a command costs no less if its numbers have a rare spelling', () => {
  const client = clientUnder(6);
  const fill =
    "for i = 2, 2000 do redis.call('xadd', 's', i, 'f', 'v') redis.call('zadd', 'z', i, i) end";
  client.run(['eval', fill, '0']);
  const costOf = (call: string) => {
    const [name = '', ...args] = call.split(' ');
    return client.machine.estimateUs({ spec: findCommand(name) ?? assert.fail(name), args });
  };
  for (const [usual, rare] of [
    ['xrange s 0 +', 'xrange s 00 +'],
    ['xread streams s 0', 'xread streams s +0'],
    ['xtrim s minid 2000', 'xtrim s minid 02000'],
    ['zrangebyscore z 0.5 inf', 'zrangebyscore z 0x.8 inf'],
    ['incrbyfloat k 1e4000', 'incrbyfloat k 1e0000004000'],
    ['incrbyfloat k 1e4000', 'incrbyfloat k 0x1p13287'],
  ] as const)
    assert.ok(costOf(usual) > 100 && costOf(rare) >= costOf(usual), rare);
});

test('a hexadecimal timeout is reduced by the time already waited', () => {
  const spec = findCommand('blpop') ?? assert.fail();
  assert.deepEqual(argsAfterWait({ spec, args: ['k', '0x1.8'] }, 500), ['k', '1']);
});
