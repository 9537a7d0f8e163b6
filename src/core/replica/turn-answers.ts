/** Buffers answers to clients until `Replica.takeEffects`, and builds the answers for writes of unknown outcome. */

import type { LogIndex } from '../raft/index.ts';
import type { Effects, UncertainWrites } from './effects.ts';
import type { AppendedWrite } from './pending-writes.ts';
import type { Answer, Outcome, Request } from './request.ts';

type Cause = UncertainWrites['reason'];

const reasonTexts: { readonly [T in Cause['type']]: string } = {
  leadershipLost: 'leadership lost while committing log',
  noQuorum: 'no quorum answered in time',
};

export class TurnAnswers {
  #answers: Answer[] = [];
  #uncertain: UncertainWrites[] = [];

  /** Queues an answer. For a write that was proposed, `index` is its log index. */
  add(request: Request, outcome: Outcome, index: LogIndex | null = null): void {
    const mayComeAgain = outcome.type === 'notLeader' || outcome.type === 'uncertain';
    if (mayComeAgain && request.client.writeOrder) request.client.writeOrder = 'broken';
    this.#answers.push({ request, outcome, index });
  }

  /** Tells the clients of these writes that the outcome is unknown: the next leader may or may not commit them. */
  addUncertain(writes: readonly AppendedWrite[], cause: Cause): void {
    const [first, last] = [writes[0], writes.at(-1)];
    if (!first || !last) return;
    const outcome: Outcome = { type: 'uncertain', reason: reasonTexts[cause.type] };
    for (const { request, index } of writes) this.add(request, outcome, index);
    this.#uncertain.push({ from: first.index, to: last.index, reason: cause });
  }

  /** Removes and returns the buffered answers to clients. */
  take(): Pick<Effects, 'answers' | 'uncertain'> {
    const taken = { answers: this.#answers, uncertain: this.#uncertain };
    this.#answers = [];
    this.#uncertain = [];
    return taken;
  }
}
