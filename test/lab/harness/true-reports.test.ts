/** A report must describe what the nodes did, also when that is something that no correct node does. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type AppendEntriesReplyBody,
  type CustomMessage,
  explainTrace,
  type LabNodeClass,
  type LabStep,
  likelyCause,
  nodesOfClass,
  PaperRaft,
  stderrOfStep,
  stepSentences,
} from '../../../src/lab/harness/index.ts';
import {
  askVote,
  deliver,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  kill,
  restart,
  runSteps,
  sendAppend,
  setAt,
  snapshotAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { runScenario, type Scenario, type Slip, slipping } from './slips.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

const twoCommits = [
  ...electWith('n1', 'n2'),
  setAt('n1', '1'),
  setAt('n1', '2'),
  sendAppend('n1', 'n2'),
  { type: 'heartbeat', node: 'n1' } as const,
  sendAppend('n1', 'n2'),
];

function sentenceOnTimeout(change: (node: PaperRaft) => void): string | undefined {
  class Changes extends PaperRaft {
    override onElectionTimeout(): void {
      if (this.id === 'n1') super.onElectionTimeout();
      else change(this);
    }
  }
  const steps: LabStep[] = [...twoCommits, { type: 'timeout', node: 'n2' }];
  return stepSentences(runSteps(steps, Changes).records).at(-1);
}

test('a step in which commitIndex or the term falls says so', () => {
  assert.equal(
    sentenceOnTimeout((node) => Object.assign(node, { commitIndex: 1 })),
    "n2's election timer fires. n2 lowers its commitIndex from 2 to 1.",
  );
  assert.equal(
    sentenceOnTimeout((node) => Object.assign(node, { currentTerm: 0 })),
    "n2's election timer fires. n2 goes back to term 0.",
  );
});

function causeOfStalledFollower(NodeClass: LabNodeClass): string {
  const steps: LabStep[] = [
    ...twoCommits,
    { type: 'snapshot', node: 'n1' },
    { type: 'snapshot', node: 'n2' },
    // After a new election, the run ends between two heartbeats.
    { type: 'restart', node: 'n1' },
    { type: 'calm', goal: 'write', dropsMessages: true },
  ];
  const { records, harms } = runSteps(steps, NodeClass);
  assert.equal(harms[0]?.guarantee, 'progress');
  return likelyCause(records, harms[0])?.text ?? '';
}

test('a leader is blamed for sending no snapshot only if it sends none', () => {
  /** Sends a message of this type in place of its snapshot. The follower only replies, with this matchIndex. */
  const sending = (type: string, matchIndex: number) =>
    class extends SnapshotRaft {
      override sendSnapshot(peer: string): void {
        this.send(peer, { type, term: this.currentTerm });
      }
      /** A refusal of what is known to match is left to the next heartbeat, which saves thousands of messages. */
      override onAppendEntriesReply(from: string, reply: AppendEntriesReplyBody): void {
        if (reply.success || !this.matchIndex[from]) super.onAppendEntriesReply(from, reply);
      }
      override onMessage(from: string, body: CustomMessage): void {
        if (body.type === type) {
          this.observeTerm(Number(body.term));
          this.resetElectionTimer();
          this.send(from, { type: 'InstallSnapshotReply', term: this.currentTerm, matchIndex });
        } else super.onMessage(from, body);
      }
    };
  assert.doesNotMatch(causeOfStalledFollower(sending('InstallSnapshot', 0)), /sends n3 no /);
  assert.doesNotMatch(causeOfStalledFollower(sending('InstallSnapshot', 2)), /sends n3 no /);
  assert.match(causeOfStalledFollower(sending('Heartbeat', 0)), /sends n3 no InstallSnapshot/);
});

test('a node that waits for the real clock is told that the lab simulates time', () => {
  class WaitsAnHour extends PaperRaft {
    readonly #dueMs = Date.now() + 3_600_000;
    override onElectionTimeout(): void {
      if (Date.now() >= this.#dueMs) super.onElectionTimeout();
    }
  }
  const steps = [{ type: 'calm', goal: 'leader' } as const];
  const failure = nodesOfClass(WaitsAnHour)(explainTrace({ nodes: 3, seed: 1, steps }));
  assert.match(failure?.cause?.rule ?? '', /real clock/);
});

test('a cause of a stall names the first step with the mistake, and no term from the middle of the run', () => {
  class AsksForNextTerm extends PaperRaft {
    override send(...[dest, body]: Parameters<PaperRaft['send']>): void {
      super.send(
        dest,
        body.type === 'RequestVote' ? { ...body, term: this.currentTerm + 1 } : body,
      );
    }
  }
  const { records, harms } = runSteps(
    [timeoutAt('n2'), { type: 'calm', goal: 'leader' }],
    AsksForNextTerm,
  );
  const cause = harms[0] && likelyCause(records, harms[0]);
  assert.deepEqual(
    [cause?.step, cause?.handler, cause?.text],
    [1, 'ElectionTimeout', 'n2 is in term 1, and sent RequestVote with term 2.'],
  );
});

test('a node that only asks for votes, and gets no answer, is told that it stays in its term', () => {
  class OnlyAsks extends PaperRaft {
    override onElectionTimeout(): void {
      const request = { term: 0, candidateId: this.id, lastLogIndex: 0, lastLogTerm: 0 };
      for (const peer of this.peers) this.send(peer, { type: 'RequestVote', ...request });
    }
    override onRequestVote(): void {}
  }
  const { records, harms } = runSteps([{ type: 'calm', goal: 'leader' }], OnlyAsks);
  assert.match((harms[0] && likelyCause(records, harms[0])?.text) ?? '', /never leaves term 0/);
});

const skipped = 'this does not apply now, and is skipped.';
const burst = (count: number): LabStep => ({
  type: 'set',
  node: 'n1',
  key: 'x',
  value: '1',
  count,
});

const stories: Record<string, readonly (readonly [Scenario[number], sentence: string])[]> = {
  'an election': [
    [timeoutAt('n3'), "n3's election timer fires. n3 becomes a candidate in term 1."],
    [timeoutAt('n1'), "n1's election timer fires. n1 becomes a candidate in term 1."],
    [
      deliver('n1', 'n2', 'RequestVote', { keepsCopy: true }),
      "A copy of n1's RequestVote (term 1) reaches n2. n2 moves to term 1 and votes for n1.",
    ],
    [
      deliver('n1', 'n3', 'RequestVote'),
      "n1's RequestVote (term 1) from step 2 reaches n3. n3 refuses its vote.",
    ],
    [deliver('n3', 'n1', 'RequestVoteReply'), "n3's refusal to vote (term 1) reaches n1."],
    [
      deliver('n2', 'n1', 'RequestVoteReply'),
      "n2's vote (term 1) from step 3 reaches n1. n1 becomes leader of term 1.",
    ],
    [
      sendAppend('n1', 'n3'),
      "n1's AppendEntries (term 1, no entries) reaches n3. n3 becomes a follower in term 1 and accepts it. The reply reaches n1.",
    ],
    [
      { type: 'drop', from: 'n1', to: 'n2', message: 'AppendEntries', position: 0 },
      "n1's AppendEntries to n2 is lost.",
    ],
    [sendAppend('n1', 'n2'), `n1's AppendEntries reaches n2: ${skipped}`],
    [
      slipping(heartbeatAt('n1'), { reports: { currentTerm: 2 } }),
      "n1's heartbeat timer fires. n1 stays leader of term 2.",
    ],
  ],
  'nodes that go down': [
    [kill('n1'), 'n1 is killed.'],
    [restart('n1'), 'n1 restarts. Its disk holds term 0, no vote and an empty log.'],
    [getAt('n1'), 'A client sends GET x to n1. n1 refuses GET x.'],
    [
      { type: 'retry', node: 'n2', key: 'x' },
      'The client of GET x sends it again, to n2. n2 refuses GET x.',
    ],
    [
      { type: 'retry', node: 'n2', key: 'x', value: '1' },
      `The client of SET x 1 sends it again, to n2: ${skipped}`,
    ],
    [snapshotAt('n2'), 'n2 is asked for a snapshot.'],
    [kill('n2'), 'n2 is killed.'],
    [kill('n3'), 'n3 is killed.'],
    [
      { type: 'calm', goal: 'write', dropsMessages: true },
      'All messages in flight are lost. Time runs for 5000 ms without faults. At the end, nobody leads.',
    ],
    [
      { type: 'calm', goal: 'leader' },
      'Time runs for 5000 ms without faults. At the end, nobody leads.',
    ],
    [slipping(restart('n2'), { fault: 'crash' }), 'n2 restarts. n2 fails.'],
  ],
  'the repair of a log': [
    [timeoutAt('n1'), "n1's election timer fires. n1 becomes a candidate in term 1."],
    [
      askVote('n1', 'n2'),
      "n1's RequestVote (term 1) reaches n2. n2 moves to term 1 and votes for n1. On the reply, n1 becomes leader of term 1.",
    ],
    [
      burst(3),
      '3 clients send SET to n1, for the keys x to x3. n1 appends SET x 1, SET x2 1 and SET x3 1 from index 1.',
    ],
    [
      sendAppend('n1', 'n2', { entriesMax: 1 }),
      "n1's AppendEntries (term 1, SET x 1) reaches n2, cut short. n2 appends SET x 1 at index 1. On the reply, n1 commits index 1 and acknowledges SET x 1.",
    ],
    [timeoutAt('n2'), "n2's election timer fires. n2 becomes a candidate in term 2."],
    [
      askVote('n2', 'n3'),
      "n2's RequestVote (term 2) reaches n3. n3 moves to term 2 and votes for n2. On the reply, n2 becomes leader of term 2.",
    ],
    [
      deliver('n2', 'n3', 'AppendEntries'),
      "n2's AppendEntries (term 2, no entries after index 1) reaches n3. n3 refuses it.",
    ],
    [
      deliver('n3', 'n2', 'AppendEntriesReply'),
      "n3's AppendEntriesReply (term 2, refused) reaches n2. n2 sets nextIndex[n3] to 1.",
    ],
    [
      sendAppend('n2', 'n3'),
      "n2's AppendEntries (term 2, SET x 1) reaches n3. n3 appends SET x 1 at index 1. On the reply, n2 sets matchIndex[n3] to 1.",
    ],
    [getAt('n2'), 'A client sends GET x to n2. n2 appends GET x at index 2.'],
    [
      sendAppend('n2', 'n1'),
      "n2's AppendEntries (term 2, GET x after index 1) reaches n1. n1 becomes a follower in term 2, removes SET x2 1 and SET x3 1 and appends GET x at index 2. On the reply, n2 commits index 2 and answers GET x with 1.",
    ],
    [snapshotAt('n2'), 'n2 is asked for a snapshot. n2 takes a snapshot up to index 2.'],
    [setAt('n3', '2'), 'A client sends SET x 2 to n3. n3 refuses SET x 2.'],
  ],
};

for (const [what, story] of Object.entries(stories)) {
  test(`a report describes each step of ${what}`, () => {
    assert.deepEqual(stepSentences(runScenario(story.map(([step]) => step)).records), [
      'n1, n2 and n3 start with empty disks.',
      ...story.map(([, sentence]) => sentence),
    ]);
  });
}

test('a report names up to three requests of a step, and counts more', () => {
  const last = (...scenario: Scenario) => stepSentences(runScenario(scenario).records).at(-1) ?? '';
  assert.match(last(...elected, burst(3), sendAppend('n1', 'n2')), /and acknowledges SET x3 1\.$/);
  assert.match(
    last(...elected, burst(4), sendAppend('n1', 'n2')),
    /appends 4 entries .* answers 4 clients\.$/,
  );
  assert.match(
    last(...written, { type: 'calm', goal: 'read' }),
    /clients send SET calm 2, GET x and GET calm\. At the end, n1 leads term 1\.$/,
  );
  assert.match(
    last(...written, { type: 'calm', goal: 'retry' }),
    /clients send SET calm 2 and 3 more requests\./,
  );
  assert.match(
    last(...written, slipping({ type: 'calm', goal: 'write' }, { fault: 'hang' })),
    /At the end, n1 fails on ClientRequest\.$/,
  );
});

test('a report shows the last 12 lines of stderr of a step, or the last 30 if the node failed', () => {
  const numbers = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
  const lines = (count: number) => numbers(count).map((number) => `n1 | ${number}`);
  const shown = (count: number, slip: Slip = {}) =>
    runScenario([
      slipping(timeoutAt('n1'), { ...slip, stderr: numbers(count).join('\n\n') }),
    ]).records.flatMap(stderrOfStep);
  assert.deepEqual(shown(12), lines(12));
  assert.deepEqual(shown(14), ['(2 earlier lines of stderr)', ...lines(14).slice(2)]);
  assert.deepEqual(shown(33, { fault: 'crash' }), [
    '(3 earlier lines of stderr)',
    ...lines(33).slice(3),
  ]);
});
