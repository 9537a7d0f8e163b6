import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type LabStep,
  nodesOfClass,
  PaperRaft,
  reachLine,
  replayTrace,
  StageReach,
  stepSentences,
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

test('the grader counts events such as elections and log repairs, and says which of them are too few for a pass', () => {
  const reach = new StageReach('replication');
  reach.add(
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
  assert.deepEqual(reach.total, {
    elections: 2,
    writes: 1,
    repairedLogs: 1,
    commitsAcrossTerms: 0,
    restarts: 1,
    reads: 1,
    retries: 0,
    snapshots: 0,
    installs: 0,
  });
  assert.equal(reachLine('election', reach.total), '2 elections');
  assert.deepEqual(reach.unreached, ['elections', 'writes', 'repairedLogs', 'commitsAcrossTerms']);
});

test('only the commits and reads that could go wrong count', () => {
  const countsAfter = (...steps: LabStep[]) => {
    const reach = new StageReach('kv');
    const inherited = [
      ...electWith('n1', 'n2'),
      setAt('n1', '1'),
      deliver('n1', 'n2', 'AppendEntries'),
    ];
    reach.add(played([...inherited, ...steps]));
    return [reach.total.commitsAcrossTerms, reach.total.reads];
  };
  const readAtN2 = (key: string): LabStep[] => [
    ...electWith('n2', 'n1'),
    { type: 'get', node: 'n2', key },
    append('n2', 'n1'),
  ];
  assert.deepEqual(countsAfter(...readAtN2('x')), [1, 1]);
  assert.deepEqual(countsAfter(...readAtN2('unset')), [1, 0]);
  const [isOnAll, isCommitted] = [
    deliver('n1', 'n3', 'AppendEntries'),
    deliver('n2', 'n1', 'AppendEntriesReply'),
  ];
  assert.deepEqual(countsAfter(isOnAll, ...readAtN2('x')), [0, 1]);
  assert.deepEqual(countsAfter(isCommitted, ...readAtN2('x')), [0, 1]);
});

test('an aim must be reached in small and in large clusters', () => {
  const reach = new StageReach('election');
  const addElections = (nodes: number) => {
    const steps = [
      ...electWith('n1', 'n2'),
      deliver('n1', 'n3', 'RequestVote', { withReply: true }),
    ];
    const run = nodesOfClass(PaperRaft)(replayTrace({ nodes, seed: 1, steps }));
    for (let count = 0; count < 1000; count += 1) reach.add(run);
  };
  addElections(3);
  assert.match(
    reach.shortfallLines.join('\n'),
    /elections in clusters of more than 3 nodes, and got 0/,
  );
  addElections(5);
  assert.deepEqual(reach.unreached, []);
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
  const reach = new StageReach('snapshots');
  const retries = ['n2', 'n1'].map(
    (node): LabStep => ({ type: 'retry', node, key: 'x', value: '1' }),
  );
  reach.add(
    runScenario([
      ...compacted,
      deliver('n1', 'n3', 'InstallSnapshot'),
      ...retries,
      append('n1', 'n2'),
      snapshotAt('n1'),
    ]),
  );
  assert.partialDeepStrictEqual(reach.total, { snapshots: 2, installs: 1, retries: 1 });
});
