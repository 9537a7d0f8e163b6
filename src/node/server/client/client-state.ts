/**
 * The state of one client's connection that commands can read and change: HELLO, AUTH, CLIENT and
 * RAFT set it. It holds no socket and no bytes; those belong to Connection.
 */

import { type ByteString, errorReply } from '../../../core/base/index.js';
import type { FollowerMode, NodeSettings } from '../../../core/control/index.js';
import { databaseCount, defaultUserName, type SessionSerial } from '../../../core/kv/index.js';
import { beforeLog, type LogIndex, type ReadMode } from '../../../core/raft/index.js';
import type { NodeClient } from '../node-request.js';
import { SubscribedNames } from '../pubsub/subscriptions.js';
import { type TransactionQueue, Watch } from './transaction-queue.js';

/** The reply to what would run on a database that was refused. */
export const noDatabaseReply = errorReply(
  `ERR no database is selected, because SELECT was refused; there are ${databaseCount}, from 0 on`,
);

/** The name by which the other nodes log in when they forward commands; no user can have it. */
export const nodeUserName = ' node';

/** The version of RESP that a connection speaks. */
export type Protocol = 2 | 3;

/** What decides how a new connection begins. */
type ClientSettings = Pick<NodeSettings, 'reads' | 'follower'>;

/** Only in mode `proxy` does this node itself send again what a leader has refused. */
export function writeOrderIn(mode: FollowerMode): 'kept' | null {
  return mode === 'proxy' ? 'kept' : null;
}

export class ClientState implements NodeClient {
  lastWriteIndex: LogIndex = beforeLog;
  readMode: ReadMode;
  followerMode: FollowerMode;
  writeOrder: 'kept' | 'broken' | null;
  isAuthenticated: boolean;
  userName: ByteString = defaultUserName;
  /** Tells the user from a later one of the same name; 0 for the default user. */
  userBirth = 0;
  protocol: Protocol = 2;
  name = '';
  libName = '';
  libVersion = '';
  lastCommand = '';
  /** What CLIENT NO-EVICT and CLIENT NO-TOUCH have set. Only CLIENT LIST shows it. */
  readonly switches = { noEvict: false, noTouch: false };
  /** By `performance.now()`, like `openedAtMs`: a change of the date leaves both alone. */
  lastActiveMs: number;
  /**
   * The session and serial of the next command, set by RAFT SESSION; null for none (6.3). Refused when RAFT SESSION
   * was: then that command must not run, since its client may send it again.
   */
  session: SessionSerial | 'refused' | null = null;

  /** Which answers the client wants: all, none, none to this request, or none to the next one. */
  replies: 'on' | 'off' | 'skip' | 'skipNext' = 'on';
  /** The number of the selected database. Null after a SELECT that was refused. */
  database: number | null = 0;
  /** The commands since MULTI; null outside a transaction. */
  transaction: TransactionQueue | null = null;
  /** What the next EXEC depends on. */
  watch = new Watch();
  readonly subscribed = new SubscribedNames();

  constructor(
    readonly id: number,
    readonly openedAtMs: number,
    readonly port: number,
    settings: ClientSettings,
    isAuthenticated: boolean,
  ) {
    this.readMode = settings.reads;
    this.followerMode = settings.follower;
    this.writeOrder = writeOrderIn(settings.follower);
    this.isAuthenticated = isAuthenticated;
    this.lastActiveMs = openedAtMs;
  }

  /** Returns to the state of a new connection, as RESET does. The caller ends the subscriptions. */
  reset(settings: ClientSettings, isAuthenticated: boolean): void {
    this.readMode = settings.reads;
    this.followerMode = settings.follower;
    this.writeOrder = writeOrderIn(settings.follower);
    this.isAuthenticated = isAuthenticated;
    this.userName = defaultUserName;
    this.userBirth = 0;
    this.protocol = 2;
    this.replies = 'on';
    this.name = '';
    Object.assign(this.switches, { noEvict: false, noTouch: false });
    this.session = null;
    this.database = 0;
    this.transaction = null;
    this.watch = new Watch();
  }

  /** The name of the user in replies, which has no blank. Redis has this one for a connection that may do all. */
  get shownUserName(): ByteString {
    return this.userName === nodeUserName ? '(superuser)' : this.userName;
  }

  /** True for another node that forwards the commands of a client: see RAFT FOLLOWER. */
  get isForwarder(): boolean {
    return this.followerMode !== 'proxy' && this.writeOrder !== null;
  }

  /** False when the client does not want the answer to its latest request. */
  get wantsReply(): boolean {
    return this.replies === 'on' || this.replies === 'skipNext';
  }

  /** Must be called before each request. */
  requestBegins(): void {
    if (this.replies === 'skip') this.replies = 'on';
    else if (this.replies === 'skipNext') this.replies = 'skip';
  }

  /** Must be called when EXEC or DISCARD ends a transaction, with what it watched. */
  endTransaction(): void {
    this.transaction = null;
    this.watch = new Watch();
  }

  /** Returns the session for the command that has just arrived, and clears it. */
  takeSession(): SessionSerial | 'refused' | null {
    const { session } = this;
    this.session = null;
    return session;
  }
}
