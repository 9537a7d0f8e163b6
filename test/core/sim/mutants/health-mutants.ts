/** Planted bugs in how nodes assess the health of members, and in how they resend messages. */

import type { Effects, Input } from '../../../../src/core/replica/index.js';
import { HookedReplica, type Mutant, plant } from './mutant.js';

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

/** Behaves like release 0.3.0, which did not track member health, while `isLegacy` is set. */
class SometimesLegacy extends HookedReplica {
  protected set isLegacy(isLegacy: boolean) {
    Object.assign(this.state, { options: { ...this.state.options, isLegacy } });
  }
}

class IgnoresDisksInChanges extends SometimesLegacy {
  override handle(input: Input): void {
    if (input.type === 'admin' && 'id' in input.request.command) this.isLegacy = true;
    super.handle(input);
  }
}

class ChoosesByMatchIndex extends SometimesLegacy {
  override handle(input: Input): void {
    this.isLegacy = false;
    super.handle(input);
  }

  override takeEffects(): Effects {
    this.isLegacy = false;
    const effects = super.takeEffects();
    this.isLegacy = true;
    return effects;
  }
}

class BlocksSnapshotsWithHungDisk extends SometimesLegacy {
  override handle(input: Input): void {
    this.isLegacy = input.type === 'diskWaited';
    super.handle(input);
    this.isLegacy = false;
  }
}

export const healthMutants: readonly Mutant[] = [
  plant('calls itself healthy before it has caught up', IsAlwaysCaughtUp, 'health'),
  plant(
    'chooses a transfer target by matchIndex alone, even if that peer is dead',
    ChoosesByMatchIndex,
    'health',
  ),
  plant(
    'changes the voters without first checking that their disks work',
    IgnoresDisksInChanges,
    'reachable-majority',
  ),
  plant(
    'keeps leading while peers wait for a snapshot from its hung disk',
    BlocksSnapshotsWithHungDisk,
    'slow-disks',
  ),
  plant('resends snapshot chunks that are still in flight', RepeatsChunksInFlight, 'slow-links'),
];
