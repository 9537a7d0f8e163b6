/**
 * Reproduces the nodes of releases 0.2.0 and 0.3.0, bugs included, so that their simulations (recipe versions 2 to 4)
 * replay identically. Those nodes ignored the health of members, and repeated messages without backoff.
 */

import type { Message, NodeId, RaftState } from '../../core/raft/index.ts';
import type { Effects, Input } from '../../core/replica/index.ts';
import { Version5Replica } from './version-5-replica.ts';

export class Version4Replica extends Version5Replica {
  override handle(input: Input): void {
    const { currentTerm, staging, leadership } = this.state;
    if (input.type === 'message') this.#takeVoteBack(input.message);
    // Each heartbeat repeats a probe, however large it is.
    if (input.type === 'tick')
      for (const progress of leadership?.progress.values() ?? []) progress.probeBytes = 0;
    super.handle(input);
    // An unfinished snapshot is kept even if entries have made it needless.
    const isAppend = input.type === 'message' && input.message.type === 'AppendEntries';
    if (isAppend && this.state.currentTerm === currentTerm) this.state.staging = staging;
  }

  override takeEffects(isOverdue?: () => boolean): Effects {
    const { leadership, configuration, commitIndex, log } = this.state;
    // Chunks are resent after each timeout, even if they are still on their way.
    for (const { sending } of leadership?.progress.values() ?? [])
      if (sending) Object.assign(sending, { sentRound: -1, timeoutCount: 0 });
    // A transfer waits until all entries are committed, even if only the next leader could commit them.
    const transfer = leadership?.transfer;
    const isHeld = transfer?.timeoutNowIsSent === false && commitIndex < log.lastIndex;
    if (isHeld) transfer.timeoutNowIsSent = true;
    const effects = super.takeEffects(isOverdue);
    if (isHeld) transfer.timeoutNowIsSent = false;
    // Here a leader can lose its leadership only by completing its own removal.
    const to = this.state.leadership ? null : longestLogTarget({ leadership, configuration });
    if (to === null) return effects;
    const messages = effects.messages.map((message) =>
      message.type === 'TimeoutNow' ? { ...message, to } : message,
    );
    return { ...effects, messages };
  }

  protected override isBlockingSnapshots(): boolean {
    return false;
  }

  /** Lets a late refusal replace the vote that the same node has granted since. */
  #takeVoteBack(message: Message): void {
    const { currentTerm, role, termVotes, votes } = this.state;
    const isRefusal = message.type === 'RequestVoteReply' && !message.voteGranted;
    if (!isRefusal || message.term !== currentTerm) return;
    termVotes?.set(message.from, false);
    if (role === 'candidate') votes.set(message.from, false);
  }
}

/** Returns the first of the other voters with the highest matchIndex, even if it is dead. */
export function longestLogTarget({
  leadership,
  configuration,
}: Pick<RaftState, 'leadership' | 'configuration'>): NodeId | null {
  const matchIndexOf = (voter: NodeId) => leadership?.progress.get(voter)?.matchIndex ?? -1;
  const peers = configuration.voters.filter((voter) => matchIndexOf(voter) >= 0);
  return peers.sort((a, b) => matchIndexOf(b) - matchIndexOf(a))[0] ?? null;
}
