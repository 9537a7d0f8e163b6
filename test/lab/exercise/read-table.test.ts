/** Tests that a table of logs is read as people paste it, and refused if it could mean something else. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { readTable, tableText } from '../../../src/lab/harness/exercise/index.ts';
import { pastedTable } from './pasted-tables.ts';

const logs = [[1, 1, 2], [1], []];

/** For each list of names, texts that mean `logs`. */
const forms: Readonly<Record<string, readonly string[]>> = {
  'n1,n2,n3': [
    'n1: 1 1 2; n2: 1; n3:',
    'n1:1,1,2;n2:1;n3:;',
    'n1: 1 1 2, n2: 1, n3: -',
    '1 1 2; 1;',
    '1 1 2\n1\n-',
    '[[1, 1, 2], [1], []]',
    '[\n[1,1,2],\n[1],\n[],\n]',
    '1\t1\t2\n1\t\t\n\t\t',
    '1 1 2\n1\n--',
    'n1: 1 1 2;\r\nn2: 1;\r\nn3: (empty);\r\n',
    'Figure 3\n\nn1: 1 1 2\n\nn2: 1\n\nn3:\n\nWhich of these can win; and why?',
    'Homework 2: the logs after term 2\n1 1 2\n1\n-',
    'Logs:\nn1 1 1 2\nn2 1\nn3',
    'Week 3\n    1 2 3\nn1: 1 1 2\nn2: 1\nn3:',
    'index: 1 2 3\n1 1 2\n1\n-',
    '```text\nlog index 1 2 3 4\n- n1: 1 1 2\n- n2: 1\n- n3: empty\n```',
    '| 1 | 2 | 3 |\n|-|-|-|\n| 1 | 1 | 2 |\n| 1 | | |\n| | | |',
  ],
  'S1,S2,S3': [
    '## Exercise 1\n\n| | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | - | - |\n| S3 | | | |',
    '| Server | Log |\n|---|---|\n| S1 | 1, 1, 2 |\n| S2 | `1` |\n| S3 | |',
    'Node | Index 1 | Index 2 | Index 3\n--- | --- | --- | ---\nS1 | 1 | 1 | 2\nS2 | 1 | |\nS3 | | |',
    '| S1 | 1 | 1 | 2 |\n|---|---|---|---|\n| S2 | 1 |\n| S3 |',
    '+----+---+---+---+\n| S1 | 1 | 1 | 2 |\n+----+---+---+---+\n| S2 | 1 |\n+----+---+\n| S3 |\n+----+',
    'S1: | 1 | 1 | 2 |\nS2: | 1 |\nS3: |',
    '\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t\t\t',
    'server,1,2,3\nS1,1,1,2\nS2,1,,\nS3,,,',
    'S1 = [1, 1, 2]\nS2 = [1]\nS3 = []',
    'S1: [1][1][2]\nS2: [1]\nS3:',
    'S1: 1, 1, 2; S2: 1; S3: -',
    'S1 = [1, 1, 2], S2 = [1], S3 = []',
    'Figure 7; S1: 1 1 2; S2: 1; S3:',
    '| Member | 1 | 2 | 3 |\n|-|-|-|-|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | -- |\n| S3 | -- | -- |',
    'Raft logs\nS1 1 1 2  <- the old leader\nS2 1 (slow)\nS3 -',
    'Scenario 2\nS1 T1 T1 T2\nS2 T1\nS3',
    'Question: 2\nS1 1 1 2\nS2 1 _ _\nS3 none\nWho can win?',
    '(a) (3 points)\nS1 1 1 2  Leader for term 2\nS2 1\nS3',
    'S1 [1, 1, 2], S2 [1], S3 [].',
    'S1: 1 1 2; S2: 1; and S3: -',
    'S1: 1 1 2.\nS2: 1.\nS3:\nS1 and S2 might have executed; does Raft preserve it?',
    'S1: 1 1 2\nS2: 1\nS3: -\nS1 is elected for term 4 by S2; entry 3 (term 2) is only on S1.',
    'Q3.\nS1: 1 1 2\nS2: 1\nS3:',
    'Server,Log\nS1,1 1 2\nS2,1\nS3,',
    '\tS1 1 1 2\n\tS2 1\n\tS3',
  ],
  'a,b,c': ['(a) 1 1 2\n(b) 1\n(c)', 'a. 1 1 2\nb. 1\nc. -'],
  '1,2,3': [
    '1: 1 1 2; 2: 1; 3:',
    'node,1,2,3\n1,1,1,2\n2,1,,\n3,,,',
    '| node | 1 | 2 | 3 |\n|--|--|--|--|\n| 1 | 1 | 1 | 2 |\n| 2 | 1 |\n| 3 |',
  ],
  'Server 1,Server 2,Server 3': [
    'Server 1: 1 1 2\nServer 2: 1\nServer 3:',
    'Server 1  1 1 2\nServer 2  1\nServer 3',
  ],
  'old leader (term 2),Ann,Bo': [
    'old leader (term 2): 1 1 2\nAnn: 1\nBo: -',
    'old leader (term 2) 1 1 2\nAnn 1\nBo -',
  ],
  'S1,S2 (slow),new node': [
    '| | 1 | 2 | 3 |\n|-|-|-|-|\n| S1 | 1 | 1 | 2 |\n| S2 (slow) | 1 |\n| new node | | | |',
  ],
  'leader for term 7,follower 1,follower 2': [
    'log index 1 2 3\nleader for term 7 1 1 2\nfollower 1 1\nfollower 2 -',
    'leader for term 7: 1 1 2; follower: 1; follower:',
  ],
  'the old leader,S2,S3': ['the old leader 1 1 2\nS2 1\nS3'],
};

test('a table is read in the forms that people paste, and so is the form in which it is printed', () => {
  for (const [names, texts] of Object.entries(forms)) {
    const table = { names: names.split(','), logs, crashed: [] };
    for (const text of [...texts, tableText(table)]) {
      const { ignored, ...read } = readTable(text);
      assert.deepEqual(read, table, text);
    }
  }
});

test('every mix of the separators that the manual names is read, whatever the names are', () => {
  const table = [[1, 1, 2], [1], [1, 3]];
  const nameLists = [
    'T1,T2,T3',
    '1,2,3',
    'S1,Witness,S3',
    'old leader,new leader,New York',
    'Ann,Page,Lab',
  ];
  const layouts = [' ', ',', ', ', '\t'].flatMap((gap) =>
    [': ', ':\t'].flatMap((colon) =>
      ['\n', '; ', ';\n'].flatMap((end) =>
        [(log: string) => log, (log: string) => `[${log}]`].map(
          (wrapped) => (names: string[]) =>
            table.map((log, at) => names[at] + colon + wrapped(log.join(gap))).join(end),
        ),
      ),
    ),
  );
  const markdown = (names: string[]) =>
    `| | 1 | 2 | 3 |\n|-|-|-|-|\n${table.map((log, at) => `| ${[names[at], ...log].join(' | ')} |`).join('\n')}`;
  for (const names of nameLists.map((list) => list.split(',')))
    for (const layout of [...layouts, markdown]) {
      const read = readTable(layout(names));
      assert.deepEqual([read.names, read.logs], [names, table], layout(names));
    }
  for (const text of ['1\t1\t2; 1; 1\t3', 'T1\t1\t1\t2\nT2\t1\nT3\t1\t3'])
    assert.deepEqual(readTable(text).logs, table, text);
});

test('a first row of 1 2 3 is a log where it cannot be a header', () => {
  for (const text of [
    '1 2 3; 1 2; 1; 1',
    '1 2 3\n1 2\n1',
    'a: 1 2 3\nb: 1\nc: 1\nd: 1',
    'leader: 1 2 3\na: 1\nb: 1\nc: 1',
    '[1 2 3]\n1\n1\n1',
    'index: [1 2 3]; a: 1; b: 1',
  ])
    assert.deepEqual(readTable(text).logs[0], [1, 2, 3], text);
});

test('text that is ambiguous, mistyped or too large is refused, with the reason', () => {
  const cases = [
    [
      '1 2 3\n1 1 2\n1 1\n1',
      /"1 2 3" may be a header of indexes or a log; begin a header with "index:"/,
    ],
    ['Knoten;1;2;3\nS1;1;1;2\nS2;1;;\nS3;1;;\nPunkte;10;;', /"Knoten 1 2 3" may be a header/],
    ['Server,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,\nCopies,3,2,1', /"Copies 3 2 1" may be a title/],
    ['| | 1 |\n|-|-|\n| a | 1 |\n| b | 1 |\n| Total | 2 |', /"Total 2" may be a title/],
    ['S1: [1]\nS2: [1]\nS3: [1]\nmatchIndex: [1,1,1]', /is not a log/],
    ['S1: 1 1\nS2: 1\nS3, S4: 1', /"S3, S4: 1" names several nodes/],
    ['S1: 1 1\nS2: 1\nS3-S5: 1', /names several nodes/],
    ['a: 1 1\nb, c: 1\nd: 1', /names several nodes/],
    ['S1: [1,1] [1,2]\nS2: [1,1]\nS3: [1,1]', /has several lists/],
    ['S1: 1 1 (leader, crashed)\nS2: 1\nS3: 1', /may mark a crash; write \(crashed\)/],
    ['Server\tLast term\tLast index\nS1\t2\t3\nS2\t1\t2\nS3\t1\t1', /leave out all other columns/],
    ['A,1,2,,up\nB,1,,,up\nC,1,2,2,up', /"up" is not a term/],
    ['1 1; 1; 1;', /the last semicolon may or may not begin a row/],
    ['Cluster:\nAnn: 1\nBo: 1\nCy: 1', /"Cluster:" may be a title or a node; .* "Cluster: \[\]"/],
    ['Round 2\nS1 1\nS2 1\nS3 1', /"Round 2" may be a title or a node/],
    ['Ann: 1 1\nBo: 1 2\nCy: 1\nDave', /"Dave" may be a title or a node/],
    ['pos: 1 2 3\nS1: 1\nS2: 1\nS3: 1', /may be a header of indexes or a log/],
    ['S1: 1\nS2: 1\nS3: 1\ncommitIndex = 1', /"commitIndex = 1" is not a log/],
    ['S1:\n1 1\nS2:\n1\nS3:\n1', /keep each log on the line of its name/],
    ['1;1;2\n1\n1', /semicolons and lines both separate rows/],
    ['Index S1 S2 S3\n1 1 1 1\n2 1 2 2\n3 3 2 2', /give each node a row/],
    ['n1,1,,2\nn2,1\nn3,1', /index 2 is blank/],
    ['S1 1 2\nS2 - 1\nS3 1', /index 1 is blank/],
    ['1 2; b: 1; c: 1; d: 1', /the row "1 2" has no name/],
    ['a: 1 1 ...\nb: 1\nc: 1', /"\.\.\." is not a term/],
    ['a: 1*3 2; b: 1; c: 1', /"1\*3" is not a term/],
    ['  10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5', /begins at index 10, .* add the earlier entries/],
    ['index 0 1\nS1: 1\nS2: 1\nS3: 1', /begins at index 0, .* count from 1/],
    [
      '| index | n1 | n2 | n3 |\n|-|-|-|-|\n|1|1|1|1|\n|2|1|2|2|\n|3|1|2|2|',
      /give each node a row/,
    ],
    ['| node | term | log |\n|-|-|-|\n|a|1|1|\n|b|1|1|\n|c|1|1|', /leave out all other columns/],
    ['| a | 1 | | 2 |\n| b | 1 |\n| c | 1 |', /index 2 is blank, but a log has no holes/],
    ['n1: 1 one\nn2: 1\nn3: 1\nn4: 1', /in the row "n1: 1 one", "one" is not a term/],
    ['n1: 1\nn2: 1\nn3: 1\nn4: see the last slide', /"see" is not a term/],
    ['1 1.5; 1; 1', /"1.5" is not a term/],
    ['0 1; 1; 1', /terms begin at 1/],
    ['112; 11; 1', /112 is above the highest term, 99; put spaces between the terms/],
    [`${'1 '.repeat(21)}; 1; 1`, /there are 21 entries, and the limit is 20/],
    ['Figure 7', /1 to 7 logs, but this one has 0; give each node one row/],
    ['Exercise 3\t\n\t\n1\t1\n1\t2', /an empty row may be an empty log or not/],
    ['Node,1,2\nS1,1,\nNode,1,2\nS2,1,1', /"Node 1 2" may be a title or a node/],
    ['Server Term Log\nS1 2 1 1\nS2 2 1\nS3 2 1', /leave out all other columns/],
    [`1${'; 1'.repeat(7)}`, /1 to 7 logs, but this one has 8/],
    ['1\n'.repeat(51), /the text has 51 rows/],
    ['a: 1; b: 1; a: 1', /two rows are named a/],
    ['<b>: 1; b: 1; c: 1', /"<b>" cannot be the name of a node/],
    ['1 '.repeat(5001), /more than 10000 characters/],
  ] as const;
  for (const [text, message] of cases)
    assert.throws(() => readTable(text), { code: 'LETO_BAD_OPTION', message }, text);
});

test('generated tables are read as they were meant or refused, and all text around them is listed', () => {
  const prng = new Prng(1);
  for (let count = 0; count < 3000; count += 1) {
    const { text, table, naming, isPlain, extras } = pastedTable(prng);
    // Beside Ann and Bo, nothing shows that "Round 2" is not a node.
    if (naming === 'free' && !isPlain) continue;
    let read: ReturnType<typeof readTable>;
    try {
      read = readTable(text);
    } catch (error) {
      assert.ok(!isPlain || naming === 'free' || naming === 'none', `${text}${error}`);
      assert.match(String(error), /may be|has no name|is not a term/, text);
      continue;
    }
    const { ignored, ...logs } = read;
    assert.deepEqual(logs, table, text);
    assert.deepEqual(
      ignored.filter((line) => !/1.2.3.4$/.test(line)).map((line) => line.replace(/,$/, '')),
      extras,
      text,
    );
  }
});

test('a mark of a crash may follow the name or the log, and any other remark is listed as ignored', () => {
  for (const text of [
    'a: 1 2 (old)\nb (Dead): 1\nc: - (down)',
    'a: 1 2 (old); b: 1 (crashed); c: (crashed)',
    'a\t1\t2\t(old)\nb\t1\t\t(down)\nc (down)\t\t\t',
  ]) {
    const { ignored, ...table } = readTable(text);
    assert.deepEqual(table, { names: ['a', 'b', 'c'], logs: [[1, 2], [1], []], crashed: [1, 2] });
    assert.deepEqual(ignored, ['(old)']);
    assert.deepEqual(readTable(tableText(table)), { ...table, ignored: [] });
  }
});
