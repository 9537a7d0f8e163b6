/** Validates user actions on links, disks and time, as far as that is possible without the cluster's state. */

import { badOption, isWithin, unreachable } from '../../base/index.ts';
import { diskFaultTypes } from '../events/disk-fault.ts';
import type { LinkFault } from '../events/link-fault.ts';
import { shownWord } from '../values/shown-words.ts';
import type { DiskIntent, LinkIntent, TimeIntent } from './intents.ts';

/** The longest message delay that a user can inject between two nodes. It equals the maximum election timeout. */
const linkDelayMsMax = 60_000;

/** @throws {LetoError} LETO_BAD_OPTION */
export function checkLinkIntent(intent: LinkIntent): void {
  switch (intent.type) {
    case 'partition':
      checkGroups(intent.groups);
      break;
    case 'heal':
      if (intent.between) checkEnds(...intent.between);
      break;
    case 'cut':
      checkEnds(intent.from, intent.to);
      break;
    case 'link':
      checkEnds(intent.from, intent.to);
      checkLinkFault(intent);
      break;
    case 'isolate':
      break;
    default:
      unreachable(intent);
  }
}

function checkEnds(from: string, to: string): void {
  if (from === to)
    throw badOption(`a link connects two different nodes; both are ${shownWord(from)}`);
}

function checkGroups(groups: readonly (readonly string[])[]): void {
  const names = groups.flat();
  if (groups.length === 0 || groups.some((group) => group.length === 0) || names.includes('')) {
    throw badOption('each group of a partition needs one node or more, as in n1,n2');
  }
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name))
      throw badOption(`${shownWord(name)} is listed twice; a node belongs to one group`);
    seen.add(name);
  }
}

function checkLinkFault({ drop, delayMs, jitterMs }: Omit<LinkFault, 'cut'>): void {
  if (!isWithin(drop, 0, 1)) throw badOption(`drop is ${drop}; it must be from 0 to 1`);
  for (const [name, ms] of Object.entries({ delay: delayMs, jitter: jitterMs })) {
    if (isWithin(ms, 0, linkDelayMsMax)) continue;
    throw badOption(`${name} is ${ms}; it must be from 0 to ${linkDelayMsMax} ms`);
  }
}

/** The longest write delay that can be injected. No client waits longer than this for a write. */
const diskDelayMsMax = 60_000;

/** @throws {LetoError} LETO_BAD_OPTION when the fault is unknown or its delay is out of range */
export function checkDiskIntent({ fault }: DiskIntent): void {
  if (!diskFaultTypes.includes(fault.type)) {
    const known = diskFaultTypes.join(', ');
    const message = `the disk fault is ${JSON.stringify(fault)}; it must be an object whose type is one of ${known}`;
    throw badOption(message);
  }
  if (fault.type !== 'slow' || isWithin(fault.delayMs, 0, diskDelayMsMax)) return;
  throw badOption(`the delay is ${fault.delayMs}; it must be from 0 to ${diskDelayMsMax} ms`);
}

/** The slowest clock speed: a 50 ms heartbeat interval takes five seconds. Anything slower looks stopped. */
const speedMin = 0.01;
const speedMax = 1;

/** The maximum number of waiting messages and timers that one `leto-cluster step` may release. */
const stepsMax = 10_000;

/** @throws {LetoError} LETO_BAD_OPTION unless the clock speed is 0 (stopped) or from `speedMin` to `speedMax` */
export function checkSpeed(speed: number): void {
  if (speed === 0 || isWithin(speed, speedMin, speedMax)) return;
  throw badOption(
    `speed is ${speed}; it must be 0 (time is stopped), or from ${speedMin} to ${speedMax} (real time)`,
  );
}

/** @throws {LetoError} LETO_BAD_OPTION if the requested clock speed or number of single steps is out of range */
export function checkTimeIntent(intent: TimeIntent): void {
  if (intent.type === 'speed') checkSpeed(intent.factor);
  if (intent.type !== 'step') return;
  const { count } = intent;
  if (Number.isInteger(count) && count >= 1 && count <= stepsMax) return;
  throw badOption(`steps is ${count}; it must be a whole number from 1 to ${stepsMax}`);
}
