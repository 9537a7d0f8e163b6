/** Planted bugs that appear under load, such as doing unbounded work without yielding, and delaying heartbeats. */

import type { Message } from '../../../../src/core/raft/index.ts';
import { isWindowFull } from '../../../../src/core/raft/progress.ts';
import type { Request } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, under } from './mutant.ts';

/** Sends no heartbeat to a peer that has not answered the entries in flight to it. */
class SkipsHeartbeatsWhenWindowIsFull extends HookedReplica {
  protected override sent(message: Message): Message[] {
    const progress = this.raftState.leadership?.progress.get(message.to);
    const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0;
    const waits = progress !== undefined && isWindowFull(progress, this.raftState.options);
    return isHeartbeat && waits ? [] : [message];
  }
}

/** Sends one peer no entries for as long as clients keep writing. */
class NeglectsAPeer extends HookedReplica {
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  protected override handleRequest(request: Request): void {
    const { nowMs } = this.raftState;
    if (request.command.spec.kind === 'write') this.#writtenAtMs = nowMs;
    super.handleRequest(request);
  }

  protected override sent(message: Message): Message[] {
    const { configuration, nowMs, options } = this.raftState;
    const isNeglected = configuration.voters.length > 2 && message.to === configuration.voters[0];
    const isWriting = nowMs - this.#writtenAtMs < options.electionTimeoutMsMax * 2;
    if (!isNeglected || !isWriting) return [message];
    if (message.type === 'InstallSnapshot') return [];
    return [message.type === 'AppendEntries' ? { ...message, entries: [] } : message];
  }
}

/** Does not warn its peers before it runs a long command. */
class SkipsLongTurnMessage extends HookedReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'LongTurn' ? [] : [message];
  }
}

export const loadMutants: readonly Mutant[] = [
  plant(
    'does not warn its peers before a long-running command',
    SkipsLongTurnMessage,
    'heartbeats-in-time',
    'convergence',
  ),
  // With this bug, one lost reply leaves entries in flight forever, so the peer never hears from its leader again.
  plant(
    'sends no heartbeat while entries are in flight',
    SkipsHeartbeatsWhenWindowIsFull,
    'heartbeats-in-time',
    'convergence',
  ),
  under(
    ['heal'],
    plant(
      'stops replicating to one peer while clients keep writing',
      NeglectsAPeer,
      'convergence',
      'slow-disks',
    ),
  ),
  plantAtStart(
    'appends a large write as one entry instead of splitting it',
    (options, ...rest) => [{ ...options, commandBytesPerEntryMax: 1e9 }, ...rest],
    'heartbeats-in-time',
    'bounds',
  ),
  plantAtStart(
    "sends its peers' whole backlog at once, delaying its heartbeats",
    (options, ...rest) => [{ ...options, sendBytesPerTurnMax: 1e9 }, ...rest],
    'heartbeats-in-time',
  ),
  plantAtStart(
    'applies all committed entries at once, delaying its heartbeats',
    (options, ...rest) => [{ ...options, applyEntriesMax: 1e9 }, ...rest],
    'heartbeats-in-time',
  ),
];
