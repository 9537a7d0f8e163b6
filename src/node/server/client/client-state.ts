/**
 * The state of one client's connection that commands can read and change: HELLO, AUTH, CLIENT and
 * RAFT set it. It holds no socket and no bytes; those belong to Connection.
 */

import { type ByteString, errorReply } from '../../../core/base/index.ts';
import type { FollowerMode, NodeSettings } from '../../../core/control/index.ts';
import { databaseCount, type SessionSerial } from '../../../core/kv/index.ts';
import { beforeLog, type LogIndex, type ReadMode } from '../../../core/raft/index.ts';
import type { RawRequest } from '../../resp/index.ts';
import type { ForwardedClient } from '../access/forwarded-client.ts';
import type { Caller } from '../access/gate.ts';
import type { Admission } from '../access/known-users.ts';
import type { Login } from '../access/login.ts';
import type { NodeClient, Protocol } from '../node-request.ts';
import { SubscribedNames } from '../pubsub/subscriptions.ts';
import type { TransactionQueue } from './transaction-queue.ts';
import { Watch } from './watch.ts';

/** The reply to data commands that follow a failed SELECT. */
export const noDatabaseReply = errorReply(
  `ERR no database is selected, because SELECT was refused; there are ${databaseCount}, from 0 on`,
);

/** What decides how a new connection is logged in. */
interface InitialAccess {
  readonly isOpen: boolean;
  readonly anonymous: Login;
}

/** The settings that determine a new connection's initial state. */
type ClientSettings = Pick<NodeSettings, 'reads' | 'follower'>;

/**
 * Returns a connection's initial `writeOrder`, the state that stops later writes from overtaking one that is being
 * retried. It is null (not tracked) except in `proxy` mode, in which a node forwards and retries its clients' writes.
 */
export function writeOrderIn(mode: FollowerMode): 'kept' | null {
  return mode === 'proxy' ? 'kept' : null;
}

export class ClientState implements NodeClient, Caller {
  readonly id: number;
  readonly openedAtMs: number;
  readonly port: number;
  lastWriteIndex: LogIndex = beforeLog;
  readMode: ReadMode;
  followerMode: FollowerMode;
  writeOrder: 'kept' | 'broken' | null;
  isAuthenticated: boolean;
  login: Login;
  /** The request that is being dispatched. A command that has to wait keeps it, to be authorized again. */
  request: RawRequest | null = null;
  forwarded: ForwardedClient | null = null;
  /** When the client sent MONITOR. Null if it is not a monitor. */
  monitorSince: Admission | null = null;
  /** True if the client came through a primary port with `keepConnections`. Known from its first bytes on. */
  isKept = false;
  /** True from READONLY until READWRITE. */
  readsFromReplica = false;
  protocol: Protocol = 2;
  name = '';
  libName = '';
  libVersion = '';
  lastCommand = '';
  /** The CLIENT NO-EVICT and CLIENT NO-TOUCH flags. They have no effect beyond appearing in CLIENT LIST. */
  readonly switches = { noEvict: false, noTouch: false };
  /** When the client was last active, on the monotonic clock (`performance.now()`). */
  lastActiveMs: number;
  /**
   * The session id and serial that RAFT SESSION set to deduplicate the next write (dissertation 6.3), or null.
   * `refused` means that RAFT SESSION failed: the command must not run, as the client assumes it is safe to retry.
   */
  session: SessionSerial | 'refused' | null = null;

  /** The CLIENT REPLY mode. `skip` drops the reply to the current request, and `skipNext` to the next request. */
  replies: 'on' | 'off' | 'skip' | 'skipNext' = 'on';
  /** The number of the selected database. Null after a SELECT that was refused. */
  database: number | null = 0;
  /** The commands since MULTI; null outside a transaction. */
  transaction: TransactionQueue | null = null;
  /** The keys watched for the next EXEC. */
  watch = new Watch();
  readonly subscribed = new SubscribedNames();

  constructor(
    id: number,
    openedAtMs: number,
    port: number,
    settings: ClientSettings,
    access: InitialAccess,
  ) {
    this.id = id;
    this.openedAtMs = openedAtMs;
    this.port = port;
    this.readMode = settings.reads;
    this.followerMode = settings.follower;
    this.writeOrder = writeOrderIn(settings.follower);
    this.isAuthenticated = access.isOpen;
    this.login = access.anonymous;
    this.lastActiveMs = openedAtMs;
  }

  /** Returns to the state of a new connection, as RESET does. The caller ends the subscriptions. */
  reset(settings: ClientSettings, access: InitialAccess): void {
    this.readMode = settings.reads;
    this.followerMode = settings.follower;
    this.writeOrder = writeOrderIn(settings.follower);
    this.isAuthenticated = access.isOpen;
    this.login = access.anonymous;
    this.readsFromReplica = false;
    this.protocol = 2;
    this.replies = 'on';
    this.name = '';
    Object.assign(this.switches, { noEvict: false, noTouch: false });
    this.session = null;
    this.database = 0;
    this.endTransaction();
  }

  get isProxied(): boolean {
    return this.followerMode === 'proxy';
  }

  /** True if the client must see failovers as on Redis. In any other follower mode, it has asked for something else. */
  get expectsRedis(): boolean {
    return this.isKept && this.followerMode === 'readonly';
  }

  /** True for a subscriber that speaks RESP2, in which most commands are not allowed. */
  get isOnlyListening(): boolean {
    return this.subscribed.size > 0 && this.protocol === 2;
  }

  /** The user name to show in replies. */
  get shownUserName(): ByteString {
    return this.login.shownName ?? this.login.name;
  }

  /** True when this client is really another node, which is forwarding the commands of one of its own clients. */
  get isForwarder(): boolean {
    return this.followerMode !== 'proxy' && this.writeOrder !== null;
  }

  /** False when the client does not want the answer to its latest request. */
  get wantsReply(): boolean {
    return this.replies === 'on' || this.replies === 'skipNext';
  }

  /** Advances the CLIENT REPLY SKIP state. Must be called before each request. */
  requestBegins(): void {
    if (this.replies === 'skip') this.replies = 'on';
    else if (this.replies === 'skipNext') this.replies = 'skip';
  }

  /** Clears the transaction and the watched keys. Call on EXEC and DISCARD. */
  endTransaction(): void {
    this.transaction = null;
    this.unwatch();
  }

  unwatch(): void {
    this.watch.end();
    this.watch = new Watch();
  }

  /** Call when a command gets MOVED before it has reached the replica. */
  redirected(): void {
    this.transaction?.abort();
    // Such a client sends all its later commands again too, so they must not run here, even if this node leads again.
    if (this.isForwarder) this.writeOrder = 'broken';
  }

  takeSession(): SessionSerial | 'refused' | null {
    const { session } = this;
    this.session = null;
    return session;
  }
}
