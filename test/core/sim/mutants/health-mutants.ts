/** Planted bugs in how nodes assess the health of members, and in how they resend messages. */

import type { Progress } from '../../../../src/core/raft/index.ts';
import {
  defaultRequestPolicy,
  type Effects,
  type Input,
  type RequestPolicy,
} from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart } from './mutant.ts';

class IsAlwaysCaughtUp extends HookedReplica {
  override handle(input: Input): void {
    super.handle(input);
    this.state.catchUp.isCaughtUp = true;
  }
}

class RepeatsChunksInFlight extends HookedReplica {
  override takeEffects(): Effects {
    for (const { sending } of this.state.leadership?.progress.values() ?? [])
      if (sending) Object.assign(sending, { sentRound: -1, timeoutCount: 0 });
    return super.takeEffects();
  }
}

/** Polls the present voters instead of those that the change would leave, so that no disk is tested. */
const withoutDiskTest: RequestPolicy = {
  ...defaultRequestPolicy,
  pollVoters: (raft, _voters, writeMsMax) =>
    defaultRequestPolicy.pollVoters(raft, raft.state.configuration.voters, writeMsMax),
};

/** Between turns, when a transfer target is chosen, all peers seem to have just answered. */
class ChoosesByMatchIndex extends HookedReplica {
  #truths: [Progress, Partial<Progress>][] = [];

  override handle(input: Input): void {
    this.#restore();
    super.handle(input);
  }

  override takeEffects(): Effects {
    this.#restore();
    const effects = super.takeEffects();
    const { leadership, nowMs } = this.state;
    for (const progress of leadership?.progress.values() ?? []) {
      const { repliedAtMs, lostRound, ackedRound } = progress;
      this.#truths.push([progress, { repliedAtMs, lostRound, ackedRound }]);
      const latest = leadership?.rounds.latest;
      Object.assign(progress, { repliedAtMs: nowMs, lostRound: -1, ackedRound: latest });
    }
    return effects;
  }

  #restore(): void {
    for (const [progress, truth] of this.#truths.splice(0)) Object.assign(progress, truth);
  }
}

export const healthMutants: readonly Mutant[] = [
  plant('calls itself healthy before it has caught up', IsAlwaysCaughtUp, 'health'),
  plant(
    'chooses a transfer target by matchIndex alone, even if that peer is dead',
    ChoosesByMatchIndex,
    'health',
  ),
  plantAtStart(
    'changes the voters without first checking that their disks work',
    (options, ...rest) => [{ ...options, requestPolicy: withoutDiskTest }, ...rest],
    'reachable-majority',
  ),
  plant('resends snapshot chunks that are still in flight', RepeatsChunksInFlight, 'slow-links'),
];
