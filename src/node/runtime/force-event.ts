/**
 * Single-steps a node whose clock is stopped: forces one event, such as a message delivery, then reports the resulting
 * state. The main thread, which manages the cluster, chooses the event.
 */

import { unreachable } from '../../core/base/index.ts';
import { type ForcedEvent, heldShownMax, type StepReport } from '../../core/control/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import type { FaultyTransport } from '../transport/index.ts';
import type { Driver } from './driver.ts';

/** The components of a node that single-stepping acts on and reports about while time is stopped. */
interface TimedParts {
  readonly driver: Driver;
  readonly replica: Replica;
  readonly transport: FaultyTransport;
  readonly counts: Pick<StepReport, 'sent' | 'received'>;
}

/**
 * Makes a node handle `event`, if given. Calls `onReport` once that is done and the messages already sent to the node
 * have arrived. An election timeout fires synchronously, because the thread may be paused right afterwards.
 */
export function forceEvent(
  timed: TimedParts,
  event: ForcedEvent | null,
  onReport: (report: StepReport) => void,
): void {
  if (event?.type === 'electionTimeout') timed.driver.electionTimeout();
  setImmediate(() => {
    if (event && event.type !== 'electionTimeout') inject(timed, event);
    timed.driver.whenIdle(() => onReport(stepReportOf(timed)));
  });
}

function inject(timed: TimedParts, event: Exclude<ForcedEvent, { type: 'electionTimeout' }>): void {
  switch (event.type) {
    case 'message': {
      const message = timed.driver.held.take(event.number);
      if (message) timed.driver.deliver(message);
      break;
    }
    case 'lose':
      timed.driver.held.take(event.number);
      break;
    case 'delay': {
      const message = timed.driver.held.take(event.number);
      if (message) timed.driver.held.add(message);
      break;
    }
    case 'timer':
      fireNextTimer(timed);
      break;
    default:
      unreachable(event);
  }
}

/** Fires the earliest timer. The delivery of a message delayed by a slow link also counts as a timer. */
function fireNextTimer({ driver, replica, transport }: TimedParts): void {
  if (transport.nextDueMs <= replica.nextDeadlineMs) transport.deliverNext();
  else driver.push({ type: 'tick' });
}

/** The time at which the next timer of the node expires, on the cluster's clock. */
export function nextTimerAtMs({
  replica,
  transport,
}: Pick<TimedParts, 'replica' | 'transport'>): number {
  return Math.min(transport.nextDueMs, replica.nextDeadlineMs);
}

function stepReportOf({ driver, replica, transport, counts }: TimedParts): StepReport {
  return {
    role: replica.raftState.role,
    term: replica.raftState.currentTerm,
    held: driver.held.first(heldShownMax),
    nextTimerAtMs: nextTimerAtMs({ replica, transport }),
    sent: counts.sent,
    received: counts.received,
  };
}
