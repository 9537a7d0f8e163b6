/** A Redis client connection to one node, with one pipeline in flight at a time. */

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { assert, assertPresent, type ByteString } from '../../core/base/index.ts';
import type { Address } from '../../core/control/index.ts';
import type * as Resp from '../resp/index.ts';

export type RespReply = ReturnType<Resp.ReplyDecoder['decode']>[number];

/** A pipeline in flight, and the replies so far. */
interface Pipeline {
  readonly length: number;
  readonly replies: RespReply[];
  readonly resolve: (replies: readonly RespReply[]) => void;
  readonly reject: (error: Error) => void;
}

/** Where a node serves clients. With `tls` the connection uses TLS. */
export interface Endpoint extends Address {
  readonly tls?: ConnectionOptions | null;
}

/** The connection closed while a reply was due. */
export class ConnectionClosed extends Error {
  readonly foreignStart: string | null;

  /** `foreignStart` holds the first bytes received if the server did not speak RESP, and is null otherwise. */
  constructor(foreignStart: string | null) {
    super('the connection closed');
    this.foreignStart = foreignStart;
  }
}

const foreignBytesKept = 16;

/** The sockets to close when each AbortSignal fires, so that a signal needs only one abort listener. */
const socketsBySignal = new WeakMap<AbortSignal, Set<Socket>>();

/** Replaces Node's `signal` socket option, which leaks its abort listener when the socket closes. */
function closeOnAbort(socket: Socket, signal: AbortSignal): void {
  const sockets = socketsBySignal.get(signal) ?? new Set();
  if (!socketsBySignal.has(signal)) {
    socketsBySignal.set(signal, sockets);
    signal.addEventListener('abort', () => {
      for (const open of sockets) open.destroy(new Error('the operation was aborted'));
    });
  }
  sockets.add(socket);
  socket.once('close', () => sockets.delete(socket));
}

/** Starts to connect. `opened` rejects if that fails. */
export function dial({ host, port, tls }: Endpoint): { socket: Socket; opened: Promise<unknown> } {
  const options = { host, port, noDelay: true };
  const socket = tls ? connectTls({ ...tls, ...options }) : connect(options);
  return { socket, opened: once(socket, tls ? 'secureConnect' : 'connect') };
}

export class ClientConnection {
  readonly #socket: Socket;
  readonly #encode: typeof Resp.encodeRequest;
  readonly #decoder: Resp.ReplyDecoder;
  #pipeline: Pipeline | null = null;
  #foreignStart: string | null = null;

  private constructor(socket: Socket, { encodeRequest, ReplyDecoder }: typeof Resp) {
    this.#socket = socket;
    this.#encode = encodeRequest;
    this.#decoder = new ReplyDecoder();
    socket.on('data', (chunk: Buffer) => this.#handleData(chunk));
    socket.on('error', () => {});
    socket.on('close', () => this.#pipeline?.reject(new ConnectionClosed(this.#foreignStart)));
  }

  /**
   * Connects to a node, and rejects when that fails. The connection closes by itself when it is
   * silent for `replyTimeoutMs`, or when the signal aborts.
   */
  static async open(
    endpoint: Endpoint,
    replyTimeoutMs: number,
    signal?: AbortSignal,
  ): Promise<ClientConnection> {
    // Loaded lazily: the module imports the whole state machine, which most CLI subcommands do not need.
    const resp = await import('../resp/index.ts');
    signal?.throwIfAborted();
    const { socket, opened } = dial(endpoint);
    if (signal) closeOnAbort(socket, signal);
    socket.setTimeout(replyTimeoutMs, () =>
      socket.destroy(new Error(`no reply within ${replyTimeoutMs / 1000} s`)),
    );
    await opened;
    return new ClientConnection(socket, resp);
  }

  get isOpen(): boolean {
    return this.#socket.readyState === 'open';
  }

  /** Sends one command and resolves with its reply. If this rejects, the command may still have taken effect. */
  async ask(args: readonly ByteString[]): Promise<RespReply> {
    const [reply] = await this.askAll([args]);
    return assertPresent(reply, 'each command has a reply');
  }

  /**
   * Sends one or more commands as a pipeline, and resolves with the replies, including error replies. Rejects when the
   * connection closes or times out: the commands may have taken effect.
   */
  askAll(commands: readonly (readonly ByteString[])[]): Promise<readonly RespReply[]> {
    // A closed socket emits no more events, so the promise below would never settle.
    if (this.#socket.closed) return Promise.reject(new ConnectionClosed(this.#foreignStart));
    assert(this.#pipeline === null && commands.length > 0, 'one pipeline at a time');
    return new Promise((resolve, reject) => {
      this.#pipeline = { length: commands.length, replies: [], resolve, reject };
      this.#socket.write(commands.map(this.#encode).join(''), 'latin1');
    });
  }

  /** Lets the process end while this connection is open. */
  unref(): void {
    this.#socket.unref();
  }

  close(): void {
    this.#socket.destroy();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #handleData(chunk: Buffer): void {
    try {
      for (const reply of this.#decoder.decode(chunk)) this.#handleReply(reply);
    } catch {
      // The peer does not speak RESP.
      this.#foreignStart = chunk.toString('latin1', 0, foreignBytesKept);
      this.#socket.destroy();
    }
  }

  #handleReply(reply: RespReply): void {
    const pipeline = this.#pipeline;
    // After an unrequested reply, no reply can be matched to its command.
    if (pipeline === null) {
      this.#socket.destroy();
      return;
    }
    pipeline.replies.push(reply);
    if (pipeline.replies.length < pipeline.length) return;
    this.#pipeline = null;
    pipeline.resolve(pipeline.replies);
  }
}
