/**
 * The facade of a cluster in this process, used by the command-line programs and by src/programs/library. It validates
 * and plans actions and queries, and passes them to an engine (engine.ts), which runs the nodes.
 */

import { Listeners } from '../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterEvent,
  type ClusterOptions,
  type ClusterView,
  checkQuestion,
  checkSupported,
  clusterDefaults,
  type EngineName,
  type Fault,
  type HostedCluster,
  type Intent,
  type IntentPlan,
  type NodeId,
  Planner,
  planCluster,
  type Question,
  resolveNode,
  type Status,
  type Telemetry,
  toStatus,
  type WatchLevel,
} from '../../core/control/index.ts';
import { packageFile } from '../../node/platform/index.ts';
import { allDone } from './all-done.ts';
import { type AffectedNodes, ClusterVerbs } from './cluster-verbs.ts';
import type { Departures } from './departures.ts';
import { intentsToEndFaults } from './end-faults.ts';
import type { ClusterEngine } from './engine.ts';
import { JoinedThreads, ownThread } from './joined-threads.ts';
import { Relay } from './primary/relay.ts';
import { startSentinelEngine } from './sentinel/sentinel-engine.ts';
import { startSupervisor } from './supervisor.ts';
import type { ClientSettings, DispatchedIntent, TestCluster } from './test-cluster.ts';
import type { Threads } from './threads/threads.ts';
import { waitUntil, waitUntilCaughtUp } from './wait-until.ts';
import { type Board, sharedNowMs } from './watch/board.ts';

/** The entry scripts of the workers. Even tests use these bundled builds, because they load much faster. */
const defaultThreads: Threads = {
  node: packageFile('dist/app/node/worker.js'),
  disk: packageFile('dist/app/storage/disk-worker.js'),
  keeper: packageFile('dist/app/keeper/index.js'),
  relay: packageFile('dist/app/relay/relay.cjs'),
};

/** The function that starts each engine that `--engine` can name. */
const engineStarts: Record<EngineName, typeof startSupervisor> = {
  raft: startSupervisor,
  sentinel: startSentinelEngine,
};

const readyMsMaxDefault = 30_000;

/**
 * A real Raft cluster in this process. Each node has a thread, a disk and a port for Redis clients.
 * Close it at the end, or declare it with `await using`.
 */
export class LocalCluster extends ClusterVerbs implements HostedCluster, TestCluster {
  readonly joinedThreads = new JoinedThreads();
  readonly #engine: ClusterEngine;
  readonly #planner: Planner;
  readonly #intentListeners = new Listeners<[intent: Intent, given: Intent]>();
  readonly #beginListeners = new Listeners<[intent: Intent, given: Intent]>();
  #plan = planCluster({});
  #threads = defaultThreads;
  /** Null until the primary port or a test needs it. */
  #relay: Relay | null = null;
  #closing: Promise<void> | null = null;
  #isForced = false;

  /** Creates a cluster object for nodes that `engine` has already started. */
  constructor(engine: ClusterEngine) {
    super();
    this.#engine = engine;
    this.#planner = new Planner(engine.board, engine.stateOf);
  }

  /**
   * Starts a cluster; resolves when all its nodes serve clients.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_PORT_TAKEN, LETO_DATA_UNWRITABLE, LETO_DATA_FOREIGN,
   * LETO_DATA_LOCKED, LETO_LEVELDB_MISSING, LETO_DATA_DAMAGED for the cluster's own record
   */
  static async start(
    options: ClusterOptions,
    threads: Partial<Threads> = {},
  ): Promise<LocalCluster> {
    const plan = planCluster(options);
    const all = { ...defaultThreads, ...threads };
    const relay = plan.primaryPort === null ? null : new Relay(all);
    let cluster: LocalCluster | undefined;
    try {
      cluster = new LocalCluster(await engineStarts[plan.engine](plan, all));
      cluster.#plan = plan;
      cluster.#threads = all;
      cluster.#relay = relay;
      await relay?.open(cluster.board, plan, cluster.#engine.connectionMarks);
      return cluster;
    } catch (error) {
      await (cluster?.close({ force: true }) ?? relay?.close());
      throw error;
    }
  }

  get board(): Board {
    return this.#engine.board;
  }

  /** Starts the relay if the cluster has none yet, because a test's clients and endpoints go through it. */
  async clientSettings(): Promise<ClientSettings> {
    this.board.checkOpen();
    const { password, tls, follower } = this.#plan;
    const access = { ...(password && { password }), ...(tls && { tls }) };
    this.#relay ??= new Relay(this.#threads);
    const { faultAddress, followingPort } = await this.#relay.open(this.board, this.#plan);
    return { access, follower, faultAddress, followingPort };
  }

  get departures(): Departures | undefined {
    return this.#engine.departures;
  }

  get name(): string {
    return this.view().cluster;
  }

  get dataDir(): string {
    return this.#engine.dataDir;
  }

  /** True once `close` has been called. */
  get isClosed(): boolean {
    return this.#closing !== null;
  }

  /** True when closing the cluster deletes its data. */
  get isTemporary(): boolean {
    return this.#engine.isTemporary;
  }

  /** True for a cluster of the library, which alone lets its process end. */
  get isStartedByTest(): boolean {
    return this.#threads.letProcessEnd === true;
  }

  /** Returns the current view: everything that can be seen of the cluster. */
  view(): ClusterView {
    return this.#engine.board.view;
  }

  /** Returns the document of `leto-cluster status --json`. */
  status(): Status {
    this.#engine.board.refreshRows();
    return toStatus(this.view(), this.nowMs());
  }

  /** Returns the cluster's monotonic time in ms. Subtract a node's `startedAtMs` from it to get its uptime. */
  nowMs(): number {
    return sharedNowMs();
  }

  /** While time is stopped, advances it by at most `ms`, staying short of the next message or timer. */
  async passTime(ms: number): Promise<void> {
    await this.#engine.passTime?.(ms);
  }

  addresses(): ReturnType<Board['addresses']> {
    return this.#engine.board.addresses();
  }

  /**
   * Executes an intent; the methods from `kill` to `align` are shorthands for this. Resolves with the ids of the
   * affected nodes, such as the node that was `leader`, or with `[]` for changes to links and time.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE, LETO_BAD_OPTION, LETO_TIMED_OUT, LETO_CLUSTER_GONE, or the
   * error that keeps a node from starting
   */
  async dispatch(intent: Intent): Promise<readonly string[]> {
    return (await this.dispatchFault(intent)).nodes;
  }

  /** Executes an action such as a kill. Returns the affected nodes and, for a fault, a function that reverts it. */
  async dispatchFault(given: Intent): Promise<DispatchedIntent> {
    this.#engine.board.checkOpen();
    // A program may stop a node after its LEAVE, and cannot know whether the engine has done that already.
    const isEnd = given.type === 'stop' || given.type === 'kill';
    const retired = isEnd && this.departures?.findRetired(given.target);
    if (retired) {
      await retired.stopped;
      return { nodes: [retired.view.id], undo: null };
    }
    const plan = this.#planner.plan(given);
    this.#beginListeners.emit(plan.intent, given);
    const { nodes, fault } = await this.#execute(plan);
    await this.#settle();
    this.#intentListeners.emit(plan.intent, given);
    return { nodes, undo: fault && (() => this.#undo(fault)) };
  }

  async #undo(fault: Fault): Promise<void> {
    const plan = this.#planner.planUndo(fault);
    if (plan) await this.#execute(plan);
    await this.#settle();
  }

  async #settle(): Promise<void> {
    await this.#engine.settle?.();
    if (!this.isClosed) await this.#relay?.settle(this.board);
  }

  /** Ends all faults, whoever injected them, and restarts the dead nodes. */
  async endFaults(): Promise<void> {
    this.board.checkOpen();
    if (this.view().faults.alignArmed) await this.#engine.carryOut({ type: 'disarm' });
    const speed = this.#plan.speed || clusterDefaults.speed;
    for (const intent of intentsToEndFaults(this.view(), speed)) await this.dispatch(intent);
    await this.#relay?.endFaults();
    await this.#settle();
  }

  /**
   * Restores the default user's access. It acts as the owner of the nodes, because no client may be able
   * to log in any more. Resolves with false if it must be tried again, for example for lack of a leader.
   */
  async restoreDefaultUser(): Promise<boolean> {
    this.board.checkOpen();
    return (await this.#engine.restoreDefaultUser?.()) ?? false;
  }

  /**
   * Waits for the commands that faults have held up, and closes the connections that the primary port has left
   * on a former leader. Call it once all faults have ended.
   */
  async drainClients(): Promise<void> {
    this.board.checkOpen();
    await this.#relay?.drain(this.board);
    await this.#engine.drainClients?.();
  }

  /**
   * Restores what CONFIG SET has changed on a node, and empties its statistics and its SLOWLOG, LATENCY and ACL logs.
   * A Raft leader also forgets the cluster's sessions, and a Redis server its own scripts.
   * @throws {LetoError} LETO_NODE_STATE if it must be tried again
   */
  async clearNode(id: NodeId, isLeader: boolean): Promise<void> {
    this.board.checkOpen();
    await this.#engine.clearNode?.(id, isLeader);
  }

  /** Resolves with false if another process or thread stays connected through `connectCluster` for `waitMsMax`. */
  isAlone(waitMsMax: number): Promise<boolean> {
    return this.joinedThreads.isAlone(ownThread, waitMsMax);
  }

  async #execute(plan: IntentPlan): Promise<ReturnType<Planner['complete']>> {
    const members = await allDone(plan.orders.map((order) => this.#engine.carryOut(order)));
    return this.#planner.complete(plan, members.flat());
  }

  /**
   * Calls `listener` after each action on the cluster, such as a kill, whoever requested it. `intent` is the normalized
   * action, and `given` the caller's object, whose node names may differ in case. Returns a function that unsubscribes.
   */
  readonly onIntent = this.#intentListeners.subscribe;

  /** Like `onIntent`, but before the action. One such as `add` cannot finish while time is stopped. */
  readonly onIntentBegun = this.#beginListeners.subscribe;

  protected async carryOut(intent: Intent): Promise<AffectedNodes> {
    return { nodes: await this.dispatch(intent) };
  }

  /** Calls `listener` whenever the view has changed. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    return this.#engine.board.onChange(listener);
  }

  /**
   * Calls `listener` with each change of the view. Nodes report their messages only while at least
   * one listener watches. Returns a function that unsubscribes.
   */
  watch(
    listener: (telemetry: Telemetry) => void,
    _onReplaced?: () => void,
    level?: WatchLevel,
  ): () => void {
    return this.#engine.watch?.(listener, level) ?? this.#engine.board.onTelemetry(listener);
  }

  /**
   * Queries one node for its Raft log entries, log output or keys. The answer reflects only that node's local state.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is dead or paused, LETO_BAD_OPTION, LETO_TIMED_OUT
   */
  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    this.#engine.board.checkOpen();
    checkQuestion(question);
    checkSupported(this.view(), question.type);
    return (await this.#engine.answer(question)) as AnswerTo<Q>;
  }

  /**
   * Calls `listener` with the new log lines of a node. Returns a function that unsubscribes.
   * @throws {LetoError} LETO_NO_SUCH_NODE
   */
  onLines(node: string, listener: (lines: readonly string[]) => void): () => void {
    checkSupported(this.view(), 'lines');
    const id = resolveNode(this.view(), node);
    return this.#engine.onLines?.(id, listener) ?? (() => {});
  }

  /** Calls `listener` with each event. Returns a function that unsubscribes. */
  onEvent(listener: (event: ClusterEvent) => void): () => void {
    return this.#engine.board.onEvent(listener);
  }

  /**
   * Resolves once every member is running, follows the leader, and has all that was acknowledged before this call.
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   */
  async waitForReady(timeoutMs = readyMsMaxDefault): Promise<void> {
    await waitUntilCaughtUp(this.#engine, timeoutMs);
  }

  /**
   * Resolves once `predicate` is true of the view. `what` completes the message of the time-out:
   * "timed out after 30 s waiting for <what>".
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   */
  waitUntil(
    predicate: (view: ClusterView) => boolean,
    timeoutMs: number,
    what: string,
  ): Promise<void> {
    return waitUntil(this.#engine.board, predicate, timeoutMs, () => what);
  }

  /** Stops all nodes gracefully, or immediately with `force`, and deletes temporary data. */
  close({ force = false } = {}): Promise<void> {
    if (force && !this.#isForced && this.#closing) this.#engine.close(true).catch(() => {});
    this.#isForced ||= force;
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#engine.board.close();
    await this.#engine.close(this.#isForced).finally(() => this.#relay?.close());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }
}
