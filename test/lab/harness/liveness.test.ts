/** Tests what the nodes must achieve once faults end, how long they may take, and how a stall is explained. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type CalmStep,
  failureLines,
  type LabCommand,
  type LabStep,
  labCommandText,
  likelyCause,
  PaperRaft,
} from '../../../src/lab/harness/index.ts';
import { calmLimits } from '../../../src/lab/harness/judge/calm-limits.ts';
import {
  elected,
  getAt,
  kill,
  runSteps,
  sendAppend,
  setAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { runScenario, type Scenario, slipping } from './slips.ts';

const calm = (goal: CalmStep['goal'], more = {}): CalmStep => ({ type: 'calm', goal, ...more });

/** Returns a node whose author has left a method empty. */
function without(method: keyof PaperRaft): typeof PaperRaft {
  class Unfinished extends PaperRaft {}
  Object.assign(Unfinished.prototype, { [method]() {} });
  return Unfinished;
}

const noLeader = /no leader was elected, and the term has reached [1-9]\d/;
const unsteady = /no leader stayed in office with all nodes following it/;
const noWrite = /the leader n\d answered no SET with ok/;

for (const [method, goal, missing, cause] of [
  [
    'onStart',
    'leader',
    /no node has set its election timer/,
    /^n1 started without setting its election timer/,
  ],
  [
    'onElectionTimeout',
    'leader',
    /no leader was elected, and the term has reached 0/,
    /is still a follower after its election timer fired/,
  ],
  ['send', 'leader', noLeader, /asked nobody for a vote/],
  [
    'isUpToDate',
    'leader',
    noLeader,
    /did not vote for n\d in term \d+, although its vote was free/,
  ],
  [
    'countVote',
    'leader',
    noLeader,
    /has the votes of n\d and n\d in term \d+, and is still a candidate/,
  ],
  ['onHeartbeatTimeout', 'leader', unsteady, /sent no heartbeat/],
  [
    'onAppendEntries',
    'leader',
    unsteady,
    /heard from the leader n\d, and did not restart its election timer/,
  ],
  ['onClientRequest', 'write', noWrite, /leads, and did not append SET calm 1\./],
  [
    'advanceCommitIndex',
    'write',
    noWrite,
    /has not committed index 1, which n1 and n2 have confirmed, although a majority of the 3 nodes is 2/,
  ],
  ['applyCommitted', 'write', noWrite, /has committed index 1, but its lastApplied is still 0/],
] as const) {
  test(`a node with an empty ${method} is told what it has not achieved, and why`, () => {
    const {
      harms: [harm],
      records,
      moment,
    } = runSteps([calm(goal)], without(method));
    assert.ok(harm?.guarantee === 'progress');
    assert.match(harm.text, /^In 5 s without faults, /);
    assert.match(harm.text, missing);
    assert.equal(moment.nowMs, 5000);
    assert.match(likelyCause(records, harm)?.text ?? '', cause);
  });
}

test('a leader that applies a write without answering its client is blamed for that, and is asked again every 500 ms', () => {
  class Silent extends PaperRaft {
    override applyCommitted(): void {
      this.lastApplied = this.commitIndex;
    }
  }
  const {
    trace,
    harms: [harm],
    records,
  } = runSteps([...elected, calm('write')], Silent);
  assert.ok(harm);
  assert.match(
    likelyCause(records, harm)?.text ?? '',
    /^n1 raised lastApplied to (\d+), and sent the client of SET calm \1 no ClientReply with ok/,
  );
  const requests = records
    .flatMap(({ turns }) => turns)
    .filter(({ input }) => input.body.type === 'ClientRequest');
  assert.deepEqual(
    requests.slice(0, 3).map(({ atMs }) => atMs),
    [0, 500, 1000],
  );

  const lines = failureLines({ trace, records, harm, cause: null });
  assert.equal(lines.at(-7), 'The last inputs:');
  assert.equal(lines.at(-1), '  n1, a leader in term 1, gets ClientRequest.');
  assert.match(
    lines.at(-3) ?? '',
    /gets n3's AppendEntriesReply \(term 1, success, matchIndex 10\)/,
  );
});

test('only running nodes must apply a write, and a stall names those that have not', () => {
  class OnlyLeaderApplies extends PaperRaft {
    override applyCommitted(): void {
      if (this.role === 'leader') super.applyCommitted();
    }
  }
  const { harms } = runSteps([...written, kill('n3'), calm('write')], OnlyLeaderApplies);
  assert.equal(harms[0]?.text, 'In 5 s without faults, n2 did not apply the log up to index 2.');
});

test('a leader that ignores a repeated request is told which request it was', () => {
  class IgnoresRepeats extends PaperRaft {
    override onClientRequest(command: LabCommand): void {
      if (!this.log.some((entry) => entry.command?.client === command.client))
        super.onClientRequest(command);
    }
  }
  const { harms } = runSteps([...written, calm('retry')], IgnoresRepeats);
  assert.equal(
    harms[0]?.text,
    'In 5 s without faults, the leader n1 did not answer the repeated SET x 1 with ok.',
  );
});

test('a period without faults ends at the first violation', () => {
  class SkipsLog extends PaperRaft {
    override onClientRequest({ client }: LabCommand): void {
      this.send(client, { type: 'ClientReply', ok: true });
    }
  }
  const { harms } = runSteps([...elected, calm('read')], SkipsLog);
  assert.deepEqual(
    harms.map(({ guarantee }) => guarantee),
    ['durability'],
  );
});

test('a leader that is gone for good is reported as such, not as an unanswered write', () => {
  class Resigns extends PaperRaft {
    override onClientRequest(): void {
      this.role = 'follower';
    }
  }
  assert.match(runSteps([...elected, calm('write')], Resigns).harms[0]?.text ?? '', unsteady);
});

test('half of the nodes need not make progress, but one more must', () => {
  const stalls = (...dead: string[]) =>
    runSteps([...dead.map(kill), calm('leader')], without('onStart'), 4).harms.length;
  assert.deepEqual([stalls('n1', 'n2'), stalls('n1')], [0, 1]);
});

test('a leader must be followed for longer than the required number of election timeouts', () => {
  class Steady extends PaperRaft {
    override resetElectionTimer(): void {
      this.setElectionTimer(200);
    }
  }
  // n3 follows after 5 ms. The period ends with the first message after the timeouts, which takes another 5 ms.
  const endMs = (more: object) => runSteps([...elected, calm('leader', more)], Steady).moment.nowMs;
  assert.deepEqual(
    [endMs({}), endMs({ timeouts: 3 }), endMs({ dropsMessages: true })],
    [210, 610, 260],
  );
});

test('a period without faults writes, repeats three earlier requests and reads every key, as far as its goal asks', () => {
  const readY: LabStep = { type: 'get', node: 'n3', key: 'y' };
  const before = [
    ...written,
    setAt('n1', '2'),
    sendAppend('n1', 'n2'),
    setAt('n3', '3'),
    setAt('n3', '4'),
    getAt('n3'),
    readY,
  ];
  const sent = (goal: CalmStep['goal']) =>
    runScenario([...before, calm(goal)])
      .moment.calls.slice(6)
      .map(({ command }) => labCommandText(command));
  const reads = ['GET x', 'GET y', 'GET calm'];
  assert.deepEqual(sent('leader'), []);
  assert.deepEqual(sent('write'), ['SET calm 7']);
  assert.deepEqual(sent('read'), ['SET calm 7', ...reads]);
  assert.deepEqual(sent('retry'), ['SET calm 7', 'SET x 1', 'SET x 4', 'GET y', ...reads]);
});

test('the limits of a period without faults grow with the cluster, its timeouts, its logs and the keys to read', () => {
  const limits = (step: CalmStep, scenario: Scenario, size = 3) =>
    Object.values(calmLimits(step, runScenario(scenario, size).moment));
  const burst: LabStep = { type: 'set', node: 'n1', key: 'x', value: '1', count: 36 };
  const patient = slipping(timeoutAt('n2'), { reports: { electionTimerMs: 10_000 } });
  assert.deepEqual(limits(calm('leader'), [], 5), [5000, 5000]);
  assert.deepEqual(limits(calm('leader'), [], 6), [10_000, 10_000]);
  assert.deepEqual(limits(calm('write'), [...elected, burst]), [15_000, 15_000]);
  assert.deepEqual(limits(calm('write'), [burst]), [5000, 5000]);
  assert.deepEqual(limits(calm('read'), [burst]), [15_000, 15_000]);
  // 20 timeouts are 4,000 heartbeats, each of which may take two steps for each node.
  assert.deepEqual(limits(calm('leader', { timeouts: 5 }), [patient]), [200_000, 24_000]);
});

test('nodes that answer each other without end are stopped after 5,000 messages', () => {
  class Restless extends PaperRaft {
    override onAppendEntriesReply(from: string): void {
      this.sendEntries(from);
    }
  }
  const { harms, records } = runSteps([...elected, calm('write')], Restless);
  assert.match(
    harms[0]?.text ?? '',
    /^The nodes kept answering each other, and after 5000 messages/,
  );
  assert.equal(records.at(-1)?.turns.length, 5000);
});
