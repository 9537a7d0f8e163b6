/** Decides whether a request may run. RESP, HTTP and forwarded requests all ask here, and ask again after any wait. */

import { type ByteString, errorReply, type Reply } from '../../../core/base/index.ts';
import { notLeaderText } from '../../../core/control/index.ts';
import {
  type Denial,
  denialOf,
  describeDenial,
  findCommand,
  type JudgedCommand,
  mayDoAll,
  type User,
} from '../../../core/kv/index.ts';
import type { RawRequest } from '../../resp/index.ts';
import type { RequestOrigin } from '../node-request.ts';
import type { ConfirmationWait } from './confirmation-wait.ts';
import { effectiveUser, type Passwords } from './default-password.ts';
import { type ForwardedClient, permissionsDigest, requestsBehind } from './forwarded-client.ts';
import type { KnownUsers } from './known-users.ts';
import { accepts, currentUser, type Login, loginNameIn, nodeUserName } from './login.ts';

/** The commands of the state machine and of the server. */
export interface KnownCommands {
  find(name: ByteString): JudgedCommand | undefined;
  listed(): readonly JudgedCommand[];
}

/** Who sends a request: a RESP connection, or a single HTTP request. */
export interface Caller {
  login: Login;
  isAuthenticated: boolean;
  /** For a node that forwards commands, the client that has sent them. Otherwise null. */
  forwarded: ForwardedClient | null;
}

interface Allow {
  readonly type: 'allow';
  /** The user whose permissions the request's scripts must obey. Null if there is nothing that they may not do. */
  readonly user: User | null;
}

export interface Refuse {
  readonly type: 'refuse';
  readonly reason: 'noLogin' | 'denied' | 'unconfirmed' | 'otherRules';
  readonly reply: Reply;
  readonly denial?: Denial;
}

export type Verdict = Allow | Refuse;

export const unconfirmedText =
  'this node has not caught up with a leader, and cannot confirm the ACL rules yet';
/**
 * The leader's reply to a command that another node has allowed, but the leader's ACL rules do not. As after any
 * `not leader`, that node sends the command again, unless its own rules refuse it by then.
 */
export const otherRulesText = `${notLeaderText} for a node with other ACL rules`;

const unrestricted: Allow = { type: 'allow', user: null };
const noLogin = refuse('noLogin', 'NOAUTH Authentication required.');
const otherRules = refuse('otherRules', otherRulesText);
export const unconfirmed = refuse('unconfirmed', `LOADING ${unconfirmedText}`);

export class Gate {
  readonly #known: KnownUsers;
  readonly #configured: Passwords;
  readonly #commands: KnownCommands;
  readonly #wait: ConfirmationWait;

  constructor(
    known: KnownUsers,
    configured: Passwords,
    commands: KnownCommands,
    wait: ConfirmationWait,
  ) {
    this.#known = known;
    this.#configured = configured;
    this.#commands = commands;
    this.#wait = wait;
  }

  /**
   * Judges a request; an empty one needs only a login. A caller that can wait passes `waiter`. If the answer is `wait`,
   * it must ask again when `waiter.proceed` is called.
   */
  judge(caller: Caller, request: RawRequest): Verdict;
  judge(caller: Caller, request: RawRequest, waiter: RequestOrigin): Verdict | { type: 'wait' };
  judge(caller: Caller, request: RawRequest, waiter?: RequestOrigin): Verdict | { type: 'wait' } {
    let verdict = this.#byLatestRules(caller, request);
    if (this.#known.state !== 'confirmed') {
      if (waiter && this.#mayChange(caller, request) && this.#wait.add(waiter))
        return { type: 'wait' };
      if (verdict.type === 'allow' && this.#isInDoubt(caller.login, request)) verdict = unconfirmed;
    }
    if (verdict.type === 'allow' || verdict === otherRules) return verdict;
    return this.#commands.find(request[0] ?? '')?.isAllowedBeforeAuth ? unrestricted : verdict;
  }

  #byLatestRules(caller: Caller, request: RawRequest): Verdict {
    // This comes first, because a change of the users may log the caller out.
    const { users } = this.#known;
    const { login, isAuthenticated, forwarded } = caller;
    if (forwarded) {
      const verdict = this.#judgeForwarded(forwarded, currentUser(users, forwarded.login), request);
      return isAuthenticated || verdict.type === 'refuse' ? verdict : noLogin;
    }
    if (!isAuthenticated) return noLogin;
    if (login.name === nodeUserName) return unrestricted;
    const user = currentUser(users, login);
    if (!user) return noLogin;
    if (mayDoAll(user)) return unrestricted;
    const denial = denialIn(this.#commands, user, request);
    if (!denial) return { type: 'allow', user };
    return { ...refuse('denied', `NOPERM ${describeDenial(user, denial)}`), denial };
  }

  #judgeForwarded(client: ForwardedClient, user: User | undefined, request: RawRequest): Verdict {
    // With the same permissions, the other node has done the check.
    const changed =
      user && !mayDoAll(user) && permissionsDigest(user) !== client.digest ? user : null;
    client.isRefused ||= !user;
    if (changed)
      client.isRefused ||= requestsBehind(request).some((each) =>
        denialIn(this.#commands, changed, each),
      );
    if (client.isRefused) return otherRules;
    return changed ? { type: 'allow', user: changed } : unrestricted;
  }

  /** True if the latest rules allow a login and a request, but the confirmed ones may turn out not to. */
  #isInDoubt(login: Login, request: RawRequest): boolean {
    if (login.name === nodeUserName) return false;
    if (this.#known.state === 'unknown') return true;
    const [latest, ...others] = this.#versionsOf(login.name);
    if (!latest || denialIn(this.#commands, latest, request)) return false;
    // A login that the latest version rejects has outlived its password, and needs none in the others either.
    const needsPassword = accepts(latest, login);
    return others.some(
      (user) =>
        !user ||
        denialIn(this.#commands, user, request) ||
        (needsPassword && !accepts(user, login)),
    );
  }

  /** True if a request may have another result once the users are confirmed. */
  #mayChange({ login, isAuthenticated }: Caller, request: RawRequest): boolean {
    const name = loginNameIn(request);
    // A login waits whether its password is right or wrong. Otherwise the wait would reveal the right one.
    if (name !== null) return this.#known.state === 'unknown' || this.#hasOtherPasswords(name);
    if (!isAuthenticated) return false;
    // A script may turn out to call a command on which the versions of its user disagree.
    const isScript = findCommand(request[0] ?? '')?.runsScript?.(request.slice(1)) ?? false;
    const others = isScript ? this.#known.versionsOf(login.name).slice(1) : [];
    return others.some((user) => user && !mayDoAll(user)) || this.#isInDoubt(login, request);
  }

  #hasOtherPasswords(name: ByteString): boolean {
    const texts = this.#versionsOf(name).map((user) =>
      user?.isOn ? `${user.isOpen} ${user.passwords}` : '',
    );
    return new Set(texts).size > 1;
  }

  #versionsOf(name: ByteString): (User | undefined)[] {
    return this.#known
      .versionsOf(name)
      .map((stored) => effectiveUser(name, stored, this.#configured));
  }
}

/** An unknown command is not denied: it gets its own error. */
export function denialIn(commands: KnownCommands, user: User, request: RawRequest): Denial | null {
  const command = commands.find(request[0] ?? '');
  return command ? denialOf(user, command, request.slice(1)) : null;
}

function refuse(reason: Refuse['reason'], text: string): Refuse {
  return { type: 'refuse', reason, reply: errorReply(text) };
}
