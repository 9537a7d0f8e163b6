/**
 * Tests the lesson parser: the result for each part of a file, and the line reported for each kind
 * of error.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/parse-lesson.ts';
import { sceneOf } from './scenes.ts';

const good = `# A title

What it teaches.

- section: 3.5
- nodes: 5
- cluster: --no-pre-vote

<!-- A remark of the teacher,
on two lines. -->

## Kill it

Kill the leader,
and wait.

- question: What now?
- do: kill leader
- do: 2 x follower> set a <3 bytes>; get a
- until: n1 is not the leader
- show: there is a leader
- remember: old = dead
- answer: An election, which
  takes a moment.
- hint: Try it.

## Restart it

Restart it.

- cluster: default
- do: restart old
- reply: OK
`;

test('parseLesson reads the settings, steps and texts of a lesson file', () => {
  const lesson = parseLesson(good, 'x.md', 'x');
  const [kill, restart] = lesson.steps;
  assert.ok(kill && restart);
  assert.deepEqual(
    [lesson.name, lesson.title, lesson.teaches, lesson.section, lesson.settings],
    ['x', 'A title', 'What it teaches.', '3.5', { nodes: 5, preVote: false }],
  );
  assert.equal(kill.instructions, 'Kill the leader, and wait.');
  assert.equal(kill.answer, 'An election, which takes a moment.');
  assert.deepEqual(kill.remember, { old: 'dead' });
  assert.deepEqual(restart.newCluster, {
    nodes: 5,
    engine: 'raft',
    preVote: true,
    checkQuorum: true,
    oneEntryPerMessage: false,
    logTail: true,
    trustClocks: false,
    firstLeader: true,
    heartbeatMs: 50,
  });
  assert.deepEqual([kill.leavesNoTrace, restart.leavesNoTrace], [false, true]);
  assert.deepEqual(kill.until[0]?.(sceneOf()), {
    holds: false,
    text: 'n1 is leader in term 2',
    wanted: 'n1 is not the leader',
  });
});

test('node names in a lesson file are case-insensitive', () => {
  const capitalised = good.replace('follower>', 'Follower>').replace('until: n1', 'until: N1');
  const [plain, other] = [good, capitalised.replace('kill leader', 'kill Leader')].map((text) => {
    const [kill] = parseLesson(text, 'x.md', 'x').steps;
    return JSON.stringify([kill?.actions(sceneOf()), kill?.until[0]?.(sceneOf()).text]);
  });
  assert.equal(other, plain);
  const dashed = good.replace('--no-pre-vote', '–no-pre-vote');
  assert.throws(() => parseLesson(dashed, 'x.md', 'x'), /an en dash, .*; type --no-pre-vote$/);
});

test('a lesson file can address a Redis command to "follower", which selects a node that is currently a follower', () => {
  const [kill] = parseLesson(good, 'x.md', 'x').steps;
  const [first, second] = kill?.actions(sceneOf()) ?? [];
  assert.deepEqual(first, { type: 'intent', intent: { type: 'kill', target: 'leader' } });
  assert.ok(second?.type === 'command');
  assert.deepEqual([second.node, second.times], ['n2', 2]);
  assert.deepEqual(second.commands, [
    ['set', 'a', '<3 bytes>'],
    ['get', 'a'],
  ]);
});

/**
 * Each row holds a line number in the valid file, the text that replaces that line, and the
 * expected error.
 */
const mistakes: readonly (readonly [line: number, text: string, message: RegExp])[] = [
  [1, '## A title', /the first heading is the title of the lesson/],
  [5, '- sektion: 3.5', /there is no item sektion here; use section, nodes, cluster/],
  [6, '- nodes: 12', /nodes is 12; it must be from 1 to 9/],
  [7, '- cluster: --fast', /cluster can't be --fast; use default, --no-pre-vote/],
  [12, '# Kill it', /a step begins with ##/],
  [12, '##', /the heading has no words/],
  [18, '- What now?', /write an item as: - key: value/],
  [17, '- question What now?', /write an item as: - key: value/],
  [17, '- choice: Yes', /a step offers 2 to 5 choices/],
  [17, '- choice: Yes', /choices need an item question/],
  [17, '- look: up', /look can't be up; use logs, messages, events, keys, nodes/],
  [17, '- play: slow', /play needs stopped time, and this under the title: - version: 6/],
  [17, '- point: n1', /point needs this under the title: - version: 3/],
  [18, '- why not: It is not.', /put why not directly after the wrong choice/],
  [18, '- formerly: two', /write the number of a step/],
  [18, '- formerly: v3 choices b a', /write the former letter of each choice/],
  [17, '- question:', /question is empty/],
  [18, '- do: kil leader', /unknown command 'kil' \(Did you mean kill\?\)/],
  [18, '- do: link n1 n2 --dorp 0.3', /unknown option '--dorp' \(Did you mean --drop\?\)/],
  [18, '- do: status', /status runs only in a shell/],
  [18, '- do: kill', /write it as: kill <node\|leader\|all>/],
  [18, '- do: kill old', /no node is called old; use n1 to n9, leader, /],
  [18, '- do: partition boss n2', /no node is called boss/],
  [19, '- do: boss> set a 1', /no node is called boss/],
  [19, '- do: leader> set a <99999999 bytes>', /a value has at most 10000000 bytes/],
  [
    20,
    '- until: n1 is not the boss',
    /there is no condition .*; the nearest is: <node> is the leader/,
  ],
  [20, '- until: boss is the leader', /no node is called boss/],
  [22, '- remember: old', /write it as: - remember: old = leader/],
  [22, '- remember: leader = n1', /leader already has a meaning/],
  [24, 'takes a moment.', /indent the second line of an item/],
  [25, '- answer: Try it.', /answer is there twice/],
];

test('each kind of parse error reports its line number', () => {
  parseLesson(good, 'x.md', 'x');
  for (const [line, text, message] of mistakes) {
    const lines = good.split('\n');
    lines[line - 1] = text;
    const isFound = (error: { code?: string; message: string }) => {
      assert.equal(error.code, 'LETO_BAD_OPTION');
      const said = error.message.split('\n');
      const own = said.map((one) => one.replace(/^x\.md:/, '')).filter((one) => message.test(one));
      assert.ok(
        own.some((one) => one.startsWith(`${line}:`)),
        `${line} ${text}: ${error.message}`,
      );
      return true;
    };
    assert.throws(() => parseLesson(lines.join('\n'), 'x.md', 'x'), isFound as never);
  }
});

test('a lesson file that lacks a required part, such as its title, is rejected with a line number', () => {
  const says = (text: string, message: RegExp) =>
    assert.throws(() => parseLesson(text, 'x.md', 'x'), { code: 'LETO_BAD_OPTION', message });
  says('', /^x\.md:1: the file begins with a title, as in: # My lesson$/);
  says('# Title\n\nTeaches.\n', /^x\.md:1: the lesson needs a step/);
  const head = '# Title\n\nTeaches.\n\n## Step\n';
  says(`${head}\n- until: there is a leader`, /^x\.md:5: say under the heading what to do/);
  says(`${head}\nDo it.\n\n- do: heal`, /^x\.md:5: the step needs an item until or reply/);
  says(`${head}\nDo it.\n\n- until: there is a leader\n- question: Why?`, /^x\.md:10: .* answer/);
});

test('only the first ten errors in a lesson file are reported', () => {
  const text = `# Title\n\nTeaches.\n\n## Step\n\nDo it.\n${'\n- until: x'.repeat(30)}`;
  assert.throws(() => parseLesson(text, 'x.md', 'x'), {
    message: /\nx\.md:18: .*\nand 20 more$/,
  });
});

test('multiple errors in a lesson file are reported together, in line order', () => {
  const text = '# Title\n\nTeaches.\n\n## Step\n\nDo it.\n\n- until: x\n- do: y\n';
  assert.throws(() => parseLesson(text, 'x.md', 'x'), {
    message: /^x\.md:9: there is no condition "x".*\nx\.md:10: unknown command 'y'/,
  });
});

test('an invalid "- reveal:" or "- point:" line in a lesson file is rejected with a message that says how to correct it', () => {
  const head = '# Title\n\nTeaches.\n\n- version: 3\n\n## Step\n\nLook.\n\n';
  for (const [item, message] of [
    ['reveal: roles, tabs', /:11: there is no "tabs" to reveal or hide; use roles, terms/],
    ['point: the big one', /:11: can't point at the big one; write it like one of: n1, n2/],
    ['then point: entry 2 of boss', /:11: no node is called boss/],
    ['point: entries 5 to 2', /:11: entries count from 1/],
    [`point: n1: ${'x'.repeat(41)}`, /:11: a label has at most 40 characters/],
  ]) {
    assert.throws(() => parseLesson(`${head}- ${item}`, 'x.md', 'x'), { message });
  }
});

test('an old-format lesson file keeps "- point at the leader" as plain text, although newer formats make "point" a keyword', () => {
  const list = '- point at the leader\n- time the election';
  const [step] = parseLesson(`# Title\n\nTeaches.\n\n## Step\n\n${list}`, 'x.md', 'x').steps;
  assert.deepEqual([step?.instructions, step?.cues], [list, null]);
});

test('only a lesson of version 5 or later hides commitment until it reveals commits', () => {
  const hiddenIn = (version: number) => {
    const text = `# T\n\nT.\n\n- version: ${version}\n\n## S\n\nS.\n\n- then reveal: commits`;
    const cues = parseLesson(text, 'x.md', 'x').steps[0]?.cues ?? assert.fail();
    return [cues.before, cues.after].map((cue) => cue.hidesCommitment === true);
  };
  assert.deepEqual(hiddenIn(4), [false, false]);
  assert.deepEqual(hiddenIn(5), [true, false]);
});

test('the picture mentions hidden commits only after a step has hidden them by name', () => {
  const notesOf = (version: number, items: string) => {
    const text = `# T\n\nT.\n\n- version: ${version}\n\n## S\n\nS.\n\n- ${items.replaceAll(' / ', '\n- ')}`;
    const cues = parseLesson(text, 'x.md', 'x').steps[0]?.cues ?? assert.fail();
    return [cues.before, cues.after].map((cue) => cue.commitNote ?? null);
  };
  const delayed = 'hide: commits / then reveal: commits';
  assert.deepEqual(notesOf(6, 'look: logs'), [null, null]);
  assert.deepEqual(notesOf(6, 'hide: commits'), ['hidden', 'hidden']);
  assert.deepEqual(notesOf(6, delayed), [null, null]);
  assert.deepEqual(notesOf(6, `${delayed} / question: Q? / answer: A.`), ['withAnswer', null]);
  assert.deepEqual(notesOf(5, 'look: logs'), ['hidden', 'hidden']);
  assert.deepEqual(notesOf(4, 'hide: commits'), [null, null]);
});

/** Parses a lesson whose steps each have items that are separated by ` / `. */
function stepsOf(version: number, ...steps: string[]) {
  const texts = steps.map((items) => `\n## S\n\nS.\n\n- ${items.replaceAll(' / ', '\n- ')}\n`);
  return parseLesson(`# T\n\nT.\n\n- version: ${version}\n${texts.join('')}`, 'x.md', 'x').steps;
}

test('an item is accepted up to its limit and from its version on, and rejected just beyond', () => {
  const asking = (choices: number) =>
    `question: So? / answer: So.${' / choice: Yes'.repeat(choices)}`;
  const cases: [good: Parameters<typeof stepsOf>, bad: Parameters<typeof stepsOf>, RegExp][] = [
    [[1, 'nodes: 1'], [1, 'nodes: 0'], /from 1 to 9/],
    [[1, 'nodes: 9 / until: n9 is dead'], [1, 'nodes: 2.5'], /from 1 to 9/],
    [[1, asking(5)], [1, asking(6)], /2 to 5 choices/],
    [
      [1, `${asking(2)} / formerly: v3 choices b a`],
      [1, `${asking(2)} / formerly: v3 choices a a`],
      /former letter/,
    ],
    [
      [1, `remember: ${'a'.repeat(64)} = n1`],
      [1, 'remember: old = boss'],
      /no node is called boss/,
    ],
    [[1, 'hint: So.'], [0, 'hint: So.'], /version is 0/],
    [[1, 'cluster: --engine sentinel'], [2, 'cluster: --engine sentinel'], /cannot be stopped/],
    [[1, 'do: speed 1 / reply: OK'], [2, 'do: speed 1 / reply: OK'], /this lesson controls time/],
    [[3, `point: n1: ${'x'.repeat(40)}`], [2, 'point: n1'], /version: 3/],
    [[4, 'first: kill n1'], [3, 'first: kill n1'], /version: 4/],
    [[4, 'look: title'], [3, 'look: title'], /look can't be title/],
    [
      [4, 'suppose: so / point: majority of n1, n2'],
      [4, 'point: majority of n1, n2'],
      /needs an item suppose/,
    ],
    [[2, 'play: hidden', 'play: fast'], [2, 'play: hidden'], /cannot be the last/],
    [
      [2, 'play: hidden / nodes: 5', 'play: fast'],
      [2, 'play: hidden', 'nodes: 5'],
      /would undo the hidden steps/,
    ],
  ];
  for (const [accepted, rejected, message] of cases) {
    stepsOf(...accepted);
    assert.throws(() => stepsOf(...rejected), message);
  }
});

test('a pointer says what it points at, and lasts until its step ends unless another takes over', () => {
  for (const [text, target, ...names] of [
    ['entries 2 to 4 of n1, n2', { type: 'entries', from: 2, to: 4 }, 'n1', 'n2'],
    ['last entry', { type: 'last entry' }, 'nodes'],
    ['vote from n2', { type: 'messages', kind: 'vote', end: 'from' }, 'n2'],
    ['heartbeat to n2', { type: 'messages', kind: 'heartbeat', end: 'to' }, 'n2'],
    ['majority for n3', { type: 'majority', of: 'voters' }, 'n3'],
    ['majority with entry 2', { type: 'majority', of: 'holders', index: 2 }, 'nodes'],
    ['no majority of n1', { type: 'majority', of: 'supposition', isImpossible: true }, 'n1'],
  ] as const) {
    const steps = stepsOf(
      4,
      `suppose: so / point: ${text}`,
      `suppose: so / play: loop / point: n1 / then point: ${text}`,
    );
    const cue = {
      subject: 'stage',
      layers: [],
      supposition: 'so',
      pointers: [{ target, names, label: '' }],
    };
    assert.deepEqual(
      steps.map(({ cues }) => cues?.after),
      [cue, { ...cue, loops: true }],
    );
  }
});
