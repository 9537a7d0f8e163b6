/**
 * The event loop around a Replica. Each turn feeds in all inputs that arrived since the previous turn and passes the
 * resulting effects to the handlers in node.ts. Because of this batching, one fsync serves many requests under load.
 *
 * The driver sets the replica's time once per turn. If the replica read an injected clock instead, the time could
 * change in the middle of a batch of inputs. Real time decides only when a command runs, never what the command does.
 *
 * The CPU time of a turn depends mostly on how many different functions it runs. That is because a thread that has
 * slept finds the processor's caches cold, and because V8 compiles each function again in every thread. A turn
 * therefore does not poll every part of the node. Instead, each part signals when it has work.
 */

import { performance } from 'node:perf_hooks';
import { Fifo } from '../../core/base/index.ts';
import type { ClusterClock } from '../../core/control/index.ts';
import {
  type ChunkRequest,
  diskWaitIntervalMs,
  type Message,
  type Persist,
  type RaftState,
  type SnapshotChunk,
  type SnapshotDrop,
} from '../../core/raft/index.ts';
import type { AdminAnswer, Answer, Effects, Input, Replica } from '../../core/replica/index.ts';
import { SleepMeter } from '../platform/index.ts';
import type { StoredClockMark } from '../storage/index.ts';
import { ClockReader } from './clock-reader.ts';
import { type DriverRequest, GatheredRequests } from './gathered-requests.ts';
import type { HeldMessages } from './held-messages.ts';

/** Performs the I/O that the replica asks for. Inputs that a handler produces are processed in the next batch. */
export interface EffectHandlers {
  /** Called after a batch of inputs but before the resulting I/O, so that observers see the new state first. */
  turnTaken(effects: Effects): void;
  persist(
    persist: Persist,
    onPersisted: (snapshotDrop?: SnapshotDrop | null) => void,
    clockMark: StoredClockMark | null,
  ): void;
  send(messages: readonly Message[]): void;
  answer(answers: readonly Answer[]): void;
  answerAdmin(answers: readonly AdminAnswer[]): void;
  readChunk(request: ChunkRequest, onRead: (chunk: SnapshotChunk | null) => void): void;
  /** Called once all the disk writes, messages and replies resulting from a batch of inputs have been issued. */
  turnEnded(): void;
}

type PlainInput = Exclude<Input, { type: 'request' | 'message' | 'electionTimeout' }>;

/** Slow work outside the replica, with its estimated duration. */
interface LongTask {
  readonly estimatedUs: number;
  run(): void;
}

/** How long the node may process client requests before it yields, so that heartbeats are not delayed. */
const turnMsMax = 5;
/**
 * How long a turn may run commands. The replica's own budget counts steps, which take many times longer than estimated
 * on a busy machine, or before V8 has optimized the Lua interpreter.
 */
const commandsMsMax = 20;
/** How many requests are handled between two checks of the clock. */
const requestsPerClockCheck = 32;
/** A request with more arguments than this may take long, so the clock is checked after it. */
const quickArgumentsMax = 32;
/**
 * How long the driver may spend on inputs synchronously, as they arrive, before it must use `setImmediate` again. This
 * keeps the event loop from starving.
 */
const promptMsMax = 5;
/** After a longer gap between two turns, the thread may have stalled. The inputs that have piled up become one batch. */
const stallMsMin = 100;
/** With more uncommitted entries than this, the node batches its inputs instead of processing each on arrival. */
const promptEntriesMax = 2;
/** The longest real time between two checks of the replica's timers. */
const timerMsMax = 1000;
/** The shortest timer delay. Prevents a busy loop when rounding leaves a deadline just in the future. */
const timerMsMin = 1;

const noEffects: Effects = {
  persist: null,
  messages: [],
  answers: [],
  adminAnswers: [],
  chunkRequests: [],
  events: [],
  dropped: [],
  uncertain: [],
  hasMore: false,
};

/** Runs a replica's event loop. Stopping the cluster's clock suspends only timers and incoming Raft messages. */
export class Driver {
  readonly #replica: Replica;
  readonly #raft: Readonly<RaftState>;
  readonly #clock: ClusterClock;
  readonly #effectHandlers: EffectHandlers;
  /** Inputs from the disk, peers and timers. They are all processed before any client request. */
  readonly #inbox = new Fifo<Input>();
  readonly #requests = new GatheredRequests(
    // A leader batches client writes while it has uncommitted entries.
    // A follower only rejects writes, so it reports 0 to avoid delaying them.
    () => (this.#raft.leadership ? this.#uncommittedCount() : 0),
    () => this.#takeTurnSoon(),
  );
  /** Bounded by the number of connections, each of which waits for its task. */
  readonly #longTasks = new Fifo<LongTask>();
  #isTurnDue = false;
  /** The time spent on turns since the driver last yielded to the event loop. */
  #promptMs = 0;
  /** The `performance.now()` time at which the latest turn began. */
  #turnBeganMs = Number.NEGATIVE_INFINITY;
  /** The messages that wait while the clock is stopped. */
  readonly held: HeldMessages;
  /** The number of disk operations in progress: writes and reads of snapshot chunks. */
  #diskTasks = 0;
  #isWriting = false;
  /** One timer serves consecutive writes, because making and clearing one for each is costly. */
  #diskWaitTimer: NodeJS.Timeout | undefined;
  #onIdle: (() => void)[] = [];
  #isRunning = false;
  #timer: NodeJS.Timeout | null = null;
  /** The virtual time at which `#timer` fires, unless the speed changes. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  readonly #clockReader: ClockReader;
  /** The `performance.now()` time at which this turn stops running commands. Null until the replica first asks. */
  #commandsEndMs: number | null = null;
  readonly #isOverdue = () => {
    const nowMs = performance.now();
    this.#commandsEndMs ??= nowMs + commandsMsMax;
    return nowMs >= this.#commandsEndMs;
  };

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
    this.held = held;
    this.#clockReader = new ClockReader(clock, Date.now, trustsClock, new SleepMeter());
    this.#raft = replica.raftState;
  }

  /** `clockMark` is the one that the node stored before it went down. */
  start(clockMark: StoredClockMark | null = null): void {
    if (clockMark) this.#clockReader.resume(this.#replica, clockMark);
    this.#isRunning = true;
    this.#setTimer();
  }

  /** Stops processing and discards queued inputs. No further disk write, message or reply is issued. */
  stop(): void {
    this.#isRunning = false;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    this.#stopDiskWaitTimer();
    this.#inbox.clear();
    this.#longTasks.clear();
    this.#requests.remove(this.#requests.all.length);
    this.#onIdle.length = 0;
  }

  request(request: DriverRequest): void {
    this.#requests.add(request);
  }

  /** Calls `run`, which blocks this thread for about `estimatedUs` microseconds, once the peers have been warned. */
  runLong(estimatedUs: number, run: () => void): void {
    this.#longTasks.add({ estimatedUs, run });
    this.#takeTurnSoon();
  }

  /** Handles a peer's message, synchronously unless the node is busy. Must be called as `promptly` is. */
  receive(message: Message): void {
    const nowMs = performance.now();
    if (this.#holdsMessages() || this.#isBusy(nowMs)) this.message(message);
    else this.#takePromptTurn(nowMs, { type: 'message', message });
  }

  message(message: Message): void {
    if (this.#holdsMessages()) this.held.add(message);
    else this.deliver(message);
  }

  /** Just after the clock resumes, messages that arrived while it was stopped may still be queued. None may overtake them. */
  #holdsMessages(): boolean {
    return this.#clock.isStopped || this.held.count > 0;
  }

  /**
   * Calls `giveInputs` and, unless the node is busy, processes those inputs synchronously, saving a trip through the
   * event loop. Must be called from an event handler, never while the driver is already processing inputs.
   */
  promptly(giveInputs: () => void): void {
    const nowMs = performance.now();
    if (this.#isBusy(nowMs)) {
      giveInputs();
      return;
    }
    this.#isTurnDue = true;
    giveInputs();
    this.#isTurnDue = false;
    if (this.#inbox.length > 0 || this.#requests.isDue) this.#takePromptTurn(nowMs);
    else if (this.#longTasks.length > 0) this.#takeTurnSoon();
  }

  /** True if an input must wait to be batched with others. */
  #isBusy(nowMs: number): boolean {
    if (this.#isTurnDue || this.#uncommittedCount() > promptEntriesMax) return true;
    return this.#promptMs >= promptMsMax || nowMs - this.#turnBeganMs >= stallMsMin;
  }

  #takePromptTurn(nowMs: number, input?: Input): void {
    this.#turnBeganMs = nowMs;
    this.#takeTurn(input);
    this.#promptMs += performance.now() - nowMs;
  }

  /** Passes a message on to the replica without holding it, even while the clock is stopped. */
  deliver(message: Message): void {
    this.#inbox.add({ type: 'message', message });
    this.#takeTurnSoon();
  }

  /** Must be called after the clock has changed. Delivers held messages once time runs again. */
  clockChanged(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#clock.isStopped) return;
    for (const message of this.held.takeAll()) this.deliver(message);
    this.#setTimer();
  }

  /**
   * Forces an election timeout, synchronously: otherwise a `pause` command could block the thread first, and the node
   * would campaign only on resuming. It also invalidates all read leases, because a leader may still rely on this node
   * waiting out its timeout (dissertation 6.4.1).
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

  /**
   * Sets a timer for the replica's next deadline, unless the clock is stopped; `clockChanged` sets one when it resumes.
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
   * Fires the replica's due timers. Runs after the queued messages: following a stall, the election timer has expired
   * while heartbeats still wait in the queue, and the heartbeats must count first.
   */
  #maybeTick(): void {
    if (this.#clock.isStopped) return;
    if (this.#replica.nextDeadlineMs <= this.#raft.nowMs) this.#replica.handle({ type: 'tick' });
  }

  /** Queues an input for the next turn. Requests, messages and forced timeouts have methods of their own. */
  push(input: PlainInput): void {
    this.#inbox.add(input);
    this.#takeTurnSoon();
  }

  #takeTurnSoon(): void {
    if (this.#isTurnDue) return;
    this.#isTurnDue = true;
    setImmediate(() => {
      this.#promptMs = 0;
      this.#turnBeganMs = performance.now();
      this.#takeTurn();
    });
  }

  /** `input` is one that has just arrived, and skips the empty inbox. */
  #takeTurn(input?: Input): void {
    this.#isTurnDue = false;
    if (!this.#isRunning) return;
    this.#clockReader.update(this.#replica);
    if (input) this.#replica.handle(input);
    while (this.#inbox.length > 0) this.#replica.handle(this.#inbox.take() as Input);
    if (!this.#timer) this.#maybeTick();
    if (this.#requests.isDue) this.#handleRequests();
    if (this.#longTasks.length > 0) this.#endTurnWithLongTask();
    else this.#endTurn();
  }

  /** The task runs before any further turn, because a leader's next message would cancel its announcement. */
  #endTurnWithLongTask(): void {
    const task = this.#longTasks.take() as LongTask;
    this.#replica.announceLongTurn(task.estimatedUs);
    this.#endTurn();
    task.run();
    this.#takeTurnSoon();
  }

  #endTurn(): void {
    const { hasEffects } = this.#replica;
    const effects = hasEffects ? this.#replica.takeEffects(this.#isOverdue) : noEffects;
    this.#commandsEndMs = null;
    this.#effectHandlers.turnTaken(effects);
    if (hasEffects) this.#carryOut(effects);
    this.#effectHandlers.turnEnded();
    if (effects.hasMore || this.#requests.isDue) this.#takeTurnSoon();
    if (this.#onIdle.length > 0 && this.#isIdle)
      for (const onIdle of this.#onIdle.splice(0)) onIdle();
    // Without effects, only a follower's random election timeout can move a deadline ahead of the running timer.
    if (hasEffects || !this.#raft.leadership || !this.#timer) this.#setTimer();
  }

  get #isIdle(): boolean {
    const hasInputs = this.#inbox.length + this.#requests.all.length > 0;
    return !this.#isTurnDue && this.#diskTasks === 0 && !hasInputs;
  }

  #uncommittedCount(): number {
    const { log, commitIndex } = this.#raft;
    return log.lastIndex - commitIndex;
  }

  #handleRequests(): void {
    const endMs = performance.now() + turnMsMax;
    let count = 0;
    for (const request of this.#requests.all) {
      const { lastIndex } = this.#raft.log;
      this.#replica.handle({ type: 'request', request });
      count += 1;
      // End the batch when a write forwarded by a peer is rejected. To keep their order, that peer's later writes must
      // be rejected too, and that takes effect only when the batch's replies go out.
      if (isOrderedWrite(request) && this.#raft.log.lastIndex === lastIndex) break;
      const isCheckDue =
        count % requestsPerClockCheck === 0 || request.command.args.length > quickArgumentsMax;
      if (isCheckDue && performance.now() >= endMs) break;
    }
    this.#requests.remove(count);
  }

  #carryOut(effects: Effects): void {
    const { persist, messages, answers, adminAnswers, chunkRequests } = effects;
    // Send before persisting. Followers need a round trip as well as a disk write, so they should start first.
    if (messages.length > 0) this.#effectHandlers.send(messages);
    if (persist) this.#persist(persist);
    if (answers.length > 0) this.#effectHandlers.answer(answers);
    if (adminAnswers.length > 0) this.#effectHandlers.answerAdmin(adminAnswers);
    for (const request of chunkRequests) {
      this.#diskTasks += 1;
      this.#effectHandlers.readChunk(request, (chunk) =>
        this.#pushFromDisk({ type: 'chunk', request, chunk }),
      );
    }
  }

  #persist(persist: Persist): void {
    if (this.#diskWaitTimer) this.#diskWaitTimer.refresh();
    else this.#startDiskWaitTimer();
    this.#isWriting = true;
    this.#diskTasks += 1;
    const onPersisted = (snapshotDrop: SnapshotDrop | null = null) => {
      this.#isWriting = false;
      this.#pushFromDisk({ type: 'persisted', snapshotDrop });
    };
    this.#effectHandlers.persist(persist, onPersisted, this.#clockReader.takeMark(this.#replica));
  }

  /** Times a write by counting intervals, so that a pause of this thread counts as one, however long it is. */
  #startDiskWaitTimer(): void {
    const realMs = diskWaitIntervalMs(this.#raft.options);
    this.#diskWaitTimer = setInterval(() => {
      if (!this.#isWriting) this.#stopDiskWaitTimer();
      else if (!this.#clock.isStopped)
        this.push({ type: 'diskWaited', ms: realMs * this.#clock.speed });
    }, realMs).unref();
  }

  #stopDiskWaitTimer(): void {
    clearInterval(this.#diskWaitTimer);
    this.#diskWaitTimer = undefined;
  }

  #pushFromDisk(input: PlainInput): void {
    this.#diskTasks -= 1;
    this.push(input);
  }
}

function isOrderedWrite({ client, command }: DriverRequest): boolean {
  return (
    client.isForwarder === true && client.writeOrder === 'kept' && command.spec.kind === 'write'
  );
}
