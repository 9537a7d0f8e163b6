/**
 * Tests the table of verbs (CLI subcommands) and everything derived from it. Their syntax is tested
 * in test/programs/cli/verb-words.test.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type Intent,
  intentVerbs,
  nodeNamesOf,
  parseVerbLine,
  usageOfVerb,
  verbGroups,
  verbLineOf,
  verbs,
  withNodesReplaced,
} from '../../../src/core/control/index.ts';
import { didYouMean } from '../../../src/core/control/values/did-you-mean.ts';
import { completeWith, verbCompletions } from '../../../src/core/control/verbs/complete-verb.ts';
import { fc } from '../../helpers/fast-check.ts';
import { clusterView } from './fixtures.ts';

test('CLI subcommands have unique names and are listed by group', () => {
  assert.equal(new Set(verbs.map(({ name }) => name)).size, verbs.length);
  const groups = verbs.map(({ group }) => group).filter((group, at, all) => group !== all[at - 1]);
  assert.deepEqual(groups, Object.keys(verbGroups));
});

test('the usage examples of the cluster control commands round-trip through parsing and formatting', () => {
  for (const { name, examples } of intentVerbs) {
    assert.ok(examples.length > 0, name);
    for (const example of examples) {
      const intent = parseVerbLine(example);
      assert.equal(intent.type, name);
      assert.deepEqual(verbLineOf(intent).split(' ').sort(), example.split(' ').sort());
    }
  }
});

test('CLI arguments with quotes and special characters are unchanged after being formatted and parsed again', async () => {
  const text = fc.string({ unit: fc.constantFrom(...`a1 -'"\\$;=é\n`), minLength: 1 });
  await fc.assert(
    fc.property(text, fc.boolean(), (word, oneWay) => {
      const intents: Intent[] = [
        { type: 'record', isOn: true, file: word },
        { type: 'cut', from: word, to: 'n2', oneWay },
      ];
      for (const intent of intents) assert.deepEqual(parseVerbLine(verbLineOf(intent)), intent);
    }),
    { numRuns: 300 },
  );
  const file = '/tmp/my run.jsonl';
  assert.equal(verbLineOf({ type: 'record', isOn: true, file }), `record '${file}'`);
});

test('the usage line of a CLI subcommand shows its arguments, choices and options', () => {
  const usages = intentVerbs.map(usageOfVerb);
  for (const usage of [
    'kill <node|leader|all>',
    'heal [a] [b]',
    'partition <groups...>',
    'disk <node> <ok|slow|full|failing|lying> [ms]',
    'link <a> <b> [--one-way] [--drop <share>] [--delay <ms>] [--jitter <ms>]',
  ]) {
    assert.ok(usages.includes(usage), usage);
  }
});

test('an alias such as `followers` in a CLI command is expanded only where a node name is expected', () => {
  const nodes: Record<string, string[]> = { leader: ['n1'], followers: ['n2', 'n3'], slow: ['n2'] };
  for (const [line, names, lines] of [
    ['kill leader', ['leader'], ['kill leader']],
    ['kill all', [], ['kill all']],
    ['pause followers', ['followers'], ['pause n2', 'pause n3']],
    ['disk leader ok', ['leader'], ['disk n1 ok']],
    ['disk slow slow 5', ['slow'], ['disk n2 slow 5']],
    ['heal', [], ['heal']],
    ['heal leader slow', ['leader', 'slow'], ['heal n1 n2']],
    ['partition leader followers', ['leader', 'followers'], ['partition n1 n2,n3']],
    ['run 7', [], ['run 7']],
    [
      'link --drop=0.5 leader followers',
      ['leader', 'followers'],
      ['link n1 n2 --drop 0.5', 'link n1 n3 --drop 0.5'],
    ],
  ] as const) {
    const intent = parseVerbLine(line);
    assert.deepEqual(nodeNamesOf(intent), names, line);
    assert.deepEqual(withNodesReplaced(intent, (name) => nodes[name] ?? []).map(verbLineOf), lines);
  }
});

test('didYouMean suggests the closest words, and nothing if no word is close', () => {
  const words = ['kill', 'log', 'logs', 'restart', '--one-way'];
  for (const [typed, guess] of [
    ['kil', ' (Did you mean kill?)'],
    ['KILL', ' (Did you mean kill?)'],
    ['rsetrat', ' (Did you mean restart?)'],
    ['logg', ' (Did you mean one of log, logs?)'],
    ['-oneway', ' (Did you mean --one-way?)'],
    ['explode', ''],
    ['', ''],
  ] as const) {
    assert.equal(didYouMean(typed, words), guess, typed);
  }
});

test('completion offers the verbs, nodes, values and unused options that fit at the end of a line', () => {
  for (const [line, offered, completed = line] of [
    ['', ''],
    [' ki', 'kill', ' kill '],
    ['kill', ''],
    ['res', 'restart resume'],
    ['q', 'quit', 'quit '],
    ['nonsense ', ''],
    ['kill ', 'n1 n2 n3 leader all'],
    ['kill n1 ', ''],
    ['disk n1 f', 'full failing'],
    ['partition n1 n2,', 'n1 n2 n3', 'partition n1 n2,n'],
    ['link --drop ', ''],
    ['link --drop 1 --one-way --delay=5 n1 ', 'n1 n2 n3 --jitter'],
  ] as const) {
    const candidates = verbCompletions(line, clusterView(), ['quit']);
    assert.deepEqual([candidates.join(' '), completeWith(line, candidates)], [offered, completed]);
  }
  assert.deepEqual(verbCompletions('res', { ...clusterView(), supports: ['resume'] }), ['resume']);
});
