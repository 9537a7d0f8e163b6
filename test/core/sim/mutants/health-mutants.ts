/** Planted bugs in how nodes judge the health of members, and in how they repeat messages. */

import type { Effects, Input } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant } from './mutant.js';

class IsAlwaysCaughtUp extends OpenReplica {
  override handle(input: Input): void {
    super.handle(input);
    this.state.catchUp.isCaughtUp = true;
  }
}

class RepeatsChunksInFlight extends OpenReplica {
  override takeEffects(): Effects {
    for (const { sending } of this.state.leadership?.progress.values() ?? [])
      if (sending) Object.assign(sending, { sentRound: -1, timeoutCount: 0 });
    return super.takeEffects();
  }
}

/** Makes the decisions of release 0.3.0 while `isLegacy` is set. */
class SometimesLegacy extends OpenReplica {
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

class StarvesItsPeers extends SometimesLegacy {
  override handle(input: Input): void {
    this.isLegacy = input.type === 'diskWaited';
    super.handle(input);
    this.isLegacy = false;
  }
}

export const healthMutants: readonly Mutant[] = [
  plant('calls itself healthy before it has caught up', IsAlwaysCaughtUp, 'health'),
  plant('chooses its successor by matchIndex alone', ChoosesByMatchIndex, 'health'),
  plant(
    'changes the voters without a test of their disks',
    IgnoresDisksInChanges,
    'reachable-majority',
  ),
  plant('keeps leading while peers wait for its hung disk', StarvesItsPeers, 'slow-disks'),
  plant('repeats chunks that are still on their way', RepeatsChunksInFlight, 'slow-links'),
];
