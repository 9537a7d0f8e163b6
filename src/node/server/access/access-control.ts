/**
 * Authenticates and authorizes clients against the replicated ACL users. Until a user is defined, only this node's
 * configured password applies. The ACL command, which changes users, is in commands/acl-commands.ts.
 */

import { createHash, timingSafeEqual } from 'node:crypto';
import {
  assertPresent,
  type ByteString,
  errorReply,
  type Reply,
  toUtf8,
} from '../../../core/base/index.js';
import type { NodeSettings } from '../../../core/control/index.js';
import {
  type Command,
  type Denial,
  defaultUserName,
  denialOf,
  findCommand,
  type JudgedCommand,
  mayDoAll,
  mayUseChannel,
  onBehalfOf,
  type User,
  type Users,
} from '../../../core/kv/index.js';
import { beforeLog } from '../../../core/raft/index.js';
import { describeClient } from '../client/client-list.js';
import { nodeUserName } from '../client/client-state.js';
import type { Connection } from '../client/connection.js';
import type { NodeRequest, RequestOrigin } from '../node-request.js';
import { AccessLog } from './access-log.js';
import { PasswordGuesses } from './password-guesses.js';

const deniedTexts = {
  key: 'NOPERM this user has no permissions to access one of the keys used as arguments',
  channel: 'NOPERM this user has no permissions to access one of the channels used as arguments',
};

/** The reply to a client whose user was deleted. Its connection is about to be closed. */
const userIsGone = errorReply('NOAUTH Authentication required.');

const changedSinceMulti = errorReply(
  'NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This ' +
    'command is no longer allowed for the following reason: no permission to execute the command or subcommand',
);

export function sha256(bytes: ByteString): string {
  return createHash('sha256').update(bytes, 'latin1').digest('hex');
}

/** The cached AUTH command that this node sends to other nodes, and the credentials it was built from. */
interface Login {
  readonly secret: ByteString;
  readonly password: string | null;
  readonly words: readonly ByteString[] | null;
}

type Passwords = Pick<NodeSettings, 'password' | 'passwordAlias'>;

export class AccessControl {
  readonly guesses = new PasswordGuesses(() => performance.now());
  readonly log = new AccessLog();
  readonly #users: () => Users;
  readonly #settings: Passwords;
  readonly #submit: (request: NodeRequest) => void;
  #seenVersion = 0;
  #login: Login = { secret: '', password: null, words: null };
  /** True if the next AUTH to the leader should send `passwordAlias`, because `password` was rejected. */
  #offersAlias = false;

  /** The password in `settings` may change at run time. `submit` sends a request to this node's Raft replica. */
  constructor(settings: Passwords, users: () => Users, submit: (request: NodeRequest) => void) {
    this.#settings = settings;
    this.#users = users;
    this.#submit = submit;
  }

  /** Calls `then` once this node has applied every ACL change committed before the call, or has failed to sync. */
  whenUpToDate(origin: RequestOrigin, then: () => void): void {
    // Use a linearizable read as a barrier: it is answered only after all committed entries have been applied.
    const client = { port: 0, lastWriteIndex: beforeLog, readMode: 'linearizable' } as const;
    const command = { spec: assertPresent(findCommand('dbsize'), 'no command reads'), args: [] };
    this.#submit({ command, client, session: null, origin, handleOutcome: then });
  }

  /** The ACL rules that give the default user its initial password. */
  get firstPassword(): string {
    return this.#readings.map((reading) => `#${sha256(reading)}`).join(' ') || 'nopass';
  }

  /**
   * The accepted passwords. There are two if the password file has a BOM or is in UTF-16: its bytes read as plain UTF-8
   * (`password`), and its properly decoded text (`passwordAlias`).
   */
  get #readings(): ByteString[] {
    const { password, passwordAlias } = this.#settings;
    if (password === null) return [];
    return (passwordAlias ? [password, passwordAlias] : [password]).map(toUtf8);
  }

  /**
   * Extends ACL SETUSER `rules` that remove the default user's configured password. A password file with a BOM or in
   * UTF-16 gives two passwords, raw and decoded, so removing one must remove both. Rules that name both are kept as is.
   */
  withBothReadings(name: ByteString, rules: readonly ByteString[]): readonly ByteString[] {
    const readings = this.#readings;
    const isNamed = (reading: ByteString) =>
      rules.some(
        (rule) => /^[<>#!]/.test(rule) && [reading, sha256(reading)].includes(rule.slice(1)),
      );
    const other = readings.find((reading) => !isNamed(reading));
    if (name !== defaultUserName || other === undefined) return rules;
    const isRemoval = (rule: ByteString) => readings.some((reading) => rule === `<${reading}`);
    // Removing a password that the user lacks is an error, so add `other` (`>`) before removing it (`<`).
    return rules.flatMap((rule) => (isRemoval(rule) ? [rule, `>${other}`, `<${other}`] : [rule]));
  }

  get users(): Users {
    return this.#users();
  }

  /** Looks up a user. The default user always exists, even if it has never been stored. */
  userOf(name: ByteString): User | undefined {
    const user = this.users.get(name);
    if (user || name !== defaultUserName) return user;
    return { ...this.users.preview(name, [], this.firstPassword), birth: 0 };
  }

  /** Returns all users in the order of their names. */
  all(): User[] {
    const all = this.users.all();
    const initial = this.users.get(defaultUserName) ? undefined : this.userOf(defaultUserName);
    return initial ? [...all, initial].sort((a, b) => (a.name < b.name ? -1 : 1)) : all;
  }

  /** True when new clients need no password. */
  get isOpen(): boolean {
    const user = this.users.get(defaultUserName);
    return user ? user.isOn && user.isOpen : this.#settings.password === null;
  }

  /** Returns the user whose name and password these are. Null when they are wrong. */
  userWith(name: ByteString, password: ByteString): User | null {
    const user = this.userOf(name);
    const hash = sha256(password);
    const isRight = user?.isOpen || (user?.passwords.some((own) => isSame(own, hash)) ?? false);
    return user?.isOn && isRight ? user : null;
  }

  /** True when these are the credentials of another node, which authorizes commands before forwarding them. */
  isNode(name: ByteString, password: ByteString): boolean {
    const { secret } = this.users;
    return name === nodeUserName && secret !== '' && isSame(sha256(secret), sha256(password));
  }

  /**
   * Returns the AUTH command for logging in to another node, or null if none is needed. The same array is returned
   * until the credentials change.
   */
  login(): Login['words'] {
    const { secret } = this.users;
    const password = (this.#offersAlias && this.#settings.passwordAlias) || this.#settings.password;
    if (secret !== this.#login.secret || password !== this.#login.password)
      this.#login = { secret, password, words: loginWords(secret, password) };
    return this.#login.words;
  }

  /** Call when a peer rejects our AUTH. Returns true to retry with the password file's alternative decoding. */
  handleRefusedLogin(words: Login['words']): boolean {
    const { passwordAlias } = this.#settings;
    if (!passwordAlias || this.users.secret !== '') return false;
    this.#offersAlias = words?.at(-1) !== toUtf8(passwordAlias);
    return this.#offersAlias;
  }

  /**
   * Returns a client's user, or undefined if that user was deleted. Returns null for an unrestricted client: another
   * node, or the default user while it is unmodified.
   */
  userOfConnection({ client }: Connection): User | null | undefined {
    if (client.userName === nodeUserName) return null;
    const user = this.users.get(client.userName);
    if (client.userName === defaultUserName) return user ?? null;
    return user?.birth === client.userBirth ? user : undefined;
  }

  /** True once any ACL user has been set. Until then, every authenticated client may run every command. */
  get isUsed(): boolean {
    return this.users.births > 0;
  }

  /**
   * Authorizes a state machine command, and returns the command to submit or an error reply. A restricted user's script
   * is wrapped to run as that user, because the commands that it calls are known only when it runs.
   */
  prepare(connection: Connection, command: Command): Command | Reply {
    const refusal = this.refuse(connection, command.spec, command.args);
    if (refusal) return refusal;
    const user = this.userOfConnection(connection);
    if (!user || mayDoAll(user) || !command.spec.runsScript?.(command.args)) return command;
    return onBehalfOf(user, command, findCommand);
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
    const user = this.userOfConnection(connection);
    if (user === undefined) return userIsGone;
    const denial = user && denialOf(user, command, args);
    if (!denial) return null;
    const context = connection.client.transaction ? 'multi' : 'toplevel';
    this.log.add({
      ...denial,
      context,
      username: user.name,
      clientInfo: describeClient(connection),
    });
    return errorReply(deniedText(denial));
  }

  /** Must be called for each AUTH that was refused. */
  logWrongPassword(connection: Connection, username: ByteString): void {
    const clientInfo = describeClient(connection);
    const object = connection.client.lastCommand;
    this.log.add({ reason: 'auth', context: 'toplevel', object, username, clientInfo });
  }

  /** Call after applying entries. Disconnects deleted users, and subscribers that have lost access to a channel. */
  closeForbidden(connections: Iterable<Connection>): void {
    const { version } = this.users;
    if (version === this.#seenVersion) return;
    this.#seenVersion = version;
    for (const connection of connections) {
      const user = this.userOfConnection(connection);
      if (user === null || (user && mayHearAll(user, connection))) continue;
      if (connection.isWaiting) connection.closeNow();
      connection.closeSoon();
      connection.proceed();
    }
  }
}

function loginWords(secret: ByteString, password: string | null): Login['words'] {
  if (secret !== '') return ['auth', nodeUserName, secret];
  return password === null ? null : ['auth', toUtf8(password)];
}

function isSame(a: string, b: string): boolean {
  return timingSafeEqual(Buffer.from(a), Buffer.from(b));
}

function mayHearAll(user: User, { client: { subscribed } }: Connection): boolean {
  const mayHear = (name: ByteString, isPattern: boolean) =>
    [user, ...user.selectors].some((selector) => mayUseChannel(selector, name, isPattern));
  const { channel, pattern, shard } = subscribed;
  return (
    [...channel, ...shard].every((name) => mayHear(name, false)) &&
    [...pattern].every((name) => mayHear(name, true))
  );
}

function deniedText({ reason, object }: Denial): string {
  return reason === 'command'
    ? `NOPERM this user has no permissions to run the '${object}' command`
    : deniedTexts[reason];
}
