import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  failureLines,
  type LabCommand,
  type LabInput,
  likelyCause,
  PaperRaft,
  raftWithout,
} from '../../../src/lab/harness/index.js';
import { askVote, electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.js';

const written = [...electWith('n1', 'n2'), setAt('n1', '1'), sendAppend('n1', 'n2')];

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
    lines.slice(-5).join('\n'),
    /^Broken: Leader Completeness .*\n {2}n2 leads term 2 without SET x 1 .*\nLikely cause, in step 5: n2 removed /,
  );
});
