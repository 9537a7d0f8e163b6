/**
 * The `raft` engine, which runs a cluster's nodes as threads of this process. It creates the threads and disks, and
 * routes each user action to the component that handles it. Messages from nodes go to watch/node-event-router.ts.
 */

import { join } from 'node:path';
import { LetoError, toErrorData, unreachable } from '../../core/base/index.ts';
import {
  type Answers,
  ClusterCounters,
  type ClusterPlan,
  ClusterRows,
  ConnectionMarks,
  diskEvent,
  faultyLinksWith,
  Ledger,
  leaderOf,
  loginChoiceOf,
  type MemberIntent,
  type NodeId,
  type NodeOrder,
  type NodeView,
  newClusterView,
  newNodeView,
  type Order,
  publishDisk,
  publishLinks,
  publishRemoval,
  type Question,
  type RunState,
  resolveNode,
  type Telemetry,
  type WatchLevel,
} from '../../core/control/index.ts';
import { allDone } from './all-done.ts';
import { type ClusterFolder, openClusterFolder } from './data/cluster-folder.ts';
import { deleteAbandonedFolders } from './data/temporary-folders.ts';
import { Departures } from './departures.ts';
import { checkDescriptors, explainShortage } from './descriptor-need.ts';
import type { ClusterEngine } from './engine.ts';
import { changeMembers, type Members, retire, untilLeader } from './members.ts';
import { Promotions } from './promotions.ts';
import { DiskHandle } from './threads/disk-handle.ts';
import { DiskThread } from './threads/disk-thread.ts';
import { NodeHandle } from './threads/node-handle.ts';
import { NodePool } from './threads/node-pool.ts';
import { loopback, toNodeSettings } from './threads/node-settings.ts';
import type { Threads } from './threads/threads.ts';
import { electPromptly, hasRunningMajority } from './time/prompt-election.ts';
import { StepRequests } from './time/step-requests.ts';
import { ClusterTime } from './time/time.ts';
import { Board } from './watch/board.ts';
import { EntryHistories } from './watch/entry-histories.ts';
import { NodeEventRouter } from './watch/node-event-router.ts';
import { NodeLines } from './watch/node-lines.ts';
import { RunRecording } from './watch/run-recording.ts';
import { Watchers } from './watch/watchers.ts';

/** Opens the data folder and starts the nodes. Cleans up if that fails. */
export async function startSupervisor(plan: ClusterPlan, threads: Threads): Promise<ClusterEngine> {
  // Start the disk thread first, because it has the most to do before a node can run.
  DiskThread.start(threads.disk, plan.flush);
  const folder = await openClusterFolder(plan).catch((error) => {
    throw explainShortage(error, plan.ids.length);
  });
  let supervisor: Supervisor | null = null;
  try {
    checkDescriptors(folder.ids.length, plan.transport, plan.primaryPort !== null);
    supervisor = new Supervisor(plan, folder, threads);
    await Promise.all([supervisor.start(), deleteAbandonedFolders()]);
    return supervisor;
  } catch (error) {
    supervisor?.board.close();
    // A failure of the cleanup must not hide why the start failed.
    await Promise.resolve(supervisor?.endNodes(true))
      .then(() => folder.discardIfNew())
      .finally(() => folder.close())
      .catch(() => {});
    throw explainShortage(error, folder.ids.length);
  }
}

class Supervisor implements ClusterEngine {
  readonly board: Board;
  readonly dataDir: string;
  readonly isTemporary: boolean;
  readonly departures = new Departures();
  readonly connectionMarks: ConnectionMarks | undefined;
  readonly #plan: ClusterPlan;
  readonly #folder: ClusterFolder;
  readonly #pool: NodePool;
  readonly #nodes = new Map<NodeId, NodeHandle>();
  readonly #time: ClusterTime;
  readonly #stepRequests: StepRequests;
  readonly #eventRouter: NodeEventRouter;
  readonly #counters = new ClusterCounters();
  readonly #rows = new ClusterRows();
  readonly #watchers: Watchers;
  readonly #histories: EntryHistories;
  readonly #lines = new NodeLines();
  readonly #recording: RunRecording;
  readonly #threads: Threads;
  readonly #ignoreSuspensions: (() => void) | null;
  #isRetiring = false;
  #isElecting = false;
  #lastChange: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | null = null;

  constructor(plan: ClusterPlan, folder: ClusterFolder, threads: Threads) {
    this.#plan = plan;
    if (plan.keepConnections) this.connectionMarks = new ConnectionMarks();
    this.#folder = folder;
    this.dataDir = folder.path;
    this.isTemporary = folder.isTemporary;
    const nodes = folder.ids.map((id) => this.#initialView(id));
    this.board = new Board(
      newClusterView(plan.name, plan.speed, nodes),
      this.#counters,
      this.#rows,
    );
    this.#watchers = new Watchers(this.board, this.#nodes);
    this.#histories = new EntryHistories(this.board, this.#nodes);
    const stepRequests = new StepRequests(this.board, this.#nodes);
    this.#stepRequests = stepRequests;
    this.#time = new ClusterTime(this.board, this.#nodes, stepRequests);
    this.#recording = new RunRecording(this.board, (listener) => this.watch(listener));
    this.#eventRouter = new NodeEventRouter({
      board: this.board,
      nodes: this.#nodes,
      transport: plan.transport,
      stepRequests,
      time: this.#time,
      watchers: this.#watchers,
      histories: this.#histories,
      lines: this.#lines,
    });
    this.#threads = threads;
    this.#pool = NodePool.take(folder.ids.length, threads, plan.fastFailover);
    for (const id of folder.ids) this.#addNode(id);
    this.#ignoreSuspensions = threads.handlesSuspension ? this.#time.hangWhileSuspended() : null;
  }

  #initialView(id: NodeId): NodeView {
    const view = newNodeView(id, loopback, join(this.#folder.path, id));
    return this.#plan.tls ? { ...view, tls: true } : view;
  }

  #addNode(id: NodeId): NodeHandle {
    const threads = this.#threads;
    const view = this.#initialView(id);
    const { clusterId } = this.#folder;
    const openDisk = () => {
      // Ask at every opening: once an added node has data, a missing folder is damage and must not be created anew.
      const isJoining = this.#folder.isJoining(id);
      const disk = new DiskHandle(threads.disk, {
        folder: view.dataDir,
        clusterId,
        nodeId: id,
        voters: isJoining ? [] : this.#folder.ids,
        isNew: isJoining || !this.#folder.isComplete,
        flush: this.#plan.flush,
        login: loginChoiceOf(this.#plan, '--'),
      });
      if (threads.letProcessEnd) disk.unref();
      return disk;
    };
    const joinsClusterWithUsers = [...this.#nodes.values()].some(({ hasUsers }) => hasUsers);
    const settings = {
      ...toNodeSettings(this.#plan, clusterId, view),
      joinsClusterWithUsers,
      connectionMarksMemory: this.connectionMarks?.memory,
    };
    const resources = {
      pool: this.#pool.threads,
      worker: threads.node,
      letProcessEnd: threads.letProcessEnd ?? false,
      counters: this.#counters,
      rows: this.#rows,
      clock: this.#time.clock,
      ledger: new Ledger(),
      openDisk,
    };
    const node = new NodeHandle(settings, resources, this.#eventRouter);
    this.#nodes.set(id, node);
    return node;
  }

  /**
   * Queues membership changes, to run one at a time (dissertation 4.1). Snapshots are local to a node and skip the
   * queue. Without a leader, a change fails before it is queued.
   */
  async #changeMembers(intent: MemberIntent): Promise<NodeId[]> {
    if (intent.type === 'snapshot') return changeMembers(this.#members, intent);
    await untilLeader(this.board);
    return this.#enqueue(async () => {
      // Check again: the leader may have been lost while this change was queued.
      await untilLeader(this.board);
      return changeMembers(this.#members, intent);
    });
  }

  #enqueue<T>(task: () => Promise<T>): Promise<T> {
    const change = this.#lastChange.then(task);
    this.#lastChange = change.catch(() => {});
    return change;
  }

  /** Retires the nodes that have left the committed configuration, once the queued changes have ended. */
  #followConfiguration(): void {
    const departed = () => (this.board.isClosing ? [] : this.departures.find(this.board.view));
    if (departed().length === 0 || this.#isRetiring) return;
    this.#isRetiring = true;
    void this.#enqueue(async () => {
      this.#isRetiring = false;
      for (const id of departed()) {
        const view = this.board.node(id);
        // If cluster.json cannot be written now, the next start retires the node again.
        const stopped = retire(this.#members, id).catch(() => {});
        if (view) this.departures.retired.set(id, { stopped, view: { ...view, state: 'dead' } });
        await stopped;
      }
    });
  }

  get #members(): Members {
    return {
      board: this.board,
      folder: this.#folder,
      departures: this.departures,
      nodes: this.#nodes,
      createNode: (id) => {
        this.board.publish({ type: 'nodeAdded', node: this.#initialView(id) });
        return this.#addNode(id);
      },
      forget: (id, whyNotAdded) => {
        this.#nodes.delete(id);
        this.#lines.forget(id);
        publishRemoval(this.board, id, whyNotAdded);
        this.#sendLinkFaults();
      },
    };
  }

  /**
   * Starts all nodes, and the recording if the user wants one. A node with damaged, foreign or unreadable data stays
   * dead and shows why; the others run.
   * @throws {LetoError} for any other error that keeps a node from serving
   */
  async start(): Promise<void> {
    this.#threads.onLoading?.();
    const { record } = this.#plan;
    if (record !== null) await this.#recording.create(record);
    const nodes = [...this.#nodes.values()];
    const sound = await Promise.all(nodes.map((node) => this.#hasSoundData(node)));
    const hasRunBefore = this.#folder.isComplete;
    await Promise.all([this.#folder.markComplete(), this.#pool.loaded]);
    this.#threads.onLoaded?.();
    await Promise.all(nodes.filter((_, at) => sound[at]).map((node) => node.start()));
    if (hasRunBefore) this.#hastenElection();
    await this.#time.refresh();
    this.#recording.begin({ sinceStart: true });
    const promotions = new Promotions(this.#members, (task) => this.#enqueue(task));
    const follow = () => {
      this.#followConfiguration();
      promotions.proceed();
    };
    this.board.onChange(follow);
    follow();
  }

  async #hasSoundData(node: NodeHandle): Promise<boolean> {
    try {
      await node.diskOpened;
      return true;
    } catch (error) {
      if (!(error instanceof LetoError && (await this.#isAboutOneNode(error)))) throw error;
      this.board.change(node.id, { state: 'dead', error: error.message });
      this.board.record(node.id, {
        type: 'crashed',
        reason: { type: 'error', ...toErrorData(error) },
      });
      return false;
    }
  }

  /**
   * True when a disk error affects only one node, so the others can start. An unknown error, such as EIO, qualifies if
   * the cluster has run before and another node can open its data.
   */
  async #isAboutOneNode({ code }: LetoError): Promise<boolean> {
    if (code === 'LETO_DATA_DAMAGED' || code === 'LETO_DATA_FOREIGN') return true;
    if (code !== 'LETO_UNEXPECTED' || !this.#folder.isComplete) return false;
    const disks = await Promise.allSettled([...this.#nodes.values()].map((n) => n.diskOpened));
    return disks.some(({ status }) => status === 'fulfilled');
  }

  /** While time is stopped, advances it by at most `ms`, staying short of the next message or timer. */
  async passTime(ms: number): Promise<void> {
    await this.#time.pass(ms);
    await this.board.eventsComplete();
    this.board.refreshRows();
  }

  async settle(): Promise<void> {
    await Promise.all([...this.#nodes.values()].map((node) => node.faultsApplied()));
    await this.#time.refresh();
    await this.board.eventsComplete();
  }

  readonly stateOf = (id: NodeId): RunState => this.#node(id).state;

  async carryOut(order: Order): Promise<NodeId[]> {
    switch (order.type) {
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
        return this.#changeMembers(order);
      case 'kill':
      case 'pause':
        await this.#time.maybeStopTimeDuring(() => this.#changeNodes(order));
        break;
      case 'stop':
      case 'resume':
        await this.#changeNodes(order);
        break;
      case 'restart':
        await this.#restart(order);
        break;
      case 'links':
        publishLinks(this.board, faultyLinksWith(this.board.view, order.settings));
        this.#sendLinkFaults();
        break;
      case 'disk':
        this.#node(order.node).setDiskFault(order.fault);
        this.#eventRouter.record(order.node, diskEvent(order));
        publishDisk(this.board, order);
        break;
      case 'speed':
      case 'step':
      case 'align':
      case 'timeout':
      case 'run':
      case 'lose':
      case 'delay':
        await this.#time.change(order);
        break;
      case 'disarm':
        this.#time.trigger.disarm();
        break;
      case 'record':
        await this.#recording.change(order);
        break;
      default:
        return unreachable(order);
    }
    return [];
  }

  async #restart(order: NodeOrder): Promise<void> {
    const hadMajority = hasRunningMajority(this.board.view);
    await this.#changeNodes(order).finally(() => hadMajority || this.#hastenElection());
  }

  /** Nothing waits for the election, which a slow disk can hold up. */
  #hastenElection(): void {
    if (!this.#plan.fastFailover || this.#isElecting) return;
    this.#isElecting = true;
    void electPromptly(this.board, this.#stepRequests).finally(() => {
      this.#isElecting = false;
    });
  }

  async #changeNodes({ type, nodes }: NodeOrder): Promise<void> {
    const method = type === 'restart' ? 'start' : type;
    await allDone(nodes.map((id) => this.#node(id)[method]()));
    // The view shows a pause only once the thread has blocked, and a resume only once it runs. `Incarnation` ends the hang.
    const nodesNow = [...this.board.view.nodes, ...this.#nodes.values()];
    if (nodesNow.every(({ state }) => state !== 'running')) this.#time.clock.setHung(true);
  }

  #sendLinkFaults(): void {
    for (const node of this.#nodes.values()) node.setLinkFaults(this.board.view.links);
  }

  async restoreDefaultUser(): Promise<boolean> {
    const leader = leaderOf(this.board.view);
    return leader !== null && this.#node(leader.id).restoreDefaultUser();
  }

  async clearNode(id: NodeId, isLeader: boolean): Promise<void> {
    await this.#node(id).clear(isLeader);
  }

  announceCommit(leader: NodeId): void {
    this.#node(leader).post({ type: 'announceCommit' });
  }

  async drainClients(): Promise<void> {
    await Promise.all([...this.#nodes.values()].map((node) => node.drainClients()));
  }

  async answer(question: Question): Promise<Answers[Question['type']]> {
    if (question.type === 'why') return this.#histories.historyOf(question);
    const id = resolveNode(this.board.view, question.node);
    if (question.type === 'lines') return { lines: this.#lines.of(id) };
    return this.#node(id).ask(question);
  }

  /** Subscribes to view changes and to reports of Raft messages. Returns a function that unsubscribes. */
  watch(listener: (telemetry: Telemetry) => void, level?: WatchLevel): () => void {
    return this.#watchers.add(listener, level);
  }

  onLines(node: NodeId, listener: (lines: readonly string[]) => void): () => void {
    return this.#lines.onLines(node, listener);
  }

  async close(isForced: boolean): Promise<void> {
    if (this.#closing && isForced) {
      const alive = [...this.#nodes.values()].filter(({ isAlive }) => isAlive);
      await allDone(alive.map((node) => node.kill()));
    }
    this.#closing ??= this.endNodes(isForced).finally(() => this.#folder.close());
    await this.#closing;
  }

  /** Stops all nodes, immediately if `isForced`. Their disks are closed properly either way. */
  async endNodes(isForced: boolean): Promise<void> {
    this.#ignoreSuspensions?.();
    await this.#closeNodes(isForced);
    // Wait for a pending membership change: it writes to the cluster's folder, and may add a node to close.
    await this.#lastChange;
    await this.#closeNodes(isForced);
    // Keep the warm worker threads for the next cluster. A forced stop killed them, so none is worth keeping.
    await (isForced ? this.#pool.end() : this.#pool.release());
    this.board.record(null, { type: 'stopped' });
    this.board.flushEvents();
    await this.#recording.close();
  }

  async #closeNodes(isForced: boolean): Promise<void> {
    const keepsData = !this.isTemporary;
    await Promise.all([...this.#nodes.values()].map((node) => node.close(isForced, keepsData)));
  }

  #node(id: NodeId): NodeHandle {
    const node = this.#nodes.get(id);
    if (!node) throw new LetoError('LETO_NO_SUCH_NODE', `there is no node ${id}`);
    return node;
  }
}
