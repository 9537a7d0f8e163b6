/**
 * The client side of the control socket, by which another process watches and controls a running
 * cluster. control-socket.ts is the other side.
 */

import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { MessageConnection, NotificationType, RequestType } from 'vscode-jsonrpc/node';
import { type ErrorData, LetoError } from '../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterEvent,
  commandLineFor,
  type Intent,
  type LinesAnswer,
  type Question,
  type Status,
  type Telemetry,
} from '../../../core/control/index.ts';
import { loadJsonRpc } from '../load-packages.ts';
import {
  fromResponseError,
  methods,
  ownVersions,
  type SentLine,
  toMessageConnection,
} from './control-protocol.ts';
import { connectToCluster } from './home.ts';
import { RemoteView } from './remote-view.ts';
import { connectWithinRun } from './run-sockets.ts';

/**
 * A connection to a running cluster. Any request may fail with LETO_CLUSTER_GONE. All but `down` fail with
 * LETO_DATA_FOREIGN when another version of this package runs the cluster.
 */
export class ControlClient {
  readonly #name: string;
  readonly #socket: Socket;
  readonly #connection: MessageConnection;
  #versionCheck: Promise<void> | null = null;

  private constructor(name: string, socket: Socket) {
    this.#name = name;
    this.#socket = socket;
    this.#connection = toMessageConnection(socket);
    socket.on('error', () => {});
    // Disposing rejects the requests that have no answer yet.
    this.#connection.onClose(() => this.#connection.dispose());
    this.#connection.listen();
  }

  /**
   * Connects to the cluster that this test run started as `name`, or else to the one that has the name on this machine.
   * @throws {LetoError} LETO_NO_SUCH_CLUSTER if it is not running, LETO_CLUSTER_UNREACHABLE if that cannot be told
   */
  static async connect(name: string): Promise<ControlClient> {
    const socket = await connectWithinRun(name);
    return socket ? new ControlClient(name, socket) : ControlClient.connectListed(name);
  }

  /** Connects to the cluster that the home folder lists as `name`. @throws {LetoError} as `connect` does */
  static async connectListed(name: string): Promise<ControlClient> {
    const socket = await connectToCluster(name);
    if (socket === null) {
      const start = commandLineFor(name, 'up');
      const message = `no cluster named ${name} is running; start it with: ${start}`;
      throw new LetoError('LETO_NO_SUCH_CLUSTER', message);
    }
    return new ControlClient(name, socket);
  }

  status(): Promise<Status> {
    return this.#request(() => this.#connection.sendRequest(methods().status));
  }

  /** Runs a user action such as `kill`. @throws {LetoError} as `LocalCluster.dispatch` does */
  dispatch(intent: Intent): Promise<readonly string[]> {
    return this.#request(() => this.#connection.sendRequest(methods().dispatch, intent));
  }

  /** @throws {LetoError} LETO_TIMED_OUT if the cluster is not ready within `timeoutMs` */
  waitForReady(timeoutMs: number): Promise<Status> {
    return this.#request(() => this.#connection.sendRequest(methods().waitForReady, timeoutMs));
  }

  /** Resolves with the events so far. Later ones go to `listener`, until the connection closes. */
  events(listener: (event: ClusterEvent) => void): Promise<readonly ClusterEvent[]> {
    this.#connection.onNotification(methods().event, listener);
    return this.#request(() => this.#connection.sendRequest(methods().events));
  }

  /**
   * Queries one node, for example for its keys or log entries.
   * @throws {LetoError} as `Cluster.ask` does
   */
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.#request(
      () => this.#connection.sendRequest(methods().ask, question) as Promise<AnswerTo<Q>>,
    );
  }

  /**
   * Resolves with the log lines of a node so far. Later ones go to `listener`, until the connection
   * closes.
   * @throws {LetoError} LETO_NO_SUCH_NODE
   */
  async lines(node: string, listener: (lines: readonly string[]) => void): Promise<LinesAnswer> {
    this.#connection.onNotification(methods().newLines, listener);
    return this.#request(() => this.#connection.sendRequest(methods().lines, node));
  }

  /** Resolves with a copy of the cluster's view that is kept up to date. */
  async watch(): Promise<RemoteView> {
    // Buffer changes that arrive before the initial view.
    const early: Telemetry[] = [];
    let view: RemoteView | undefined;
    this.#connection.onNotification(methods().changed, (changes) => {
      if (view) view.apply(changes);
      else early.push(...changes);
    });
    view = new RemoteView(await this.#request(() => this.#connection.sendRequest(methods().watch)));
    view.apply(early);
    return view;
  }

  /**
   * Tells the cluster about a Redis command that `leto-cluster send` sent, so that a guided lesson can check it. Errors
   * are ignored, because the cluster may have exited.
   */
  async reportSent(line: SentLine): Promise<void> {
    await this.#request(() => this.#connection.sendRequest(methods().sent, line)).catch(() => {});
  }

  /** Sends any request of the protocol. */
  call<Params, Result>(
    method: RequestType<Params, Result, ErrorData>,
    params: Params,
  ): Promise<Result> {
    return this.#request(() => this.#connection.sendRequest<Result>(method.method, params));
  }

  on<Params>(method: NotificationType<Params>, listener: (params: Params) => void): void {
    this.#connection.onNotification(method, listener);
  }

  /** Lets the process end while this connection is open. */
  unref(): void {
    this.#socket.unref();
  }

  async untilClosed(): Promise<void> {
    if (!this.#socket.closed) await once(this.#socket, 'close');
  }

  /** Stops the cluster gracefully; resolves when it has stopped and closed the connection. */
  async down(): Promise<void> {
    await withLetoErrors(() => this.#connection.sendRequest(methods().down)).catch((error) => {
      // The cluster may close the connection before it answers; that is a success too.
      if (error.code !== 'LETO_CLUSTER_GONE') throw error;
    });
    await this.untilClosed();
  }

  close(): void {
    this.#connection.dispose();
    this.#socket.destroy();
  }

  #request<T>(send: () => Promise<T>): Promise<T> {
    return withLetoErrors(() => {
      this.#versionCheck ??= this.#checkVersion();
      return this.#versionCheck.then(send);
    });
  }

  async #checkVersion(): Promise<void> {
    const versions = await this.#connection.sendRequest(methods().versions).catch((error) => {
      if (error?.code === loadJsonRpc().ErrorCodes.MethodNotFound) return [];
      throw error;
    });
    if (String(versions) === String(ownVersions)) return;
    const [, version] = versions;
    const starter = version ? `leto-cluster ${version}` : 'an older leto-cluster';
    const down = commandLineFor(this.#name, 'down');
    const message =
      `cluster ${this.#name} was started by ${starter}; use that version, or restart the cluster: ` +
      `${down}, then up as before (data without --data-dir is lost)`;
    throw new LetoError('LETO_DATA_FOREIGN', message);
  }
}

async function withLetoErrors<T>(send: () => Promise<T>): Promise<T> {
  try {
    return await send();
  } catch (error) {
    throw error instanceof LetoError ? error : fromResponseError(error);
  }
}
