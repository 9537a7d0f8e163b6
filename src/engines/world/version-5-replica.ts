/**
 * Reproduces how release 0.4.0 handled slow disks, so that its simulations (recipe version 5) replay identically. A
 * leader with a hung disk never stepped down. It only transferred leadership, and did so more readily while too many
 * peers waited for a snapshot from its disk. And a slow vote did not widen the range of the next election timeout.
 */

import { encodeTime } from '../../core/kv/index.ts';
import {
  appendToOwnLog,
  hungWriteMs,
  isDiskBlockingCommits,
  type Leadership,
  majority,
  startTransfer,
} from '../../core/raft/index.ts';
import type { Input } from '../../core/replica/index.ts';
import { Version6Replica } from './version-6-replica.ts';

export class Version5Replica extends Version6Replica {
  override handle(input: Input): void {
    const { leadership, durable } = this.state;
    const { writing } = durable;
    if (input.type === 'persisted' && writing) {
      // The write still counts as slow, but seems to have taken no time when Raft draws the timeout.
      const { waitedMs } = writing;
      durable.lastWaitedMs = Math.max(durable.lastWaitedMs, waitedMs);
      writing.waitedMs = 0;
      super.handle(input);
      durable.lastWaitedMs = waitedMs;
    } else if (input.type === 'diskWaited' && leadership && writing) {
      this.#waitAsLeader(leadership, writing, writing.waitedMs + input.ms);
    } else super.handle(input);
  }

  #waitAsLeader(leadership: Leadership, writing: { waitedMs: number }, waitedMs: number): void {
    const { durable, log } = this.state;
    const { dueMs } = leadership.peerDisks;
    // Raft is shown a write that has only just begun, so that it times its peers but decides nothing.
    writing.waitedMs = 0;
    super.handle({ type: 'diskWaited', ms: 0 });
    writing.waitedMs = waitedMs;
    const hasTimedPeers = leadership.peerDisks.dueMs !== dueMs;
    if (hasTimedPeers && waitedMs >= hungWriteMs(this.state.options)) this.#handOver(leadership);
    // An idle leader appends an entry, by which it can time its peers.
    if (log.lastIndex === durable.lastIndex && !leadership.transfer && this.isBlockingSnapshots())
      appendToOwnLog(this.state, 'command', encodeTime(this.logTimeMs));
  }

  protected isBlockingSnapshots(): boolean {
    return isDiskBlockingCommits(this.state);
  }

  #handOver({ peerDisks, progress }: Leadership): void {
    const { configuration, commitIndex, durable, nowMs, options, prng } = this.state;
    const isBlocking = this.isBlockingSnapshots();
    const targets = configuration.voters.filter((voter) => {
      const peer = peerDisks.quick.find((quick) => quick === progress.get(voter));
      if (!peer || nowMs - peer.contactAtMs >= options.electionTimeoutMsMax) return false;
      return (isBlocking ? peer.matchIndex : commitIndex) > durable.lastIndex;
    });
    if (targets.length < (isBlocking ? 1 : majority(configuration.voters.length))) return;
    peerDisks.dueMs = nowMs + hungWriteMs(options);
    startTransfer(this.state, prng.pick(targets), { type: 'diskHung' });
  }
}
