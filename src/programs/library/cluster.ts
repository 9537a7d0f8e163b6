/**
 * The library's public Cluster class. It wraps src/engines/cluster and adds conveniences for tests: node handles, URLs,
 * wait helpers, and faults that last for the duration of a callback.
 */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import type { Redis, RedisOptions } from 'ioredis';
import { badOption, type LetoError } from '../../core/base/index.ts';
import {
  type AnswerTo,
  type ClientAccess,
  type ClusterEvent,
  type ClusterView,
  checkArgumentCount,
  checkOptionNames,
  type EntryHistory,
  type Intent,
  isLinkCut,
  isOptionsObject,
  leaderOf,
  majority,
  type NodeStatus,
  type NodeView,
  type Question,
  resolveNode,
  type Status,
  servingLeaderOf,
  type Telemetry,
  toNodeStatus,
  toStatus,
} from '../../core/control/index.ts';
import {
  type AffectedNodes,
  type CallRelay,
  type ClientSettings,
  ClusterVerbs,
  type TestCluster,
} from '../../engines/cluster/index.ts';
import { ClusterNode, type NodeOwner, withNodeIds } from './cluster-node.ts';
import { Endpoint } from './endpoint.ts';
import { eventStream } from './event-stream.ts';
import type { ExploreResult } from './explore/exploration.ts';
import type { ExploreOptions } from './explore/explore-options.ts';
import { Explorer } from './explore/explorer.ts';
import type { ExploreContext } from './explore/scenario-run.ts';
import { FollowingClients } from './following-client.ts';
import { toLibraryError } from './library-words.ts';
import { type LoseReplyOptions, LostReplies } from './lost-replies.ts';
import {
  checkQuestionFields,
  KnownNodes,
  readWaitOptions,
  waitMsDefault,
} from './method-options.ts';
import { closeCluster, keepAliveDuring, placeOfCaller, subscribe } from './open-clusters.ts';
import { resetCluster } from './reset.ts';

/** The options of a wait. A plain number is read as `timeoutMs`. */
export interface WaitOptions {
  /** How long to wait, in milliseconds. The default is 30,000. */
  readonly timeoutMs?: number;
}

export interface LeaderWaitOptions extends WaitOptions {
  /** A node to exclude, such as the leader that was just killed. `undefined` is refused. */
  readonly not?: string | { readonly id: string };
}

/** A change of the view, as `cluster.watch` reports it. */
export type ViewChange = Telemetry;

/**
 * A real Raft cluster, from `startCluster` or `connectCluster`. Each node has a thread, a disk and a port for Redis clients.
 * Declare it with `await using`, or close it at the end.
 */
export class Cluster extends ClusterVerbs {
  readonly #cluster: TestCluster;
  readonly #callRelay: CallRelay;
  readonly #lostReplies: LostReplies;
  readonly #explorer: Explorer;
  readonly #access: ClientAccess;
  readonly #clients: FollowingClients;
  readonly #owner: NodeOwner;
  readonly #knownNodes: KnownNodes;
  /** Maps the result of a fault-injecting method to a function that undoes the fault, which `during` calls. */
  readonly #undos = new WeakMap<AffectedNodes, () => Promise<void>>();

  /** @internal */
  constructor(cluster: TestCluster, settings: ClientSettings, callRelay: CallRelay) {
    super();
    const { access, follower, followingPort } = settings;
    this.#cluster = cluster;
    this.#access = access;
    this.#callRelay = callRelay;
    this.#lostReplies = new LostReplies(cluster.board, settings, callRelay);
    this.#explorer = new Explorer({
      verbs: this,
      callRelay,
      reset: () => this.#reset(waitMsDefault),
      waitForReady: () => this.waitForReady(),
      urlOf: (port) => this.#urlOf(port),
    });
    this.#clients = new FollowingClients(cluster.board, follower, followingPort);
    this.#knownNodes = new KnownNodes(cluster.board);
    this.#owner = {
      verbs: this,
      statusOf: (id) => this.#statusOf(id),
      ask: (question) => this.ask(question),
      urlOf: (port) => this.#urlOf(port),
    };
  }

  protected async carryOut(intent: Intent): Promise<AffectedNodes> {
    const { nodes, undo } = await perform(() => this.#cluster.dispatchFault(withNodeIds(intent)));
    const affected = { nodes };
    if (undo) this.#undos.set(affected, undo);
    return affected;
  }

  /** The cluster's name: the `name` option, or `default` if none was given. */
  get name(): string {
    return this.view().cluster;
  }

  /** The folder that holds the data of all nodes. */
  get dataDir(): string {
    return this.#cluster.dataDir;
  }

  /** True when closing the cluster deletes its data, as it does without the option `dataDir`. */
  get isTemporary(): boolean {
    return this.#cluster.isTemporary;
  }

  /**
   * Resolves with the current leader, and waits for one if there is none.
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example const leader = await cluster.leader();
   */
  async leader(options: WaitOptions | number = {}): Promise<ClusterNode> {
    checkArgumentCount('leader', arguments, 1);
    return this.waitForLeader(options);
  }

  /**
   * Returns the node with this id.
   * @throws {LetoError} LETO_NO_SUCH_NODE
   * @example cluster.node('n2').status().role
   */
  node(id: string): ClusterNode {
    checkArgumentCount('node', arguments, 1);
    return new ClusterNode(this.#findNode(id).id, this.#owner);
  }

  /** The Redis URL of each node, ordered by id, as in `redis://127.0.0.1:5379`. */
  get urls(): readonly string[] {
    return this.view().nodes.map(({ respPort }) => this.#urlOf(respPort ?? 0));
  }

  /**
   * The addresses for Sentinel clients, with any `engine`. The master's name is `mymaster`, or the option `masterName`.
   * @example const client = new Redis({ sentinels: cluster.sentinels, name: 'mymaster' });
   */
  get sentinels(): { host: string; port: number }[] {
    return this.view().nodes.map(({ host, sentinelPort, respPort }) => ({
      host,
      port: sentinelPort ?? respPort ?? 0,
    }));
  }

  /**
   * The URL for a new client: that of the leader or, while there is no leader, of the first running node. A client
   * that uses it does not follow a failover; `primaryUrl` does.
   */
  get url(): string {
    return this.#urlOf(this.#leaderPort());
  }

  /**
   * The URL for your application. Like the address of a managed Redis, it leads each new connection to the leader, and
   * leaves open connections on a former leader. With `keepConnections: false`, they close when the leader changes.
   * @throws {LetoError} LETO_BAD_OPTION for a cluster of `leto-cluster up` without a primary port
   * @example const client = new Redis(cluster.primaryUrl);
   */
  get primaryUrl(): string {
    return this.#urlOf(this.#primaryPort());
  }

  /**
   * Opens another address like `primaryUrl`, with faults of its own. Give one to each instance of your application, to
   * cut off one of them while the others go on. It stays open until this cluster object is closed.
   * @throws {LetoError} LETO_CLUSTER_GONE
   * @example const endpoint = await cluster.endpoint();
   * const client = new Redis(endpoint.url);
   * await endpoint.cut();
   */
  async endpoint(): Promise<Endpoint> {
    checkArgumentCount('endpoint', arguments, 0);
    const port = await perform(() => this.#callRelay('openEndpoint', false));
    return new Endpoint(this.#urlOf(port), port, this.#callRelay, this.#lostReplies);
  }

  /**
   * Tries every fault at every command of one operation. It runs `scenario` once without a fault, and records the commands
   * that reach `url` during `underFaults`. Then it runs it once for each of those commands and each fault. A `reset()`
   * comes before every run, so the scenario must start the application and write its data itself.
   *
   * A run fails if the scenario throws, or if the operation never settles, fails an assertion, or rejects without any
   * fault. The promise then rejects with an
   * `ExploreError`, after all runs. A call of `reset()`, `close()` or `explore()` ends an exploration that is running.
   * @throws {LetoError} LETO_SCENARIO_FAILED, LETO_FAULT_MISSED when no command has reached `url`, LETO_BAD_OPTION when
   * it would need more than `maxRuns`, and what `reset()` throws
   * @example await cluster.explore(async ({ url, underFaults }) => {
   *   const client = new Redis(url).on('error', () => {});
   *   await underFaults(() => client.sadd('paid', 'order-1'));
   *   const count = await client.scard('paid').finally(() => client.disconnect());
   *   if (count > 1) throw new Error('paid twice');
   * });
   */
  async explore(
    scenario: (context: ExploreContext) => unknown,
    options: ExploreOptions = {},
  ): Promise<ExploreResult> {
    checkArgumentCount('explore', arguments, 2);
    return keepAliveDuring(() =>
      this.#explorer.explore(scenario, options, this.view().nodes.length),
    );
  }

  /**
   * Lets the next command through `primaryUrl`, an endpoint or `client()` take effect, and then closes its connection
   * instead of answering. A command that gets an error, or whose transaction is aborted, does not count. Nor does one that
   * only sets up or checks a connection, such as HELLO or PING, unless `command` names it.
   *
   * Resolves with the name and the arguments of the command that was hit, so await it only after sending that command.
   * It resolves before the client has retried, so also await your application's operation before you check its effect.
   *
   * If the command is part of a pipeline or transaction, the remaining commands also take effect, and their replies are
   * lost too. The replies to earlier commands in the pipeline may be lost as well.
   *
   * The promise rejects in these cases, in which your test has not met its fault. If you have not awaited it, the next
   * `reset()` or `close()` rejects in its place.
   * - The cluster has no command of that name.
   * - The cluster was reset or closed before a reply was lost. That call then rejects too.
   * - A fault without `command` hit a read, or a client from `cluster.client()`.
   * - A fault with `consumer: false` names a blocking command, and one that was already waiting got its item.
   * - The fault hit a pop that found no item, or a conditional write such as `SET NX` that was refused. A script or
   *   another command that happens to change nothing counts as a hit.
   * @throws {LetoError} LETO_BAD_OPTION, LETO_FAULT_MISSED
   * @example const client = new Redis(cluster.primaryUrl);
   * const lost = cluster.loseNextReply({ command: 'incr', key: 'visits' });
   * console.log(await client.incr('visits')); // 2, because ioredis has sent it again
   * console.log(await lost); // [ 'incr', 'visits' ]
   */
  loseNextReply(options: LoseReplyOptions = {}): Promise<string[]> {
    checkArgumentCount('loseNextReply', arguments, 1);
    return this.#lostReplies.arm(options, placeOfCaller(this.loseNextReply));
  }

  /**
   * Returns a client for the test's own commands. It follows the leader through every failover, in every `follower`
   * mode, and keeps its commands in order. It uses the ioredis installed in your project, passes `options` on to it, and
   * ends with the cluster. Give your application `primaryUrl` instead, because this client hides the faults.
   *
   * It never applies a write twice. If a connection closes before the reply, it resends the write in a Raft session. It
   * rejects with `UNCERTAIN` where it has no session: on the engine `sentinel`, for PUBLISH, beyond 16 writes in flight,
   * and for an ACL user that may not run RAFT.
   *
   * A custom `retryStrategy` and the option `enableAutoPipelining` do not work under fake timers.
   * `enableAutoPipelining` also lets a transaction overtake commands that you sent earlier.
   *
   * If a library takes ioredis options instead of a client, pass it `cluster.client().options`. The client that the
   * library creates also follows the leader, but it is a plain ioredis client. In a failover, it may repeat a write, reorder
   * commands, forget a `WATCH` or break a transaction. It also does not keep the process alive.
   * @throws {LetoError} LETO_BAD_OPTION when ioredis is not installed, or an option names an address
   * @example await cluster.client({ keyPrefix: 'shop:' }).set('greeting', 'hello');
   */
  client(options: RedisOptions = {}): Redis {
    checkArgumentCount('client', arguments, 1);
    if (!isOptionsObject(options)) throw badOption('client() takes an object of ioredis options');
    // As in ioredis, an option such as `password: undefined` leaves the default alone.
    const given = Object.entries(options).filter(([, value]) => value !== undefined);
    return this.#clients.create({ ...this.#access, ...Object.fromEntries(given) });
  }

  /**
   * Returns what `leto-cluster status --json` prints.
   * @example const term = Math.max(...cluster.status().nodes.map((node) => node.term ?? 0));
   */
  status(): Status {
    checkArgumentCount('status', arguments, 0);
    this.#cluster.board.refreshRows();
    return toStatus(this.view(), this.#cluster.nowMs());
  }

  /**
   * Returns an immutable view of the whole cluster.
   * @example const dropped = cluster.view().dropped.map(({ entries }) => entries.at(-1)?.title);
   */
  view(): ClusterView {
    checkArgumentCount('view', arguments, 0);
    return this.#cluster.board.view;
  }

  /**
   * Resolves once `predicate` holds for the view. If the predicate throws, the promise rejects and the cluster is
   * unaffected. `what` completes the message "timed out after 30 s waiting for <what>".
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example await cluster.waitFor(({ events }) => events.some(({ event }) => event === 'truncated'));
   */
  async waitFor(
    predicate: (view: ClusterView) => boolean,
    options: (WaitOptions & { readonly what?: string }) | number = {},
  ): Promise<void> {
    checkArgumentCount('waitFor', arguments, 2);
    const { timeoutMs, what = 'the condition' } = readWaitOptions(options, 'what');
    return perform(() =>
      this.#cluster.waitUntil((view) => checkAnswer(predicate(view)), timeoutMs, what),
    );
  }

  /**
   * Resolves with the leader once one has applied an entry of its term, so that it serves clients.
   *
   * An isolated leader still counts as the leader until it steps down or is replaced, so pass it as `not` to wait for
   * its successor.
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE, LETO_BAD_OPTION when `not` is not one node,
   * LETO_NO_SUCH_NODE when the cluster has never had it
   * @example const next = await cluster.waitForLeader({ not: old });
   */
  async waitForLeader(options: LeaderWaitOptions | number = {}): Promise<ClusterNode> {
    checkArgumentCount('waitForLeader', arguments, 1);
    const given = readWaitOptions(options, 'not');
    const other = this.#knownNodes.excludedBy(given);
    let leader = '';
    const hasLeader = (view: ClusterView) => {
      leader = servingLeaderOf(view)?.id ?? '';
      return leader !== '' && leader !== other;
    };
    const what = other === null ? 'a leader' : `a leader other than ${other}`;
    await this.waitFor(hasLeader, { what, timeoutMs: given.timeoutMs });
    return this.node(leader);
  }

  /**
   * Resolves once a majority follows the leader and can reach it, so that writes are answered. Dead nodes do not matter.
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example await cluster.waitForQuorum({ timeoutMs: 5000 });
   */
  async waitForQuorum(options: WaitOptions | number = {}): Promise<void> {
    checkArgumentCount('waitForQuorum', arguments, 1);
    return this.waitFor(hasQuorum, { what: 'a majority', ...readWaitOptions(options) });
  }

  /**
   * Resolves once every member is running, follows the leader, and has all writes that were acknowledged before this
   * call. A timeout names the members that lag.
   *
   * A node that was cut off only a moment ago may still count as ready.
   * @throws {LetoError} LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example await cluster.restart('all');
   * await cluster.waitForReady();
   */
  async waitForReady(options: WaitOptions | number = {}): Promise<void> {
    checkArgumentCount('waitForReady', arguments, 1);
    const { timeoutMs } = readWaitOptions(options);
    return perform(() => this.#cluster.waitForReady(timeoutMs));
  }

  /**
   * Prepares the cluster for the next test: ends all faults, restarts the dead nodes, deletes all keys, and waits until
   * the cluster is ready. Before it deletes the keys, it lets the nodes run the commands that a fault has held up, and
   * closes the connections that `keepConnections` has left on a former leader. It times out if a client never stops
   * sending a backlog.
   *
   * It also clears sessions, cached scripts, command statistics, SLOWLOG, LATENCY and ACL LOG, undoes CONFIG SET on
   * every node, ends a CLIENT PAUSE, and restores all permissions of the default user. The members, functions and other
   * users stay. Each Raft node takes a snapshot, so that a later restart does not replay earlier tests; `log()` still
   * lists their recent entries.
   *
   * A password that was added to the default user stays. If ACL rules have removed the configured password, or set one
   * on a cluster without any, the user gets the configured login back. A user that is `off` is turned on.
   *
   * On the engine `sentinel`, it restarts a Redis server that it can no longer use, and that server forgets whatever
   * Redis does not save.
   * @throws {LetoError} LETO_BAD_OPTION for a cluster with a data folder that `startCluster` did not start,
   * LETO_FAULT_MISSED when a `loseNextReply()` has missed, or when another process or thread is connected through
   * `connectCluster`, LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example t.after(() => cluster.reset());
   */
  async reset(options: WaitOptions | number = {}): Promise<void> {
    checkArgumentCount('reset', arguments, 1);
    const { timeoutMs } = readWaitOptions(options);
    await this.#explorer.stop('reset');
    return this.#reset(timeoutMs);
  }

  /**
   * Returns the events from now on: who votes, leads, dies and drops entries, and why. It ends when the
   * cluster is closed, and buffers the latest 10,000 unread events.
   * @example for await (const { text } of cluster.events()) console.log(text);
   */
  events(): AsyncIterableIterator<ClusterEvent> {
    checkArgumentCount('events', arguments, 0);
    return eventStream(this.#cluster);
  }

  /**
   * Calls `listener` with each change of the view. Nodes report their messages only while somebody watches.
   * Returns a function that unsubscribes; until then an open cluster keeps the process alive.
   * @example const stop = cluster.watch((change) => console.log(change.type));
   */
  watch(listener: (change: ViewChange) => void): () => void {
    checkArgumentCount('watch', arguments, 1);
    return subscribe(this.#cluster, (guarded) => this.#cluster.watch(guarded), listener);
  }

  /**
   * Calls `listener` with the new log lines of a node. Returns a function that unsubscribes; until then an
   * open cluster keeps the process alive.
   * @throws {LetoError} LETO_NO_SUCH_NODE
   * @example const stop = cluster.onLines('n1', (lines) => console.log(lines.join('\n')));
   */
  onLines(node: string, listener: (lines: readonly string[]) => void): () => void {
    checkArgumentCount('onLines', arguments, 2);
    return subscribe(this.#cluster, (guarded) => this.#cluster.onLines(node, guarded), listener);
  }

  /**
   * Asks one node for its keys, its log entries or its log lines. The question does not go through Raft, so the
   * answer reflects only that node's state.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is dead or paused, LETO_BAD_OPTION,
   * LETO_TIMED_OUT, LETO_CLUSTER_GONE
   * @example const { pairs } = await cluster.ask({ type: 'keys', node: 'n2', prefix: 'user:', max: 10 });
   */
  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    checkArgumentCount('ask', arguments, 1);
    checkQuestionFields(question);
    return perform(() => this.#cluster.ask(question));
  }

  /**
   * Calls `fn` during a fault, and undoes the fault afterwards, even if `fn` throws. Resolves with what `fn`
   * returned.
   * @throws {LetoError} LETO_BAD_OPTION when there is nothing to undo; otherwise whatever `fn` throws
   * @example await cluster.during(cluster.isolate('leader'), async ({ nodes: [old] }) => {
   *   await cluster.waitForLeader({ not: old });
   * });
   */
  async during<T>(
    fault: AffectedNodes | PromiseLike<AffectedNodes>,
    fn: (affected: AffectedNodes) => T | PromiseLike<T>,
  ): Promise<T> {
    checkArgumentCount('during', arguments, 2);
    const affected = await fault;
    const undo = this.#undos.get(affected);
    if (!undo) throw noFaultError();
    let result: T;
    try {
      result = await fn(affected);
    } catch (error) {
      await perform(undo).catch(() => {});
      throw error;
    }
    await perform(undo);
    return result;
  }

  /**
   * Explains what happened to the entry at a log index, and why: who proposed it for which client, who held
   * it, whether it was committed or dropped, and what the client was told.
   * @throws {LetoError} LETO_BAD_OPTION when `index` is not a log index
   * @example const { entries } = await cluster.why(4);
   * console.log(entries.map(({ title, because }) => `${title}: ${because}`));
   */
  async why(index: number): Promise<EntryHistory> {
    checkArgumentCount('why', arguments, 1);
    return this.ask({ type: 'why', index, node: null });
  }

  /**
   * Stops all nodes and deletes temporary data. With `force` it kills the nodes instead. After `connectCluster` it
   * only disconnects. It is safe to call more than once.
   * @throws {LetoError} LETO_FAULT_MISSED, once it has closed, if a `loseNextReply()` has missed
   * @example t.after(() => cluster.close());
   */
  async close(options: { readonly force?: boolean } = {}): Promise<void> {
    checkArgumentCount('close', arguments, 1);
    checkOptionNames(options, ['force']);
    const stopped = this.#explorer.stop('close');
    if (stopped) await stopped;
    return this.#lostReplies.endBefore('closed', () => closeCluster(this.#cluster, options));
  }

  /**
   * Closes the cluster at the end of an `await using` block.
   * @example await using cluster = await startCluster();
   */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #reset(timeoutMs: number): Promise<void> {
    return this.#lostReplies.endBefore('reset', () =>
      perform(() => resetCluster(this.#cluster, this.#access, timeoutMs)),
    );
  }

  /** Also finds a node that was stopped because it left the cluster. */
  #findNode(name: string): NodeView {
    const { board, departures } = this.#cluster;
    const retired = departures?.findRetired(name);
    return retired?.view ?? (board.node(resolveNode(board.view, name)) as NodeView);
  }

  #statusOf(id: string): NodeStatus {
    this.#cluster.board.refreshRows();
    return toNodeStatus(this.#findNode(id), this.#cluster.nowMs(), this.view());
  }

  #primaryPort(): number {
    const { primaryPort } = this.view();
    if (primaryPort) return primaryPort;
    throw badOption(
      'the primary port is off; start the cluster with --primary-port, or use endpoint()',
    );
  }

  /** While there is no leader, returns the port of the first running node. */
  #leaderPort(): number {
    const view = this.view();
    const running = view.nodes.find(({ state }) => state === 'running');
    return (leaderOf(view) ?? running ?? view.nodes[0])?.respPort ?? 0;
  }

  #urlOf(port: number): string {
    const { password, tls } = this.#access;
    const login = password === undefined ? '' : `:${encodeURIComponent(password)}@`;
    return `${tls ? 'rediss' : 'redis'}://${login}127.0.0.1:${port}`;
  }
}

function hasQuorum(view: ClusterView): boolean {
  const leader = servingLeaderOf(view);
  if (!leader?.report || view.speed === 0) return false;
  const { voters } = leader.report;
  const following = view.nodes
    .filter(({ state, report }) => state === 'running' && report?.leader === leader.id)
    .filter(({ id }) => voters.includes(id) && !isLinkCut(view, leader.id, id));
  return following.length >= majority(voters.length);
}

/** Keeps the process alive until `work` is done, and rewords its errors from CLI terms to library terms. */
async function perform<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await keepAliveDuring(work);
  } catch (error) {
    throw toLibraryError(error);
  }
}

/** Converts a predicate's result to a boolean. Throws for a promise, which would always be truthy. */
function checkAnswer(answer: unknown): boolean {
  if (!(answer instanceof Promise)) return Boolean(answer);
  throw badOption('the predicate returned a promise; it must say true or false at once');
}

function noFaultError(): LetoError {
  const message =
    'during needs what a fault resolves with, as in cluster.during(cluster.isolate(id), ...)';
  return badOption(message);
}
