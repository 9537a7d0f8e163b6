/** Planted bugs in reads, replies, sessions and limits. */

import { okReply } from '../../../../src/core/base/index.ts';
import { encodeCommand, findCommand, type StateMachine } from '../../../../src/core/kv/index.ts';
import { beforeLog } from '../../../../src/core/raft/index.ts';
import type {
  Answer,
  Effects,
  Input,
  Outcome,
  Request,
} from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, under } from './mutant.ts';

/** Serves every read locally, without confirming its leadership. */
class ReadsLocally extends HookedReplica {
  protected override handleRequest(request: Request): void {
    const { client } = request;
    const { readMode } = client;
    client.readMode = 'local';
    super.handleRequest(request);
    client.readMode = readMode;
  }
}

/** Serves a read without waiting for a majority to answer a round of heartbeats (6.4). */
class ReadsWithoutHeartbeats extends HookedReplica {
  override takeEffects(): Effects {
    const { leadership, readResults } = this.state;
    for (const { readIndex, reads } of leadership?.rounds.unconfirmed ?? []) {
      for (const { readId, from } of reads) {
        if (from === this.raftState.id) readResults.push({ readId, index: readIndex });
      }
    }
    return super.takeEffects();
  }
}

/** Reads before the no-op of its term is committed (6.4 step 1). */
class ReadsBeforeNoop extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const { leadership } = this.state;
    if (leadership) Object.assign(leadership, { noopIndex: beforeLog });
  }
}

/** Behaves as if its lease never ended (6.4.1). */
class KeepsItsLease extends HookedReplica {
  override takeEffects(): Effects {
    const { leadership, nowMs } = this.state;
    if (!leadership) return super.takeEffects();
    const { confirmedStartMs } = leadership.rounds;
    leadership.rounds.confirmedStartMs = nowMs;
    const effects = super.takeEffects();
    leadership.rounds.confirmedStartMs = confirmedStartMs;
    return effects;
  }
}

/** Forgets a connection's earlier writes, so a read on that connection does not wait for them. */
class ForgetsOwnWrites extends HookedReplica {
  protected override handleRequest(request: Request): void {
    if (request.command.spec.kind === 'read') request.client.lastWriteIndex = beforeLog;
    super.handleRequest(request);
  }
}

/** Applies a command a second time. */
class AppliesTwice extends HookedReplica {
  override takeEffects(): Effects {
    const before = this.raftState.lastApplied;
    const effects = super.takeEffects();
    const { lastApplied, log } = this.raftState;
    const entry = lastApplied > before ? log.entryAt(lastApplied) : undefined;
    if (entry?.kind === 'command') this.machine.apply(entry.data);
    return effects;
  }
}

/** Changes its state with a command that is not in the log. */
class AppliesUnloggedCommand extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const flush = findCommand('flushall');
    if (input.type !== 'peerLost' || !flush) return;
    const { logTimeMs } = this.machine;
    this.machine.apply(encodeCommand({ spec: flush, args: [] }, { logTimeMs, session: null }));
  }
}

/** Expires keys by its own clock instead of log time. */
class TrustsItsClock extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    const { keyspace } = this.machine;
    const { nextDeadlineMs } = keyspace;
    if (input.type === 'tick' && nextDeadlineMs !== null) keyspace.logTimeMs = nextDeadlineMs;
  }
}

class ChangesAnswers extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    return { ...effects, answers: this.changed(effects.answers) };
  }

  protected changed(answers: readonly Answer[]): readonly Answer[] {
    return answers;
  }
}

/** Swaps the answers of the first two requests. */
class SwapsAnswers extends ChangesAnswers {
  protected override changed(answers: readonly Answer[]): readonly Answer[] {
    const [first, second, ...others] = answers;
    if (!first || !second) return answers;
    return [
      { ...first, outcome: second.outcome },
      { ...second, outcome: first.outcome },
      ...others,
    ];
  }
}

class AnswersTwice extends ChangesAnswers {
  protected override changed(answers: readonly Answer[]): readonly Answer[] {
    return [...answers, ...answers.slice(0, 1)];
  }
}

/** Answers that a write failed although it may still take effect. */
class AnswersFailed extends ChangesAnswers {
  protected override changed(answers: readonly Answer[]): readonly Answer[] {
    return answers.map((answer) =>
      answer.outcome.type === 'uncertain'
        ? { ...answer, outcome: { type: 'notLeader', leader: null } }
        : answer,
    );
  }
}

/** Acknowledges a write that is only proposed. */
class AnswersEarly extends ChangesAnswers {
  readonly #early: Answer[] = [];

  protected override handleRequest(request: Request): void {
    const { lastIndex } = this.raftState.log;
    super.handleRequest(request);
    if (this.raftState.log.lastIndex > lastIndex)
      this.#early.push({ request, outcome: okReply, index: null });
  }

  protected override changed(answers: readonly Answer[]): readonly Answer[] {
    return [...this.#early.splice(0), ...answers];
  }
}

/** Forgets the reply to a repeated command of a session (6.3). */
class ForgetsReplies extends ChangesAnswers {
  readonly #answered = new Set<string>();

  protected override changed(answers: readonly Answer[]): readonly Answer[] {
    return answers.map((answer) => {
      const { request, outcome } = answer;
      const { id, serial } = request.session ?? {};
      const name = `${id} ${serial}`;
      const isRepeated = id !== undefined && this.#answered.has(name);
      if (!('reason' in outcome) && outcome.type !== 'notLeader') this.#answered.add(name);
      return { ...answer, outcome: isRepeated && isReply(outcome) ? okReply : outcome };
    });
  }
}

function isReply({ type }: Outcome): boolean {
  return type === 'integer' || type === 'null' || type === 'bulk';
}

/** Ignores sessions, so a retried write runs once for each copy in the log. */
class IgnoresSessions extends HookedReplica {
  override get machine(): StateMachine {
    const { machine } = { machine: super.machine };
    machine.sessions.runOnce = (_session, _logTimeMs, run) => run();
    return machine;
  }
}

/** Proposes each write twice. */
class ProposesTwice extends HookedReplica {
  protected override handleRequest(request: Request): void {
    const { lastIndex } = this.raftState.log;
    super.handleRequest(request);
    if (this.raftState.log.lastIndex > lastIndex) super.handleRequest(request);
  }
}

/** Ignores every twentieth request. */
class ForgetsRequests extends HookedReplica {
  #count = 0;

  protected override handleRequest(request: Request): void {
    this.#count += 1;
    if (this.#count % 20 !== 0) super.handleRequest(request);
  }
}

/** Claims to have no work pending (`hasEffects` is false) after any AppendEntriesReply, even one that commits an entry. */
class HidesEffects extends HookedReplica {
  #isAfterReply = false;

  override handle(input: Input): void {
    super.handle(input);
    this.#isAfterReply = input.type === 'message' && input.message.type === 'AppendEntriesReply';
  }

  override get hasEffects(): boolean {
    return !this.#isAfterReply;
  }
}

export const clientMutants: readonly Mutant[] = [
  plant(
    'serves reads without confirming its leadership',
    ReadsLocally,
    'linearizable-reads',
    'lease-reads',
  ),
  plant(
    'serves a read before a majority has answered its heartbeats',
    ReadsWithoutHeartbeats,
    'linearizable-reads',
    'lease-reads',
  ),
  plant(
    'serves reads before its no-op is committed',
    ReadsBeforeNoop,
    'linearizable-reads',
    'lease-reads',
    'one-change-at-a-time',
  ),
  under(['depose', 'heal'], plant('keeps its lease forever', KeepsItsLease, 'lease-reads')),
  plant(
    'lets a read overtake earlier writes of the same connection',
    ForgetsOwnWrites,
    'read-your-writes',
  ),
  plant('applies an entry twice', AppliesTwice, 'state-machine-safety', 'core-assertion'),
  plant(
    'applies a command that is not in its Raft log',
    AppliesUnloggedCommand,
    'state-machine-safety',
    'snapshot-consistent',
    'linearizable-reads',
  ),
  plant(
    'expires keys by its own clock',
    TrustsItsClock,
    'state-machine-safety',
    'snapshot-consistent',
    'linearizable-reads',
  ),
  plant(
    'swaps the replies to two requests',
    SwapsAnswers,
    'state-machine-safety',
    'acknowledged-once',
    'linearizable-reads',
    'failed-not-logged',
  ),
  plant(
    'claims to have no pending work after every AppendEntriesReply',
    HidesEffects,
    'announced-effects',
  ),
  plant('answers a request twice', AnswersTwice, 'answered-once'),
  plant(
    'reports a write as failed although it may still commit',
    AnswersFailed,
    'failed-not-logged',
  ),
  plant('acknowledges a write before it is committed', AnswersEarly, 'acknowledged-once'),
  plant('proposes a write twice', ProposesTwice, 'acknowledged-once'),
  plant(
    'gives a different reply when a client retries a write with the same serial number',
    ForgetsReplies,
    'exactly-once',
  ),
  plant(
    'runs a write again when a client retries it with the same serial number',
    IgnoresSessions,
    'state-machine-safety',
  ),
  plant('leaves requests unanswered', ForgetsRequests, 'bounds', 'convergence'),
  plantAtStart(
    'ignores its limit of inflight messages',
    (options, ...rest) => [{ ...options, inflightMessagesMax: 1e6 }, ...rest],
    'bounds',
  ),
];
