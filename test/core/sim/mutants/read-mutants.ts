/** Planted bugs in ReadIndex (6.4): in the ids of reads and in the rounds that confirm them. */

import { confirmRounds } from '../../../../src/core/raft/extensions/read-index.js';
import type { Message, NodeId } from '../../../../src/core/raft/index.js';
import { majority } from '../../../../src/core/raft/quorum.js';
import type { Effects } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant, plantAtStart, startingAt, under } from './mutant.js';

/** Lets a read join a round that began before it, whose answers prove nothing about it. */
class JoinsARunningRound extends OpenReplica {
  override takeEffects(): Effects {
    const { leadership, commitIndex } = this.state;
    const round = leadership?.rounds.unconfirmed.at(-1);
    if (leadership && round && commitIndex >= leadership.noopIndex) {
      round.reads.push(...leadership.rounds.waitingReads.splice(0));
    }
    return super.takeEffects();
  }
}

/** Confirms a round by the answers of any members, learners included (4.2.1, 6.4). */
class ConfirmsByLearners extends OpenReplica {
  protected override handleMessage(message: Message): void {
    super.handleMessage(message);
    const { leadership, configuration, id } = this.state;
    if (!leadership || message.type !== 'AppendEntriesReply') return;
    const members = [...configuration.voters, ...configuration.learners];
    const rounds = members.map((member) => this.#ackedRound(member, id));
    const confirmed = rounds.sort((a, b) => b - a)[majority(configuration.voters.length) - 1] ?? 0;
    const before = [...leadership.progress.values()].map((progress) => progress.ackedRound);
    for (const progress of leadership.progress.values()) {
      progress.ackedRound = Math.max(progress.ackedRound, confirmed);
    }
    confirmRounds(this.state);
    for (const progress of leadership.progress.values()) {
      progress.ackedRound = before.shift() ?? 0;
    }
  }

  #ackedRound(member: NodeId, self: NodeId): number {
    const { leadership } = this.state;
    if (member === self) return leadership?.rounds.latest ?? 0;
    return leadership?.progress.get(member)?.ackedRound ?? 0;
  }
}

export const readMutants: readonly Mutant[] = [
  startingAt(
    5542,
    under(
      ['lateReplies'],
      plantAtStart(
        'uses the read ids of its earlier lives',
        (options, ...rest) => [{ ...options, prngSeed: options.id.charCodeAt(1) }, ...rest],
        'linearizable-reads',
        'lease-reads',
      ),
    ),
  ),
  plant(
    'lets a read join an earlier round',
    JoinsARunningRound,
    'linearizable-reads',
    'lease-reads',
  ),
  startingAt(
    407,
    under(
      ['depose', 'heal'],
      plant(
        'confirms a round by the answers of learners',
        ConfirmsByLearners,
        'linearizable-reads',
        'lease-reads',
      ),
    ),
  ),
];
