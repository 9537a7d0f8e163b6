/**
 * The event loop around a Replica. Each turn feeds in all inputs that arrived since the previous turn and passes the
 * resulting effects to the handlers in node.ts. Because of this batching, one fsync serves many requests under load.
 */

import { performance } from 'node:perf_hooks';
import { Fifo } from '../../core/base/index.js';
import type { ClusterClock } from '../../core/control/index.js';
import type {
  ChunkRequest,
  Message,
  NodeId,
  Persist,
  SnapshotChunk,
} from '../../core/raft/index.js';
import type {
  AdminAnswer,
  AdminRequest,
  Answer,
  Effects,
  Input,
  Replica,
} from '../../core/replica/index.js';
import { ClockReader } from './clock-reader.js';
import { type DriverRequest, GatheredRequests } from './gathered-requests.js';
import type { HeldMessages } from './held-messages.js';

/** Carries out effects. Inputs that a handler gives to the driver go into the next turn. */
export interface EffectHandlers {
  /** Called before any of a turn's effects are carried out, so that observers see the new state first. */
  turnTaken(effects: Effects): void;
  persist(persist: Persist, onPersisted: () => void): void;
  send(messages: readonly Message[]): void;
  answer(answers: readonly Answer[]): void;
  answerAdmin(answers: readonly AdminAnswer[]): void;
  readChunk(request: ChunkRequest, onRead: (chunk: SnapshotChunk | null) => void): void;
  /** Called after all of a turn's effects have been carried out. */
  turnEnded(): void;
}

/** The time that one turn may spend on requests before it yields, so that heartbeats are not delayed. */
const turnMsMax = 5;
/** How many requests are handled between two checks of the clock. */
const requestsPerClockCheck = 32;
/** A request with more arguments than this may take long, so the clock is checked after it. */
const quickArgumentsMax = 32;
/**
 * `promptly` may run turns synchronously only for this long after a turn scheduled by `setImmediate`. This keeps the
 * event loop from starving, and batches the inputs that pile up during a stall into one turn.
 */
const promptMsMax = 5;
/** With more uncommitted entries than this, the node is busy and batches inputs instead of handling each inline. */
const promptEntriesMax = 2;
/** The longest real time between two checks of the replica's timers. */
const timerMsMax = 1000;
/** The shortest timer delay. Prevents a busy loop when rounding leaves a deadline just in the future. */
const timerMsMin = 1;

/** While the cluster's clock is stopped, timers do not fire and messages are held. Other inputs are processed. */
export class Driver {
  readonly #replica: Replica;
  readonly #clock: ClusterClock;
  readonly #effectHandlers: EffectHandlers;
  /** Inputs from the disk, peers and timers. They are all processed before any client request. */
  readonly #inbox = new Fifo<Input>();
  readonly #requests = new GatheredRequests(
    // A follower rejects writes immediately, so it reports nothing in flight for them to wait on.
    () => (this.#replica.raftState.leadership ? this.#uncommittedCount : 0),
    () => this.#takeTurnSoon(),
  );
  #isTurnDue = false;
  /** Turns may run synchronously until this `performance.now()` time. */
  #promptUntilMs = 0;
  readonly #held: HeldMessages;
  /** The number of disk operations in progress: writes and reads of snapshot chunks. */
  #diskTasks = 0;
  #onIdle: (() => void)[] = [];
  #isRunning = false;
  #timer: NodeJS.Timeout | null = null;
  /** The virtual time at which `#timer` fires, unless the speed changes. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  readonly #clockReader: ClockReader;

  constructor(
    replica: Replica,
    clock: ClusterClock,
    held: HeldMessages,
    effectHandlers: EffectHandlers,
    trustsClock = false,
  ) {
    this.#replica = replica;
    this.#clock = clock;
    this.#effectHandlers = effectHandlers;
    this.#held = held;
    this.#clockReader = new ClockReader(clock, Date.now, trustsClock);
  }

  start(): void {
    this.#isRunning = true;
    this.#setTimer();
  }

  /** Stops the turns: no further effect is carried out. */
  stop(): void {
    this.#isRunning = false;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    this.#inbox.clear();
    this.#requests.remove(this.#requests.all.length);
    this.#onIdle.length = 0;
  }

  request(request: DriverRequest): void {
    this.#requests.add(request);
  }

  admin(request: AdminRequest): void {
    this.#push({ type: 'admin', request });
  }

  message(message: Message): void {
    // Queue behind any held messages to keep their order, even if time has resumed and `clockChanged` is pending.
    if (this.#clock.isStopped || this.#held.count > 0) this.#held.add(message);
    else this.deliver(message);
  }

  /**
   * Calls `giveInputs` and, unless the node is busy, processes those inputs synchronously, saving a trip through the
   * event loop. Must be called from an event handler, never from within a turn.
   */
  promptly(giveInputs: () => void): void {
    const isBusy = this.#isTurnDue || this.#uncommittedCount > promptEntriesMax;
    if (isBusy || performance.now() >= this.#promptUntilMs) {
      giveInputs();
      return;
    }
    this.#isTurnDue = true;
    giveInputs();
    this.#isTurnDue = false;
    if (this.#inbox.length > 0 || this.#requests.isDue) this.#takeTurn();
  }

  /** The messages that wait while the clock is stopped. */
  get held(): HeldMessages {
    return this.#held;
  }

  /** Passes a message on to the replica without holding it, even while the clock is stopped. */
  deliver(message: Message): void {
    this.#push({ type: 'message', message });
  }

  /** Must be called after the clock has changed. Delivers held messages once time runs again. */
  clockChanged(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#clock.isStopped) return;
    for (const message of this.#held.takeAll()) this.deliver(message);
    this.#setTimer();
  }

  tick(): void {
    this.#push({ type: 'tick' });
  }

  /**
   * Expires the election timer synchronously. If this were deferred, the next message could pause the thread, and the
   * node would campaign much later, on resuming. It also counts as a clock change, because the node may have confirmed
   * a lease that others still rely on (6.4.1).
   */
  electionTimeout(): void {
    this.#clock.countChange();
    this.#inbox.add({ type: 'electionTimeout' });
    this.#takeTurn();
  }

  /** Calls back when every input has been handled and the resulting disk operations are done. */
  whenIdle(onIdle: () => void): void {
    this.#onIdle.push(onIdle);
    this.#takeTurnSoon();
  }

  /** Notifies the replica that a backup is reading the current snapshot. */
  snapshotRead(): void {
    this.#push({ type: 'snapshotRead' });
  }

  peerLost(peer: NodeId): void {
    this.#push({ type: 'peerLost', peer });
  }

  /** Gives the replica a node's Raft address, or null if the address is no longer known. */
  nodeAddress(node: NodeId, address: string | null): void {
    this.#push({ type: 'nodeAddress', node, address });
  }

  /** Gives the replica the latest rule set that a peer supports; null when it has disconnected. */
  peerRuleSet(peer: NodeId, ruleSetMax: number | null): void {
    this.#push({ type: 'peerRuleSet', peer, ruleSetMax });
  }

  /**
   * Schedules a turn for the replica's next deadline. A stopped clock needs no timer, because `clockChanged` sets one.
   * If the deadline has moved later, as it does with every heartbeat, the existing timer is kept and rescheduled when
   * it fires.
   */
  #setTimer(): void {
    const { nextDeadlineMs } = this.#replica;
    if (this.#timer && this.#timerDueMs <= nextDeadlineMs) return;
    if (!this.#isRunning || this.#clock.isStopped) return;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timerDueMs = nextDeadlineMs;
    const leftMs = (nextDeadlineMs - this.#clock.nowMs) / this.#clock.speed;
    const realMs = Math.min(Math.max(leftMs, timerMsMin), timerMsMax);
    this.#timer = setTimeout(() => this.#onTimer(), Math.ceil(realMs));
  }

  #onTimer(): void {
    this.#timer = null;
    this.#takeTurnSoon();
  }

  /**
   * Runs the timers of the replica after the messages of the turn. After a stall the election timer
   * has expired while heartbeats still wait in the queue, and those must count first.
   */
  #maybeTick(): void {
    if (this.#timer || this.#clock.isStopped) return;
    const { nextDeadlineMs, raftState } = this.#replica;
    if (nextDeadlineMs <= raftState.nowMs) this.#replica.handle({ type: 'tick' });
  }

  #push(input: Input): void {
    this.#inbox.add(input);
    this.#takeTurnSoon();
  }

  #takeTurnSoon(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    setImmediate(() => {
      this.#promptUntilMs = performance.now() + promptMsMax;
      this.#takeTurn();
    });
  }

  #takeTurn(): void {
    this.#isTurnDue = false;
    if (!this.#isRunning) return;
    this.#clockReader.update(this.#replica);
    while (this.#inbox.length > 0) this.#replica.handle(this.#inbox.take() as Input);
    this.#maybeTick();
    if (this.#requests.isDue) this.#handleRequests();
    const effects = this.#replica.takeEffects();
    this.#carryOut(effects);
    this.#effectHandlers.turnEnded();
    if (effects.hasMore || this.#requests.isDue) this.#takeTurnSoon();
    if (this.#onIdle.length > 0 && this.#isIdle)
      for (const onIdle of this.#onIdle.splice(0)) onIdle();
    this.#setTimer();
  }

  get #isIdle(): boolean {
    const hasInputs = this.#inbox.length + this.#requests.all.length > 0;
    return !this.#isTurnDue && this.#diskTasks === 0 && !hasInputs;
  }

  get #uncommittedCount(): number {
    const { log, commitIndex } = this.#replica.raftState;
    return log.lastIndex - commitIndex;
  }

  #handleRequests(): void {
    const endMs = performance.now() + turnMsMax;
    let count = 0;
    for (const request of this.#requests.all) {
      const { lastIndex } = this.#replica.raftState.log;
      this.#replica.handle({ type: 'request', request });
      count += 1;
      // End the turn after a rejected forwarded write. The forwarder's later writes are blocked only when the
      // rejection is emitted, at the end of the turn.
      if (isOrderedWrite(request) && this.#replica.raftState.log.lastIndex === lastIndex) break;
      const isCheckDue =
        count % requestsPerClockCheck === 0 || request.command.args.length > quickArgumentsMax;
      if (isCheckDue && performance.now() >= endMs) break;
    }
    this.#requests.remove(count);
  }

  #carryOut(effects: Effects): void {
    const { persist, messages, answers, adminAnswers, chunkRequests } = effects;
    this.#effectHandlers.turnTaken(effects);
    // Send before persisting: the followers' path is longer, so starting it first commits sooner.
    if (messages.length > 0) this.#effectHandlers.send(messages);
    if (persist) {
      this.#diskTasks += 1;
      this.#effectHandlers.persist(persist, () => this.#pushFromDisk({ type: 'persisted' }));
    }
    if (answers.length > 0) this.#effectHandlers.answer(answers);
    if (adminAnswers.length > 0) this.#effectHandlers.answerAdmin(adminAnswers);
    for (const request of chunkRequests) {
      this.#diskTasks += 1;
      this.#effectHandlers.readChunk(request, (chunk) =>
        this.#pushFromDisk({ type: 'chunk', request, chunk }),
      );
    }
  }

  #pushFromDisk(input: Input): void {
    this.#diskTasks -= 1;
    this.#push(input);
  }
}

function isOrderedWrite({ client, command }: DriverRequest): boolean {
  return (
    client.isForwarder === true && client.writeOrder === 'kept' && command.spec.kind === 'write'
  );
}
