/** The warnings that an ACL rule conflicts with the configured password. Nodes emit them, and the programs that start nodes repeat them. */

import type { ClusterEvent } from './events.ts';

const start = 'an ACL rule overrides the configured password';

/** The command that ends the override. */
export const endOverrideCommand = 'ACL SETUSER default configpass';

/** What an ACL rule has put in place of the configured password, or `ignored` for a `nopass` from before rule set 5. */
export type PasswordOverride = keyof typeof effects | 'ignored';

const ignoredWarning =
  "the default user's nopass is ignored, because it was stored under the rules of an earlier release and may be " +
  'unintended; once all nodes are upgraded, send ACL SETUSER default nopass to admit clients without a password, or ' +
  `${endOverrideCommand} to keep the configured one`;

const effects = {
  open: 'clients need no password',
  otherPasswords: 'only the passwords stored with the default user work',
  locked: 'nobody can log in as the default user',
};

export function passwordOverrideWarning(override: PasswordOverride): string {
  if (override === 'ignored') return ignoredWarning;
  const send = override === 'locked' ? 'have another user send' : 'send';
  const advice = `check that every node has a configured password, and ${send} ${endOverrideCommand}`;
  return `${start}, so ${effects[override]}; to end this, ${advice}`;
}

/** Returns the latest such warning among a cluster's events, or null. */
export function findPasswordOverride(events: readonly ClusterEvent[]): string | null {
  const text = events.findLast(
    (each) =>
      each.event === 'warned' && [start, ignoredWarning].some((part) => each.text.includes(part)),
  )?.text;
  if (text?.includes(ignoredWarning)) return ignoredWarning;
  return text?.slice(text.indexOf(start)) ?? null;
}
