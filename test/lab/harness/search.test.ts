import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  explainTrace,
  type Harm,
  type LabInput,
  type LabTrace,
  labStages,
  nodesOfClass,
  PaperRaft,
  raftWithout,
  randomTrialsOf,
  replayTrace,
  searchOn,
  shrinkTrace,
} from '../../../src/lab/harness/index.ts';
import { correctVariants } from './correct-variants.ts';
import { CountedNodes, caught } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';
import { assertBlameless, assertCaught } from './search-checks.ts';
import { electWith, setAt } from './short-steps.ts';

const losesWrite = (harm: Harm) => harm.losesWrite;

test('the grader catches Raft implementations that each omit one rule, such as persisting votes', () => {
  assertCaught(raftWithout['random-timeouts'], 'election', 1);
  assertCaught(raftWithout['vote-restriction'], 'replication', 1);
  assertCaught(raftWithout['own-term-commit'], 'replication', 1);
  assertCaught(raftWithout['consistency-check'], 'replication', 1);
  assertCaught(raftWithout['conflict-truncation'], 'replication', 1);
  assertCaught(raftWithout['persistent-vote'], 'persistence', 1);
});

test('the grader names a wrong GET reply as the cause of a failure that is detected only later', () => {
  const NodeClass = plantedBugs.kv['the store is one entry ahead'];
  const failure = NodeClass && caught(NodeClass, 'kv', 1)?.failure;
  assert.ok(failure?.cause);
  assert.equal(failure.cause.text, 'n1 answered GET x with 2, but by its log the answer is 1.');
  assert.ok(failure.cause.step < failure.harm.step);
});

test("the grader's randomized tests report no failure or warning for any correct variant of Raft", () => {
  for (const stage of labStages) {
    for (const NodeClass of Object.values(correctVariants[stage])) {
      for (let seed = 1; seed <= 4; seed += 1) assertBlameless(NodeClass, stage, seed);
    }
  }
});

test("the grader's randomized trials give the same results when run in reverse order", () => {
  const run = nodesOfClass(raftWithout['vote-restriction']);
  const trials = randomTrialsOf('replication', 7).slice(0, 4);
  const traces = trials.map((trial) => run(trial()));
  assert.ok(traces.some((trace) => trace !== null));
  const backwards = [...trials].reverse().map((trial) => run(trial()));
  assert.deepEqual(backwards.reverse(), traces);
});

test('the grader minimizes a lost-write failure until it needs only three nodes and one write, SET x 1', () => {
  const { failure } = caught(raftWithout['vote-restriction'], 'replication', 2) ?? {};
  assert.equal(failure?.harm.losesWrite, true);
  assert.equal(failure.trace.nodes, 3);
  const { steps } = failure.trace;
  assert.deepEqual([...new Set(JSON.stringify(steps).match(/n\d/g))], ['n1', 'n2', 'n3']);
  const requests = steps.flatMap((step) => (step.type === 'set' ? [[step.key, step.value]] : []));
  assert.deepEqual(requests, [['x', '1']]);
});

test("when a student's node crashes, the grader reports only the steps needed to reproduce the crash", () => {
  const steps = [
    { type: 'calm', goal: 'write' },
    { type: 'restart', node: 'n1' },
  ] as const;
  class CrashesOnCommit extends PaperRaft {
    override mayCommit(): boolean {
      throw new Error('not written yet');
    }
  }
  const failure = new CountedNodes(CrashesOnCommit).run(explainTrace({ nodes: 3, seed: 1, steps }));
  assert.equal(failure?.harm.guarantee, 'program');
  const types = failure.trace.steps.map(({ type }) => type);
  assert.deepEqual(types, ['timeout', 'deliver', 'set', 'deliver']);
});

test("the grader does not try to shrink a failing run in which a student's node hangs", () => {
  let hangs = 0;
  class Hanging extends CountedNodes {
    override answer(input: LabInput) {
      if (input.body.type !== 'ClientRequest') return super.answer(input);
      hangs += 1;
      return { fault: 'hang', text: 'It hangs.', stderr: '' } as const;
    }
  }
  const steps = [...electWith('n2', 'n3'), setAt('n2', '7')];
  const failure = new Hanging(PaperRaft).run(explainTrace({ nodes: 3, seed: 1, steps }));
  assert.deepEqual([failure?.trace.steps, hangs], [steps, 1]);
});

test('replaying a run that violates no Raft guarantee produces no failure report', () => {
  const trace = { nodes: 3, seed: 1, steps: electWith('n1', 'n2') };
  assert.equal(nodesOfClass(PaperRaft)(explainTrace(trace)), null);
});

test('the grader can search for a failure after a fixed prefix of steps, and keeps the prefix when minimizing the failure', () => {
  const run = nodesOfClass(raftWithout['vote-restriction']);
  const steps = [{ type: 'heartbeat', node: 'n1' } as const, ...electWith('n3', 'n2')];
  let found: LabTrace | null = null;
  for (let seed = 1; seed <= 100 && !found; seed += 1) {
    found = run(searchOn({ nodes: 3, seed: 1, steps }, losesWrite, seed));
  }
  assert.ok(found);
  const shrunk = run(shrinkTrace(found, losesWrite, steps.length));
  assert.deepEqual(shrunk.steps.slice(0, steps.length), steps);
  assert.ok(shrunk.steps.length < found.steps.length);
  assert.equal(run(replayTrace(shrunk)).harms.find(losesWrite)?.step, shrunk.steps.length);
});
