/**
 * What each of our tools needs of the ACL user as whom it logs in, and what it advises when a node refuses that user.
 * docs/operating/security.md lists the same rules, and a test runs each tool with exactly those.
 */

import { hiddenText } from '../../core/control/index.ts';
import type { Credentials } from './log-in.ts';

export interface Tool {
  readonly userFlag: string;
  readonly passwordFlag: string;
  /** The flag for the password of a named user, if that is not `passwordFlag`. */
  readonly userPasswordFlag?: string;
  /** The least ACL rules for the commands that the tool sends. Null if it sends what someone types. */
  readonly rules: string | null;
}

const letoFlags = {
  userFlag: '-user',
  passwordFlag: '-password-file',
  userPasswordFlag: '-user-password-file',
};
const clusterFlags = { userFlag: '--user', passwordFlag: '--password-file' };

/** For the read of a dummy key, with which a tool waits until a member has caught up. */
const catchUp = '%R~leto +exists +readonly +raft|status';
const backup = `${catchUp} +raft|reads +raft|chunk +snapshot`;
/** RAFT LEADER is sent only to tell two clusters apart, if the one at the URL denies INFO. */
const copy = '+raft|follower +raft|leader +dbsize +info +time';
const watch = '+raft|status +raft|leader +raft|log +sentinel|sentinels +info';

export const tools = {
  join: { ...letoFlags, rules: `${catchUp} +join +leave` },
  letoBackup: { ...letoFlags, rules: backup },
  backup: { ...clusterFlags, rules: backup },
  export: { ...clusterFlags, rules: `${backup} ${copy}` },
  import: {
    ...clusterFlags,
    rules: `~* +@write +select +xlen +smismember +function|list +function|load +raft|reads ${copy}`,
  },
  watch: { ...clusterFlags, rules: watch },
  control: { ...clusterFlags, rules: `${watch} +raft|transfer +snapshot` },
  send: { ...clusterFlags, rules: null },
  commandLine: { ...clusterFlags, userFlag: 'attach --user', rules: null },
} as const satisfies Record<string, Tool>;

type Named = Pick<Credentials, 'user'>;

/**
 * Names the user that could not log in, and the flags to check. A node does not reveal why it refused.
 * What follows a colon is hidden, because curl takes `user:password`.
 */
export function loginAdvice({ user }: Named, tool: Tool): string {
  const { userFlag, passwordFlag, userPasswordFlag = passwordFlag } = tool;
  return user && user !== 'default'
    ? `the user "${user.replace(/(?<=:).*/s, hiddenText)}" was refused; check that it exists and is on, and give its password with ${userPasswordFlag}`
    : `the user "default" was refused; if it is off, name another with ${userFlag}; otherwise give its client password with ${user ? userPasswordFlag : passwordFlag}`;
}

export function permissionAdvice({ user }: Named, { rules }: Tool): string {
  const needs = rules ? `the ACL rules ${rules}` : 'ACL rules for the command and its arguments';
  return `the user "${user ?? 'default'}" needs ${needs}`;
}

/** Adds advice to the text of an error reply that refuses the user. Returns null for any other error. */
export function explainRefusal(reply: string, login: Named, tool: Tool): string | null {
  const text = reply.replace(/\.$/, '');
  if (/^(NOAUTH|WRONGPASS)/.test(reply)) return `${text}; ${loginAdvice(login, tool)}`;
  return reply.startsWith('NOPERM') ? `${text}; ${permissionAdvice(login, tool)}` : null;
}
