/** Finds the reason of an event of any type. The sentences about it are made in describe-event.ts. */

import { unreachable } from '../../base/index.js';
import type { EventReason, RawEvent } from './events.js';

/** Returns an event's explicit `reason`, or else the reason implied by its type. */
export function reasonOf(event: RawEvent): EventReason {
  if ('reason' in event) return event.reason;
  switch (event.type) {
    case 'started':
    case 'restarted':
    case 'stopped':
    case 'killed':
    case 'removed':
    case 'paused':
    case 'resumed':
    case 'linkChanged':
    case 'diskChanged':
    case 'speedChanged':
    case 'timersAligned':
    case 'recordingStarted':
    case 'recordingStopped':
    case 'transferStarted':
      return { type: 'requested' };
    case 'ready':
      return { type: 'allApplied' };
    case 'snapshotTaken':
      return { type: 'logCompaction', index: event.index };
    case 'snapshotInstalled':
      return { type: 'entriesDiscarded', leader: event.leader };
    case 'configurationChanged':
      return { type: 'latestConfiguration', index: event.index };
    case 'transferFailed':
      return { type: 'targetTooSlow', target: event.target };
    default:
      return unreachable(event);
  }
}
