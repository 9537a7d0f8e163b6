/** Step-by-step tests of retries, snapshots and the clock in version 3 of the lab's protocol. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  AnswerReader,
  type DoneBody,
  type LabInput,
  type LabStep,
  LabWatcher,
  labSupport,
  PaperRaft,
  stepSentences,
} from '../../../src/lab/harness/index.ts';
import { retryVariants } from './correct-snapshot-variants.ts';
import { deliver, electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.ts';
import { RetryRaft, SnapshotRaft } from './snapshot-raft.ts';

const twoWrites = [
  ...electWith('n1', 'n2'),
  setAt('n1', '1'),
  sendAppend('n1', 'n2'),
  setAt('n1', '2'),
  sendAppend('n1', 'n2'),
];
const retryAndRead: LabStep[] = [
  { type: 'retry', node: 'n1', key: 'x', value: '1' },
  { type: 'get', node: 'n1', key: 'x' },
  sendAppend('n1', 'n2'),
];
const install: LabStep[] = [
  { type: 'snapshot', node: 'n1' },
  { type: 'heartbeat', node: 'n1' },
  deliver('n1', 'n3', 'InstallSnapshot', { withReply: true }),
];

function viewAfter(steps: readonly LabStep[]) {
  const watcher = new LabWatcher('lab', labSupport.failure);
  for (const record of runSteps(steps, SnapshotRaft).records) watcher.see(record);
  return watcher.view;
}

test('a retried write that is applied twice is reported as a linearizability violation', () => {
  const steps = [...twoWrites, ...retryAndRead];
  assert.equal(runSteps(steps, PaperRaft).harms[0]?.guarantee, 'linearizability');
  const { harms, moment } = runSteps(steps, RetryRaft);
  assert.deepEqual(harms, []);
  assert.deepEqual(moment.calls.at(-1)?.reply, { type: 'ClientReply', ok: true, value: '2' });
  assert.deepEqual(viewAfter(steps).nodes[0]?.store?.pairs, [{ key: 'x', value: '2' }]);
});

test('the grader allows a new leader to lack the second copy of a write that was logged twice', () => {
  const steps = [
    ...electWith('n1', 'n2'),
    sendAppend('n1', 'n2'),
    setAt('n2', '1'),
    deliver('n2', 'n1', 'Forward', { keepsCopy: true }),
    deliver('n1', 'n2', 'AppendEntries'),
    deliver('n2', 'n1', 'Forward'),
    deliver('n2', 'n1', 'AppendEntriesReply'),
    ...electWith('n2', 'n3'),
  ];
  const { harms, moment } = runSteps(
    steps,
    retryVariants['logs every copy of a forwarded command'],
  );
  assert.deepEqual(harms, []);
  assert.deepEqual(
    moment.nodes.map(({ role, log }) => `${role} ${log.length}`),
    ['leader 2', 'leader 1', 'follower 0'],
  );
});

test("when the grader restarts a node, it passes in the node's saved snapshot and remaining log entries", () => {
  const steps: LabStep[] = [
    ...twoWrites,
    setAt('n1', '3'),
    { type: 'snapshot', node: 'n1' },
    { type: 'restart', node: 'n1' },
  ];
  const { records, harms } = runSteps(steps, SnapshotRaft);
  assert.deepEqual(harms, []);
  const init = records.at(-1)?.turns[0]?.input.body;
  assert.ok(init?.type === 'Init');
  assert.deepEqual(init.snapshot, {
    lastIncludedIndex: 2,
    lastIncludedTerm: 1,
    store: { x: '2' },
    applied: ['c1', 'c2'],
  });
  assert.deepEqual(
    init.log.map(({ command }) => command?.client),
    ['c3'],
  );
  assert.match(
    stepSentences(records).at(-1) ?? '',
    /a snapshot up to index 2 and a log with SET x 3\./,
  );
});

test('the replay of a lab run shows when a node installs a snapshot, and up to which index', () => {
  const steps = [...twoWrites, ...install];
  const { records, harms } = runSteps(steps, SnapshotRaft);
  assert.deepEqual(harms, []);
  const sentence = stepSentences(records).at(-1) ?? '';
  assert.match(sentence, /installs a snapshot up to index 2/);
  assert.doesNotMatch(sentence, /appends/);
  assert.deepEqual(
    viewAfter(steps).nodes.map(({ report }) => report?.snapshotIndex),
    [2, 0, 2],
  );
});

test("a node that declares no version of the lab's protocol is never asked to take a snapshot", () => {
  const { records } = runSteps([{ type: 'snapshot', node: 'n1' }], PaperRaft);
  assert.equal(records.at(-1)?.isSkipped, true);
});

test('the grader explains the mistake when a node is asked for a snapshot and returns none or an inconsistent one', () => {
  const cases: [change: (done: DoneBody) => object, text: RegExp][] = [
    [() => ({ snapshot: undefined }), /answered TakeSnapshot with no new snapshot/],
    [
      ({ snapshot }) => ({ snapshot: { ...snapshot, lastIncludedIndex: 9 } }),
      /no node has reported such an entry/,
    ],
    [
      () => ({ log: { from: 1, entries: [{ term: 1, command: null }] } }),
      /Indexes count from the start/,
    ],
  ];
  for (const [change, text] of cases) {
    class Misreports extends SnapshotRaft {
      override answer(input: LabInput) {
        const answer = super.answer(input);
        return answer.done.snapshot
          ? { ...answer, done: { ...answer.done, ...change(answer.done) } }
          : answer;
      }
    }
    assert.match(runSteps([...twoWrites, ...install], Misreports).harms[0]?.text ?? '', text);
  }
});

test("the grader ignores a student's snapshot if the student's node uses a version of the lab's protocol without snapshots", () => {
  const body = { type: 'Done', role: 'follower', currentTerm: 0, commitIndex: 0, lastApplied: 0 };
  const read = (protocolVersion: number | undefined, snapshot: object) =>
    JSON.stringify(
      new AnswerReader({ nodeId: 'n1', nodeIds: ['n1'], protocolVersion }).take(
        `${JSON.stringify({ src: 'n1', dest: 'lab', body: { ...body, snapshot } })}\n`,
      ),
    );
  const last = { lastIncludedIndex: 0, lastIncludedTerm: 0 };
  assert.doesNotMatch(read(undefined, { own: true }), /fault|snapshot/);
  assert.match(read(3, { ...last, store: null, own: true }), /"done".*"own":true/);
  assert.match(read(3, last), /store is missing/);
  assert.match(read(3, { ...last, store: { x: 1 } }), /a string for each key/);
  assert.match(read(3, { last_included_index: 0 }), /did you mean lastIncludedIndex/);
});

test("when the grader forces a timeout on a node, only that node's clock jumps forward", () => {
  const { records } = runSteps([
    ...electWith('n1', 'n2'),
    { type: 'heartbeat', node: 'n1' },
    timeoutAt('n3'),
  ]);
  const [first, , third] =
    records[0]?.after.nodes.map(({ timerDueMs }) => Math.ceil(timerDueMs ?? 0)) ?? [];
  const times = records.slice(1).flatMap(({ turns }) => turns.map(({ input }) => input.nowMs));
  assert.deepEqual(times, [first, 0, first, Number(first) + 50, third]);
});
