/** The warning that an ACL rule overrides the configured password. Nodes emit it, and the programs that start them repeat it. */

import type { ClusterEvent } from './events.js';

const start = 'an ACL rule overrides the configured password';

/** The command that ends the override. */
export const endOverrideCommand = 'ACL SETUSER default configpass';

/** What an ACL rule has put in place of the configured password. */
export type PasswordOverride = keyof typeof effects;

const effects = {
  open: 'clients need no password',
  otherPasswords: 'only the passwords stored with the default user work',
  locked: 'nobody can log in as the default user',
};

export function passwordOverrideWarning(override: PasswordOverride): string {
  const send = override === 'locked' ? 'have another user send' : 'send';
  const advice = `check that every node has a configured password, and ${send} ${endOverrideCommand}`;
  return `${start}, so ${effects[override]}; to end this, ${advice}`;
}

/** Returns the latest such warning among a cluster's events, or null. */
export function findPasswordOverride(events: readonly ClusterEvent[]): string | null {
  const text = events.findLast(
    (each) => each.event === 'warned' && each.text.includes(start),
  )?.text;
  return text?.slice(text.indexOf(start)) ?? null;
}
