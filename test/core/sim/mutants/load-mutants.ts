/** Planted bugs that show under load: work without a bound, and heartbeats that wait behind it. */

import type { Message } from '../../../../src/core/raft/index.js';
import { isWindowFull } from '../../../../src/core/raft/progress.js';
import type { Request } from '../../../../src/core/replica/index.js';
import { type Mutant, OpenReplica, plant, plantAtStart, under } from './mutant.js';

/** Sends no heartbeat to a peer that has not answered the entries in flight to it. */
class AwaitsTheWindow extends OpenReplica {
  protected override sent(message: Message): Message[] {
    const progress = this.raftState.leadership?.progress.get(message.to);
    const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0;
    const waits = progress !== undefined && isWindowFull(progress, this.raftState.options);
    return isHeartbeat && waits ? [] : [message];
  }
}

/** Leaves one peer behind for as long as clients write. */
class NeglectsAPeer extends OpenReplica {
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

/** Says nothing before a command that takes long. */
class FallsSilent extends OpenReplica {
  protected override sent(message: Message): Message[] {
    return message.type === 'LongTurn' ? [] : [message];
  }
}

export const loadMutants: readonly Mutant[] = [
  plant('does not announce a long command', FallsSilent, 'heartbeats-in-time', 'convergence'),
  // Once a reply is lost, the window stays full, so that the peer never hears of its leader again.
  plant(
    'sends no heartbeat while entries are in flight',
    AwaitsTheWindow,
    'heartbeats-in-time',
    'convergence',
  ),
  under(
    ['heal'],
    plant('leaves a peer behind while clients write', NeglectsAPeer, 'convergence', 'slow-disks'),
  ),
  plantAtStart(
    'appends a large write as one entry',
    (options, ...rest) => [{ ...options, commandBytesPerEntryMax: 1e9 }, ...rest],
    'heartbeats-in-time',
    'bounds',
  ),
  plantAtStart(
    'sends all that the peers lack in one turn',
    (options, ...rest) => [{ ...options, sendBytesPerTurnMax: 1e9 }, ...rest],
    'heartbeats-in-time',
  ),
  plantAtStart(
    'applies all that is committed in one turn',
    (options, ...rest) => [{ ...options, applyEntriesMax: 1e9 }, ...rest],
    'heartbeats-in-time',
  ),
];
