/**
 * Links to lab challenges and saved failed grading runs contain steps that the current code replays. If a test here
 * fails, a change to the grader, to the Raft implementation that the challenges run, or to a challenge's opening steps
 * has broken what users saved. Do not change the fixture.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  AnswerReader,
  nodesOfClass,
  playChallenge,
  raftWithout,
  replayTrace,
} from '../../../src/lab/harness/index.ts';
import {
  fromChallengeLink,
  toChallengeLink,
} from '../../../src/lab/page/browser/challenge-link.ts';
import { traceOfFailureDocument } from '../../../src/lab/page/index.ts';
import { fromTableLink, toTableLink } from '../../../src/lab/page/table-link.ts';
import { replayLab } from '../../../src/programs/library/lab.ts';
import { EmptyHeartbeats } from '../../lab/harness/empty-heartbeats.ts';
import { ForwardingRaft } from '../../lab/harness/forwarding-raft.ts';
import { SnapshotRaft } from '../../lab/harness/snapshot-raft.ts';
import { fixtureText, newerError } from './format-fixtures.ts';
import { releasedStarter } from './released-starters.ts';

const links = ['363f56d', 'e392ced'].flatMap((commit) =>
  Object.entries<{ step: number }>(JSON.parse(fixtureText(commit, 'challenge-links.json'))),
);
const failures = [
  fixtureText('363f56d', 'failure-without-player.html'),
  fixtureText('e392ced', 'failure.html.gz'),
  fixtureText('f3c0a47', 'failure.html.gz'),
  fixtureText('1bd065a', 'failure.html.gz'),
  fixtureText('79c388d', 'failure.html.gz'),
  fixtureText('351d965', 'failure.html.gz'),
  fixtureText('03b5fc3', 'failure.html.gz'),
];

test('lab challenge solutions that earlier releases encoded in URLs still load and win', () => {
  assert.ok(links.length > 0);
  for (const [link, { step }] of links) {
    const position = fromChallengeLink(`${link.replaceAll('&', '&amp;')}).`);
    assert.ok(position);
    const { win, start } = playChallenge(position.challenge, position.steps);
    assert.equal(win?.step, start + step, link);
    assert.equal(toChallengeLink(position), link);
  }
});

test('a saved link to a table of logs opens whole, and is refused if it was cut anywhere', () => {
  const saved = ['ac0288c', '2bc5507'].map((commit) =>
    JSON.parse(fixtureText(commit, 'table-links.json')),
  );
  for (const [link, table] of saved.flatMap((links) => Object.entries<object>(links))) {
    assert.deepEqual(fromTableLink(`${link.replaceAll('&', '&amp;')}).`), {
      crashed: [],
      ...table,
    });
    const opened = fromTableLink(link) ?? assert.fail();
    assert.deepEqual(fromTableLink(toTableLink(opened)), opened);
    if (link.endsWith('&v=2')) assert.equal(toTableLink(opened), link);
    for (let length = 2; length < link.length; length += 1)
      assert.throws(() => fromTableLink(link.slice(0, length)), /a part of it is missing/);
  }
  assert.throws(() => fromTableLink('#table=a_1&v=99'), newerError);
  assert.throws(() => fromTableLink('#table=a_1&crashed=1&v=2'), /a part of it is missing/);
  // In version 1, this was only a name.
  assert.equal(fromTableLink('#table=a.20.28down.29_1-b_1-c_1&v=1')?.names[0], 'a (down)');
});

test('a malformed link to a lab challenge is rejected with an error that says what is wrong', () => {
  const start = '#challenge=vote-restriction&v=1&steps=';
  const cases = [
    ['#challenge=votes', /there is no challenge "votes"/],
    ['#steps=t1', /a part of it is missing/],
    ['#challenge=vote-restriction&v=x', /a part of it is missing/],
    [`${start}t1-t4`, /its step 2 was cut or changed/],
    [`${start}t1-d12`, /its step 2 was cut or changed/],
    [`${start}${'t1-'.repeat(200)}t1`, /more than 200 steps/],
  ] as const;
  for (const [link, message] of cases) assert.throws(() => fromChallengeLink(link), { message });
  assert.throws(() => fromChallengeLink('#v=99'), newerError);
});

test('replaying a saved lab failure report reproduces its lost write, and a report in a newer format is rejected', () => {
  for (const failure of failures) {
    const trace = traceOfFailureDocument(failure);
    assert.ok(trace);
    const { harms } = nodesOfClass(raftWithout['vote-restriction'])(replayTrace(trace));
    assert.ok(harms.some(({ losesWrite }) => losesWrite));
    const newer = failure.replace(/\{"version":\d+,/, '{"version":99,');
    assert.throws(() => traceOfFailureDocument(newer), newerError);
  }
});

test("the lab's reference solution passes the scenario in a failure report of format version 1", async (t) => {
  const saved = traceOfFailureDocument(fixtureText('e392ced', 'failure.html.gz'));
  assert.ok(saved);
  const trace = { ...saved, steps: [...saved.steps, { type: 'calm', goal: 'read' } as const] };
  const { passed } = await replayLab({ ...releasedStarter(t, 'f3c0a47', 'js', 'solution'), trace });
  assert.ok(passed);
});

test('replaying a lab failure report that includes a student-defined message type (format version 2) reproduces its lost write', () => {
  const trace = traceOfFailureDocument(fixtureText('0.3.0', 'failure-without-player.html'));
  assert.ok(trace);
  const VotesForAnyLog = class extends ForwardingRaft {
    override isUpToDate = () => true;
  };
  const { harms } = nodesOfClass(VotesForAnyLog)(replayTrace(trace));
  assert.ok(harms.some(({ losesWrite }) => losesWrite));
});

test('replaying a lab failure report that includes a snapshot (format version 3) reproduces its Log Matching violation', () => {
  const trace = traceOfFailureDocument(fixtureText('5c039a4', 'failure-without-player.html'));
  assert.ok(trace);
  const KeepsAnySuffix = class extends SnapshotRaft {
    override keepsSuffix = () => true;
  };
  const { harms } = nodesOfClass(KeepsAnySuffix)(replayTrace(trace));
  assert.equal(harms[0]?.guarantee, 'log-matching');
});

test('replaying a lab failure report that ends with an idle cluster (format version 4) reproduces its stall', () => {
  const trace = traceOfFailureDocument(fixtureText('468825a', 'failure-without-player.html'));
  assert.ok(trace);
  const { harms } = nodesOfClass(EmptyHeartbeats)(replayTrace(trace));
  assert.match(harms[0]?.text ?? '', /without faults or new requests/);
});

test("an answer in version 4 of the lab's protocol keeps its snapshot, and cannot turn cut messages off", () => {
  const line = fixtureText('f2dae38', 'lab-protocol.jsonl');
  const { wholeMessages: _, ...done } = JSON.parse(line).body;
  assert.deepEqual(new AnswerReader({ nodeId: 'n1', nodeIds: ['n1'] }).take(line), {
    messages: [],
    done,
  });
});
