import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  addReach,
  emptyReach,
  type LabStep,
  nodesOfClass,
  PaperRaft,
  reachLines,
  replayTrace,
  stepSentences,
  unreachedAims,
} from '../../../src/lab/harness/index.ts';
import { correctVariants } from './correct-variants.ts';
import { compacted, deliver, electWith, setAt, snapshotAt } from './short-steps.ts';
import { runScenario } from './slips.ts';

const played = (steps: LabStep[], seed = 1) =>
  nodesOfClass(PaperRaft)(replayTrace({ nodes: 3, seed, steps }));
const append = (from: string, to: string): LabStep => ({
  type: 'deliver',
  from,
  to,
  message: 'AppendEntries',
  position: -1,
  withReply: true,
});

test('the grader counts events such as elections and log repairs, and warns if its scenarios caused too few', () => {
  const reach = emptyReach();
  addReach(
    reach,
    played([
      ...electWith('n1', 'n2'),
      setAt('n1', '1'),
      append('n1', 'n2'),
      setAt('n1', '2'),
      ...electWith('n2', 'n3'),
      { type: 'get', node: 'n2', key: 'x' },
      append('n2', 'n1'),
      { type: 'restart', node: 'n2' },
      { type: 'calm', goal: 'read' },
    ]),
  );
  assert.deepEqual(reach, {
    elections: 2,
    repairedLogs: 1,
    commitsAcrossTerms: 1,
    restarts: 1,
    reads: 1,
    retries: 0,
    snapshots: 0,
    installs: 0,
  });
  const enough = { ...reach, elections: 10, commitsAcrossTerms: 12 };
  assert.deepEqual(reachLines('election', enough), ['10 elections']);
  assert.deepEqual(unreachedAims('replication', enough), ['repairedLogs']);
  assert.match(reachLines('replication', enough).join('\n'), /^Warning: .* too few repaired logs/m);
});

test('the grader does not fail a correct Raft for lack of progress when the leader changes right after the last write', () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const { harms } = played(
      [
        ...electWith('n3', 'n2'),
        { type: 'timeout', node: 'n2' },
        { type: 'calm', goal: 'write', dropsMessages: true },
      ],
      seed,
    );
    assert.deepEqual(harms, [], `seed ${seed}`);
  }
});

test('the lab grader waits long enough for a Raft implementation that replicates only one entry per heartbeat', () => {
  const NodeClass = correctVariants.kv['one entry per heartbeat'];
  assert.ok(NodeClass);
  const steps: LabStep[] = [
    ...electWith('n1', 'n2'),
    { type: 'set', node: 'n1', key: 'x', value: '1', count: 120 },
    { type: 'calm', goal: 'write' },
  ];
  const { harms, moment, records } = nodesOfClass(NodeClass)(
    replayTrace({ nodes: 3, seed: 1, steps }),
  );
  assert.deepEqual(harms, []);
  assert.ok(moment.nowMs > 5000);
  assert.equal(
    stepSentences(records)[3],
    '120 clients send SET to n1, for the keys x to x120. n1 appends 120 entries from index 1.',
  );
});

test('the lab grader does not report a slow but correct Raft implementation as stalled', () => {
  const slowCases: Record<string, LabStep[]> = {
    'timeouts of 5 to 10 s': [{ type: 'calm', goal: 'leader', timeouts: 4 }],
    'sends only on heartbeats': [
      { type: 'set', node: 'n1', key: 'x', value: '1', count: 130 },
      { type: 'calm', goal: 'read' },
    ],
  };
  for (const [name, steps] of Object.entries(slowCases)) {
    const NodeClass = correctVariants.kv[name];
    assert.ok(NodeClass);
    assert.deepEqual(nodesOfClass(NodeClass)(replayTrace({ nodes: 5, seed: 1, steps })).harms, []);
  }
});

test('the grader tells snapshots taken from snapshots installed, and counts only retries that succeed', () => {
  const reach = emptyReach();
  const retries = ['n2', 'n1'].map(
    (node): LabStep => ({ type: 'retry', node, key: 'x', value: '1' }),
  );
  addReach(
    reach,
    runScenario([
      ...compacted,
      deliver('n1', 'n3', 'InstallSnapshot'),
      ...retries,
      append('n1', 'n2'),
      snapshotAt('n1'),
    ]),
  );
  assert.deepEqual(reach, { ...emptyReach(), elections: 1, snapshots: 2, installs: 1, retries: 1 });
  assert.deepEqual(unreachedAims('snapshots', { ...reach, snapshots: 10, installs: 9 }), [
    'restarts',
    'installs',
  ]);
});
