/** The lab must not blame a node for a fault that no real network or clock causes, unless it says so. */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { failureOfRun } from '../../../src/lab/grader/diagnosis.ts';
import { gradeProgram, replayOnProgram } from '../../../src/lab/grader/index.ts';
import { StageDepartures } from '../../../src/lab/grader/stage-departures.ts';
import {
  type AppendEntriesBody,
  cutSentences,
  departuresOf,
  explainTrace,
  failureLines,
  type LabInput,
  type LabNodeClass,
  type LabStep,
  nodesOfClass,
  PaperRaft,
  raftWithout,
  warningLines,
  withNeedOfCut,
} from '../../../src/lab/harness/index.ts';
import { failureDocument } from '../../../src/lab/page/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { runInProcess } from '../grader/in-process.ts';
import { playbackIn } from '../page/saved-playback.ts';
import { NoOpRaft } from './correct-variants.ts';
import { CountedNodes, searchStage } from './counted-nodes.ts';
import { assertBlameless } from './search-checks.ts';
import { electWith, heartbeatAt, restart, runSteps, sendAppend, setAt } from './short-steps.ts';

type Sent = Parameters<PaperRaft['send']>;

/** Correct on any real network: each AppendEntries ends in an entry of its leader's term, so the logs then match. */
class ConfirmsLastIndex extends NoOpRaft {
  override countVote(voter: string): void {
    super.countVote(voter);
    if (this.role === 'leader') this.onHeartbeatTimeout();
  }

  override sendEntries(peer: string): void {
    this.nextIndex[peer] = 1;
    super.sendEntries(peer);
  }

  override send(...[dest, body]: Sent): void {
    const confirms = body.type === 'AppendEntriesReply' && body.success;
    super.send(dest, confirms ? { ...body, matchIndex: this.lastLogIndex } : body);
  }
}

/** Like an adapter that passes on a library's encoded message, and fills in `entries` only for the lab. */
class CarriesOwnEntries extends PaperRaft {
  override send(...[dest, body]: Sent): void {
    super.send(dest, body.type === 'AppendEntries' ? { ...body, own: body.entries } : body);
  }

  override onAppendEntries(from: string, request: AppendEntriesBody & { own?: [] }): void {
    super.onAppendEntries(from, { ...request, entries: request.own ?? [] });
  }
}

/** Adds to each answer what the grader's option `wholeMessages` adds. */
function withWholeMessages(Base: LabNodeClass): LabNodeClass {
  return class extends (Base as typeof PaperRaft) {
    override answer(input: LabInput) {
      return { ...super.answer(input), wholeMessages: true };
    }
  };
}

function reportOn(NodeClass: LabNodeClass, steps: readonly LabStep[]): string {
  const failure = nodesOfClass(NodeClass)(explainTrace({ nodes: 3, seed: 1, steps }));
  return failure ? failureLines(failure).join('\n') : 'passed';
}

const twoWrites = [...electWith('n1', 'n2'), setAt('n1', '1'), setAt('n1', '2')];
const firstEntry = sendAppend('n1', 'n2', { entriesMax: 1 });
const needsCut = [
  ...electWith('n1', 'n2'),
  sendAppend('n1', 'n2'),
  setAt('n1', '1'),
  ...electWith('n2', 'n3'),
  sendAppend('n2', 'n1', { entriesMax: 1 }),
  ...electWith('n1', 'n3'),
];

test('a failure that needs a cut message says so below the guarantee, and how a leader would cause it', () => {
  const found = failureOfRun(runSteps(needsCut, ConfirmsLastIndex));
  assert.ok(found);
  assert.match(
    failureLines(nodesOfClass(ConfirmsLastIndex)(withNeedOfCut(found))).join('\n'),
    /^Broken: .*\n.*\n {2}This run needs a message that the lab cut short, in step \d+\..*\n.*n2 would have to send entries only up to index 1, and not up to index 2\.\n.*\n.*--whole-messages/m,
  );
});

test('the replay of a scenario mentions a cut message only if the failure needs it', async (t) => {
  let Replayed: LabNodeClass = PaperRaft;
  runInProcess(t, () => new CountedNodes(Replayed));
  const replay = async (NodeClass: LabNodeClass, steps: readonly LabStep[]) => {
    Replayed = NodeClass;
    const trace = { nodes: 3, seed: 1, steps };
    const { failure } = await replayOnProgram({ command: ['in-process'], trace });
    return failure?.lines.join('\n') ?? 'passed';
  };
  assert.match(
    await replay(ConfirmsLastIndex, needsCut),
    /This run needs a message that the lab cut/,
  );
  const votesTwice = [
    ...electWith('n2', 'n3'),
    restart('n1'),
    restart('n3'),
    ...electWith('n1', 'n3'),
  ];
  const report = await replay(raftWithout['persistent-vote'], [
    ...twoWrites,
    firstEntry,
    ...votesTwice,
  ]);
  assert.match(report, /cut short.*Broken: Election Safety/s);
  assert.doesNotMatch(report, /This run (needs|has) a message/);
});

test('a report has no cut if the leader has itself sent a message with just those entries', () => {
  class CountsUnconfirmed extends PaperRaft {
    override advanceCommitIndex(): void {
      if (this.matchIndex.n2 === 1) this.matchIndex.n2 = this.lastLogIndex;
      super.advanceCommitIndex();
    }
  }
  const burst: LabStep = { type: 'set', node: 'n1', key: 'x', value: '1', count: 2 };
  const steps = [...electWith('n1', 'n2'), burst, firstEntry, ...electWith('n2', 'n3')];
  const report = reportOn(CountsUnconfirmed, steps);
  assert.match(report, /Broken: Leader Completeness/);
  assert.doesNotMatch(report, /\bcut\b/);
});

for (const isStarter of [true, false]) {
  test(`a check, a replay and their pages ${isStarter ? 'do not tell a student' : "tell an adapter's author"} how to turn cuts off`, async (t) => {
    runInProcess(t, () => new CountedNodes(ConfirmsLastIndex));
    const cwd = temporaryFolder(t);
    if (isStarter) writeFileSync(join(cwd, 'plumbing.py'), '');
    const found = failureOfRun(runSteps(needsCut, ConfirmsLastIndex));
    assert.ok(found);
    const file = join(cwd, 'replication.html');
    writeFileSync(file, failureDocument(found, ''));
    const program = { command: ['in-process'], cwd };
    const grade = await gradeProgram({ ...program, stages: ['replication'], failuresDir: cwd });
    const replay = await replayOnProgram({ ...program, trace: found.trace });
    for (const { failure } of [grade, replay]) {
      const report = failure?.lines.join('\n') ?? '';
      assert.match(report, /the lab cut short.*Figure 2 allows that/s);
      assert.equal(report.includes('wholeMessages'), !isStarter);
    }
    for (const html of [readFileSync(file, 'utf8'), replay.html ?? ''])
      assert.equal(playbackIn(html).context.isStarter, isStarter);
  });
}

test('a warning about a step with a cut message says how to turn cuts off, except to a student', () => {
  const run = runSteps([...twoWrites, firstEntry], CarriesOwnEntries);
  const { records } = run;
  const [departure] = departuresOf(records);
  assert.ok(departure);
  assert.match(warningLines(records, departure).join('\n'), /cut short.*--whole-messages/s);
  const ofStarter = new StageDepartures(true);
  ofStarter.add(run, [departure], 'replication', 0);
  const warning = ofStarter.besides([])[0]?.lines.join('\n') ?? '';
  assert.match(warning, /cut short.*Figure 2 allows that/s);
  assert.doesNotMatch(warning, /wholeMessages/);
});

test('with wholeMessages, a node gets no cut, in a replay or in the search, and so no false verdict', () => {
  assert.equal(reportOn(withWholeMessages(ConfirmsLastIndex), needsCut), 'passed');
  for (const Base of [ConfirmsLastIndex, CarriesOwnEntries]) {
    for (let seed = 1; seed <= 40; seed += 1)
      assertBlameless(withWholeMessages(Base), 'persistence', seed);
  }
});

test("a cut keeps leaderCommit, so a library whose leader lowers it needs one of the two remedies in the example's README", () => {
  const lowered = (request: AppendEntriesBody) => ({
    ...request,
    leaderCommit: Math.min(request.leaderCommit, request.prevLogIndex + request.entries.length),
  });
  class TrustsLeaderCommit extends PaperRaft {
    override send(...[dest, body]: Sent): void {
      const request = body as AppendEntriesBody;
      if (body.type !== 'AppendEntries') super.send(dest, body);
      else super.send(dest, lowered({ ...request, entries: request.entries.slice(0, 8) }));
    }

    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      if (request.term < this.currentTerm || !this.hasPreviousEntry(request)) return;
      const known = Math.min(request.leaderCommit, this.lastLogIndex);
      this.commitIndex = Math.max(this.commitIndex, known);
      this.applyCommitted();
    }
  }
  class LowersOnArrival extends TrustsLeaderCommit {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, lowered(request));
    }
  }
  // n1 has a stale entry at index 2, and gets leaderCommit 2 without the entry that replaces it.
  const steps = [
    ...electWith('n1', 'n2'),
    setAt('n1', '1'),
    sendAppend('n1', 'n2'),
    setAt('n1', '2'),
    ...electWith('n2', 'n3'),
    setAt('n2', '3'),
    sendAppend('n2', 'n3'),
    sendAppend('n2', 'n3'),
    heartbeatAt('n2'),
    sendAppend('n2', 'n1', { entriesMax: 0 }),
  ];
  assert.match(
    reportOn(TrustsLeaderCommit, steps),
    /State Machine Safety.*This run needs a message that the lab cut/s,
  );
  assert.equal(reportOn(withWholeMessages(TrustsLeaderCommit), steps), 'passed');
  assert.equal(reportOn(LowersOnArrival, steps), 'passed');
});

test('the search still finds the bugs of a node with wholeMessages', () => {
  for (const rule of ['own-term-commit', 'consistency-check', 'conflict-truncation'] as const) {
    const nodes = new CountedNodes(withWholeMessages(raftWithout[rule]));
    const trace = nodes.run(searchStage('replication', 1));
    assert.ok(trace, rule);
    assert.doesNotMatch(JSON.stringify(trace), /entriesMax/);
  }
});

test('without faults, a link does not lose the start of a burst that is longer than its limit', () => {
  class SendsEachEntryAlone extends PaperRaft {
    #isBeating = false;

    override answer(input: LabInput) {
      this.#isBeating = input.body.type === 'HeartbeatTimeout';
      return super.answer(input);
    }

    override send(...[dest, body]: Sent): void {
      if (body.type !== 'AppendEntries') super.send(dest, body);
      if (body.type !== 'AppendEntries' || !this.#isBeating) return;
      const first = Number(body.prevLogIndex);
      for (let index = first; index <= this.lastLogIndex; index += 1) {
        const previous = { prevLogIndex: index, prevLogTerm: this.termAt(index) };
        super.send(dest, { ...body, ...previous, entries: this.log.slice(index + 1, index + 2) });
      }
    }
  }
  const burst: LabStep = { type: 'set', node: 'n1', key: 'x', value: '1', count: 66 };
  const steps = [...electWith('n1', 'n2'), burst, { type: 'calm', goal: 'write' } as const];
  assert.deepEqual(runSteps(steps, SendsEachEntryAlone).harms, []);
});

test('a node never starts twice at the same time of its clock', () => {
  const restart: LabStep = { type: 'restart', node: 'n1' };
  const { records } = runSteps([restart, restart]);
  assert.deepEqual(
    records.map(({ turns }) => turns[0]?.input.nowMs),
    [0, 100, 200],
  );
});

test('a shortened failure keeps the cut that it needs, and one that also happens without its cut does not mention it', () => {
  class NeedsAllEntries extends CarriesOwnEntries {
    override onAppendEntries(from: string, request: AppendEntriesBody & { own?: [] }): void {
      assert.deepEqual(request.entries, request.own);
      super.onAppendEntries(from, request);
    }
  }
  const trace = { nodes: 3, seed: 1, steps: [...twoWrites, firstEntry] };
  const failure = new CountedNodes(NeedsAllEntries).run(explainTrace(trace));
  assert.ok(failure?.needsCut);
  assert.deepEqual(cutSentences({ ...failure, needsCut: false }), []);
});
