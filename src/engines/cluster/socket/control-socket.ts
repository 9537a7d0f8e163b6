/**
 * A socket that answers the control requests of other processes on this machine. Their subscriptions are in
 * control-feed.ts.
 */

import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import type { MessageConnection } from 'vscode-jsonrpc/node';
import { LetoError } from '../../../core/base/index.ts';
import type { HostedCluster } from '../../../core/control/index.ts';
import { listenLocally } from '../../../node/platform/index.ts';
import { loadJsonRpc } from '../load-packages.ts';
import { ControlFeed } from './control-feed.ts';
import {
  methods,
  ownVersions,
  type SentLine,
  toMessageConnection,
  toResponseError,
} from './control-protocol.ts';
import { answerLibraryRequests } from './library-requests.ts';

/** Each test file of a suite may connect. */
const connectionsMax = 1000;
const closeMsMax = 2000;

/** Requests wait until `serve` is called. */
export class ControlSocket {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly #cluster = Promise.withResolvers<HostedCluster>();
  readonly #onDown: () => void;
  #isUnreferenced = false;
  #stopListening: () => void = () => {};
  #onSent: ((line: SentLine) => void) | null = null;

  /** `onDown` is called when a client asks to stop the cluster. That client waits until `close` ends its connection. */
  constructor(onDown: () => void) {
    this.#onDown = onDown;
    this.#server = createServer();
    this.#server.maxConnections = connectionsMax;
  }

  onSent(listener: (line: SentLine) => void): void {
    this.#onSent = listener;
  }

  /** Lets the process end while the socket is open. */
  unref(): void {
    this.#isUnreferenced = true;
    this.#server.unref();
  }

  serve(cluster: HostedCluster): void {
    // Load the JSON-RPC library now. An upgrade may replace the package's files before the first request arrives, and
    // `leto-cluster down` must still work then.
    loadJsonRpc();
    this.#cluster.resolve(cluster);
  }

  /** Stops listening, runs `cleanUp`, and only then ends the connections, so a client of `down` finds nothing left. */
  async close(cleanUp: () => Promise<void>): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#stopListening();
    await cleanUp();
    for (const socket of this.#sockets) socket.end();
    // A test whose thread is blocked never closes its end.
    const late = setTimeout(() => [...this.#sockets].map((socket) => socket.destroy()), closeMsMax);
    await closed;
    clearTimeout(late);
  }

  /** Binds the control socket. Returns false if the path is taken by a running cluster, or left by a killed one. */
  async listen(path: string): Promise<boolean> {
    try {
      const stop = await listenLocally(this.#server, path, (socket) => this.#accept(socket));
      if (stop === null) return false;
      this.#stopListening = stop;
      // Ignore accept errors, such as EMFILE: they lose only that one connection.
      this.#server.on('error', () => {});
      return true;
    } catch (error) {
      const message = `can't make the control socket ${path} (${(error as NodeJS.ErrnoException).code}); set LETO_CLUSTER_HOME to another folder`;
      throw new LetoError('LETO_DATA_UNWRITABLE', message);
    }
  }

  #accept(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => {});
    const connection = toMessageConnection(socket);
    const feed = new ControlFeed(connection, socket);
    this.#registerHandlers(connection, feed);
    answerLibraryRequests(connection, feed, this.#cluster.promise);
    if (this.#isUnreferenced) socket.unref();
    socket.once('close', () => {
      this.#sockets.delete(socket);
      connection.dispose();
    });
    connection.listen();
  }

  #registerHandlers(connection: MessageConnection, feed: ControlFeed): void {
    connection.onRequest(methods().versions, () => ownVersions);
    connection.onRequest(methods().status, () => this.#respond((cluster) => cluster.status()));
    // The changes go ahead of the answer, so that an attached UI knows what its action did.
    connection.onRequest(methods().dispatch, (intent) =>
      this.#respond((cluster) => cluster.dispatch(intent)).finally(() => feed.flushChanges()),
    );
    connection.onRequest(methods().waitForReady, (timeoutMs) =>
      this.#respond((cluster) => cluster.waitForReady(timeoutMs).then(() => cluster.status())),
    );
    connection.onRequest(methods().events, () =>
      this.#respond((cluster) => {
        feed.streamEvents(cluster);
        return cluster.view().events;
      }),
    );
    connection.onRequest(methods().ask, (question) =>
      this.#respond((cluster) => cluster.ask(question)),
    );
    connection.onRequest(methods().lines, (node) =>
      this.#respond((cluster) => {
        feed.streamLines(cluster, node);
        return cluster.ask({ type: 'lines', node });
      }),
    );
    connection.onRequest(methods().watch, () =>
      this.#respond((cluster) => {
        feed.streamChanges(cluster);
        return { view: cluster.view(), nowMs: cluster.nowMs() };
      }),
    );
    connection.onRequest(methods().sent, ({ command, reply }) =>
      this.#respond(() => {
        this.#onSent?.({ command: String(command), reply: reply === null ? null : String(reply) });
        return null;
      }),
    );
    connection.onRequest(methods().down, () =>
      this.#respond(() => {
        this.#onDown();
        return null;
      }),
    );
  }

  async #respond<T>(handle: (cluster: HostedCluster) => T | Promise<T>) {
    try {
      return await handle(await this.#cluster.promise);
    } catch (error) {
      return toResponseError(error);
    }
  }
}
