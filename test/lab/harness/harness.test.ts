import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type JudgedRun,
  type LabInput,
  type LabNodeClass,
  nextDueStep,
  PaperRaft,
  raftWithout,
} from '../../../src/lab/harness/index.ts';
import {
  askVote,
  compacted,
  deliver,
  elected,
  electWith,
  heartbeatAt,
  kill,
  runSteps,
  sendAppend,
  setAt,
  snapshotAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { entryOf, logFrom, runScenario, slipping } from './slips.ts';

const logLengths = (run: JudgedRun) => run.moment.nodes.map(({ log }) => log.length);

test("the lab's grader gets identical results when it runs the same scenario twice", () => {
  const steps = [{ type: 'calm', goal: 'read' }] as const;
  assert.deepEqual(runSteps(steps).records, runSteps(steps).records);
});

test('a restarted node gets back only the state that it persisted', () => {
  const steps = [...electWith('n1', 'n2'), { type: 'restart', node: 'n2' }] as const;
  const disk = (NodeClass: LabNodeClass) => runSteps(steps, NodeClass).moment.nodes[1]?.disk;
  assert.deepEqual(disk(PaperRaft), { currentTerm: 1, votedFor: 'n1', log: [] });
  assert.deepEqual(disk(raftWithout['persistent-vote']), {
    currentTerm: 1,
    votedFor: null,
    log: [],
  });
});

test("the lab's grader skips impossible scenario steps, such as an election timeout on a dead node", () => {
  const run = runSteps([
    askVote('n1', 'n2'),
    { type: 'heartbeat', node: 'n1' },
    { type: 'kill', node: 'n3' },
    timeoutAt('n3'),
    timeoutAt('n7'),
    ...electWith('n1', 'n2'),
    askVote('n1', 'n3'),
    timeoutAt('n1'),
  ]);
  const taken = run.records.flatMap(({ isSkipped }, at) => (isSkipped ? [] : at));
  assert.deepEqual(taken, [0, 3, 6, 7]);
});

test("the lab's simulated network can deliver an AppendEntries with only some of its entries, and later a complete copy", () => {
  const logged = [...electWith('n1', 'n2'), setAt('n1', '1'), setAt('n1', '2')];
  const cut = sendAppend('n1', 'n2', { entriesMax: 1, keepsCopy: true });
  assert.deepEqual(logLengths(runSteps([...logged, cut])), [2, 1, 0]);
  assert.deepEqual(logLengths(runSteps([...logged, cut, sendAppend('n1', 'n2')])), [2, 2, 0]);
});

test('a node reports only its changed log entries to the harness, not its whole log', () => {
  const changes: unknown[] = [];
  class Watched extends PaperRaft {
    override answer(input: LabInput) {
      const answer = super.answer(input);
      if (answer.done.log) changes.push([answer.done.log.from, answer.done.log.entries.length]);
      return answer;
    }
  }
  runSteps(
    [
      ...electWith('n1', 'n2'),
      setAt('n1', '1'),
      setAt('n1', '2'),
      { type: 'heartbeat', node: 'n1' },
    ],
    Watched,
  );
  assert.deepEqual(changes, [
    [1, 1],
    [2, 1],
  ]);
});

test("the lab's simulated network keeps only the newest 64 undelivered messages from one node to another", () => {
  const { messages } = runSteps(Array.from({ length: 100 }, () => timeoutAt('n1'))).moment;
  assert.equal(messages.length, 2 * 64);
  assert.equal(messages.at(-1)?.body.term, 100);
});

test('a log may grow only at its end, and a node may report again the entries that its snapshot covers', () => {
  const after = (reports: ReturnType<typeof logFrom>) => {
    const { harms, moment } = runScenario([...compacted, slipping(heartbeatAt('n1'), { reports })]);
    return harms[0]?.text ?? `${moment.nodes[0]?.log.map(({ command }) => command?.client)}`;
  };
  assert.equal(after(logFrom(2, entryOf(2))), 'c1,c2');
  assert.equal(after(logFrom(1, entryOf(1), entryOf(2))), 'c1,c2');
  assert.equal(after(logFrom(1)), 'c1');
  assert.match(after(logFrom(3, entryOf(2))), /from index 3 on, but its log ended at index 1/);
  assert.match(after(logFrom(1, entryOf(1, 2))), /another entry at index 1 /);
});

test('a node may put off a snapshot once it has sent one', () => {
  const putOff = [
    setAt('n1', '2'),
    sendAppend('n1', 'n2'),
    slipping(snapshotAt('n1'), { reports: { snapshot: undefined } }),
  ];
  assert.deepEqual(
    [written, compacted].map((start) => runScenario([...start, ...putOff]).isBroken),
    [true, false],
  );
});

test('a message comes before a timer that is due at the same time, and is dropped if it cannot arrive', () => {
  const { moment } = runSteps(elected);
  const oldest = deliver('n1', 'n3', 'RequestVote');
  assert.deepEqual(
    nextDueStep(moment, () => 50),
    { atMs: 50, step: oldest },
  );
  assert.deepEqual(
    nextDueStep(moment, () => 51),
    { atMs: 50, step: heartbeatAt('n1') },
  );
  assert.deepEqual(
    nextDueStep(moment, () => null),
    { atMs: 0, step: { ...oldest, type: 'drop' } },
  );
  assert.deepEqual(nextDueStep(runSteps([...elected, kill('n3')]).moment), {
    atMs: 5,
    step: { ...oldest, type: 'drop' },
  });
});
