/** The RESP port of a node. It listens, admits or refuses each client, and leaves the rest to ClientService. */

import type { Socket } from 'node:net';
import { listen, readDescriptorsMax } from '../platform/index.ts';
import { createServer, withLeanReads } from '../transport/index.ts';
import type { ClientService } from './client-service.ts';
import { clientsMax, handshakesMax, tooManyClients } from './server-limits.ts';
import { ClientPort } from './sockets/client-port.ts';
import { admit, clientsWithin, descriptorOf, keepReserve } from './sockets/descriptors.ts';
import { endThenDestroy } from './sockets/end-then-destroy.ts';

/** The idle time before TCP keep-alive probes start to detect a dead client, as in Redis. */
const keepAliveDelayMs = 300_000;

/** How long a node that stops waits for the replies to forwarded commands, which may need an election first. */
const forwardedFinishMsMax = 3000;

/** The first byte that a TLS client sends; no command begins with it. */
const tlsHandshakeByte = 0x16;

export class RespServer extends ClientPort {
  readonly #service: ClientService;
  readonly #descriptorsMax = readDescriptorsMax();
  /** The sockets of all admitted clients, including those that the node has ended and the client has not closed yet. */
  readonly #sockets = new Set<Socket>();
  #isClosed = false;

  constructor(service: ClientService) {
    const socketOptions = {
      allowHalfOpen: true,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: keepAliveDelayMs,
    };
    const accept = (socket: Socket) => this.#accept(withLeanReads(socket));
    super(createServer(service.settings.tls, socketOptions, accept), service.settings);
    this.#service = service;
    this.server.on('connection', () => service.turns.yieldToNewClients());
    keepReserve(this.server, this.#descriptorsMax);
    this.server.maxConnections = clientsMax + handshakesMax;
  }

  /**
   * Starts listening, and returns the port number.
   * @throws {LetoError} LETO_PORT_TAKEN, or LETO_BAD_OPTION when the address cannot be listened on
   */
  async listen(): Promise<number> {
    const { host, respPort, id, portFlags, advertised } = this.#service.settings;
    const port = await listen(this.server, { host, port: respPort, flag: portFlags.resp });
    this.#service.connectionsMax = clientsWithin(this.#descriptorsMax, descriptorOf(this.server));
    this.#service.addresses.set(id, { host: advertised?.respHost ?? host, port });
    return port;
  }

  /** Answers pending commands and accepts no more. Resolves when all client connections close, or after a timeout. */
  finishRequests(): Promise<void> {
    const connections = [...this.#service.connections];
    for (const connection of connections) connection.finish();
    // Wait longer if a command may be forwarded to the leader. That includes this node's own pending writes, which are
    // forwarded if it loses its leadership.
    const mayForward = connections.some(
      ({ client, routes, writesPending }) =>
        routes.isBusy || (client.followerMode === 'proxy' && writesPending > 0),
    );
    return this.untilClientsLeave(mayForward ? forwardedFinishMsMax : undefined);
  }

  override async close(): Promise<void> {
    this.#isClosed = true;
    for (const socket of this.#sockets) socket.destroy();
    this.#service.close();
    await super.close();
  }

  #accept(socket: Socket): void {
    // A client's TLS handshake may complete after the server has been closed.
    if (this.#isClosed) {
      socket.destroy();
      return;
    }
    const { counters, connections, connectionsMax, settings } = this.#service;
    counters.connectionsReceived += 1;
    const admission = admit(descriptorOf(socket), this.#descriptorsMax);
    if (admission !== 'accept' || connections.size >= connectionsMax) {
      this.#refuse(socket, admission === 'hangUp');
      return;
    }
    if (!settings.tls) socket.once('data', (chunk: Buffer) => hangUpOnTls(socket, chunk));
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
    this.#service.connect(socket);
  }

  #refuse(socket: Socket, atOnce: boolean): void {
    this.#service.counters.connectionsRejected += 1;
    socket.on('error', () => {});
    socket.write(`-${tooManyClients}\r\n`);
    if (atOnce) socket.destroy();
    else endThenDestroy(socket);
  }
}

/** Closes the connection of a TLS client, which could not understand a plain error reply. */
function hangUpOnTls(socket: Socket, [first]: Buffer): void {
  if (first === tlsHandshakeByte) socket.destroy();
}
