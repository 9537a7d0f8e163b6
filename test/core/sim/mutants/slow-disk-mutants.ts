/** Planted bugs in the handling of slow disks. */

import type { Message } from '../../../../src/core/raft/index.js';
import type { Input } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant } from './mutant.js';

class VotesInHaste extends OpenReplica {
  override handle(input: Input): void {
    if (input.type !== 'diskWaited' || this.state.leadership) super.handle(input);
  }
}

class HidesItsDelay extends OpenReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'LongTurn' && message.forMs === 0 ? [] : [message];
  }
}

class DropsLateVotes extends OpenReplica {
  protected override handleMessage(message: Message): void {
    this.state.termVotes = null;
    super.handleMessage(message);
  }
}

class CountsPreVotesAsLateVotes extends OpenReplica {
  protected override handleMessage(message: Message): void {
    if (message.type === 'PreVoteReply') this.state.termVotes?.set(message.from, true);
    super.handleMessage(message);
  }
}

class ClingsToLeadership extends OpenReplica {
  override handle(input: Input): void {
    if (input.type !== 'diskWaited' || !this.state.leadership) super.handle(input);
  }
}

class TrustsAllDisks extends OpenReplica {
  override handle(input: Input): void {
    const { leadership } = this.state;
    if (leadership) leadership.peerDisks.quick = [...leadership.progress.values()];
    super.handle(input);
  }
}

export const slowDiskMutants: readonly Mutant[] = [
  plant('does not wait for its own vote to be written', VotesInHaste, 'slow-disks'),
  plant('does not say that its vote is late', HidesItsDelay, 'slow-disks'),
  plant('drops late votes', DropsLateVotes, 'slow-disks'),
  plant('counts PreVote replies as late votes', CountsPreVotesAsLateVotes, 'election-safety'),
  plant('keeps leading with a hung disk', ClingsToLeadership, 'slow-disks'),
  plant('hands over to a disk that hangs too', TrustsAllDisks, 'slow-disks'),
];
