/** Tests the edits by which a failing run is shortened and tidied, each on a short run of correct nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LabStep } from '../../../src/lab/harness/index.ts';
import { type Draft, draftOfRun, runDraft } from '../../../src/lab/harness/search/draft.ts';
import {
  tidied,
  withCalmsSpelledOut,
  withDistinctValues,
  withFewerNodes,
  withFewerWrites,
  withNodesInOrder,
  withOtherVoter,
  withoutEffects,
  withoutPair,
  withPlainerStep,
  withPlainRequests,
  withReplyMerged,
} from '../../../src/lab/harness/search/edits.ts';
import { CountedNodes } from './counted-nodes.ts';
import {
  askVote,
  deliver,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  restart,
  setAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { runScenario } from './slips.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

const draftOf = (steps: readonly LabStep[], size = 3) => draftOfRun(runScenario(steps, size), 0);
const stepsOf = ({ steps }: Draft) => steps.map(({ step }) => step);
const replay = (draft: Draft) => new CountedNodes(SnapshotRaft).run(runDraft(draft, () => true));

const stand = timeoutAt('n1');
const request = deliver('n1', 'n2', 'RequestVote');
const copy = deliver('n1', 'n2', 'RequestVote', { keepsCopy: true });
const vote = deliver('n2', 'n1', 'RequestVoteReply');
const other = getAt('n3');

test('a step can be removed with all deliveries that it caused, or with any later step', () => {
  const draft = draftOf([stand, request, other, vote]);
  assert.deepEqual(withoutEffects(draft, 0).map(stepsOf), [[other]]);
  assert.deepEqual(withoutPair(draft, 1).map(stepsOf), [
    [stand, vote],
    [stand, other],
  ]);
});

test('a request and its reply are merged at the place of either, and unused copies of messages are dropped', () => {
  assert.deepEqual(withReplyMerged(draftOf([stand, request, other, vote]), 1).map(stepsOf), [
    [...elected, other],
    [stand, other, askVote('n1', 'n2')],
  ]);
  assert.deepEqual(stepsOf(tidied(draftOf([stand, copy, vote]), 0)), elected);
  assert.deepEqual(stepsOf(tidied(draftOf([stand, copy, vote]), 2)), [stand, copy, vote]);
  assert.deepEqual(stepsOf(tidied(draftOf([stand, copy, copy, other, vote]), 0)), [
    stand,
    copy,
    request,
    other,
    vote,
  ]);
});

test('a delivery still finds its message after an earlier message has been removed from the run', () => {
  const draft = draftOf([stand, stand, stand, deliver('n1', 'n2', 'RequestVote', { position: 1 })]);
  assert.deepEqual(replay({ ...draft, steps: draft.steps.slice(1) }).trace.steps.at(-1), {
    ...request,
    position: 0,
  });
});

test('a step is made plainer by dropping one option, by asking for less, or by writing less', () => {
  const plainer = (step: LabStep) =>
    withPlainerStep(draftOf([stand, step]), 1).map((draft) => stepsOf(draft)[1]);
  const exchange = askVote('n1', 'n2');
  assert.deepEqual(plainer(askVote('n1', 'n2', { keepsCopy: true })), [exchange, copy]);
  assert.deepEqual(plainer(deliver('n1', 'n2', 'RequestVote', { position: 0 })), [request]);
  assert.deepEqual(plainer({ type: 'calm', goal: 'leader' }), []);
  assert.deepEqual(plainer({ type: 'calm', goal: 'read', dropsMessages: true }), [
    { type: 'calm', goal: 'write', dropsMessages: true },
    { type: 'calm', goal: 'read' },
  ]);
  const burst = (count: number) => ({ ...setAt('n1', '1'), count });
  assert.deepEqual(withFewerWrites(draftOf([burst(11)]), 0).flatMap(stepsOf), [
    setAt('n1', '1'),
    burst(5),
    burst(8),
    burst(10),
  ]);
});

test('a step that only tells a node of a term is replaced by asking that node for its vote', () => {
  assert.deepEqual(withOtherVoter(draftOf([...elected, timeoutAt('n3')]), 2).map(stepsOf), [
    electWith('n1', 'n3'),
  ]);
  for (const step of [timeoutAt('n2'), heartbeatAt('n1'), other])
    assert.deepEqual(withOtherVoter(draftOf([...elected, step]), 2), []);
});

test('a period without faults can be replaced by single steps that give the nodes the same inputs', () => {
  for (const dropsMessages of [false, true]) {
    const run = runScenario([
      ...written,
      restart('n1'),
      { type: 'calm', goal: 'retry', dropsMessages },
    ]);
    const spelledOut = replay(withCalmsSpelledOut(draftOfRun(run, 0), 0, run.records));
    const inputsOf = ({ records }: typeof run) =>
      records.flatMap(({ turns }) => turns.map(({ input }) => [input.dest, input.body]));
    assert.ok(spelledOut.trace.steps.every(({ type }) => type !== 'calm'));
    assert.deepEqual(inputsOf(spelledOut), inputsOf(run));
  }
});

test('nodes are named in order of appearance, and idle ones are removed first, down to three', () => {
  assert.deepEqual(stepsOf(withNodesInOrder(draftOf(electWith('n3', 'n1')))), elected);
  const smaller = (size: number) => withFewerNodes(draftOf(electWith('n3', 'n1'), size));
  assert.deepEqual(
    [3, 4, 5].map((size) => smaller(size).map(({ nodes }) => nodes)),
    [[], Array(4).fill(3), Array(10).fill(3)],
  );
  assert.deepEqual(smaller(4).map(stepsOf), [elected, elected, [stand], []]);
});

test('writes get plain keys and values of their own, and a retry keeps to its write', () => {
  const step = (type: 'set' | 'retry', key: string, value: string): LabStep => ({
    type,
    node: 'n1',
    key,
    value,
  });
  const draft = draftOf([
    step('set', 'b', '9'),
    step('set', 'b', '9'),
    step('set', 'a', '9'),
    step('retry', 'b', '9'),
  ]);
  assert.deepEqual(stepsOf(withPlainRequests(withDistinctValues(draft))), [
    step('set', 'x', '1'),
    step('set', 'x', '2'),
    step('set', 'y', '3'),
    step('retry', 'x', '2'),
  ]);
});
