/**
 * The server side of the control socket: answers requests of other processes on this machine. Their
 * subscriptions are in control-feed.ts, and the paths in home.ts.
 */

import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer, type Server, type Socket } from 'node:net';
import type { MessageConnection } from 'vscode-jsonrpc/node';
import { LetoError } from '../../../core/base/index.js';
import { commandLineFor, type HostedCluster } from '../../../core/control/index.js';
import { deleteAtExit, keepAtExit, listenLocally } from '../../../node/platform/index.js';
import { loadJsonRpc } from '../load-packages.js';
import { ControlFeed } from './control-feed.js';
import {
  controlVersion,
  methods,
  type SentLine,
  toMessageConnection,
  toResponseError,
} from './control-protocol.js';
import {
  checkHomeVersion,
  clusterHome,
  forgetCluster,
  isClusterRunning,
  makeClusterHome,
  readHomeRecord,
  socketPath,
  stoppedDataDirOf,
  writeHomeRecord,
} from './home.js';
import { answerLibraryRequests } from './library-requests.js';

/** Each test file of a suite may connect. */
const connectionsMax = 1000;
const closeMsMax = 2000;

/**
 * The control socket of a cluster. It is bound before the cluster starts, so two clusters cannot run under the same
 * name. Requests wait until `serve` is called.
 */
export class ControlServer {
  readonly #name: string;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly #cluster: Promise<HostedCluster>;
  readonly #onDown: () => void;
  /** The data folder of an earlier, now stopped cluster that had the same name. Null if there is none. */
  #stoppedDataDir: string | null = null;
  #resolveCluster: (cluster: HostedCluster) => void = () => {};
  #endsWithProcess = false;
  #stopListening: () => void = () => {};
  #onSent: ((line: SentLine) => void) | null = null;

  private constructor(name: string, onDown: () => void) {
    this.#name = name;
    this.#onDown = onDown;
    this.#cluster = new Promise((resolve) => {
      this.#resolveCluster = resolve;
    });
    this.#server = createServer();
    this.#server.maxConnections = connectionsMax;
  }

  /**
   * Claims the socket. `onDown` is called when a client asks to stop the cluster; that client waits
   * until `release` closes its connection.
   * @throws {LetoError} LETO_CLUSTER_RUNNING when a cluster of this name is running already,
   * LETO_CLUSTER_UNREACHABLE when one may be, LETO_DATA_UNWRITABLE, LETO_BAD_OPTION when the path is too long,
   * LETO_DATA_FOREIGN when a newer build has a cluster of this name
   */
  static async claim(name: string, onDown: () => void): Promise<ControlServer> {
    const path = socketPath(name);
    await checkHomeVersion(name);
    await makeClusterHome(name);
    const server = new ControlServer(name, onDown);
    if (!(await server.#listen(path))) {
      if (await isClusterRunning(name)) throw alreadyRunning(name);
      await rm(path, { force: true });
      if (!(await server.#listen(path))) throw alreadyRunning(name);
    }
    server.#stoppedDataDir = stoppedDataDirOf(await readHomeRecord(name));
    return server;
  }

  /** Sets a listener for the commands and replies of `leto-cluster send`, so a lesson sees what the student ran. */
  onSent(listener: (line: SentLine) => void): void {
    this.#onSent = listener;
  }

  /** Lets the process end without `release`, and leaves no trace of the cluster in the home folder then. */
  endWithProcess(): void {
    this.#endsWithProcess = true;
    this.#server.unref();
    deleteAtExit(this.#leftover);
  }

  get #leftover(): string {
    return (this.#stoppedDataDir === null ? clusterHome : socketPath)(this.#name);
  }

  /** Starts to answer requests. */
  async serve(cluster: HostedCluster): Promise<void> {
    const { dataDir, isTemporary } = cluster;
    const stoppedDataDir = isTemporary ? this.#stoppedDataDir : null;
    // Nobody could restore a stopped cluster's record if the process ends without `release`.
    if (!this.#endsWithProcess || this.#stoppedDataDir === null)
      await writeHomeRecord(this.#name, { pid: process.pid, dataDir, isTemporary, stoppedDataDir });
    // Load the JSON-RPC library now. An upgrade may replace the package's files before the first request arrives, and
    // `leto-cluster down` must still work then.
    loadJsonRpc();
    this.#resolveCluster(cluster);
  }

  /**
   * Closes all connections. With `keepsData`, home.json keeps pointing to this cluster's data. Otherwise it reverts to
   * the stopped cluster that had this name before, or is deleted.
   */
  async release(keepsData: boolean): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#stopListening();
    keepAtExit(this.#leftover);
    if (!keepsData) await this.#restoreHome();
    for (const socket of this.#sockets) socket.end();
    // A test whose thread is blocked never closes its end.
    const late = setTimeout(() => [...this.#sockets].map((socket) => socket.destroy()), closeMsMax);
    await closed;
    clearTimeout(late);
  }

  async #restoreHome(): Promise<void> {
    const dataDir = this.#stoppedDataDir;
    if (dataDir === null) await forgetCluster(this.#name);
    else await writeHomeRecord(this.#name, { pid: process.pid, dataDir, isTemporary: false });
  }

  /** Binds the control socket. Returns false if the path is taken by a running cluster, or left by a killed one. */
  async #listen(path: string): Promise<boolean> {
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
    answerLibraryRequests(connection, feed, this.#cluster);
    if (this.#endsWithProcess) socket.unref();
    socket.once('close', () => {
      this.#sockets.delete(socket);
      connection.dispose();
    });
    connection.listen();
  }

  #registerHandlers(connection: MessageConnection, feed: ControlFeed): void {
    connection.onRequest(methods().versions, () => [controlVersion]);
    connection.onRequest(methods().status, () => this.#respond((cluster) => cluster.status()));
    connection.onRequest(methods().dispatch, (intent) =>
      this.#respond((cluster) => cluster.dispatch(intent)),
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
      return await handle(await this.#cluster);
    } catch (error) {
      return toResponseError(error);
    }
  }
}

function alreadyRunning(name: string): LetoError {
  const down = commandLineFor(name, 'down');
  const message = `a cluster named ${name} is already running; choose another --name, or stop it with: ${down}`;
  return new LetoError('LETO_CLUSTER_RUNNING', message);
}
