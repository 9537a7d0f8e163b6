/** The RESP port of one lab node. A connection runs one command at a time, which keeps a pipeline in order. */

import { createServer, type Server, type Socket } from 'node:net';
import { errorReply, type Reply } from '../../../core/base/index.ts';
import { listen } from '../../../node/platform/index.ts';
import { encodeReply, isPreAuthLimit, RequestDecoder } from '../../../node/resp/index.ts';
import { endThenDestroy, tooManyClients } from '../../../node/server/index.ts';
import type { RequestStep } from '../../harness/index.ts';
import { readLabCommand } from './lab-commands.ts';
import { liveLimits } from './live-limits.ts';

export const labHost = '127.0.0.1';

/** RESP parser limits. They exceed a lab node's own size limits, which give more helpful error messages. */
const decodedLimits = { argumentCountMax: 32, argumentBytesMax: 64 * 1024 };

const tooLarge = `ERR Protocol error: the command is too large; a node of the lab has only GET and SET, of at most ${liveLimits.textBytesMax} bytes`;

/**
 * Builds the reply to a RESP parse error. The decoder assumes that low size limits mean a client has not sent AUTH, and
 * says "unauthenticated". Here they apply to every client, so that error is reworded as "too large".
 */
function protocolError(error: string): Reply {
  return errorReply(isPreAuthLimit(error) ? tooLarge : error);
}

export class LabPort {
  readonly #node: string;
  readonly #ask: (request: RequestStep) => Promise<Reply>;
  readonly #sockets = new Set<Socket>();
  #server: Server | null = null;
  #port: number;

  /** If `port` is 0, the first `open` picks a free port, and later calls reuse it. */
  constructor(node: string, port: number, ask: (request: RequestStep) => Promise<Reply>) {
    this.#node = node;
    this.#port = port;
    this.#ask = ask;
  }

  /** Returns the port. @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  async open(): Promise<number> {
    if (this.#server) return this.#port;
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
      this.#accept(socket),
    );
    // Accept twice as many sockets as we serve, so that excess clients get an error reply instead of being dropped.
    server.maxConnections = 2 * liveLimits.connectionsMax;
    this.#port = await listen(server, { host: labHost, port: this.#port, flag: '--port' });
    this.#server = server;
    return this.#port;
  }

  /** Ends all connections, and refuses new ones until `open`. */
  close(): void {
    this.#server?.close();
    this.#server = null;
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket): void {
    const isAdmitted = this.#sockets.size < liveLimits.connectionsMax;
    this.#sockets.add(socket);
    socket.on('error', () => {}).once('close', () => this.#sockets.delete(socket));
    const served = isAdmitted ? this.#serve(socket) : send(socket, errorReply(tooManyClients));
    served.then(
      () => endThenDestroy(socket),
      () => socket.destroy(),
    );
  }

  /** Reads the next chunk only after all replies are written. This backpressure bounds the memory per client. */
  async #serve(socket: Socket): Promise<void> {
    const decoder = new RequestDecoder(decodedLimits);
    for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
      const { requests, error, isAttack } = decoder.decode(chunk);
      if (isAttack) return;
      for (const request of requests) {
        const read = readLabCommand(this.#node, request);
        await send(socket, 'node' in read ? await this.#ask(read) : read);
        if (request[0]?.toLowerCase() === 'quit') return;
      }
      if (error !== null) return send(socket, protocolError(error));
    }
  }
}

function send(socket: Socket, reply: Reply): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.write(encodeReply(reply, 2), 'latin1', (error) => (error ? reject(error) : resolve()));
  });
}
