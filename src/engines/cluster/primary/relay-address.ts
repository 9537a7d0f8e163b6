/** One port of the relay, with its connections and its faults: the primary port, that of `client()`, or an endpoint. */

import type { Server, Socket } from 'node:net';
import type { TlsSettings } from '../../../core/control/index.ts';
import { listen } from '../../../node/platform/index.ts';
import { createServer } from '../../../node/transport/index.ts';
import { loopback } from '../threads/node-settings.ts';
import type { CommandWatch } from './command-watch.ts';
import { Holdup } from './holdup.ts';

const connectionsMax = 10_000;

export class RelayAddress {
  /** The port, which the address takes again after an outage or a cut. */
  port = 0;
  /** Only the endpoints of `explore` have one. */
  watch: CommandWatch | null = null;
  readonly holdup = new Holdup();
  /** For each client, its connection to a node. */
  readonly relayed = new Map<Socket, Socket>();
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  readonly #isClusterUp: () => boolean;
  #isCut = false;
  #lastUpdate: Promise<unknown> = Promise.resolve();

  constructor(
    tls: TlsSettings | null,
    isClusterUp: () => boolean,
    serve: (client: Socket) => void,
  ) {
    this.#isClusterUp = isClusterUp;
    const options = { noDelay: true, allowHalfOpen: true, pauseOnConnect: !tls };
    this.#server = createServer(tls, options, (client) => {
      this.#own(client.on('error', () => {}));
      if (!client.destroyed) serve(client);
    });
    this.#server.maxConnections = connectionsMax;
  }

  /** @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  async listen(port: number): Promise<void> {
    this.#server.removeAllListeners('error');
    this.port = await listen(this.#server, { host: loopback, port, flag: '--primary-port' });
  }

  /** Notes the connection to a node that serves `client`. */
  add(client: Socket, leader: Socket): void {
    this.relayed.set(client, leader);
    this.#own(leader.once('close', () => this.relayed.delete(client)));
  }

  /** Closes the connections, drops what a hang has held back, and refuses new connections. */
  cut(): Promise<unknown> {
    this.#isCut = true;
    for (const socket of this.#sockets) socket.destroy();
    return this.update();
  }

  heal(): Promise<unknown> {
    this.#isCut = false;
    this.holdup.heal();
    return this.update();
  }

  async close(): Promise<void> {
    await this.cut();
    this.holdup.heal();
  }

  /**
   * Accepts connections while a node is up and the address is not cut, and otherwise refuses them.
   * @throws {LetoError} LETO_PORT_TAKEN if another program took the port meanwhile
   */
  update(): Promise<unknown> {
    const update = () => {
      const isWanted = this.#isClusterUp() && !this.#isCut;
      if (isWanted === this.#server.listening) return;
      return isWanted ? this.listen(this.port) : void this.#server.close();
    };
    this.#lastUpdate = this.#lastUpdate.then(update, update);
    return this.#lastUpdate;
  }

  #own(socket: Socket): void {
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
    if (this.#isCut) socket.destroy();
  }
}
