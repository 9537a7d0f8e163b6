/** The connection over which a follower forwards a client's commands to the leader. Retries are up to LeaderProxy. */

import type { Socket } from 'node:net';
import {
  type ByteString,
  errorReply,
  Fifo,
  LetoError,
  type Reply,
} from '../../../core/base/index.ts';
import type { Address, TlsSettings } from '../../../core/control/index.ts';
import { longCopyUs, type SessionSerial } from '../../../core/kv/index.ts';
import { readDescriptorsMax } from '../../platform/index.ts';
import { encodeRequest, encodeRequestPieces, ReplyDecoder } from '../../resp/index.ts';
import { dial, onceReady } from '../../transport/index.ts';
import type { Protocol } from '../node-request.ts';
import { tooManyClients } from '../server-limits.ts';
import type { ClientMemory } from '../sockets/client-memory.ts';
import type { ConnectionTurns, TurnTaker } from '../sockets/connection-turns.ts';
import { admit, descriptorOf } from '../sockets/descriptors.ts';
import type { RunLong } from '../sockets/long-copies.ts';
import { PacedInput } from '../sockets/paced-input.ts';

/** The process's open file limit. Near it, new connections to the leader are closed to spare storage and peers. */
const descriptorsMax = readDescriptorsMax();

/** How many bytes of a reply are decoded at a time. */
const decodedBytesMax = 64 * 1024;
/** A larger command is written in pieces, as fast as the leader reads it. */
const writtenBytesMax = 256 * 1024;

/**
 * Tells the leader that this connection carries forwarded commands. To keep writes in order, a leader that rejects one
 * write then rejects all later writes on the connection, until it receives this command again.
 */
const forwarderGreeting = ['raft', 'follower', 'error', 'forwarder'];

const otherPassword = errorReply(
  'NOAUTH the leader asks for a password that this node does not have; give all nodes the same password file',
);

export type Login = readonly ByteString[] | null;

/** What forwarding needs to know about this node's ACL users, and about the client. */
interface ForwardingAccess {
  /** Describes the client's login and permissions, which the leader checks. See `claimsOf`. */
  claims(): string;
  catchUp(): void;
}

export interface UpstreamContext {
  readonly access?: ForwardingAccess;
  /** Called when the leader rejects a login. Returns true if another attempt may succeed. */
  onLoginRefused?(login: Login): boolean;
  readonly tls: TlsSettings | null;
  readonly memory: ClientMemory;
  readonly turns: ConnectionTurns;
  readonly runLong: RunLong;
}

export interface UpstreamCommand {
  readonly words: readonly ByteString[];
  readonly database: number;
  /** The client's RESP version. The leader must reply in the same one, because each has types that the other lacks. */
  readonly protocol: Protocol;
  /** True for a blocking command, such as BLPOP. */
  readonly mayWait?: boolean;
}

interface UpstreamHandlers {
  onOpen(): void;
  onReply(reply: Reply): void;
  /** Called when the connection closes, but not after a call of `close`. */
  onClose(): void;
}

/** A connection to the leader, as an ordinary client. */
export class Upstream implements TurnTaker {
  readonly address: Address;
  /** The AUTH command that this connection used. Changed credentials need a new connection. */
  readonly login: Login;
  readonly #socket: Socket;
  readonly #handlers: UpstreamHandlers;
  readonly #decoder = new ReplyDecoder();
  /** Whether to relay each outstanding reply to the client, oldest first. False for setup commands such as AUTH. */
  readonly #expected: boolean[];
  readonly #memory: ClientMemory;
  readonly #onLoginRefused: UpstreamContext['onLoginRefused'];
  readonly #turns: ConnectionTurns;
  readonly #runLong: RunLong;
  /** The rest of a large command, and the commands behind it. LeaderProxy limits their number. */
  readonly #unsent = new Fifo<Iterator<ByteString, void>>();
  #isAnnouncing = false;
  #protocol: Protocol = 2;
  #incomingBytes = 0;
  #database = 0;
  #isClosed = false;
  /** True if the leader has not admitted this connection. Its errors would then blame the client, or a setup command. */
  #isShutOut = false;
  readonly #greeting: readonly ByteString[];
  /** `ForwardingAccess.claims` when this connection was opened. Changed claims need a new connection. */
  readonly claims: string | undefined;
  isOpen = false;
  /** This connection's CLIENT ID on the leader. Null until it is fetched for the first blocking command. */
  clientId: string | null = null;

  constructor(
    address: Address,
    login: Login,
    context: UpstreamContext,
    handlers: UpstreamHandlers,
  ) {
    this.address = address;
    this.login = login;
    const { tls, memory } = context;
    this.#memory = memory;
    this.#turns = context.turns;
    this.#runLong = context.runLong;
    this.#onLoginRefused = context.onLoginRefused;
    this.claims = context.access?.claims();
    this.#greeting = [...forwarderGreeting, ...(this.claims?.split(' ') ?? [])];
    const greetings = login ? [login, this.#greeting] : [this.#greeting];
    this.#expected = greetings.map(() => false);
    this.#handlers = handlers;
    this.#socket = dial(address, tls);
    this.#socket.on('data', (chunk: Buffer) => this.#read(chunk));
    const input = new PacedInput(this.#socket, context.turns, decodedBytesMax);
    this.#socket.once('end', () => input.flush());
    this.#socket.on('drain', () => this.#unsent.length > 0 && this.#turns.serve(this));
    this.#socket.on('error', () => {});
    onceReady(this.#socket, () => {
      if (admit(descriptorOf(this.#socket), descriptorsMax) === 'hangUp') {
        this.#socket.destroy();
        return;
      }
      this.isOpen = true;
      for (const greeting of greetings) this.#socket.write(encodeRequest(greeting), 'latin1');
      handlers.onOpen();
    });
    this.#socket.once('close', () => {
      this.#recordMemory(0);
      if (!this.#isClosed) handlers.onClose();
    });
  }

  isAt(address: Address | null): boolean {
    return address?.host === this.address.host && address.port === this.address.port;
  }

  send(proxied: UpstreamCommand, session: SessionSerial | null): void {
    const { words, database, protocol, mayWait } = proxied;
    if (mayWait && this.clientId === null) this.#write(['client', 'id'], false);
    if (protocol !== this.#protocol) this.#write(['hello', `${protocol}`], false);
    this.#protocol = protocol;
    if (database !== this.#database) this.#write(['select', `${database}`], false);
    this.#database = database;
    if (session) this.#writeSession(session);
    this.#write(words, true);
  }

  #writeSession({ id, serial, owner }: SessionSerial): void {
    const words = ['raft', 'session', id, `${serial}`];
    this.#write(owner === undefined ? words : [...words, `${owner}`], false);
  }

  /** Makes the leader accept writes on this connection again after rejecting one. Call with no command in flight. */
  resume(): void {
    this.#write(this.#greeting, false);
  }

  /** `isExpected` is false for setup commands such as SELECT, whose replies are not passed to the client. */
  #write(words: readonly ByteString[], isExpected: boolean): void {
    this.#expected.push(isExpected);
    const bytes = words.reduce((sum, { length }) => sum + length, 0);
    if (this.#unsent.length === 0 && bytes <= writtenBytesMax) {
      this.#socket.write(encodeRequest(words), 'latin1');
      return;
    }
    this.#unsent.add(encodeRequestPieces(words));
    this.#turns.serve(this);
  }

  /** Writes the next piece of the unsent commands, if the socket has room. */
  takeSlice(): boolean {
    const pieces = this.#unsent.first;
    if (!pieces || this.#socket.destroyed || this.#socket.writableNeedDrain) return false;
    const piece = pieces.next();
    if (piece.done) this.#unsent.take();
    else this.#socket.write(piece.value, 'latin1');
    return true;
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.destroy();
    this.#recordMemory(0);
  }

  get incomingBytes(): number {
    return this.#incomingBytes;
  }

  #recordMemory(bytes: number): void {
    const before = this.#incomingBytes;
    this.#incomingBytes = bytes;
    this.#memory.replace(before, bytes);
  }

  #read(chunk: Buffer): void {
    const replies = this.#decode(chunk);
    this.#maybeAnnounce();
    if (!this.#isClosed) this.#recordMemory(this.#decoder.pendingBytes);
    for (const reply of replies) {
      if (this.#isClosed) return;
      if (this.#expected.shift() || isFullReply(reply))
        this.#handlers.onReply(this.#isShutOut ? otherPassword : reply);
      // Of the commands that this class sends on its own behalf, only CLIENT ID has an integer reply.
      else if (reply.type === 'integer') this.clientId = `${reply.value}`;
      else if (reply.type === 'error' && this.#retriesLogin(reply.text)) return;
    }
  }

  /** Handles an error in reply to a setup command. Returns true if the commands are to be sent again, on a new connection. */
  #retriesLogin(failure: string): boolean {
    const isWrong = failure.startsWith('WRONGPASS');
    this.#isShutOut ||= isWrong || (this.login === null && failure.startsWith('NOAUTH'));
    if (isWrong) this.#socket.destroy();
    return isWrong && (this.#onLoginRefused?.(this.login) ?? false);
  }

  /**
   * Warns the leader while a large reply arrives, because any further chunk may make the decoder copy all of it. The
   * decoder need not wait for the warning: a follower's later messages do not cancel the previous one.
   */
  #maybeAnnounce(): void {
    const estimatedUs = longCopyUs(this.#decoder.pendingBytes);
    if (estimatedUs === 0 || this.#isAnnouncing) return;
    this.#isAnnouncing = true;
    this.#runLong(estimatedUs, () => {
      this.#isAnnouncing = false;
    });
  }

  /** Closes the connection on invalid bytes: another program may have taken over the port. */
  #decode(chunk: Buffer): readonly Reply[] {
    try {
      return this.#decoder.decode(chunk);
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      this.#socket.destroy();
      return [];
    }
  }
}

/** True when the leader has closed the connection because it has too many clients. */
export function isFullReply(reply: Reply): boolean {
  return reply.type === 'error' && reply.text === tooManyClients;
}
