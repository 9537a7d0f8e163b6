/**
 * One incarnation of a node, from its start to its death: the thread that runs it, the requests to it, and how it is
 * paused, stopped and killed. `NodeHandle` (node-handle.ts) represents the node across restarts.
 */

import { EventEmitter, once } from 'node:events';
import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  type Worker,
} from 'node:worker_threads';
import type { Piscina } from 'piscina';
import { type ErrorData, LetoError, toErrorData, unreachable } from '../../../core/base/index.ts';
import type {
  AdminCommand,
  AdminOutcome,
  ClusterClock,
  ClusterCounters,
  ClusterRows,
  FaultyLink,
  FromNode,
  Ledger,
  NodeAnswer,
  NodeQuestion,
  NodeSettings,
  ToNode,
} from '../../../core/control/index.ts';
import { PendingRequests } from './pending-requests.ts';

/** How long a node may take to stop gracefully before it is killed. */
const stopMsMax = 5000;

/** The resources that a node needs to run, besides its disk. */
export interface IncarnationResources {
  readonly pool: Piscina;
  readonly worker: URL;
  /** True when the process may end while the node runs. */
  readonly letProcessEnd: boolean;
  readonly counters: ClusterCounters;
  readonly rows: ClusterRows;
  readonly clock: ClusterClock;
  /** The shared-memory history of the node's recent log entries. It survives restarts. */
  readonly ledger: Ledger;
}

/** How long to wait for a node's answer (real, not virtual, time). */
const answerMsMax = 10_000;
/** The limit on pending queries to one node, such as for its keys or log entries. */
const questionsMax = 64;

/** How a node's incarnation ended: on purpose, or with an error. */
export type Death =
  /** `order` is the kill's cluster-wide event sequence number, assigned just before the node's thread ends. */
  | { readonly type: 'killed'; readonly order: number }
  | { readonly type: 'stopped' }
  | { readonly type: 'crashed'; readonly error: ErrorData };

/**
 * A task that occupies one thread of the pool until the node stops, crashes or is killed. `death`
 * resolves once the thread has released its sockets, and never before.
 */
export class Incarnation {
  readonly death: Promise<Death>;
  readonly #pool: Piscina;
  readonly #clock: ClusterClock;
  readonly #counters: ClusterCounters;
  readonly #control: MessagePort;
  readonly #controlClosed: Promise<unknown>;
  readonly #abort = new AbortController();
  readonly #onMessage: (message: FromNode) => void;
  /** An integer shared with the node's thread. Storing n in it lets the thread resume from its n-th pause. */
  readonly #pauseCell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  readonly #adminRequests = new PendingRequests<AdminOutcome>();
  readonly #questions = new PendingRequests<NodeAnswer>();
  readonly #restorations = new PendingRequests<boolean>();
  readonly #clearings = new PendingRequests<boolean>();
  readonly #drains = new PendingRequests<true>();
  /** Link fault updates that the thread has not acknowledged yet. */
  readonly #linkFaults = new PendingRequests<true>();
  #lastPause = 0;
  /** Emits `paused <n>` and `resumed <n>` when the thread confirms the start and the end of pause number n. */
  readonly #pauseEvents = new EventEmitter();
  /** The worker, known once it has sent its thread id. Null if the task ended before that. */
  readonly #thread = Promise.withResolvers<Worker | null>();
  #threadExit: Promise<unknown> = Promise.resolve();
  /** Removes our `exit` listener from the thread, which the pool reuses for other nodes. */
  #forgetThread: () => void = () => {};
  /** True from the moment at which the node serves clients. */
  #isRunning = false;
  #endError: ErrorData | null = null;
  #killedOrder: number | null = null;

  constructor(
    { pool, worker, letProcessEnd, counters, rows, clock, ledger }: IncarnationResources,
    settings: NodeSettings,
    disk: MessagePort,
    onMessage: (message: FromNode) => void,
  ) {
    const { port1, port2: control } = new MessageChannel();
    this.#pool = pool;
    this.#clock = clock;
    clock.setHung(false);
    this.#counters = counters;
    this.#control = port1;
    this.#controlClosed = once(port1, 'close');
    this.#onMessage = onMessage;
    port1.on('message', (message: FromNode) => this.#handle(message));
    if (letProcessEnd) port1.unref();
    let isTaken = false;
    const task = {
      // Detects that a worker took the task: Piscina clones the task at that moment, which calls this getter.
      get settings() {
        isTaken = true;
        return settings;
      },
      control,
      disk,
      pauseCell: this.#pauseCell,
      countersMemory: counters.memory,
      rowsMemory: rows.memory,
      clockMemory: clock.memory,
      ledgerMemory: ledger.memory,
    };
    // Name the node's script per task, not for the whole pool. Otherwise idle threads could be loading it at any time,
    // and terminating a thread that is loading modules crashes the whole process.
    const { signal } = this.#abort;
    const options = { filename: worker.href, name: 'runNode', signal };
    // If a worker fails to start, Piscina leaves its task queued forever, so abort the task.
    const failToBegin = (error: unknown) => {
      if (isTaken || pool.queueSize === 0) return;
      this.#endError = toErrorData(error);
      this.#abort.abort();
    };
    pool.on('error', failToBegin);
    // Defer the start to a microtask. By then the MessagePorts to other starting nodes have been posted to this node,
    // so its first vote requests can reach them.
    // @ts-expect-error Piscina takes the type of this list from the wrong overload of `postMessage`.
    const run = () => pool.run(task, { ...options, transferList: [control, disk] });
    this.death = this.#untilDead(Promise.resolve().then(run));
    void this.death.then(() => pool.off('error', failToBegin));
  }

  post(message: ToNode<MessagePort>): void {
    this.#control.postMessage(message, message.type === 'link' ? [message.port] : []);
  }

  /** Resolves with the outcome of an admin command, or null if the node dies or is paused first. */
  admin(command: AdminCommand): Promise<AdminOutcome | null> {
    return this.#adminRequests.send((number) => this.post({ type: 'admin', number, command }));
  }

  /** Resolves with false if the node does not lead, or dies or is paused first. */
  async restoreDefaultUser(): Promise<boolean> {
    const post = (number: number) => this.post({ type: 'restoreDefaultUser', number });
    return (await this.#restorations.send(post)) ?? false;
  }

  /** Resolves with false if the node fails to, or dies or is paused first. */
  async clear(isLeader: boolean): Promise<boolean> {
    const post = (number: number) => this.post({ type: 'clear', number, isLeader });
    return (await this.#clearings.send(post)) ?? false;
  }

  async drainClients(): Promise<void> {
    await this.#drains.send((number) => this.post({ type: 'drainClients', number }));
  }

  /**
   * Replaces the faults of the node's outgoing links. Resolves once it has applied them or died. Does not wait for a
   * paused or starting node, which will apply them before it does anything else.
   */
  async setLinkFaults(links: readonly FaultyLink[]): Promise<void> {
    const applied = this.#linkFaults.send((number) =>
      this.post({ type: 'linkFaults', number, links }),
    );
    if (this.#isRunning && !this.isPaused) await applied;
  }

  /**
   * Queries the node, for example for its keys. Resolves with null if it dies or is paused before it answers.
   * @throws {LetoError} LETO_NODE_STATE when too many queries are pending, LETO_TIMED_OUT
   */
  async ask(question: NodeQuestion): Promise<NodeAnswer | null> {
    if (this.#questions.size >= questionsMax) throw tooManyQuestions(question.node);
    let number = 0;
    const answer = this.#questions.send((own) => {
      number = own;
      this.post({ type: 'question', number, question });
    });
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(answerTimeoutError(question.node)), answerMsMax);
    });
    try {
      return await Promise.race([answer, timeout]);
    } finally {
      clearTimeout(timer);
      this.#questions.settle(number, null);
    }
  }

  /**
   * Terminates the thread immediately, even in the middle of a loop or a write, and waits until it is gone. A thread
   * that is still loading its modules is terminated only after its first message.
   */
  async kill(): Promise<void> {
    await this.#thread.promise;
    this.#killedOrder ??= this.#counters.takeEvents(1);
    this.#abort.abort();
    await this.death;
  }

  /** True while the thread is blocked, or will block as soon as it handles its messages. */
  get isPaused(): boolean {
    return Atomics.load(this.#pauseCell, 0) < this.#lastPause;
  }

  /** Blocks the thread; resolves once it is about to block, or the node has died. */
  async pause(): Promise<void> {
    this.#clock.countChange();
    this.#lastPause += 1;
    const paused = once(this.#pauseEvents, `paused ${this.#lastPause}`);
    this.post({ type: 'pause', number: this.#lastPause });
    await Promise.race([paused, this.death]);
  }

  /** Unblocks the thread; resolves once it runs again, or the node has died. */
  async resume(): Promise<void> {
    const resumed = once(this.#pauseEvents, `resumed ${this.#lastPause}`);
    this.#unblockThread();
    await Promise.race([resumed, this.death]);
  }

  #unblockThread(): void {
    this.#clock.setHung(false);
    this.#clock.countChange();
    Atomics.store(this.#pauseCell, 0, this.#lastPause);
    Atomics.notify(this.#pauseCell, 0);
  }

  /** Asks the node to close its sockets and end. Kills it when it takes too long. */
  async stop(how: { readonly handsOver: boolean; readonly keepsData: boolean }): Promise<void> {
    this.#unblockThread();
    this.post({ type: 'stop', ...how });
    const timer = setTimeout(() => void this.kill(), stopMsMax);
    await this.death;
    clearTimeout(timer);
  }

  #handle(message: FromNode): void {
    switch (message.type) {
      case 'thread':
        this.#findThread(message.threadId);
        break;
      case 'ended':
        this.#endError = message.error;
        break;
      case 'adminAnswered':
        this.#adminRequests.settle(message.number, message.outcome);
        break;
      case 'questionAnswered':
        this.#questions.settle(message.number, message.answer);
        break;
      case 'defaultUserRestored':
        this.#restorations.settle(message.number, message.isDone);
        break;
      case 'cleared':
        this.#clearings.settle(message.number, message.isDone);
        break;
      case 'clientsDrained':
        this.#drains.settle(message.number, true);
        break;
      case 'linkFaultsObeyed':
        this.#linkFaults.settle(message.number, true);
        break;
      case 'paused':
        // Cancel pending requests: the pause may last indefinitely, and another node may be able to answer.
        for (const requests of [
          this.#adminRequests,
          this.#questions,
          this.#restorations,
          this.#clearings,
          this.#drains,
        ])
          requests.end();
        this.#pauseEvents.emit(`paused ${message.number}`);
        break;
      case 'resumed':
        this.#pauseEvents.emit(`resumed ${message.number}`);
        break;
      case 'running':
        this.#isRunning = true;
        break;
      case 'report':
      case 'events':
      case 'stepReport':
      case 'traffic':
      case 'clientSide':
      case 'lines':
      case 'heldChanged':
      case 'hasUsers':
        // These message types are only forwarded, by the `#onMessage` call below.
        break;
      default:
        unreachable(message);
    }
    this.#onMessage(message);
  }

  #findThread(threadId: number): void {
    const thread = this.#pool.threads.find((worker) => worker.threadId === threadId) ?? null;
    if (thread) {
      this.#threadExit = new Promise<void>((resolve) => {
        thread.once('exit', resolve);
        this.#forgetThread = () => thread.off('exit', resolve);
      });
    }
    this.#thread.resolve(thread);
  }

  /** Handles the thread's unread messages. Piscina may report that the node ended before they are delivered. */
  #handleUnread(): void {
    const next = () => receiveMessageOnPort(this.#control);
    for (let unread = next(); unread; unread = next()) this.#handle(unread.message);
  }

  async #untilDead(task: Promise<void>): Promise<Death> {
    let failure: unknown = null;
    try {
      await task;
    } catch (error) {
      failure = error;
    }
    this.#handleUnread();
    if (failure !== null) {
      this.#thread.resolve(null);
      if (await this.#thread.promise) await Promise.all([this.#threadExit, this.#controlClosed]);
    }
    this.#forgetThread();
    this.#control.close();
    // The node's last messages can lead to new requests before its handle learns of the death.
    for (const requests of [
      this.#adminRequests,
      this.#questions,
      this.#restorations,
      this.#clearings,
      this.#drains,
      this.#linkFaults,
    ])
      requests.close();
    if (this.#killedOrder !== null) return { type: 'killed', order: this.#killedOrder };
    if (failure === null) return { type: 'stopped' };
    return { type: 'crashed', error: this.#endError ?? toErrorData(failure) };
  }
}

function answerTimeoutError(node: string): LetoError {
  const message = `${node} did not answer within ${answerMsMax / 1000} s; it may be paused or busy`;
  return new LetoError('LETO_TIMED_OUT', `${message}: resume it, or try again`);
}

function tooManyQuestions(node: string): LetoError {
  return new LetoError('LETO_NODE_STATE', `too many questions to ${node} at once; try again`);
}
