/**
 * Runs a Replica in the real world: batches its inputs into turns and hands its effects to
 * handlers. All inputs since the last turn go in together and their effects come out together, so
 * that under load one synced write serves many requests. The handlers themselves are in node.ts.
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
  /** Called first, before anything of a turn leaves the node: observers see no effect before it. */
  turnTaken(effects: Effects): void;
  persist(persist: Persist, onPersisted: () => void): void;
  send(messages: readonly Message[]): void;
  answer(answers: readonly Answer[]): void;
  answerAdmin(answers: readonly AdminAnswer[]): void;
  readChunk(request: ChunkRequest, onRead: (chunk: SnapshotChunk | null) => void): void;
  /** Called when the effects of a turn, if any, are carried out. */
  turnEnded(): void;
}

/**
 * How long one turn accepts requests before it yields to the event loop, which handles heartbeats.
 */
const turnMsMax = 5;
/** How many requests are handled between two checks of the clock. */
const requestsPerClockCheck = 32;
/** A request with more arguments than this may take long, so the clock is checked after it. */
const quickArgumentsMax = 32;
/**
 * For so long after a turn that the event loop began, turns may be prompt. So the loop still turns, and all that
 * piles up during a stall goes into one turn.
 */
const promptMsMax = 5;
/** With more entries under way than this a node is busy, and inputs gather for a turn. */
const promptEntriesMax = 2;
/** The longest real time until the next look at the timers. */
const timerMsMax = 1000;
/** The shortest, so that a deadline which rounding puts just ahead causes no busy loop. */
const timerMsMin = 1;

/** While the clock is stopped, no timer fires and messages are held; all other inputs go in. */
export class Driver {
  readonly #replica: Replica;
  readonly #clock: ClusterClock;
  readonly #effectHandlers: EffectHandlers;
  /** Inputs from the disk, the peers and the timers, which all go in before the next request. */
  readonly #inbox = new Fifo<Input>();
  readonly #requests = new GatheredRequests(
    // A follower refuses writes at once.
    () => (this.#replica.raftState.leadership ? this.#uncommittedCount : 0),
    () => this.#takeTurnSoon(),
  );
  #isTurnDue = false;
  /** By `performance.now()`. */
  #promptUntilMs = 0;
  readonly #held: HeldMessages;
  /** The number of disk operations in progress: writes and reads of snapshot chunks. */
  #diskTasks = 0;
  #onIdle: (() => void)[] = [];
  #isRunning = false;
  #timer: NodeJS.Timeout | null = null;
  /** When the timer fires, in virtual time, unless the speed changes. */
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
    // Held messages go first, also when time runs again but the node has not been told yet.
    if (this.#clock.isStopped || this.#held.count > 0) this.#held.add(message);
    else this.deliver(message);
  }

  /**
   * Calls `giveInputs`. A node that is not busy takes their turn before this returns, which saves the way through
   * the event loop. It must be called by an event, and never within a turn.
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
   * Makes the election timer expire in a turn of its own, which ends before this returns. The thread may
   * be paused by the next message that it handles, and would campaign when it resumes, long after.
   * The node may have confirmed a lease that others still trust, so this disturbs time (6.4.1).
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

  /** Tells the replica that a backup reads the snapshot in force. */
  snapshotRead(): void {
    this.#push({ type: 'snapshotRead' });
  }

  peerLost(peer: NodeId): void {
    this.#push({ type: 'peerLost', peer });
  }

  /** Tells the replica where a node listens for peers; null when that is not known any more. */
  nodeAddress(node: NodeId, address: string | null): void {
    this.#push({ type: 'nodeAddress', node, address });
  }

  /** Tells the replica the latest rule set that a peer supports; null when it has disconnected. */
  peerRuleSet(peer: NodeId, ruleSetMax: number | null): void {
    this.#push({ type: 'peerRuleSet', peer, ruleSetMax });
  }

  /**
   * Wakes up at the replica's next deadline. A stopped clock needs no timer, since `clockChanged`
   * sets one. A timer that is set already stays when the deadline has moved away, as it does with
   * every heartbeat; it is set anew when it fires.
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
    this.#clockReader.tell(this.#replica);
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
      // Refusals come out at the end of the turn, and only then hold back the forwarder's later writes.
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
    // A write is committed sooner when the followers, whose path is longer, are woken up first.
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
