/**
 * Tests the conditions that a lesson step can wait for. Each kind of condition must be true in one cluster state, be
 * false in another, and explain both results.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterEvent, ClusterView, NodeView } from '../../../src/core/control/index.ts';
import type { LogIndex, NodeId, Term } from '../../../src/core/raft/index.ts';
import { patternOf } from '../../../src/screens/lesson/conditions/condition-form.ts';
import {
  conditionForms,
  parseCondition,
} from '../../../src/screens/lesson/conditions/parse-condition.ts';
import type { LessonScene } from '../../../src/screens/lesson/lesson-scene.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { clusterView, leaderReport, nodeView, report } from '../../core/control/fixtures.ts';
import { entry, sceneOf } from './scenes.ts';

const at = (index: number) => index as LogIndex;
const term = (number: number) => number as Term;
const dead = (id: string) => nodeView(id, { state: 'dead', startedAtMs: null });
const role = (id: string, name: 'candidate' | 'follower' | 'preCandidate') =>
  nodeView(id, { report: report({ role: name }) });

function event(node: string, type: ClusterEvent['event'], more: Partial<ClusterEvent> = {}) {
  return exampleClusterEvent(0, node, type, more);
}

function withEvents(...events: readonly ClusterEvent[]): ClusterView {
  return { ...clusterView(), events };
}

function cutOff(id: string): ClusterView {
  const ends = clusterView().nodes.flatMap((other) =>
    other.id === id
      ? []
      : [
          [id, other.id],
          [other.id, id],
        ],
  );
  const fault = { cut: true, drop: 0, delayMs: 0, jitterMs: 0 };
  const links = ends.map(([from, to]) => ({ from: from as NodeId, to: to as NodeId, ...fault }));
  return { ...clusterView(), links };
}

const newLeader: NodeView[] = [
  dead('n1'),
  nodeView('n2', { report: leaderReport({ term: term(3) }) }),
  nodeView('n3', { report: report({ term: term(3), leader: 'n2' as NodeId }) }),
];
const healthy = sceneOf();
const timerAt = (leftMs: number) =>
  sceneOf(
    clusterView(nodeView('n2', { report: report({ electionTimer: { leftMs, timeoutMs: 400 } }) })),
  );
const leaderless = sceneOf(clusterView(dead('n1'), dead('n2')));
const written = sceneOf(clusterView(), { entries: [entry(9, 2, 'SET a 1')], values: { a: '1' } });
const rival = {
  n1: { entries: [entry(9, 2, 'no-op')] },
  n2: { entries: [entry(9, 1, 'SET a 1', 'appended')] },
};
const five = leaderReport({ voters: ['n1', 'n2', 'n3', 'n4', 'n5'] as NodeId[] });

const twoLeaders = sceneOf(clusterView(...newLeader.slice(1)));
const logTerms = [
  { from: at(1), term: term(1) },
  { from: at(3), term: term(2) },
];
const shortLog = sceneOf(
  clusterView(
    nodeView('n2', { report: report({ lastLogIndex: at(3), commitIndex: at(1), logTerms }) }),
  ),
);
const [n2, n3] = ['n2', 'n3'] as [NodeId, NodeId];
const vote = {
  from: n3,
  to: n2,
  type: 'RequestVoteReply',
  term: term(3),
  details: 'granted',
  fields: { voteGranted: true },
  isLost: false,
} as const;
const voted = sceneOf({
  ...clusterView(),
  held: [{ type: 'message', node: n2, number: 1, message: vote }],
});

/**
 * One row for each kind of condition. A row holds the condition, a cluster state in which it is true, the expected
 * explanation, a state in which it is false, and the expected explanation of that.
 */
const cases: readonly (readonly [string, LessonScene, string, LessonScene, string])[] = [
  [
    'there is a leader',
    healthy,
    'n1 leads term 2',
    leaderless,
    'n1 and n2 are dead, and 1 of 3 nodes is no majority',
  ],
  [
    'there is a new leader',
    sceneOf(clusterView(...newLeader)),
    'n2 leads term 3, after n1 led term 2',
    healthy,
    'n1 still leads term 2',
  ],
  ['n1 is the leader', healthy, 'n1 is leader in term 2', leaderless, 'n1 is dead'],
  [
    'all nodes follow the leader',
    healthy,
    'all nodes are in term 2 and follow n1',
    sceneOf(clusterView(dead('n2'))),
    'n2 is dead',
  ],
  [
    'the term has risen',
    sceneOf(clusterView(...newLeader)),
    'the term rose from 2 to 3',
    healthy,
    'the term is still 2',
  ],
  [
    '2 nodes are followers',
    healthy,
    'n2 and n3 are followers in term 2',
    sceneOf(clusterView(role('n2', 'candidate'))),
    'only n3 is a follower in term 2',
  ],
  [
    'there are 3 voters',
    healthy,
    'n1 leads the voters n1, n2 and n3; 2 of them are a majority',
    sceneOf(clusterView(nodeView('n1', { report: five }))),
    'n1 leads the voters n1, n2, n3, n4 and n5; 3 of them are a majority',
  ],
  [
    'there are 0 learners',
    healthy,
    'no node is a learner',
    sceneOf(clusterView(nodeView('n1', { report: leaderReport({ learners: ['n4' as NodeId] }) }))),
    'n4 is a learner',
  ],
  [
    'time is stopped',
    sceneOf({ ...clusterView(), speed: 0 }),
    'time is stopped',
    healthy,
    'time is running',
  ],
  ['n2 is cut off', sceneOf(cutOff('n2')), 'n2 is running and cut off', healthy, 'n2 is running'],
  [
    '1 node is dead',
    sceneOf(clusterView(dead('n2'))),
    'n2 is dead',
    leaderless,
    'n1 and n2 are dead',
  ],
  ['at least 2 nodes are dead', leaderless, 'n1 and n2 are dead', healthy, 'no node is dead'],
  [
    '2 nodes are dead',
    leaderless,
    'n1 and n2 are dead',
    sceneOf(clusterView(dead('n2'))),
    'only n2 is dead',
  ],
  [
    'the timer of n2 is below 50 ms',
    timerAt(49),
    "n2's timer has 49 ms left",
    timerAt(50),
    "n2's timer has 50 ms left",
  ],
  [
    'all links work',
    healthy,
    'all links work',
    sceneOf(cutOff('n2')),
    'the link from n2 to n1 is cut',
  ],
  [
    '1 disk is lying',
    sceneOf(withEvents(event('n2', 'diskChanged', { fault: 'lying' }))),
    'n2 has a disk that is lying',
    healthy,
    'no node has a disk that is lying',
  ],
  [
    'killed happened on any node',
    sceneOf(withEvents(event('n2', 'killed'))),
    'n2 was killed',
    healthy,
    'no node reports killed',
  ],
  [
    'killed happened on 1 node',
    sceneOf(withEvents(event('n2', 'killed'))),
    'n2 was killed',
    healthy,
    'no node reports killed',
  ],
  [
    '`SET a 1` is committed',
    written,
    'n1, n2 and n3 hold SET a 1 at index 9 in term 2, which is committed',
    healthy,
    'no log has SET a 1',
  ],
  [
    '`SET a 1` is applied on all nodes',
    written,
    'all nodes have applied SET a 1 at index 9 in term 2',
    sceneOf(clusterView(dead('n3')), { entries: [entry(9, 2, 'SET a 1')] }),
    'n3 is dead',
  ],
  [
    '`SET a 1` is in the log of 1 node',
    sceneOf(clusterView(), {}, { n2: { entries: [entry(3, 1, 'SET a 1')] } }),
    'only n2 holds SET a 1 at index 3 in term 1',
    written,
    'n1, n2 and n3 hold SET a 1 at index 9 in term 2',
  ],
  [
    '`SET a 1` is 1 time in the log of the leader',
    written,
    'n1\'s log has "SET a 1" once at index 9',
    healthy,
    'n1\'s log has "SET a 1" 0 times',
  ],
  [
    'another entry is committed in place of `SET a 1`',
    sceneOf(clusterView(), {}, rival),
    'n2 has SET a 1 at index 9 in term 1; there n1 has committed no-op of term 2',
    healthy,
    "no log but the leader's has SET a 1",
  ],
  [
    '2 entries were committed',
    sceneOf(clusterView(nodeView('n1', { report: leaderReport({ commitIndex: at(11) }) }))),
    'n1 has committed 2 entries in this step',
    healthy,
    'n1 has committed 0 entries in this step',
  ],
  [
    'n3 needs a snapshot',
    sceneOf(
      clusterView(nodeView('n1', { report: leaderReport({ firstLogIndex: at(11) }) }), dead('n2')),
    ),
    "n1's log begins at index 11; n3 needs index 10 next",
    healthy,
    "n1's log begins at index 1 and n2's log begins at index 1; n3 needs index 10 next",
  ],
  [
    'the log of n3 is behind',
    sceneOf(clusterView(nodeView('n3', { report: report({ lastLogTerm: term(1) }) }))),
    "n3's log ends at index 9 in term 1, n1's log ends at index 9 in term 2 and n2's log ends at index 9 in term 2",
    healthy,
    "n3's log ends at index 9 in term 2, n1's log ends at index 9 in term 2 and n2's log ends at index 9 in term 2",
  ],
  ['the key `a` is `1` on the leader', written, 'the key a is 1 on n1', healthy, 'n1 has no key a'],
  [
    'the key `a` is missing on the leader',
    healthy,
    'n1 has no key a',
    written,
    'the key a is 1 on n1',
  ],
  [
    'n2 is a candidate',
    sceneOf(clusterView(role('n2', 'candidate'))),
    'n2 is a candidate in term 2',
    leaderless,
    'n2 is dead',
  ],
  ['n1 believes that it leads', twoLeaders, 'n1 is a leader in term 2', leaderless, 'n1 is dead'],
  ['n2 is in term 3', twoLeaders, 'n2 is in term 3', healthy, 'n2 is in term 2'],
  [
    '`SET a 1` is applied on n2',
    written,
    'n2 has applied SET a 1 at index 9 in term 2',
    healthy,
    'n2 has not applied SET a 1',
  ],
  [
    '`SET a 1` is in the log of n2',
    written,
    'n2 holds SET a 1 at index 9 in term 2',
    healthy,
    'n2 does not hold SET a 1',
  ],
  [
    'all logs are equal',
    healthy,
    'all logs end at index 9 in term 2',
    shortLog,
    'the logs end differently: n1 and n3 at index 9 in term 2; n2 at index 3 in term 2',
  ],
  [
    'the log of n2 has the terms `1 1 2`',
    shortLog,
    "n2's log has the terms 1 1 2",
    sceneOf(clusterView(nodeView('n2', { report: null, state: 'dead' }))),
    'n2 is dead',
  ],
  [
    'the commit index of n2 is 1',
    shortLog,
    "n2's commit index is 1",
    healthy,
    "n2's commit index is 9",
  ],
  [
    'no message is on its way',
    healthy,
    'no message is on its way',
    voted,
    'RequestVoteReply on its way from n3 to n2 (granted)',
  ],
  [
    'a vote is on its way',
    voted,
    'vote on its way from n3 to n2 (granted)',
    healthy,
    'no such vote is on its way',
  ],
  [
    'a vote is on its way to n2',
    voted,
    'vote on its way from n3 to n2 (granted)',
    healthy,
    'no such vote is on its way',
  ],
];

for (const [sentence, good, evidence, bad, obstacle] of cases) {
  test(`the lesson condition "${sentence}" holds for a matching cluster state, fails for another, and explains both results`, () => {
    const condition = parseCondition(sentence, () => {});
    const results = [good, bad]
      .map(condition)
      .map(({ holds, text, wanted }) => [holds, text, wanted]);
    assert.deepEqual(results, [
      [true, evidence, sentence],
      [false, obstacle, sentence],
    ]);
  });
}

test('every sentence pattern that a lesson can use as a condition has a test case in this file', () => {
  const formsOf = (sentence: string) =>
    conditionForms.filter((form) => patternOf(form).test(sentence));
  const tested = cases.flatMap(([sentence]) => formsOf(sentence)[0] ?? []);
  assert.deepEqual([...new Set(tested)].sort(), [...conditionForms].sort());
});

test('a condition in a lesson file is case-insensitive and may end with a full stop', () => {
  const inCapitals = (sentence: string) =>
    sentence.replace(/`[^`]*`|[^`]+/g, (part) =>
      part.startsWith('`') ? part.replace('SET', 'set') : part.toUpperCase(),
    );
  for (const [sentence, good, , bad] of cases) {
    const condition = parseCondition(`${inCapitals(sentence)}.`, () => {});
    assert.deepEqual([condition(good).holds, condition(bad).holds], [true, false], sentence);
  }
  assert.equal(parseCondition('a vote is on its way FROM n2', () => {})(voted).holds, false);
});

test('the word "not" negates a condition in a lesson file, except inside a quoted Redis command', () => {
  const { holds } = parseCondition('n2 is not the leader', () => {})(healthy);
  assert.equal(holds, true);
  const committed = parseCondition('`SET a not` is committed', () => {});
  assert.equal(
    committed(sceneOf(clusterView(), { entries: [entry(1, 1, 'SET a not')] })).holds,
    true,
  );
});

const reporting = (id: string, change: object) =>
  nodeView(id, { report: (id === 'n1' ? leaderReport : report)(change) });
const among = (...nodes: NodeView[]) => sceneOf(clusterView(...nodes));
const writtenBut = (id: string, ...other: Parameters<typeof entry>) =>
  sceneOf(
    clusterView(),
    { entries: [entry(9, 2, 'SET a 1')], values: { a: '1' } },
    { [id]: { entries: [entry(...other)], values: {} } },
  );
const uncommitted = writtenBut('n1', 9, 2, 'SET a 1', 'appended');
const oneKilled = sceneOf(withEvents(event('n2', 'killed')));

const nearMisses: readonly (readonly [string, ...LessonScene[]])[] = [
  ['`SET a 1` is committed', uncommitted],
  ['`SET a 1` is applied on n1', uncommitted],
  ['`SET a 1` is 1 time in the log of n1', uncommitted, writtenBut('n1', 9, 2, 'SET A 1')],
  [
    '`SET a 1` is applied on all nodes',
    uncommitted,
    writtenBut('n3', 9, 2, 'SET a 1', 'committed'),
    writtenBut('n3', 8, 2, 'SET a 1'),
    writtenBut('n3', 9, 1, 'SET a 1'),
  ],
  [
    'another entry is committed in place of `SET a 1`',
    written,
    leaderless,
    writtenBut('n1', 9, 3, 'no-op', 'appended'),
  ],
  ['the key `a` is `1` on all nodes', uncommitted],
  ['the key `a` is `1` on the candidate', written],
  ['the key `a` is missing on dead', healthy, leaderless],
  ['2 entries were committed', leaderless, among(reporting('n1', { commitIndex: 10 }))],
  [
    'n3 needs a snapshot',
    leaderless,
    among(reporting('n1', { firstLogIndex: 11 }), reporting('n2', { firstLogIndex: 10 })),
  ],
  [
    'the log of n3 is behind',
    leaderless,
    among(reporting('n3', { lastLogIndex: 8, lastLogTerm: 3 })),
  ],
  ['the log of n3 is not behind', among(reporting('n3', { lastLogIndex: 8 }))],
  [
    'all nodes follow the leader',
    among(reporting('n2', { term: 1 })),
    among(reporting('n2', { leader: null })),
  ],
  [
    'there are 3 voters',
    leaderless,
    among(dead('n3')),
    sceneOf(clusterView(), {
      entries: [{ ...entry(9, 2, '', 'appended'), change: '-n4' }],
      values: {},
    }),
  ],
  ['n1 is the leader', twoLeaders],
  ['all nodes are in term 3', twoLeaders],
  ['any node is not in term 3', twoLeaders],
  ['the learner is in term 2', healthy],
  ['the learner is running', healthy],
  ['no nodes are dead', leaderless],
  ['all nodes are followers', healthy],
  [
    'n2 is cut off',
    sceneOf({ ...clusterView(), links: cutOff('n2').links.slice(1) }),
    sceneOf({ ...clusterView(), links: cutOff('n2').links.slice(0, -1) }),
  ],
  ['the follower is cut off', sceneOf(cutOff('n2'))],
  ['time is running', sceneOf({ ...clusterView(), speed: 0.5 })],
  ['killed happened on followers', oneKilled],
  [
    'killed happened on n2',
    { ...oneKilled, before: oneKilled.view },
    sceneOf(withEvents(event('n2', 'paused'))),
  ],
  [
    'the timer of n2 is below 50 ms',
    among(reporting('n2', { electionTimer: null })),
    sceneOf({
      ...timerAt(9).view,
      held: [
        { type: 'timer', node: n3, inMs: 9 },
        { type: 'timer', node: n2, inMs: 50 },
      ],
    }),
  ],
  ['a refusal is on its way', voted],
];

test('a lesson condition does not hold in a cluster that only nearly meets it', () => {
  for (const [sentence, ...scenes] of nearMisses) {
    const condition = parseCondition(sentence, () => {});
    assert.deepEqual(
      [sentence, ...scenes.map((scene) => condition(scene).holds)],
      [sentence, ...scenes.map(() => false)],
    );
  }
});

test('a lesson explains why there is no leader, or who does not follow it', () => {
  const view = clusterView(dead('n1'));
  const { links } = cutOff('n2');
  const cases: [string, ClusterView, string][] = [
    ['there is a leader', view, 'there is no leader yet'],
    ['there is a new leader', { ...view, links }, 'there is no leader, and links are cut'],
    [
      '`SET a 1` is committed',
      { ...view, speed: 0 },
      'there is no leader, and none is elected while time is stopped',
    ],
    [
      'there is a leader',
      { ...view, nodes: [...view.nodes, nodeView('n4', { state: 'paused' })] },
      'n1 is dead; n4 is paused, and 2 of 4 nodes are no majority',
    ],
    [
      'all nodes follow the leader',
      { ...clusterView(reporting('n2', { term: 1 })), links },
      'n2 does not follow n1 in term 2 yet, and links are cut',
    ],
  ];
  for (const [sentence, state, text] of cases)
    assert.equal(parseCondition(sentence, () => {})(sceneOf(state)).text, text);
});

test('a condition about a command that was written twice judges and cites the later entry', () => {
  const twice = (state: string) =>
    sceneOf(clusterView(), { entries: [entry(4, 1, 'SET a 1'), entry(9, 2, 'SET a 1', state)] });
  for (const [words, holdsOnceAppended] of [
    ['is committed', false],
    ['is applied on n2', false],
    ['is applied on all nodes', false],
    ['is in the log of n2', true],
    ['is in the log of 3 nodes', true],
  ] as const) {
    const condition = parseCondition(`\`SET a 1\` ${words}`, () => {});
    const [appended, applied] = [condition(twice('appended')), condition(twice('applied'))];
    assert.deepEqual([appended.holds, applied.holds], [holdsOnceAppended, true], words);
    assert.match(applied.text, /at index 9 in term 2/);
  }
});

test('a lesson condition reports what it needs and which nodes it names, whatever its backquotes hold', () => {
  for (const [sentence, expected] of Object.entries({
    'there is a new leader': 'election',
    'the log of the leader is behind': 'election leader',
    'becameLeader happened on any node': 'election',
    '`SET leader n2` is committed': 'majority replication',
    '`vote` is in the log of n2.': 'n2',
    '`SET a 1` is applied on n2': 'majority n2',
    '`SET a 1` is in the log of all nodes': 'allNodes',
    'all logs are equal': 'allNodes',
    'a vote is on its way': 'majority',
    'a rejection is on its way from n3': 'replication n3',
    'n2 is cut off': 'fault n2',
    '1 disk is full': 'fault',
    'n2 is not the leader': '',
  })) {
    const { needs = [], names = [] } = parseCondition(sentence, () => {})(healthy);
    assert.equal([...needs, ...names].join(' '), expected, sentence);
  }
});
