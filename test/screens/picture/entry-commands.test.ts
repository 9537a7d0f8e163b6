/** Tests how the commands of the entries on screen are fetched and abbreviated. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { NodeView, Question } from '../../../src/core/control/index.ts';
import {
  commandsIn,
  EntryCommands,
  logGrid,
  logLabels,
  shortForm,
  slideCommand,
} from '../../../src/screens/picture/index.ts';
import { nodeWith, viewOf } from './made-up.ts';

/** Every node answers that entry 1 has term 1 and is called by the node's name, and knows no other entry. */
function start(t: TestContext, known = new Map<string, string>()) {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const calls: string[] = [];
  const ask = async (question: Question) => {
    calls.push(Object.values(question).join(' '));
    if (question.node === 'n9') throw new Error('no answer');
    const entries =
      question.type === 'why' && question.index > 1
        ? []
        : [{ index: 1, term: 1, command: question.node }];
    return { entries } as never;
  };
  const commands = new EntryCommands(known, ask, () => calls.push('learned'));
  const after = async (ms: number) => {
    t.mock.timers.tick(ms);
    await setImmediate();
    return calls.splice(0);
  };
  const show = (...nodes: NodeView[]) => {
    commands.follow(nodes.length > 0 ? logGrid(viewOf(nodes), { narrow: 9, wide: 9 }, null) : null);
    return after(0);
  };
  return { after, show, commandOf: commandsIn(viewOf([]), known) };
}

test('unknown commands are fetched once, in ranges, and from a dead node only if no running one has them', async (t) => {
  const { after, show, commandOf } = start(t, new Map([['3 1', 'known']]));
  const asked = await show(
    nodeWith(1, '|12', {}, { state: 'dead' }),
    nodeWith(2, '|11111'),
    nodeWith(3, '|3', {}, { state: 'unreachable' }),
  );
  assert.deepEqual(asked, ['log n2 1 2', 'log n2 4 5', 'learned', 'why n1 2', 'learned']);
  assert.deepEqual([commandOf(1, 1), commandOf(1, 2), commandOf(2, 1)], ['n2', null, null]);
  assert.deepEqual(await show(nodeWith(2, '|111111')), []);
  assert.deepEqual([await after(79), await after(1)], [[], ['log n2 6 6', 'learned']]);
});

test('a node that does not answer is asked for its commands again after a second, while its log is shown', async (t) => {
  const { after, show } = start(t);
  const once = ['log n9 1 1'];
  assert.deepEqual(
    [await show(nodeWith(9, '|1')), await after(999), await after(1)],
    [once, [], once],
  );
  assert.deepEqual(
    [await show(), await show(nodeWith(9, '|1')), await show(), await after(5000)],
    [[], once, [], []],
  );
});

test("the nodes of a student's Raft may each have another command for the same index and term", async (t) => {
  const { show, commandOf } = start(t);
  const nodes = [1, 2].map((number) =>
    nodeWith(number, '|111', {}, { lastCommands: [`b${number}`, `c${number}`] }),
  );
  assert.deepEqual(await show(...nodes), ['log n1 1 1', 'learned', 'log n2 1 1', 'learned']);
  assert.deepEqual(
    nodes.map((node) => [1, 2, 3].map((index) => commandOf(index, 1, node)).join()),
    ['n1,b1,c1', 'n2,b2,c2'],
  );
  assert.equal(logGrid(viewOf(nodes), { narrow: 9, wide: 9 }, null).divergence, 2);
});

test("a cell abbreviates a command to twelve characters, and a slide keeps a serial number and a member's kind", () => {
  for (const [command, short, onSlide] of [
    ['SET a 1234567890 (forwarded)', 'a=1234567890', 'a=1234567890'],
    ['SET a 12345678901', 'a=123456789…', 'a=123456789…'],
    ['session ann #7: INCR hits', 'INCR hits', '#7 INCR'],
    ['+n4 learner', '+n4', '+n4 learner'],
  ] as const)
    assert.deepEqual([shortForm(command), slideCommand(command)], [short, onSlide]);
});

test('a dead node is asked for the history of an entry, unless it runs the Raft of a student', async (t) => {
  const { after, show, commandOf } = start(t);
  assert.deepEqual(await show(nodeWith(1, '|1', {}, { state: 'dead', lastCommands: [] })), [
    'log n1 1 1',
    'learned',
  ]);
  await after(80);
  assert.deepEqual(await show(nodeWith(2, '|1', {}, { state: 'dead' })), ['why n2 1', 'learned']);
  assert.equal(commandOf(1, 1), 'n2');
});

test('fetching stops when the logs are hidden in the middle of it, and goes on when they are shown again', async (t) => {
  const { show } = start(t);
  const nodes = [nodeWith(1, '|1'), nodeWith(2, '|12')];
  assert.deepEqual((await Promise.all([show(...nodes), show()])).flat(), ['log n1 1 1']);
  assert.deepEqual(await show(...nodes), ['log n2 2 2', 'learned']);
});

test('an entry of unknown term is not fetched, and the oldest of 2000 commands makes room for a new one', async (t) => {
  const known = new Map(Array.from({ length: 2000 }, (_, at) => [`${at + 10} 1`, 'old']));
  const { show, commandOf } = start(t, known);
  assert.deepEqual(await show(nodeWith(1, '|1', { logTerms: [] })), []);
  await show(nodeWith(1, '|1'));
  assert.deepEqual(
    [1, 10, 11].map((index) => commandOf(index, 1)),
    ['n1', null, 'old'],
  );
});

/** Returns the labels of the first log, if every entry has the same command. */
function labelsOf(logs: string[], command: string, charsSpare: number): string | undefined {
  const view = viewOf(logs.map((log, at) => nodeWith(at + 1, log)));
  const grid = logGrid(view, { narrow: 8, wide: 8 }, null);
  return logLabels(grid, () => command, charsSpare).texts[0]?.join('|');
}

test('a label is the longest form of its command that fits, and keeps a session within 24 characters', () => {
  for (const [command, charsSpare, label] of [
    ['session ann #7: SET a 1', 3, ''],
    ['session ann #7: SET a 1', 4, 'a=1'],
    ['session ann #7: SET a 1', 7, 'a=1'],
    ['session ann #7: SET a 1', 8, 'SET a 1'],
    ['session ann #7: SET a 1', 16, 'ann #7: SET a 1'],
    ['session ann #7: SET a 1234567890', 99, 'ann #7: SET a 1234567890'],
    ['session anne #7: SET a 1234567890', 99, 'SET a 1234567890'],
  ] as const)
    assert.equal(labelsOf(['|1'], command, charsSpare), `${label}|`);
});

test('labels go to the divergence and the newest entries, never to a folded range, and to half of short diverged logs or none', () => {
  const short = ['|1111111', '|12'];
  const long = ['|111111111111', '|122222222222'];
  const cases: [string[], number, string][] = [
    [['|1111111'], 4, '|||||a|a|'],
    [['111111111111|'], 99, '|a|a|a|a|a|a|'],
    [short, 7, '|||||||'],
    [short, 8, '|||a|a|a|a|'],
    [short, 10, '|a||a|a|a|a|'],
    [long, 4, '|a|||||a|'],
  ];
  for (const [logs, charsSpare, labels] of cases)
    assert.equal(labelsOf(logs, 'a', charsSpare), labels);
});
