/**
 * Tests which deviations from Figure 2 ("departures") cause a warning, and which are reported as
 * the likely cause of a failure.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type AppendEntriesBody,
  departuresOf,
  failureLines,
  type LabInput,
  type LabNodeClass,
  type LabStage,
  type LabStep,
  labStages,
  likelyCause,
  nodesOfClass,
  PaperRaft,
  type RequestVoteBody,
  type RequestVoteReplyBody,
  raftWithout,
  trialsOf,
} from '../../../src/lab/harness/index.ts';
import { correctVariants, ReadIndexRaft } from './correct-variants.ts';
import { askVote, electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.ts';

const trialStride = 5;

function warningsOf(NodeClass: LabNodeClass, stage: LabStage): string {
  const texts = new Map<string, string>();
  for (const trial of trialsOf(stage, 1).filter((_, at) => at % trialStride === 0)) {
    const task = trial(({ records }) => {
      for (const { rule, text } of departuresOf(records)) texts.set(rule, text);
    });
    nodesOfClass(NodeClass)(task);
  }
  return [...texts.values()].join('\n');
}

function failureOf(steps: readonly LabStep[], NodeClass: LabNodeClass) {
  const { trace, records, harms } = runSteps(steps, NodeClass);
  const [harm] = harms;
  assert.ok(harm);
  return { trace, records, harm, cause: likelyCause(records, harm) };
}

/** Returns a node class that implements PreVote as a RequestVote with an extra `poll` field. */
function withPreVote(termsAhead: number, role: 'follower' | 'candidate'): LabNodeClass {
  return class extends PaperRaft {
    #grants: Set<string> | null = null;
    override onElectionTimeout(): void {
      [this.role, this.#grants] = [role, new Set([this.id])];
      this.resetElectionTimer();
      const { currentTerm, id: candidateId, lastLogIndex } = this;
      const request = {
        type: 'RequestVote',
        term: currentTerm + termsAhead,
        poll: currentTerm + 1,
        candidateId,
        lastLogIndex,
        lastLogTerm: this.termAt(lastLogIndex),
      } as const;
      for (const peer of this.peers) this.send(peer, request);
    }
    override onRequestVote(from: string, request: RequestVoteBody & { poll?: number }): void {
      const { poll = 0 } = request;
      const voteGranted = poll > this.currentTerm && this.isUpToDate(request);
      const term = voteGranted ? request.term : this.currentTerm;
      const reply = { type: 'RequestVoteReply', term, voteGranted, poll } as const;
      if (poll) this.send(from, reply);
      else super.onRequestVote(from, request);
    }
    override onRequestVoteReply(
      from: string,
      reply: RequestVoteReplyBody & { poll?: number },
    ): void {
      if (!reply.poll && !this.#grants) super.onRequestVoteReply(from, reply);
      else if (!reply.poll || !reply.voteGranted) this.observeTerm(reply.term);
      else if (
        reply.poll === this.currentTerm + 1 &&
        this.#grants?.add(from).size === this.majority
      ) {
        this.#grants = null;
        super.onElectionTimeout();
      }
    }
  };
}

const extended: Readonly<Record<string, LabNodeClass>> = {
  'a follower that polls in its term': withPreVote(0, 'follower'),
  'a follower that polls in the next term': withPreVote(1, 'follower'),
  'a candidate that polls in its term': withPreVote(0, 'candidate'),
  'a candidate that polls in the next term': withPreVote(1, 'candidate'),
  'a timer that each new term restarts': class extends PaperRaft {
    override observeTerm(term: number): void {
      if (term > this.currentTerm) this.resetElectionTimer();
      super.observeTerm(term);
    }
  },
};

for (const stage of labStages) {
  test(`the grader's ${stage} stage does not warn correct implementations about deviating from Figure 2 of the Raft paper`, () => {
    const nodes = { ...correctVariants[stage], ...(stage === 'kv' && extended) };
    for (const [name, NodeClass] of Object.entries(nodes))
      assert.equal(warningsOf(NodeClass, stage), '', name);
  });
}

const deposed = [...electWith('n1', 'n2'), ...electWith('n2', 'n3')];

test('the grader flags a node that resets its election timer for a stale leader or replies with a stale term', () => {
  class Restarts extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      this.resetElectionTimer();
      super.onAppendEntries(from, request);
    }
  }
  class Echoes extends PaperRaft {
    override onAppendEntries(from: string, { term }: AppendEntriesBody): void {
      this.send(from, { type: 'AppendEntriesReply', term, success: false });
    }
  }
  const texts = [Restarts, Echoes]
    .flatMap((NodeClass) =>
      departuresOf(runSteps([...deposed, sendAppend('n1', 'n3')], NodeClass).records),
    )
    .map(({ text }) => text);
  assert.deepEqual(texts, [
    "n3 restarted its election timer on n1's AppendEntries of term 1, although it was in term 2.",
    'n3 is in term 2, and sent AppendEntriesReply with term 1.',
  ]);
});

test('the grader blames a failure on the Raft bug that caused it, not on an earlier harmless bug', () => {
  class Forgets extends PaperRaft {
    override isUpToDate = raftWithout['vote-restriction'].prototype.isUpToDate;
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      this.votedFor = null;
    }
  }
  const steps = [
    ...electWith('n1', 'n2'),
    setAt('n1', '1'),
    sendAppend('n1', 'n2'),
    timeoutAt('n3'),
    timeoutAt('n3'),
    askVote('n3', 'n2'),
  ];
  const { records, cause } = failureOf(steps, Forgets);
  assert.match(departuresOf(records)[0]?.text ?? '', /forgot its vote/);
  assert.match(cause?.text ?? '', /^n2 voted for n3, whose log is empty/);
});

test('the grader traces a failure to a node that raised its commitIndex on an AppendEntries that it rejected', () => {
  class Commits extends PaperRaft {
    override onAppendEntries(from: string, request: AppendEntriesBody): void {
      super.onAppendEntries(from, request);
      this.commitIndex = Math.min(request.leaderCommit, this.lastLogIndex);
    }
  }
  const steps = [
    ...deposed,
    setAt('n1', '1'),
    setAt('n2', '2'),
    sendAppend('n2', 'n3'),
    { type: 'heartbeat', node: 'n2' } as const,
    sendAppend('n2', 'n3'),
    ...electWith('n3', 'n2'),
    sendAppend('n3', 'n1'),
  ];
  assert.match(failureOf(steps, Commits).cause?.text ?? '', /^n1 raised commitIndex to 1 on/);
});

test('the grader explains a stale read: the leader confirmed its leadership with a heartbeat sent before the read arrived', () => {
  class TrustsAnyReply extends ReadIndexRaft {
    #isReply = false;
    override answer(input: LabInput) {
      this.#isReply = input.body.type === 'AppendEntriesReply';
      return super.answer(input);
    }
    override isConfirmed(): boolean {
      return this.#isReply;
    }
  }
  const steps: LabStep[] = [
    ...electWith('n1', 'n2'),
    sendAppend('n1', 'n2', { withReply: false }),
    ...electWith('n2', 'n3'),
    setAt('n2', '1'),
    sendAppend('n2', 'n3'),
    sendAppend('n2', 'n3'),
    { type: 'get', node: 'n1', key: 'x' },
    { type: 'deliver', from: 'n2', to: 'n1', message: 'AppendEntriesReply', position: 0 },
  ];
  assert.match(failureOf(steps, TrustsAnyReply).cause?.text ?? '', /sent after the read arrived/);
});

test('a failure report shows what the node wrote to stderr while handling the input that caused the failure', () => {
  class WritesToStderr extends PaperRaft {
    override readonly majority = 4;
    override answer(input: LabInput) {
      return { ...super.answer(input), stderr: `${this.votes.size} votes` };
    }
  }
  const lines = failureLines(failureOf([{ type: 'calm', goal: 'leader' }], WritesToStderr));
  assert.match(
    lines.slice(-4).join('\n'),
    /^Likely cause.*\n +n\d \| [23] votes\n +The rule.*\n +Look at how n\d handles RequestVoteReply\.$/,
  );
});
