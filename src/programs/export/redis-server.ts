/** A connection to Redis, Valkey or a leto node for export and import. Detects the server's kind and clock offset. */

import type { ConnectionOptions } from 'node:tls';
import { badOption, printable, thrownMessage } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import {
  ClientConnection,
  ConnectionClosed,
  type Credentials,
  logIn,
  type RespReply,
} from '../../node/client/index.ts';
import { dateOfTime, errorTextOf, helloFields, type InfoFields, infoFields } from './replies.ts';
import { askOrFail, errorOf, type Responder, refusalBy } from './responder.ts';
import { type CommandWords, copyError } from './steps.ts';

export interface ServerAccess extends Address, Credentials {
  readonly label: string;
  readonly tls: ConnectionOptions | null;
  /** Hints for error messages: what to check when the login or TLS fails, or a permission is missing. */
  readonly advice: { readonly login: string; readonly tls: string; readonly permissions?: string };
  /**
   * True if any denied command is an error. Otherwise the copy does without those that only serve its checks, such as
   * INFO, which hosted servers often deny.
   */
  readonly needsAllPermissions?: boolean;
}

const connectMsMax = 15_000;
const silenceMsMax = 120_000;
const clockReadings = 5;
const shownReasonBytesMax = 200;

/** The password is missing or wrong. */
class LoginError extends Error {}
class UnwantedPasswordError extends Error {}

export class RedisServer implements Responder {
  readonly label: string;
  readonly permissionAdvice: string | undefined;
  /** True for a node of a leto cluster. */
  isNode = false;
  /** Set if an ACL rule denies the command by which a node is recognized. */
  raftDenial: Error | null = null;
  /** How far the server's clock is ahead of this machine's. */
  clockAheadMs = 0;
  readonly #access: ServerAccess;
  #connection: ClientConnection | null = null;

  private constructor(access: ServerAccess) {
    this.label = access.label;
    this.permissionAdvice = access.advice.permissions;
    this.#access = access;
  }

  /** @throws {LetoError} LETO_TRANSFER_FAILED; LETO_BAD_OPTION for a Sentinel or a Redis Cluster */
  static async open(access: ServerAccess): Promise<RedisServer> {
    const server = new RedisServer(access);
    try {
      await server.reconnect();
      if (!server.isNode) await server.#checkMode();
      await server.#readClock();
      return server;
    } catch (error) {
      server.close();
      throw error;
    }
  }

  /** Opens a new connection, on database 0. Call it after a long pause, in which the old one may have been closed. */
  async reconnect(): Promise<void> {
    this.close();
    const deadline = new AbortController();
    const timer = setTimeout(() => deadline.abort(), connectMsMax);
    try {
      this.#connection = await ClientConnection.open(this.#access, silenceMsMax, deadline.signal);
      await this.#logIn(this.#connection);
    } catch (thrown) {
      // With TLS, a timeout may mean that the server is plain text: such a server never answers the handshake.
      const silence = this.#access.tls ? 'no answer to the TLS handshake' : 'no answer';
      const error = deadline.signal.aborted ? new Error(silence) : thrown;
      const reason = printable(thrownMessage(error).trim(), shownReasonBytesMax);
      throw copyError(`can't connect to ${this.label}: ${reason}; ${this.#adviceFor(error)}`);
    } finally {
      clearTimeout(timer);
    }
    // Have followers proxy commands to the leader, so that any member works, even after a leader change.
    const error = await errorOf(this, 'RAFT', 'FOLLOWER', 'proxy');
    this.isNode = error === null;
    this.raftDenial = error?.startsWith('NOPERM') ? refusalBy(this, ['RAFT'], error) : null;
    if (this.isNode) await askOrFail(this, ['RAFT', 'READS', 'linearizable']);
  }

  async askAll(commands: readonly CommandWords[]): Promise<readonly RespReply[]> {
    if (commands.length === 0) return [];
    const lost = () => copyError(`the connection to ${this.label} was lost`);
    if (!this.#connection?.isOpen) throw lost();
    const replies = await this.#connection.askAll(commands).catch(() => {
      throw lost();
    });
    if (!this.#access.needsAllPermissions) return replies;
    for (const [at, command] of commands.entries()) {
      const error = errorTextOf(replies[at]);
      if (error?.startsWith('NOPERM')) throw refusalBy(this, command, error);
    }
    return replies;
  }

  /** Returns the fields of INFO. If that is denied, HELLO still gives the mode, role, version and modules. */
  async info(): Promise<InfoFields> {
    // INFO is incomplete until a leto node knows the leader and the log's start time. Send DBSIZE first, because the
    // node answers it only once it knows both.
    const [, info, hello] = await this.askAll([['DBSIZE'], ['INFO'], ['HELLO', '2']]);
    const fields = new Map([...helloFields(hello), ...infoFields(info)]);
    // On this connection, every node of a cluster acts as its leader.
    return this.isNode ? fields.set('role', 'master') : fields;
  }

  /** True for the same server, a master and its replica, or two nodes of one cluster. */
  async sharesDataWith(other: RedisServer): Promise<boolean> {
    const [own, others] = [await this.info(), await other.info()];
    const id = own.get('master_replid');
    if (id !== undefined && others.has('master_replid')) return id === others.get('master_replid');
    if (!this.isNode || !other.isNode)
      return this.#access.host === other.#access.host && this.#access.port === other.#access.port;
    const leaderOf = async (node: RedisServer) =>
      JSON.stringify(await askOrFail(node, ['RAFT', 'LEADER']));
    return (await leaderOf(this)) === (await leaderOf(other));
  }

  close(): void {
    this.#connection?.close();
  }

  async #logIn(connection: ClientConnection): Promise<void> {
    const reply = await logIn(this.#access, (words) => connection.ask(words));
    const error = errorTextOf(reply ?? (await connection.ask(['PING'])));
    if (error === null || error.startsWith('NOPERM')) return;
    if (reply === null && error.startsWith('NOAUTH')) throw new LoginError('it needs a password');
    if (reply !== null && /without any password|no password is set/.test(error))
      throw new UnwantedPasswordError('it has no password, but one was given');
    if (reply === null || /^(DENIED|LOADING)|max number/.test(error)) throw new Error(error);
    // Keep AUTH's reply out of the error: a server that does not know AUTH would echo the password in it.
    throw new LoginError('the user or the password is wrong');
  }

  #adviceFor(error: unknown): string {
    const { advice } = this.#access;
    const message = thrownMessage(error);
    if (error instanceof ConnectionClosed && error.foreignStart?.startsWith('HTTP'))
      return 'it speaks HTTP, so name the port for Redis clients';
    if (error instanceof ConnectionClosed || /certificate|SSL|TLS|ECONNRESET/i.test(message))
      return `check the port, and ${advice.tls}`;
    if (error instanceof UnwantedPasswordError)
      return 'leave it out, or name the user that it belongs to';
    return error instanceof LoginError || message.startsWith('DENIED')
      ? advice.login
      : 'check its address, and that it runs';
  }

  async #checkMode(): Promise<void> {
    const info = await this.info();
    const mode = info.get('redis_mode') ?? info.get('server_mode');
    const isShard = mode ? mode === 'cluster' : (await errorOf(this, 'CLUSTER', 'INFO')) === null;
    if (!isShard && mode !== 'sentinel') return;
    const what = isShard
      ? 'a node of a Redis Cluster, which holds only a part of the keys; name a server without cluster mode'
      : 'a Sentinel, which holds no data; name the master, whose address SENTINEL GET-MASTER-ADDR-BY-NAME returns';
    throw badOption(`${this.label} is ${what}`);
  }

  /** Estimates the server's clock offset from several TIME calls, using the one with the shortest round trip. */
  async #readClock(): Promise<void> {
    let tripMsMin = Number.POSITIVE_INFINITY;
    for (let reading = 0; reading < clockReadings; reading += 1) {
      const sentMs = Date.now();
      const dateMs = dateOfTime((await this.askAll([['TIME']]))[0]);
      const tripMs = Date.now() - sentMs;
      if (tripMs >= tripMsMin) continue;
      tripMsMin = tripMs;
      const isWithinTrip = dateMs >= sentMs && dateMs <= sentMs + tripMs;
      this.clockAheadMs = isWithinTrip ? 0 : Math.round(dateMs - sentMs - tripMs / 2);
    }
  }
}
