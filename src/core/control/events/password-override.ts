/** The warning that an ACL rule overrides the configured password. Nodes emit it, and the programs that start them repeat it. */

import type { ClusterEvent } from './events.js';

const start = 'an ACL rule overrides the configured password';

/** The command that ends the override. */
export const endOverrideCommand = 'ACL SETUSER default configpass';

export function passwordOverrideWarning(needsNoPassword: boolean): string {
  const effect = needsNoPassword ? 'clients need no password' : 'only passwords set with ACL work';
  return `${start}, so ${effect}; to end this, send ${endOverrideCommand}`;
}

/** Returns the latest such warning among a cluster's events, or null. */
export function findPasswordOverride(events: readonly ClusterEvent[]): string | null {
  const text = events.findLast(
    (each) => each.event === 'warned' && each.text.includes(start),
  )?.text;
  return text?.slice(text.indexOf(start)) ?? null;
}
