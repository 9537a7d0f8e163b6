/**
 * Authenticates and authorizes clients against the replicated ACL users. Until a user is defined, only this node's
 * configured password applies. The ACL command, which changes users, is in commands/acl-commands.ts.
 *
 * Each node checks the permissions of its own clients, so a follower does not need the leader to authorize a read. A
 * node that is cut off uses the last ACL rules that it applied. The leader checks what such a node forwards
 * (forwarded-client.ts).
 *
 * Most log entries do not name the user, which keeps them short. The entry of a script does name the user, because the
 * commands that the script calls can be checked only while it runs.
 */

import {
  assertPresent,
  type ByteString,
  errorReply,
  type Reply,
} from '../../../core/base/index.js';
import type { ClusterClock, NodeSettings } from '../../../core/control/index.js';
import {
  type Command,
  type Denial,
  defaultUserName,
  denialOf,
  findCommand,
  initialDefaultUser,
  type JudgedCommand,
  mayDoAll,
  type User,
  type Users,
  usesConfiguredPassword,
} from '../../../core/kv/index.js';
import { beforeLog } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import type { RawRequest } from '../../resp/index.js';
import { describeClient } from '../client/client-list.js';
import { type ClientState, nodeUserName } from '../client/client-state.js';
import type { Connection } from '../client/connection.js';
import type { WaitingRequest } from '../client/pending-command.js';
import { otherUsersReply } from '../forward/redirection.js';
import type { NodeRequest, RequestOrigin } from '../node-request.js';
import { AccessLog } from './access-log.js';
import { ConfirmationWait } from './confirmation-wait.js';
import { overrideOf, type Passwords, sha256, withPassword } from './default-password.js';
import { claimsOf, ForwardedClient, requestBehind, requestsBehind } from './forwarded-client.js';
import { KnownUsers } from './known-users.js';
import {
  accepts,
  acceptsAsConfigured,
  type Login,
  longAgo,
  type Moment,
  ownUser,
} from './logins.js';
import { OpenConnections } from './open-connections.js';
import { PasswordGuesses } from './password-guesses.js';
import { isNodeLogin, type LoginWords, PeerLogin } from './peer-login.js';
import { withCheckedCalls, withScriptsAs } from './script-permissions.js';
import type { UserVersion } from './unconfirmed-users.js';
import { hasWideAccess } from './wide-access.js';

const deniedTexts = {
  key: 'NOPERM this user has no permissions to access one of the keys used as arguments',
  channel: 'NOPERM this user has no permissions to access one of the channels used as arguments',
};

export const notAuthenticated = errorReply('NOAUTH Authentication required.');

export const unconfirmedText =
  'this node has not caught up with a leader, and cannot confirm the ACL rules yet';
export const unconfirmedReply = errorReply(`LOADING ${unconfirmedText}`);

export const changedSinceMulti = errorReply(
  'NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This ' +
    'command is no longer allowed for the following reason: no permission to execute the command or subcommand',
);

interface AccessOptions {
  /** The password in these settings may change at run time. */
  readonly settings: NodeSettings;
  readonly replica: Replica;
  readonly clock: ClusterClock;
  readonly connections: ReadonlySet<Connection>;
  monitors(): Map<Connection, Moment>;
  /** The commands of the state machine and of the server. */
  readonly commands: {
    find(name: ByteString): JudgedCommand | undefined;
    listed(): readonly JudgedCommand[];
  };
  /** Sends a request to this node's Raft replica. */
  submit(request: NodeRequest): void;
}

export class AccessControl {
  readonly guesses = new PasswordGuesses(() => performance.now());
  readonly log = new AccessLog();
  /** Called whenever confirmed users have changed, and when users become confirmed. */
  onChange: () => void = () => {};
  readonly #options: AccessOptions;
  readonly #known: KnownUsers;
  readonly #connections: OpenConnections;
  readonly peers: PeerLogin;
  readonly #wait = new ConfirmationWait();
  #releasesWait = false;
  /** True until a new member of a cluster with users has caught up. Its own log does not show them yet. */
  #lacksUsers: boolean;
  #isCatchingUp = false;

  constructor(options: AccessOptions) {
    const { settings, replica, connections, monitors } = options;
    this.#options = options;
    this.#lacksUsers = settings.joinsClusterWithUsers ?? false;
    this.peers = new PeerLogin(settings, replica);
    this.#connections = new OpenConnections(connections, {
      acceptsLogin: (stored, login) => this.#keepsLogin(stored, login),
      mayMonitor: (stored, login) => {
        const user = ownUser(stored, login);
        return user !== undefined && !this.#denialOf(user, ['monitor']);
      },
      monitors,
      now: () => this.#now,
    });
    this.#known = new KnownUsers(replica, {
      onChanged: (currentUntilMs) => {
        this.#connections.usersChanged(this.#known.users, currentUntilMs);
        if (this.#known.isConfirmed) this.onChange();
      },
      onConfirmed: () => {
        this.#lacksUsers = false;
        this.#releasesWait = true;
        this.#connections.usersConfirmed();
        this.onChange();
      },
    });
  }

  /** Checks the open connections again if the users have changed. Call before running a connection's next request. */
  update(): void {
    this.#known.update();
  }

  /** Call after each turn in which the replica may have applied entries. */
  turnEnded(): void {
    this.#known.turnEnded();
    this.#connections.closeForbidden();
    if (!this.#releasesWait) return;
    this.#releasesWait = false;
    this.#wait.release();
  }

  /** Calls `then` once this node has applied every ACL change committed before the call, or has failed to sync. */
  whenUpToDate(origin: RequestOrigin, then: () => void): void {
    // Use a linearizable read as a barrier: it is answered only after all committed entries have been applied.
    const client = { port: 0, lastWriteIndex: beforeLog, readMode: 'linearizable' } as const;
    const command = { spec: assertPresent(findCommand('dbsize'), 'no command reads'), args: [] };
    this.#options.submit({ command, client, session: null, origin, handleOutcome: then });
  }

  /** Asks the leader for its latest ACL changes, which would otherwise arrive with the next heartbeat. */
  catchUp(): void {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    this.whenUpToDate({ proceed: () => {} }, () => {
      this.#isCatchingUp = false;
    });
  }

  get users(): Users {
    this.#known.update();
    return this.#known.users;
  }

  /** False while this node cannot tell which ACL changes in its log are committed. */
  get isConfirmed(): boolean {
    return this.#known.isConfirmed;
  }

  /** True once any ACL user has been set. Until then, every authenticated client may run every command. */
  get isUsed(): boolean {
    return this.users.births > 0 || this.#lacksUsers;
  }

  get hasSessionOwners(): boolean {
    return this.#options.replica.machine.keyspace.rules.hasSessionOwners;
  }

  /** Looks up a user. The default user always exists, even if it has never been stored. */
  userOf(name: ByteString): User | undefined {
    return this.#asMet(name, this.users.get(name));
  }

  #asMet(name: ByteString, stored: UserVersion): UserVersion {
    return name === defaultUserName ? withPassword(stored, this.#options.settings) : stored;
  }

  /** Returns all users in the order of their names. */
  all(): User[] {
    const names = new Set([defaultUserName, ...this.users.all().map(({ name }) => name)]);
    return [...names].sort().flatMap((name) => this.userOf(name) ?? []);
  }

  /** True when new clients need no password. */
  get isOpen(): boolean {
    const { isOn, isOpen } = withPassword(this.users.get(defaultUserName), this.#options.settings);
    return isOn && isOpen;
  }

  /**
   * True if the client ports would be unprotected, were this the node's configured password. With a password, `nopass` is
   * the operator's choice, and the default user's permissions may protect the ports instead.
   */
  isUnprotectedWith(configured: Passwords = this.#options.settings): boolean {
    const user = withPassword(this.users.get(defaultUserName), configured);
    if (!user.isOn || !user.isOpen) return false;
    return configured.password === null || hasWideAccess(user, this.#options.commands.listed());
  }

  #usesConfiguredPassword(name: ByteString): boolean {
    return (
      name === defaultUserName && usesConfiguredPassword(this.users.get(name) ?? initialDefaultUser)
    );
  }

  /** Describes a client to the leader, to which this node forwards its commands. */
  claimsOf({ login }: ClientState): string {
    // A node that logs in as the default user is checked like any client: see `admitForwarded`.
    if (!isNodeLogin(this.login())) return 'none';
    const isAnonymous = this.#options.settings.password === null && login.isAsConfigured;
    return claimsOf(login, this.users, isAnonymous);
  }

  /** Takes note of the client for which another node forwards commands. */
  admitForwarded(client: ClientState, claims: RawRequest): void {
    // A node that knows of no users logs in as the default user, and is checked like any client.
    if (client.forwarded || client.login.name !== nodeUserName) return;
    const { settings } = this.#options;
    const forwarded = new ForwardedClient(claims);
    client.forwarded = forwarded;
    forwarded.isRefused = !forwarded.hasValidLogin(this.users, settings);
    forwarded.follow(this.users);
    // The other node may have been started without the password, which must not be a way around ours.
    if (forwarded.isAnonymous && settings.password !== null && !this.isOpen)
      client.isAuthenticated = false;
  }

  /** True if a request that another node has allowed must not run under this node's rules. */
  refusesForwarded(forwarded: ForwardedClient, request: RawRequest | null): boolean {
    const user = forwarded.changedUser;
    if (user && request)
      forwarded.isRefused ||= requestsBehind(request).some((each) => this.#denialOf(user, each));
    return forwarded.isRefused;
  }

  get passwordOverride(): ReturnType<typeof overrideOf> {
    return overrideOf(this.users.get(defaultUserName), this.#options.settings);
  }

  /** Returns the login of a client that gives no password. It is valid only if `isOpen`. */
  get anonymous(): Login {
    return this.#newLogin(defaultUserName, null);
  }

  /** Checks a user's name and password. Returns null if they are wrong. */
  logIn(name: ByteString, password: ByteString): Login | null {
    const login = this.#newLogin(name, sha256(password));
    return this.allows(login, null) ? login : null;
  }

  /** Checks the credentials of another node, which authorizes commands before it forwards them. */
  logInNode(name: ByteString, password: ByteString): Login | null {
    const isNode = name === nodeUserName && this.peers.accepts(password, this.users.secret);
    return isNode
      ? { name, birth: 0, passwordHash: null, isAsConfigured: false, at: longAgo }
      : null;
  }

  #newLogin(name: ByteString, passwordHash: string | null): Login {
    const birth = name === defaultUserName ? 0 : (this.users.get(name)?.birth ?? 0);
    const isAsConfigured = this.#usesConfiguredPassword(name);
    return { name, birth, passwordHash, isAsConfigured, at: this.admittedAt };
  }

  /** The moment to record for a login or a monitor that begins now. */
  get admittedAt(): Moment {
    return this.#known.isConfirmed ? this.#now : { ...this.#now, logTimeMs: Infinity };
  }

  /** The replica's own reading dates from its latest turn, which may be long ago on a node that is cut off. */
  get #now(): Moment {
    const { replica, clock } = this.#options;
    const ownMs = clock.nowMs;
    return { logTimeMs: replica.logTimeMs + Math.floor(ownMs - replica.raftState.nowMs), ownMs };
  }

  /** True if a new client could log in like this now, and then run `request`, if that is given. */
  allows(login: Login, request: RawRequest | null): boolean {
    return this.#versionAllows(this.users.get(login.name), login, request);
  }

  #versionAllows(stored: UserVersion, login: Login, request: RawRequest | null): boolean {
    const user = this.#asMet(login.name, stored);
    return user !== undefined && accepts(user, login) && !this.#denialOf(user, request);
  }

  #keepsLogin(stored: UserVersion, login: Login): boolean {
    return acceptsAsConfigured(stored, login) || this.#versionAllows(stored, login, null);
  }

  #denialOf(user: User, request: RawRequest | null): Denial | null {
    const command = request && !mayDoAll(user) && this.#options.commands.find(request[0] ?? '');
    return command ? denialOf(user, command, request.slice(1)) : null;
  }

  /** True if the users at the end of the log allow a login and a request, but the confirmed ones may turn out not to. */
  isUnconfirmed(login: Login, request: RawRequest | null): boolean {
    if (this.#known.isConfirmed || login.name === nodeUserName) return false;
    if (this.#lacksUsers) return true;
    const others = this.#known.otherVersionsOf(login.name);
    if (others.length === 0 || !this.allows(login, request)) return false;
    return others.some((user) => !this.#versionAllows(user, login, request));
  }

  /** True if a request should wait a moment, because its answer depends on ACL changes that are not confirmed yet. */
  holds(connection: Connection, request: RawRequest): boolean {
    if (this.#known.isConfirmed) return false;
    const { isAuthenticated, login } = connection.client;
    const name = loginNameIn(request);
    // A login waits whether its password is right or wrong. Otherwise the wait would reveal the right one.
    const isOpenQuestion =
      name === null
        ? isAuthenticated &&
          (this.isUnconfirmed(login, request) || this.#mayMeetDoubt(login, request))
        : this.#hasUnconfirmedLogin(name);
    return isOpenQuestion && this.#wait.add(connection);
  }

  /** True for a script that may turn out to call a command on which the versions of its user disagree. */
  #mayMeetDoubt({ name }: Login, [word = '', ...args]: RawRequest): boolean {
    const isScript = findCommand(word)?.runsScript?.(args) ?? false;
    return isScript && this.#known.otherVersionsOf(name).some((user) => user && !mayDoAll(user));
  }

  #hasUnconfirmedLogin(name: ByteString): boolean {
    const textOf = (stored: UserVersion) => {
      const user = this.#asMet(name, stored);
      return user?.isOn ? `${user.isOpen} ${user.passwords}` : '';
    };
    const text = textOf(this.users.get(name));
    const others = this.#known.otherVersionsOf(name);
    return this.#lacksUsers || others.some((user) => textOf(user) !== text);
  }

  /** Resolves when the users are confirmed, or the node has waited for that long enough. */
  untilConfirmed(): Promise<void> {
    return new Promise((resolve) => this.#wait.add({ proceed: resolve }) || resolve());
  }

  /** Returns the AUTH command for logging in to another node. The same array is returned until the credentials change. */
  login(): LoginWords {
    return this.peers.words(this.users.secret);
  }

  /** Call when a peer rejects our AUTH. Returns true if there is another password to try. */
  handleRefusedLogin(words: LoginWords): boolean {
    return this.peers.handleRefusal(words);
  }

  /**
   * Returns a client's user, or undefined if that user was deleted. Returns null for an unrestricted client: another
   * node, or the default user while it is unmodified.
   */
  #restrictedUserOf({ login: { name, birth } }: ClientState): User | null | undefined {
    if (name === nodeUserName) return null;
    const user = this.users.get(name);
    if (name === defaultUserName) return user ?? null;
    return user?.birth === birth ? user : undefined;
  }

  /**
   * Authorizes a state machine command, and returns the command to submit or an error reply. A restricted user's script
   * is wrapped to run as that user, because the commands that it calls are known only when it runs.
   */
  prepare(connection: Connection, command: Command): Command | Reply {
    const refusal = this.refuse(connection, command.spec, command.args);
    if (refusal) return refusal;
    const user =
      connection.client.forwarded?.changedUser ?? this.#restrictedUserOf(connection.client);
    return !user || mayDoAll(user) ? command : withScriptsAs(user, command);
  }

  /** Prepares a read that may run scripts. If its user is deleted meanwhile, `refuseAfterWait` gives the reply. */
  prepareRead(client: ClientState, command: Command): Command {
    const { login } = client.forwarded ?? client;
    if (login.name === nodeUserName) return command;
    const known = this.#known;
    const versionsIn = (applied: Users) => {
      const stored = applied.get(login.name);
      const others = client.forwarded ? [] : known.otherVersionsOf(login.name);
      const versions = known.isConfirmed
        ? [stored]
        : [known.users.get(login.name), stored, ...others];
      return versions.flatMap((each) => ownUser(each, login) ?? []);
    };
    return withCheckedCalls(command, versionsIn, unconfirmedReply);
  }

  /** Authorizes a queued command again at EXEC, because the ACL rules may have changed after it was queued. */
  prepareAtExec(connection: Connection, command: Command): Command | Reply {
    const prepared = this.prepare(connection, command);
    return 'type' in prepared ? changedSinceMulti : prepared;
  }

  /** Returns the error reply when the user of a client may not run a command; otherwise null. */
  refuse(
    connection: Connection,
    command: JudgedCommand,
    args: readonly ByteString[],
  ): Reply | null {
    const { client } = connection;
    const user = this.#restrictedUserOf(client);
    if (user === undefined) return notAuthenticated;
    const denial = user && denialOf(user, command, args);
    if (denial) {
      const context = client.transaction ? 'multi' : 'toplevel';
      this.log.add({
        ...denial,
        context,
        username: user.name,
        clientInfo: describeClient(connection),
      });
      return errorReply(deniedText(denial));
    }
    const isUnconfirmed =
      !this.isConfirmed && this.isUnconfirmed(client.login, [command.name, ...args]);
    return isUnconfirmed ? unconfirmedReply : null;
  }

  /**
   * Authorizes a request again that has waited: for its node to catch up, for data or for the leader. Returns the error
   * reply, or null. If its user has been restricted meanwhile, its scripts are wrapped as in `prepare`.
   */
  refuseAfterWait(waiting: WaitingRequest): Reply | null {
    if (!this.isUsed) return null;
    const { client, request, command, parts = [] } = waiting;
    if (client.forwarded && this.refusesForwarded(client.forwarded, request))
      return otherUsersReply;
    const user = this.#restrictedUserOf(client);
    if (user === undefined || !client.isAuthenticated) return notAuthenticated;
    if (user === null || mayDoAll(user)) return null;
    const denial = [request, ...parts.map(({ spec, args }) => requestBehind([spec.name, ...args]))]
      .map((words) => this.#denialOf(user, words))
      .find(Boolean);
    if (denial) return errorReply(deniedText(denial));
    if (command) waiting.command = withScriptsAs(user, command);
    return null;
  }

  /** Must be called for each AUTH that was refused. */
  logWrongPassword(connection: Connection, username: ByteString): void {
    const clientInfo = describeClient(connection);
    const object = connection.client.lastCommand;
    this.log.add({ reason: 'auth', context: 'toplevel', object, username, clientInfo });
  }
}

/** Returns the user as whom AUTH or HELLO logs in. Null for any other request. */
export function loginNameIn([word = '', ...args]: RawRequest): ByteString | null {
  const name = word.toLowerCase();
  if (name === 'auth') return args.length > 1 ? (args[0] ?? '') : defaultUserName;
  const at = name === 'hello' ? args.findIndex((arg) => arg.toLowerCase() === 'auth') : -1;
  return at < 0 ? null : (args[at + 1] ?? '');
}

function deniedText({ reason, object }: Denial): string {
  return reason === 'command'
    ? `NOPERM this user has no permissions to run the '${object}' command`
    : deniedTexts[reason];
}
