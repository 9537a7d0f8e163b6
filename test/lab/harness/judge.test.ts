import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  failureLines,
  type LabCommand,
  type LabInput,
  likelyCause,
  PaperRaft,
  raftWithout,
} from '../../../src/lab/harness/index.ts';
import { isSameCommand, mayVoteFor } from '../../../src/lab/harness/judge/entries.ts';
import { hasChanged } from '../../../src/lab/harness/judge/safety-judge.ts';
import {
  askVote,
  compacted,
  deliver,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  kill,
  replaced,
  runSteps,
  sendAppend,
  setAt,
  snapshotAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import {
  entryOf,
  logFrom,
  runScenario,
  type Scenario,
  type Slip,
  slipping,
  withoutSlips,
} from './slips.ts';

class ReadsLocally extends PaperRaft {
  override onClientRequest(command: LabCommand) {
    if (command.op === 'set' || this.role !== 'leader') return super.onClientRequest(command);
    this.send(command.client, {
      type: 'ClientReply',
      ok: true,
      value: this.store.get(command.key) ?? null,
    });
  }
}

class RepliesBeforeCommit extends PaperRaft {
  override onClientRequest(command: LabCommand) {
    super.onClientRequest(command);
    if (this.role === 'leader') this.send(command.client, { type: 'ClientReply', ok: true });
  }
}

class NeverApplies extends PaperRaft {
  override applyCommitted() {
    if (this.role === 'leader') super.applyCommitted();
  }
}

const cases = [
  {
    node: raftWithout['persistent-vote'],
    steps: [...electWith('n1', 'n2'), { type: 'restart', node: 'n2' }, ...electWith('n3', 'n2')],
    expected: ['election-safety', false, 5, 2, '5.2'],
  },
  {
    node: raftWithout['vote-restriction'],
    steps: [...written, timeoutAt('n3'), ...electWith('n3', 'n2')],
    expected: ['leader-completeness', true, 7, 7, '5.4.1'],
  },
  {
    node: RepliesBeforeCommit,
    steps: [...electWith('n1', 'n2'), setAt('n1', '1'), ...electWith('n2', 'n3')],
    expected: ['leader-completeness', true, 5, 3, '5.3'],
  },
  {
    node: ReadsLocally,
    steps: [
      ...electWith('n1', 'n2'),
      ...electWith('n2', 'n3'),
      setAt('n2', '1'),
      sendAppend('n2', 'n3'),
      { type: 'get', node: 'n1', key: 'x' },
    ],
    expected: ['linearizability', true, 7, 7, '8'],
  },
  {
    node: raftWithout['random-timeouts'],
    steps: [{ type: 'calm', goal: 'leader' }],
    expected: ['progress', false, 1, 1, '5.2'],
  },
  {
    node: NeverApplies,
    steps: [{ type: 'calm', goal: 'write' }],
    expected: ['progress', false, 1, 1, '5.3'],
  },
] as const;

for (const [at, { node, steps, expected }] of cases.entries()) {
  test(`the grader reports a violation of ${expected[0]} and its cause for a buggy node, and none for a correct one (case ${at + 1})`, () => {
    const { harms, records } = runSteps(steps, node);
    const [harm] = harms;
    assert.ok(harm);
    const cause = likelyCause(records, harm);
    assert.deepEqual(
      [harm.guarantee, harm.losesWrite, harm.step, cause?.step, cause?.section],
      expected,
    );
    assert.deepEqual(runSteps(steps).harms, []);
  });
}

test("the grader does not require a student's Raft to make progress while a majority of the nodes is down", () => {
  const run = runSteps([
    { type: 'kill', node: 'n1' },
    { type: 'kill', node: 'n2' },
    { type: 'calm', goal: 'write' },
  ]);
  assert.deepEqual(run.harms, []);
  assert.ok(run.moment.nodes.every(({ role }) => role !== 'leader'));
});

test('the grader reports no false linearizability violation when a run has more requests than the grader can record', () => {
  const refused = Array.from(
    { length: 1000 },
    () => ({ type: 'get', node: 'n3', key: 'y' }) as const,
  );
  const run = runSteps([
    ...written,
    ...refused,
    { type: 'get', node: 'n1', key: 'x' },
    sendAppend('n1', 'n2'),
  ]);
  assert.deepEqual(run.moment.calls.at(-1)?.reply, { type: 'ClientReply', ok: true, value: '1' });
  assert.deepEqual(run.harms, []);
});

test("the grader's failure report describes each step, and escapes control characters in a node's stderr", () => {
  class WritesToStderr extends PaperRaft {
    override storeEntries = raftWithout['conflict-truncation'].prototype.storeEntries;
    override answer(input: LabInput) {
      const isLate = input.body.type === 'AppendEntries' && input.body.entries.length === 0;
      return { ...super.answer(input), stderr: isLate ? 'cut \x1b[2J\r\n' : '' };
    }
  }
  const steps = [...written, sendAppend('n1', 'n2'), timeoutAt('n2'), askVote('n2', 'n3')];
  const {
    trace,
    records,
    harms: [harm],
  } = runSteps(steps, WritesToStderr);
  assert.ok(harm);
  const lines = failureLines({
    trace,
    records,
    harm,
    cause: likelyCause(records, harm),
  });
  assert.deepEqual(lines.slice(4, 7), [
    "  4. n1's AppendEntries (term 1, SET x 1) reaches n2. n2 appends SET x 1 at index 1. On the reply, n1 commits index 1 and acknowledges SET x 1.",
    "> 5. n1's AppendEntries (term 1, no entries) from step 2 reaches n2. n2 removes SET x 1. The reply reaches n1.",
    '     n2 | cut \\x1b[2J',
  ]);
  assert.match(
    lines.slice(-6).join('\n'),
    /^Broken: Leader Completeness .*\n {2}n2 leads term 2 without SET x 1 .*\nLikely cause, in step 5: n2 removed /,
  );
});

const unacknowledged = [
  ...elected,
  setAt('n1', '1'),
  deliver('n1', 'n2', 'AppendEntries'),
  slipping(deliver('n2', 'n1', 'AppendEntriesReply'), { sends: null }),
];
const firstWrite = 'SET x 1 (index 1, term 1), which n1 had acknowledged to its client';
const firstCommit = 'SET x 1 (index 1, term 1), which n1 had committed';
const reportedBy = (node: string, reports: NonNullable<Slip['reports']>) =>
  slipping(getAt(node), { reports });
const snapshotWith = (change: object) =>
  slipping(snapshotAt('n1'), {
    reports: {
      snapshot: { lastIncludedIndex: 1, lastIncludedTerm: 1, store: { x: '1' }, ...change },
    },
  });
const flaw = (text: string) => `snapshot: n1's snapshot up to index ${text}.`;
const unexplained = 'No order of the requests explains what the clients saw';

const verdicts: Record<string, readonly [Scenario, ...harms: string[]]> = {
  'two leaders in one term': [
    [...elected, slipping(timeoutAt('n3'), { reports: { role: 'leader' } })],
    'election-safety: n1 and n3 both became leader of term 1.',
  ],
  'a second leader of the term that lacks its write': [
    [...written, slipping(timeoutAt('n3'), { reports: { role: 'leader' } })],
    'election-safety: n1 and n3 both became leader of term 1.',
    `leader-completeness, lost write: n3 leads term 1 without ${firstWrite}.`,
  ],
  'a leader that lacks a commit of which no client knows': [
    [...unacknowledged, reportedBy('n3', { role: 'leader', currentTerm: 2 })],
    `leader-completeness: n3 leads term 2 without ${firstCommit}.`,
  ],
  'a leader that lacks an answered read': [
    [
      ...elected,
      getAt('n1'),
      sendAppend('n1', 'n2'),
      reportedBy('n3', { role: 'leader', currentTerm: 2 }),
    ],
    'leader-completeness: n3 leads term 2 without GET x (index 1, term 1), which n1 had committed.',
  ],
  'a replaced leader that lacks a later write': [
    [...replaced, setAt('n2', '1'), sendAppend('n2', 'n3')],
  ],
  'a follower that lacks a write of its term, beside a replaced leader': [
    [...replaced, setAt('n2', '1'), sendAppend('n2', 'n3'), reportedBy('n3', logFrom(1))],
  ],
  'the loss of a read that was answered before its commit': [
    [...elected, slipping(getAt('n1'), { serves: ['c1'] }), ...electWith('n2', 'n3')],
  ],
  'a crash after another violation': [
    [
      ...elected,
      slipping(timeoutAt('n3'), { reports: { role: 'leader' } }),
      slipping(getAt('n2'), { fault: 'crash' }),
    ],
    'election-safety: n1 and n3 both became leader of term 1.',
    'program: n2 broke down.',
  ],
  'another command that is applied': [
    [...written, reportedBy('n3', { ...logFrom(1, entryOf(7)), lastApplied: 1 })],
    `state-machine-safety, lost write: n3 applied SET x 7 (term 1) in place of ${firstWrite}.`,
  ],
  'the same command in another term': [
    [...written, reportedBy('n3', { ...logFrom(1, entryOf(1, 2)), lastApplied: 1 })],
    `durability: n3 applied SET x 1 (term 2) in place of ${firstWrite}.`,
  ],
  'another command that is committed': [
    [...unacknowledged, reportedBy('n3', { ...logFrom(1, entryOf(7)), commitIndex: 1 })],
    `durability: n3 committed SET x 7 (term 1) in place of ${firstCommit}.`,
  ],
  'another command that is acknowledged': [
    [
      ...written,
      slipping(setAt('n3', '2'), { reports: logFrom(1, entryOf(2)), sends: { ok: true } }),
    ],
    `durability, lost write: n3 acknowledged SET x 2 (term 1) in place of ${firstWrite}.`,
  ],
  'an applied entry that is overwritten': [
    [...written, reportedBy('n1', { ...logFrom(1, entryOf(7)), role: 'follower' })],
    `durability, lost write: n1 stored SET x 7 (term 1) in place of ${firstWrite}.`,
  ],
  'an entry that a follower removes before it has committed it': [
    [...written, reportedBy('n2', logFrom(1))],
  ],
  'a committed entry that one node after the other removes': [
    [
      ...written,
      reportedBy('n1', { ...logFrom(1), role: 'follower' }),
      reportedBy('n2', logFrom(1)),
    ],
    'durability: n1 removed SET x 1 from index 1 of its log, after it had committed it.',
    `durability, lost write: No log has ${firstWrite}.`,
  ],
  'a write that was only in the memory of a killed node': [
    [
      ...elected,
      slipping(setAt('n1', '1'), { reports: { persist: [] }, serves: ['c1'] }),
      kill('n1'),
    ],
    `durability, lost write: No log has ${firstWrite}.`,
  ],
  'an acknowledged write that is in no log': [
    [slipping(setAt('n2', '1'), { sends: { ok: true } })],
    'durability, lost write: n2 acknowledged SET x 1 to its client, but no log has it.',
  ],
  'a follower that passes on an acknowledgement': [
    [...unacknowledged, slipping(timeoutAt('n3'), { serves: ['c1'] })],
  ],
  'a snapshot with a wrong term': [
    [...written, snapshotWith({ lastIncludedTerm: 2 })],
    flaw('1 has lastIncludedTerm 2, but the entry at that index has term 1'),
  ],
  'a snapshot with a wrong value': [
    [...written, snapshotWith({ store: { x: '2' } })],
    flaw('1 has x = 2, but the entries that it covers give x = 1'),
  ],
  'a snapshot that lacks a key': [
    [...written, snapshotWith({ store: null })],
    flaw('1 has no x, but the entries that it covers give x = 1'),
  ],
  'a snapshot with an extra key': [
    [...written, snapshotWith({ store: { x: '1', y: '' } })],
    flaw('1 has y = "", but the entries that it covers give no y'),
  ],
  'a snapshot of an uncommitted entry': [
    [...written, setAt('n1', '2'), snapshotWith({ lastIncludedIndex: 2 })],
    flaw('2 covers index 2, which no node has committed'),
  ],
  'a snapshot that goes back': [
    [...compacted, snapshotWith({ lastIncludedIndex: 0 })],
    flaw('0 has replaced a later one, up to index 1'),
  ],
  'the same snapshot twice': [[...compacted, snapshotAt('n1')]],
  'an entry that stays behind a snapshot that has replaced its predecessor': [
    [
      ...compacted,
      reportedBy('n3', logFrom(1, entryOf(7, 3), entryOf(8, 4))),
      deliver('n1', 'n3', 'InstallSnapshot'),
    ],
    "log-matching: n3's entry at index 2 came after an entry of term 3. Now it comes after a snapshot that ends in term 1.",
  ],
  'a read that misses the write of the turn before': [
    [...written, slipping(getAt('n3'), { sends: { ok: true } })],
    `linearizability, lost write: ${unexplained}: SET x 1 at n1 was acknowledged and GET x at n3 returned nothing.`,
  ],
  'an unacknowledged write that is read and then gone': [
    [
      ...unacknowledged,
      slipping(getAt('n2'), { sends: { ok: true, value: '1' } }),
      slipping(getAt('n3'), { sends: { ok: true } }),
    ],
    `linearizability: ${unexplained}: SET x 1 at n1 was not acknowledged, GET x at n2 returned 1 and GET x at n3 returned nothing.`,
  ],
  'a repeated read that misses a write made since its first sending': [
    [
      getAt('n3'),
      ...written,
      slipping({ type: 'retry', node: 'n3', key: 'x' }, { sends: { ok: true } }),
    ],
  ],
  'a read that misses a write whose repeat was acknowledged': [
    [
      ...elected,
      setAt('n3', '1'),
      { type: 'retry', node: 'n1', key: 'x', value: '1' },
      sendAppend('n1', 'n2'),
      slipping(getAt('n3'), { sends: { ok: true } }),
    ],
    `linearizability, lost write: ${unexplained}: SET x 1 at n1 was acknowledged and GET x at n3 returned nothing.`,
  ],
  'a repeated write that takes effect twice': [
    [
      ...written,
      setAt('n1', '2'),
      sendAppend('n1', 'n2'),
      { type: 'retry', node: 'n1', key: 'x', value: '1' },
      sendAppend('n1', 'n2'),
      slipping(getAt('n3'), { sends: { ok: true, value: '1' } }),
    ],
    `linearizability, lost write: ${unexplained}: SET x 1 at n1 was acknowledged, SET x 2 at n1 was acknowledged and GET x at n3 returned 1.`,
  ],
  'a wrong answer to the repeat of a read that was answered correctly': [
    [
      ...written,
      getAt('n1'),
      sendAppend('n1', 'n2'),
      slipping({ type: 'retry', node: 'n3', key: 'x' }, { sends: { ok: true } }),
    ],
    `linearizability, lost write: ${unexplained}: SET x 1 at n1 was acknowledged and GET x at n3 returned nothing.`,
  ],
  'each violation once, however long it lasts': [
    [
      ...written,
      slipping(timeoutAt('n3'), { reports: { role: 'leader' } }),
      reportedBy('n3', { role: 'leader' }),
    ],
    'election-safety: n1 and n3 both became leader of term 1.',
    `leader-completeness, lost write: n3 leads term 1 without ${firstWrite}.`,
  ],
  'a crash, after which nothing counts': [
    [
      ...elected,
      slipping(getAt('n2'), { fault: 'crash' }),
      slipping(timeoutAt('n3'), { reports: { role: 'leader' } }),
    ],
    'program: n2 broke down.',
  ],
};

for (const [what, [scenario, ...expected]] of Object.entries(verdicts)) {
  test(`the grader ${expected.length > 0 ? 'reports' : 'allows'} ${what}`, () => {
    const harms = runScenario(scenario).harms.map(
      ({ guarantee, losesWrite, text }) =>
        `${guarantee}${losesWrite ? ', lost write' : ''}: ${text}`,
    );
    assert.deepEqual(harms, expected);
    assert.deepEqual(runScenario(withoutSlips(scenario)).harms, []);
  });
}

test('the grader reports a violation that is there from the start as step 0', () => {
  class BornLeader extends PaperRaft {
    override onStart() {
      this.role = 'leader';
    }
  }
  const { harms, trace } = runSteps([], BornLeader);
  assert.deepEqual(
    harms.map(({ step, text }) => [step, text]),
    [[0, 'n1 and n2 both became leader of term 0.']],
  );
  assert.deepEqual(trace, { nodes: 3, seed: 1, steps: [] });
});

test('a change in any one part of the state of a node makes the grader check safety again', () => {
  const idle = runScenario([...elected, heartbeatAt('n1')]).records.at(-1)?.turns[0];
  assert.ok(idle && !hasChanged(idle));
  for (const name of [
    'log',
    'snapshot',
    'role',
    'currentTerm',
    'votedFor',
    'commitIndex',
    'lastApplied',
  ])
    assert.ok(hasChanged({ ...idle, after: { ...idle.after, [name]: 'changed' } }), name);
});

test('two commands are the same only if they agree in client, key and value', () => {
  const command = { client: 'c1', op: 'set', key: 'x', value: '1' } as const;
  assert.ok(isSameCommand(command, { ...command }));
  for (const name of Object.keys(command))
    assert.ok(!isSameCommand(command, { ...command, [name]: 'get' }), name);
});

test('a log is at least as up to date as another if it ends in a later term, or in the same term and is no shorter', () => {
  const ascending = [[], [1], [1, 1, 1], [2], [1, 2]].map((terms) => ({
    log: terms.map((term) => entryOf(1, term)),
  }));
  for (const [voterRank, voter] of ascending.entries())
    for (const [rank, candidate] of ascending.entries())
      assert.equal(mayVoteFor(voter, candidate), rank >= voterRank);
});
