/** A cluster in another process, for the library's `connectCluster`. library-requests.ts is the other side. */

import { Listeners } from '../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterEvent,
  type ClusterView,
  checkSupported,
  type Intent,
  isEndOfCluster,
  type NodeId,
  type Question,
  resolveNode,
  type Telemetry,
} from '../../../core/control/index.ts';
import { ownThread } from '../joined-threads.ts';
import type { ClientSettings, DispatchedIntent, TestCluster } from '../test-cluster.ts';
import { timeoutMsMax, waitUntil } from '../wait-until.ts';
import { Board } from '../watch/board.ts';
import { ControlClient } from './control-client.ts';
import { type JoinedCluster, methods } from './control-protocol.ts';

/** A copy of the cluster's board. It reads the nodes' shared memory by asking the process that has it. */
class RemoteBoard extends Board {
  readonly #client: ControlClient;
  #isRefreshing = false;

  constructor(view: ClusterView, client: ControlClient) {
    super(view);
    this.#client = client;
  }

  override refreshRows(): void {
    if (this.#isRefreshing || this.isClosing) return;
    this.#isRefreshing = true;
    const done = () => {
      this.#isRefreshing = false;
    };
    this.#client.call(methods().refresh, null).then(done, done);
  }
}

export class ConnectedCluster implements TestCluster {
  readonly board: Board;
  readonly dataDir: string;
  readonly isTemporary: boolean;
  readonly isStartedByTest: boolean;
  readonly clientSettings: ClientSettings;
  readonly #client: ControlClient;
  /** How far the clock of the cluster's process is ahead of our `performance.now()`. */
  readonly #aheadMs: number;
  readonly #watchers = new Listeners<[Telemetry]>();
  readonly #lineListeners = new Map<string, Listeners<[readonly string[]]>>();

  private constructor(client: ControlClient, joined: JoinedCluster) {
    this.#client = client;
    this.#aheadMs = joined.nowMs - performance.now();
    this.dataDir = joined.dataDir;
    this.isTemporary = joined.isTemporary;
    this.isStartedByTest = joined.isStartedByTest;
    this.clientSettings = joined.clientSettings;
    this.board = new RemoteBoard(joined.view, client);
    this.board.onTelemetry((telemetry) => this.#watchers.emit(telemetry));
    client.on(methods().changed, (changes) => {
      for (const change of changes) this.board.publish(change);
    });
    client.on(methods().nodeLines, ({ node, lines }) => this.#lineListeners.get(node)?.emit(lines));
    const end = () => this.#end();
    client.untilClosed().then(end, end);
  }

  /**
   * The connection does not keep the process alive.
   * @throws {LetoError} as `ControlClient.connect` does; LETO_DATA_FOREIGN if another version runs the cluster
   */
  static async connect(name: string): Promise<ConnectedCluster> {
    const client = await ControlClient.connect(name);
    try {
      const joined = await client.call(methods().join, { thread: ownThread });
      const cluster = new ConnectedCluster(client, joined);
      // Changes wait in the cluster's process until this first request for them.
      await client.call(methods().follow, { isWatching: false, linesOf: [] });
      client.unref();
      return cluster;
    } catch (error) {
      client.close();
      throw error;
    }
  }

  get isClosed(): boolean {
    return this.board.isClosing;
  }

  nowMs(): number {
    return performance.now() + this.#aheadMs;
  }

  async dispatchFault(intent: Intent): Promise<DispatchedIntent> {
    this.board.checkOpen();
    const { nodes, fault } = await this.#client.call(methods().dispatchFault, intent);
    const undo = async (id: number) => void (await this.#client.call(methods().undoFault, id));
    return { nodes, undo: fault === null ? null : () => undo(fault) };
  }

  async endFaults(): Promise<void> {
    await this.#client.call(methods().endFaults, null);
  }

  restoreDefaultUser(): Promise<boolean> {
    return this.#client.call(methods().restoreDefaultUser, null);
  }

  async drainClients(): Promise<void> {
    await this.#client.call(methods().drainClients, null);
  }

  async clearNode(id: NodeId, isLeader: boolean): Promise<void> {
    await this.#client.call(methods().clearNode, { id, isLeader });
  }

  isAlone(waitMsMax: number): Promise<boolean> {
    return this.#client.call(methods().isAlone, { waitMsMax });
  }

  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.#client.ask(question);
  }

  async waitForReady(timeoutMs?: number): Promise<void> {
    // JSON has no Infinity.
    const limit = timeoutMs === undefined ? {} : { timeoutMs: Math.min(timeoutMs, timeoutMsMax) };
    await this.#client.call(methods().untilReady, limit);
  }

  async waitUntil(
    predicate: (view: ClusterView) => boolean,
    timeoutMs: number,
    what: string,
  ): Promise<void> {
    // The first check must see all that has happened so far, whichever process caused it.
    await this.#client.call(methods().refresh, null);
    await waitUntil(this.board, predicate, timeoutMs, () => what);
  }

  watch(listener: (telemetry: Telemetry) => void): () => void {
    return this.#subscribe(this.#watchers.subscribe(listener));
  }

  onEvent(listener: (event: ClusterEvent) => void): () => void {
    return this.board.onEvent(listener);
  }

  onLines(node: string, listener: (lines: readonly string[]) => void): () => void {
    checkSupported(this.board.view, 'lines');
    const id = resolveNode(this.board.view, node);
    const listeners = this.#lineListeners.getOrInsertComputed(id, () => new Listeners());
    return this.#subscribe(listeners.subscribe(listener));
  }

  /** Disconnects, and leaves the cluster running. */
  async close(): Promise<void> {
    this.#client.close();
    this.#end();
  }

  /** Tells the cluster what the listeners need, now and again when `unsubscribe` has run. */
  #subscribe(unsubscribe: () => void): () => void {
    const follow = () => {
      const linesOf = [...this.#lineListeners].flatMap(([id, { size }]) => (size > 0 ? id : []));
      const subscription = { isWatching: this.#watchers.size > 0, linesOf };
      // This fails only if the cluster has ended, which the listeners learn from its last event.
      this.#client.call(methods().follow, subscription).catch(() => {});
    };
    follow();
    return () => {
      unsubscribe();
      follow();
    };
  }

  /** Clients, waits and event streams end as they do when a cluster in this process closes. */
  #end(): void {
    if (this.isClosed) return;
    const { events } = this.board.view;
    this.board.close();
    if (events.some(isEndOfCluster)) return;
    this.board.record(null, { type: 'stopped' }, (events.at(-1)?.order ?? 0) + 1);
    this.board.flushEvents();
  }
}
