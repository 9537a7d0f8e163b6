/** Planted bugs in the handling of slow disks. */

import { isLateVoteWarning, type Message } from '../../../../src/core/raft/index.ts';
import type { Input } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant } from './mutant.ts';

class IgnoresOwnDelayedVote extends HookedReplica {
  override handle(input: Input): void {
    if (input.type !== 'diskWaited' || this.state.leadership) super.handle(input);
  }
}

class HidesItsDelay extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'LongTurn' && isLateVoteWarning(message) ? [] : [message];
  }
}

class DropsLateVotes extends HookedReplica {
  protected override handleMessage(message: Message): void {
    this.state.termVotes = null;
    super.handleMessage(message);
  }
}

class CountsPreVotesAsLateVotes extends HookedReplica {
  protected override handleMessage(message: Message): void {
    if (message.type === 'PreVoteReply') this.state.termVotes?.set(message.from, true);
    super.handleMessage(message);
  }
}

class LeadsWithHungDisk extends HookedReplica {
  override handle(input: Input): void {
    if (input.type !== 'diskWaited' || !this.state.leadership) super.handle(input);
  }
}

/** Does not repeat its leader's pings, so the leader takes a voter behind a cut for dead. */
class StaysBehindCut extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'Ping' && this.state.role === 'follower' ? [] : [message];
  }
}

class StepsDownAmongSlowDisks extends HookedReplica {
  override handle(input: Input): void {
    const isPing = input.type === 'message' && input.message.type === 'Ping';
    if (isPing) this.state.durable.writtenAtMs = this.state.nowMs;
    super.handle(input);
  }
}

class TrustsSilentVoters extends HookedReplica {
  override handle(input: Input): void {
    const { durable, configuration, nowMs } = this.state;
    for (const voter of configuration.voters)
      durable.writing?.stall?.pingRepliedAtMs.set(voter, nowMs);
    super.handle(input);
  }
}

class TrustsAllDisks extends HookedReplica {
  override handle(input: Input): void {
    const { leadership } = this.state;
    if (leadership) leadership.peerDisks.quick = [...leadership.progress.values()];
    super.handle(input);
  }
}

export const slowDiskMutants: readonly Mutant[] = [
  plant(
    'joins new elections while a slow disk is still writing its previous vote',
    IgnoresOwnDelayedVote,
    'slow-disks',
  ),
  plant('does not tell its peers that a slow disk delayed its vote', HidesItsDelay, 'slow-disks'),
  plant(
    'ignores votes that a slow disk delayed past its election timeout',
    DropsLateVotes,
    'slow-disks',
  ),
  plant(
    'mistakes PreVote replies for real votes that arrived late',
    CountsPreVotesAsLateVotes,
    'election-safety',
  ),
  plant('keeps leading with a hung disk', LeadsWithHungDisk, 'slow-disks'),
  plant(
    'does not step down with a hung disk while a voter is cut off',
    StaysBehindCut,
    'healthy-majority',
  ),
  plant('steps down although all other disks hang too', StepsDownAmongSlowDisks, 'slow-disks'),
  plant(
    'steps down although too few voters are alive to replace it',
    TrustsSilentVoters,
    'slow-disks',
  ),
  plant('transfers leadership to a peer with a hung disk', TrustsAllDisks, 'slow-disks'),
];
