/** The RESP port of a node. It listens, admits or refuses each client, and leaves the rest to ClientService. */

import type { Server, Socket } from 'node:net';
import { listen, readDescriptorsMax } from '../platform/index.js';
import { createServer, renewCertificates, withLeanReads } from '../transport/index.js';
import { endThenDestroy } from './client/end-then-destroy.js';
import type { ClientService } from './client-service.js';
import { admit, clientsWithin, descriptorOf, keepReserve } from './descriptors.js';
import { clientsMax, handshakesMax, tooManyClients } from './server-limits.js';
import { ServerShutdown } from './server-shutdown.js';

/** The idle time before TCP keep-alive probes start to detect a dead client, as in Redis. */
const keepAliveDelayMs = 300_000;

/** How long a node that stops waits for the replies to forwarded commands, which may need an election first. */
const forwardedFinishMsMax = 3000;

/** The first byte that a TLS client sends; no command begins with it. */
const tlsHandshakeByte = 0x16;

export class RespServer {
  readonly #service: ClientService;
  readonly #server: Server;
  readonly #shutdown: ServerShutdown;
  readonly #descriptorsMax = readDescriptorsMax();
  #isClosed = false;

  constructor(service: ClientService) {
    this.#service = service;
    const socketOptions = {
      allowHalfOpen: true,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: keepAliveDelayMs,
    };
    this.#server = createServer(service.settings.tls, socketOptions, (socket) =>
      this.#accept(withLeanReads(socket)),
    );
    this.#server.on('connection', () => service.turns.yieldToNewClients());
    keepReserve(this.#server, this.#descriptorsMax);
    this.#server.maxConnections = clientsMax + handshakesMax;
    this.#shutdown = new ServerShutdown(this.#server);
  }

  /**
   * Starts listening, and returns the port number.
   * @throws {LetoError} LETO_PORT_TAKEN, or LETO_BAD_OPTION when the address cannot be listened on
   */
  async listen(): Promise<number> {
    const { host, respPort, id, portFlags, advertised } = this.#service.settings;
    const port = await listen(this.#server, { host, port: respPort, flag: portFlags.resp });
    this.#service.connectionsMax = clientsWithin(this.#descriptorsMax, descriptorOf(this.#server));
    this.#service.addresses.set(id, { host: advertised?.respHost ?? host, port });
    return port;
  }

  /** Must be called when the certificates in the settings have changed. */
  renewCertificates(): void {
    renewCertificates(this.#server, this.#service.settings.tls);
  }

  /** Accepts no new connections; the open ones are still served. */
  stopListening(): void {
    this.#shutdown.begin();
  }

  untilClientsLeave(): Promise<void> {
    return this.#shutdown.untilClientsLeave();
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
    return this.#shutdown.untilClientsLeave(mayForward ? forwardedFinishMsMax : undefined);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { socket } of this.#service.connections) socket.destroy();
    await this.#shutdown.done();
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
    if (!settings.tls) socket.once('data', (chunk) => hangUpOnTls(socket, chunk));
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
