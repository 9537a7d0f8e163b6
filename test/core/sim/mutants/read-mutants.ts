/** Planted bugs in ReadIndex (6.4): in the ids of reads and in the rounds that confirm them. */

import { confirmRounds } from '../../../../src/core/raft/extensions/read-index.ts';
import type { Message, NodeId } from '../../../../src/core/raft/index.ts';
import { majority } from '../../../../src/core/raft/quorum.ts';
import type { Effects } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, startingAt, under } from './mutant.ts';

/**
 * Lets a read join a heartbeat round that began before the read arrived. Replies to that round do
 * not prove that the node still leads.
 */
class JoinsARunningRound extends HookedReplica {
  override takeEffects(): Effects {
    const { leadership, commitIndex } = this.state;
    const round = leadership?.rounds.unconfirmed.at(-1);
    if (leadership && round && commitIndex >= leadership.noopIndex) {
      round.reads.push(...leadership.rounds.waitingReads.splice(0));
    }
    return super.takeEffects();
  }
}

/** Counts the replies of learners when it confirms a heartbeat round (4.2.1, 6.4). */
class ConfirmsByLearners extends HookedReplica {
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
    7846,
    under(
      ['lateReplies'],
      plantAtStart(
        'reuses its ReadIndex request ids after a restart',
        (options, ...rest) => [{ ...options, prngSeed: options.id.charCodeAt(1) }, ...rest],
        'linearizable-reads',
        'lease-reads',
      ),
    ),
  ),
  plant(
    'confirms a read with heartbeats that were sent before the read arrived',
    JoinsARunningRound,
    'linearizable-reads',
    'lease-reads',
  ),
  startingAt(
    407,
    under(
      ['depose', 'heal'],
      plant(
        'counts the replies of learners when it confirms a read',
        ConfirmsByLearners,
        'linearizable-reads',
        'lease-reads',
      ),
    ),
  ),
];
