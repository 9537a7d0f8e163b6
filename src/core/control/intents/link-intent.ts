/** Validates requests to cut, degrade or heal network links. core/control/planner/link-changes.ts applies them. */

import { badOption, isWithin, unreachable } from '../../base/index.js';
import type { LinkFault } from '../events/link-fault.js';
import type { LinkIntent } from './intents.js';

/** The longest message delay that a user can inject between two nodes. It equals the maximum election timeout. */
const delayMsMax = 60_000;

/**
 * Validates a request to change network links, as far as that is possible without the cluster's state.
 * @throws {LetoError} LETO_BAD_OPTION
 */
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
  if (from === to) throw badOption(`a link connects two different nodes; both are ${from}`);
}

function checkGroups(groups: readonly (readonly string[])[]): void {
  const names = groups.flat();
  if (groups.length === 0 || groups.some((group) => group.length === 0) || names.includes('')) {
    throw badOption('each group of a partition needs one node or more, as in n1,n2');
  }
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw badOption(`${name} is listed twice; a node belongs to one group`);
    seen.add(name);
  }
}

function checkLinkFault({ drop, delayMs, jitterMs }: Omit<LinkFault, 'cut'>): void {
  if (!isWithin(drop, 0, 1)) throw badOption(`drop is ${drop}; it must be from 0 to 1`);
  for (const [name, ms] of Object.entries({ delay: delayMs, jitter: jitterMs })) {
    if (isWithin(ms, 0, delayMsMax)) continue;
    throw badOption(`${name} is ${ms}; it must be from 0 to ${delayMsMax} ms`);
  }
}
