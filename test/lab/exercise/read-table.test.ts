/** Tests that a table of logs is read as people paste it, and refused if it could mean something else. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTable, tableText } from '../../../src/lab/harness/exercise/index.ts';
import { checkPastes } from './check-pastes.ts';

const logs = [[1, 1, 2], [1], []];

/** For each list of names, texts that mean `logs`. */
const forms: Readonly<Record<string, readonly string[]>> = {
  'n1,n2,n3': [
    'n1: 1 1 2; n2: 1; n3:',
    'n1:1,1,2;n2:1;n3:;',
    'n1: 1 1 2, n2: 1, n3: -',
    '1 1 2; 1; -',
    '1 1 2\n1\n-',
    '[[1, 1, 2], [1], []]',
    '[\n[1,1,2],\n[1],\n[],\n]',
    '1\t1\t2\n1\t\t\n-\t\t',
    '1 1 2\n1\n--',
    'n1: 1 1 2;\r\nn2: 1;\r\nn3: (empty);\r\n',
    'Figure 3\n\nn1: 1 1 2\n\nn2: 1\n\nn3:\n\nWhich of these can win; and why?',
    'Homework 2: the logs after a restart\n1 1 2\n1\n-',
    'Logs:\nn1 1 1 2\nn2 1\nn3',
    'Week 3\n    1 2 3\nn1: 1 1 2\nn2: 1\nn3:',
    'index: 1 2 3\n1 1 2\n1\n-',
    'Our small cluster today\n1 1 2\n1\n-',
    '>index\t1\t2\t3\n>\t1\t1\t2\n>\t1\t\t\n>\t-\t\t',
    '```text\nlog index 1 2 3 4\n- n1: 1 1 2\n- n2: 1\n- n3: empty\n```',
    '| 1 | 2 | 3 |\n|-|-|-|\n| 1 | 1 | 2 |\n| 1 | | |\n| - | | |',
  ],
  'Di,Bo,Cy': ['Di 1 1 2\nBo 1\nCy -'],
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
    'Raft logs\nS1 1 1 2\nS2 1 (slow)\nS3 -',
    'Scenario 2\nS1 T1 T1 T2\nS2 T1\nS3',
    'Question 2\nS1 1 1 2\nS2 1 _ _\nS3 none\nWho can win?',
    '(a) (3 points)\nS1 1 1 2\nS2 1\nS3',
    'S1 [1, 1, 2], S2 [1], S3 [].',
    'S1: 1 1 2; S2: 1; and S3: -',
    'S1: 1 1 2.\nS2: 1.\nS3:\nA client is waiting; does Raft preserve its entry?',
    'S1: 1 1 2\nS2: 1\nS3: -\nCould S2 become the leader?',
    'Consider a cluster of three servers:\n\n> S1: 1 1 2\n>\n> S2: 1\n> S3: -',
    '/*\n * S1: 1 1 2\n * S2: 1\n * S3: -\n */',
    'Round 2\n\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\nS3',
    'Q1: 5 points\nQ2: 3 points\nS1: 1 1 2\nS2: 1\nS3: -',
    'Q3.\nS1: 1 1 2\nS2: 1\nS3:',
    'Server,Log\nS1,1 1 2\nS2,1\nS3,',
    '\tS1 1 1 2\n\tS2 1\n\tS3',
  ],
  'raft-0,raft-1,raft-2': ['raft-0 1 1 2\nraft-1 1\nraft-2'],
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
  'Ann,Bo,New York': [
    'Ann: 1 1 2\nBo: 1\nNew York: -',
    'Exercise 3\nAnn [1 1 2]\nBo [1]\nNew York []',
    'Round 2\nName,1,2,3\nAnn,1,1,2\nBo,1,,\nNew York,-,,',
    '| Machine | 1 | 2 | 3 |\n|-|-|-|-|\n| Ann | 1 | 1 | 2 |\n| Bo (slow) | 1 |\n| New York | | | |',
  ],
  'leader,follower 1,follower 2': [
    'log index 1 2 3\nleader  1 1 2\nfollower 1  1\nfollower 2  -',
    'leader,1,1,2\nfollower 1,1,,\nfollower 2,,,',
    'leader: 1 1 2; follower: 1; follower:',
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
    'new leader,old leader,New York',
    'Ann,Bo,Lab',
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
    'Ann: 1 2 3\nBo: 1 2\nCy: 1',
    'pos: [1 2 3]\na: 1\nb: 1\nc: 1',
  ])
    assert.deepEqual(readTable(text).logs[0], [1, 2, 3], text);
});

test('the last of three rows with free names is a node, unless it may be the total of the other two', () => {
  for (const text of [
    'Ann,1,1\nBo,1,1\nCy,1,',
    '| | 1 | 2 |\n|-|-|-|\n| Ann | 1 | 1 |\n| Bo | 1 | |\n| Cy | 2 | 2 |',
  ])
    assert.deepEqual(readTable(text).names, ['Ann', 'Bo', 'Cy'], text);
  assertRefused([['Ann,1,1\nBo,1,1\nSumme,2,2', /^"Summe 2 2" may be/]]);
});

function assertRefused(cases: readonly (readonly [text: string, message: RegExp])[]): void {
  for (const [text, message] of cases)
    assert.throws(() => readTable(text), { code: 'LETO_BAD_OPTION', message }, text);
}

test('a line that could be read in two ways is refused, with a way to write it', () => {
  const free = 'Ann,1,1,2\nBo,1,1,\nCy,1,3,';
  assertRefused([
    ['Round 2\nAnn 1 1\nBo 1\nCy 1 1', /^"Round 2" may be a title, .* "Round: \[2\]"$/],
    ['Round: 1\nAnn: 1 1\nBo: 1\nCy: 1 1', /^"Round: 1" may be a title/],
    ['Round 2\nS1 1\nS2 1\nS3 1', /^"Round 2" may be a title/],
    ['Cluster:\nAnn: 1\nBo: 1\nCy: 1', /^"Cluster:" may be a title, .* "Cluster: \[\]"/],
    ['Ann: 1 1\nBo: 1 2\nCy: 1\nDave', /^"Dave" may be a title/],
    ['Ann: 1 1\nPage: 1\nCy: 1 1', /^"Page: 1" may change the answers/],
    ['Node,1,2\nS1,1,\nNode,1,2\nS2,1,1', /^"Node 1 2" may be a title/],
    ['N = 5\nindex 1 2\nS1: 1 1\nS2: 1\nS3: 1', /^"N = 5" may change the answers/],
    [`Machine,1,2,3\n${free}`, /^"Machine 1 2 3" may be a title, a header, .*; delete it, or/],
    ['1 2 3\n1 1 2\n1 1\n1', /^"1 2 3" may be a title, a header/],
    [
      'Knoten;1;2;3\nS1;1;1;2\nS2;1;;\nS3;1;;\nPunkte;10;;',
      /^"Knoten 1 2 3" may be a title, a header/,
    ],
    ['pos: 1 2 3\nS1: 1\nS2: 1\nS3: 1', /^"pos: 1 2 3" may be a title, a header/],
    [`${free}\nTotal,3,3,1`, /^"Total 3 3 1" is not just a node's name and log; keep only/],
    [`${free}\nSumme,3,5,2`, /^"Summe 3 5 2" may be a total/],
    [`${free}\nAgreeing,3,2,1`, /^"Agreeing 3 2 1" may be .* a total/],
    ['S1: 1 1\nS2: 1 1\nS3: 1\nMehrheit: 1 1', /^"Mehrheit: 1 1" may be .* a total/],
    ['| | 1 |\n|-|-|\n| a | 1 |\n| b | 1 |\n| Total | 2 |', /^"Total 2" is not just/],
    ['S1: 1 1\nS2: 1\nS3: 1\n# S4: 1', /^"S4: 1" does not begin like the first row/],
    ['index 1 2\nS1: 1 1 6\nS2: 1\nS3: 1', /^"S1: 1 1 6" is longer than the header/],
    ['follower 1 1\nfollower 2 2\nleader 1 2', /^"follower 1 1" may have a number in its name/],
    ['Rack 1,1,1\nHost 1,1,2\nBox 1,1,1', /^"Rack 1 1 1" may have a number in its name/],
    ['1 1; 1; 1;', /^a blank row has no name, .* "S2: -"/],
    ['Exercise 3\t\n\t\n1\t1\n1\t2', /^a blank row has no name/],
    ['S1:\n1 1\nS2:\n1\nS3:\n1', /^"1 1" has no name, and may not be a whole log/],
    ['S1: 1 1\nS2: 1\nS3: 1\n...', /^"..." has no name/],
    ['1 1\n1\n1\n- en panne', /^"en panne" is not just/],
    ['Ann away\nBo 1 1\nCy 1 1\nDi 1 2', /^"Ann away" is not just/],
    ['1 2; b: 1; c: 1; d: 1', /^"1 2" has no name/],
    ['1;1;2\n1\n1', /^"1" has no name/],
    ['1 1\n1\n1\n\n1 2\n1 2\n1', /^"1 2" has no name/],
    ['1 1 1\n2 1 1\n3 1', /^"1 1 1" has no name/],
    ['S1 S2 S3\n1 1 1\n1 1 3\n2', /^"S1 S2 S3" is not just/],
    ['Index S1 S2 S3\n1 1 1 1\n2 1 2 2\n3 3 2 2', /^"Index S1 S2 S3" is not just/],
    ['Server Term Log\nS1 2 1 1\nS2 2 1\nS3 2 1', /^"Server Term Log" is not just/],
    ['| Term | 1 | 2 |\n|-|-|-|\n| a | 2 | 1 |\n| b | 2 |\n| c | 1 |', /^"Term 1 2" is not just/],
  ]);
});

test('a remark that could change an answer is refused, in a row or beside the table', () => {
  const rows = [
    ...['S3 (leader, term 6): 1', 'S3: 1 (killed)', 'S3: 1 (leader, crashed)', 'S3 unplugged: 1'],
    ...[
      'S3: 1 <- the leader',
      'S3*: 1',
      'Cy -*',
      'leader for term 7: 1 1',
      'S3, S4: 1',
      'S3-S5: 1',
    ],
    ...['matchIndex: [1 1 1]', 'commitIndex = 1', 'S3: see the last slide', 'S3: 1 1 ...'],
  ];
  const texts = [
    ...['S2 is unplugged.', 'Who wins if S2 goes away?', 'The current term is 6.'],
    ...['The cluster has five servers.', 'All of them have been committed.', 'One has crashed.'],
    ...['Homework 2: the logs after term 2', 'The others are empty.', 'The first is the leader.'],
  ];
  const advice = 'keep only a row per node, like "S1: 1 1 2" or "S1: 1 1 2 (crashed)"';
  for (const line of [...rows, ...texts]) {
    const quotesIt = ({ message }: Error) =>
      message.startsWith(`"${line.replace('S3,', 'S3')}"`) && message.endsWith(advice);
    assert.throws(() => readTable(`S1: 1 1\nS2: 1\n${line}`), quotesIt, line);
  }
  assertRefused([['leader: 1 1\nS2: 1 2\nS3: 1 2', /^"leader: 1 1" names a leader that these/]]);
});

test('text that is mistyped or too large is refused, with the reason', () => {
  assertRefused([
    ['S1: [1 1] [1 2]\nS2: [1,1]\nS3: [1,1]', /has "\[1", which is not a term/],
    ['Server\tLast term\tLast index\nS1\t2\t3\nS2\t1\t2\nS3\t1\t1', /has "Last term", which is/],
    ['A,1,2,,up\nB,1,,,up\nC,1,2,2,up', /has "up", which is not a term/],
    ['| index | n1 | n2 | n3 |\n|-|-|-|-|\n|1|1|1|1|\n|2|1|2|2|', /keep only a row per node/],
    ['| node | term | log |\n|-|-|-|\n|a|1|1|\n|b|1|1|\n|c|1|1|', /has "term", which is not/],
    ['n1: 1 one\nn2: 1\nn3: 1\nn4: 1', /^"n1: 1 one" has "one", which is not a term/],
    ['a: 1*3 2; b: 1; c: 1', /has "1\*3", which is not a term/],
    ['1 1.5; 1; 1', /has "1.5", which is not a term/],
    ['0 1; 1; 1', /has "0", which is not a term from 1 to 99/],
    ['112; 11; 1', /has "112", which is not a term from 1 to 99/],
    ['n1,1,,2\nn2,1\nn3,1', /is blank at index 2, but a log has no holes/],
    ['Server 1,1,,2\nServer 2,1\nServer 3,1', /is blank at index 2/],
    ['S1 1 2\nS2 - 1\nS3 1', /is blank at index 1/],
    ['| a | 1 | | 2 |\n| b | 1 |\n| c | 1 |', /is blank at index 2/],
    ['  10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5', /^"10 11 12" does not begin at index 1/],
    ['index 0 1\nS1: 1\nS2: 1\nS3: 1', /does not begin at index 1; count from 1/],
    [`${'1 '.repeat(21)}; 1; 1`, /has 21 entries, and the limit is 20/],
    ['Figure 7', /1 to 7 logs, but this one has 0; give each node one row/],
    [`1${'; 1'.repeat(7)}`, /1 to 7 logs, but this one has 8/],
    ['1\n'.repeat(51), /the text has 51 rows/],
    ['a: 1; b: 1; a: 1', /two rows are named a/],
    [`${'x'.repeat(25)}: 1; b: 1; c: 1`, /cannot be a name; use at most 24/],
    ['1 '.repeat(5001), /more than 10000 characters/],
  ]);
});

test('a sample of generated pastes is read as it was meant, or refused', () => {
  checkPastes(2000);
});

test('a mark of a crash may follow the name or the log, and a harmless remark is listed as ignored', () => {
  for (const text of [
    'a: 1 2 (slow)\nb (Dead): 1\nc: - (down)',
    'a: 1 2 (slow); b: 1 (crashed); c: (crashed)',
    'a\t1\t2\t(slow)\nb\t1\t\t(down)\nc (down)\t\t\t',
  ]) {
    const { ignored, ...table } = readTable(text);
    assert.deepEqual(table, { names: ['a', 'b', 'c'], logs: [[1, 2], [1], []], crashed: [1, 2] });
    assert.deepEqual(ignored, ['(slow)']);
    assert.deepEqual(readTable(tableText(table)), { ...table, ignored: [] });
  }
});
