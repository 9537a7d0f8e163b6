/** Chooses the time at which a report reads the election timer. Raft's own clock stands still while no input arrives. */

import type { ClusterClock } from '../../../core/control/index.ts';
import type { RaftState } from '../../../core/raft/index.ts';

/**
 * Returns the present time, so that the timer runs down. While heartbeats are punctual at full speed, it returns the
 * time of the latest one: they refill the timer faster than it is reported, and a full timer needs no new report.
 */
export function timerReadingMs(
  { electionDeadlineMs, electionTimeoutMs, options }: Readonly<RaftState>,
  { nowMs, speed }: Pick<ClusterClock, 'nowMs' | 'speed'>,
): number {
  const { heartbeatIntervalMs, electionTimeoutMsMin } = options;
  const graceMs = Math.min(heartbeatIntervalMs, (electionTimeoutMsMin - heartbeatIntervalMs) / 2);
  const refilledAtMs = electionDeadlineMs - electionTimeoutMs;
  const isPunctual = nowMs - refilledAtMs <= heartbeatIntervalMs + graceMs;
  return isPunctual && speed >= 1 ? refilledAtMs : nowMs;
}
