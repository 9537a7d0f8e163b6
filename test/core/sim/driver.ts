/**
 * Feeds inputs to simulated nodes and carries out their effects (disk writes, messages and answers), as the event loop
 * of a real node does. Here the disk, network and clock are simulated, and a node may crash before any effect.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { ChunkRequest, Message, NodeId, Persist } from '../../../src/core/raft/index.ts';
import type {
  AdminAnswer,
  Answer,
  Effects,
  Input,
  Replica,
} from '../../../src/core/replica/index.ts';
import { adminRequestText, type SimAdminRequest } from './admin-request.ts';
import { checkNoEffects } from './checkers/announced-effects.ts';
import type { Checkers } from './checkers/checkers.ts';
import { leaderContactOf } from './checkers/elections.ts';
import type { SimQueue } from './cluster.ts';
import { exponential, type Network } from './network.ts';
import type { SimNode } from './node.ts';
import type { Operation } from './operation.ts';
import type { DiskSettings, Settings } from './settings.ts';
import {
  inputText,
  messageText,
  operationText,
  outcomeText,
  persistText,
  type Trace,
} from './trace.ts';
import { bytesOfEffects, bytesOfInput, longTurnMsOf } from './turn-weight.ts';

/** What the driver needs from the simulated cluster. */
interface DriverContext {
  readonly nowMs: number;
  readonly prng: Prng;
  readonly queue: SimQueue;
  readonly network: Network;
  readonly checkers: Checkers;
  readonly trace: Trace | null;
  readonly disk: DiskSettings;
  readonly settings: Settings;
  readonly drainsEffects: boolean;
  /** True when a node needs simulated time to handle its inputs, in proportion to the bytes involved. */
  readonly workTakesTime: boolean;
  write(node: SimNode, persist: Persist, ms: number): void;
  read(node: SimNode, request: ChunkRequest, ms: number): void;
  nodeOf(id: NodeId): SimNode | undefined;
  lateCopyMsMax(message: Message): number;
  mayTimeOut(node: SimNode): boolean;
  crash(node: SimNode): void;
  /** Called when a client has received its answer. */
  answered(operation: Operation): void;
}

/** The most calls of `takeEffects` that may follow one batch of inputs. */
const turnsMax = 10_000;
const overdueOneIn = 16;

/** Passes a node its queued inputs, then takes its effects and carries them out. */
export class Driver {
  readonly #world: DriverContext;
  /** A hash of everything that has happened. Equal hashes mean that two runs were equal. */
  hash = 0;

  constructor(world: DriverContext) {
    this.#world = world;
  }

  takeTurn(node: SimNode, replica: Replica): void {
    const { nowMs } = this.#world;
    const isDisturbed = node.clock.wasDisturbed;
    node.clock.update(replica, nowMs);
    const inputs = node.takeInbox();
    const { workTakesTime } = this.#world;
    node.turnBytes = 0;
    node.appliedBeforeTurn = replica.raftState.lastApplied;
    for (const input of inputs) {
      // A heartbeat earlier in the same inbox may have reset the election timer.
      if (input.type === 'electionTimeout' && !this.#world.mayTimeOut(node)) continue;
      if (workTakesTime) node.turnBytes += bytesOfInput(input, replica.raftState);
      this.#handle(node, replica, input);
    }
    for (let turn = 0; turn < turnsMax; turn += 1) {
      const { lastIndex } = replica.raftState.log;
      const { hasEffects, raftState } = replica;
      const { lastApplied } = raftState;
      const effects = this.#takeEffects(node, replica);
      if (!hasEffects) checkNoEffects(node, effects, raftState.lastApplied - lastApplied);
      this.#world.checkers.afterEffects(node, replica, effects, lastIndex);
      this.#world.checkers.heartbeats.afterEffects(
        node,
        replica.raftState,
        effects.messages,
        nowMs,
      );
      this.#mix(node, replica, effects);
      node.hasMore = effects.hasMore;
      if (!this.#carryOut(node, effects)) return;
      if (!effects.hasMore || !this.#world.drainsEffects) break;
    }
    this.#world.checkers.afterTurn(node, replica, isDisturbed);
    if (inputs.some(isTick)) this.#world.checkers.afterTick(node, replica);
  }

  /**
   * Collects the disk writes, messages and answers that the replica has ready. In runs where work takes simulated time,
   * also records how much work they represent.
   */
  #takeEffects(node: SimNode, replica: Replica): Effects {
    const { workTakesTime, settings, prng } = this.#world;
    // Sometimes tells the replica that its time slice is used up, as on a busy machine. The run's hash decides when, so
    // that no random number is consumed.
    const isOverdue = () => this.hash % overdueOneIn === 0;
    if (!workTakesTime) return replica.takeEffects(isOverdue);
    const { lastApplied } = replica.raftState;
    const longTurnMs = longTurnMsOf(replica, settings.replica);
    const effects = replica.takeEffects(isOverdue);
    node.turnBytes += bytesOfEffects(effects, replica.raftState, lastApplied);
    const isLong = longTurnMs > 0 && replica.raftState.lastApplied > lastApplied;
    node.longTurnMs = isLong ? longTurnMs * prng.next() : 0;
    return effects;
  }

  #handle(node: SimNode, replica: Replica, input: Input): void {
    const { checkers, trace, nowMs } = this.#world;
    trace?.add(nowMs, node.id, inputText(input));
    if (input.type === 'electionTimeout') node.clock.countChange();
    if (input.type === 'admin')
      checkers.beforeAdminRequest(replica, input.request as SimAdminRequest);
    if (input.type !== 'request') {
      const isPreVote = input.type === 'message' && input.message.type === 'PreVote';
      const before = isPreVote ? leaderContactOf(replica.raftState) : null;
      replica.handle(input);
      checkers.afterInput(node, replica);
      if (before) checkers.elections.afterPreVote(node, before, replica.raftState);
      if (input.type === 'message' && input.message.type === 'AppendEntries')
        checkers.afterAppendEntries(node, replica, input.message);
      if (input.type === 'message' && input.message.type === 'RequestVoteReply')
        checkers.afterVote(node, replica, input.message);
      return;
    }
    (input.request as Operation).logTimesMs.push(replica.logTimeMs);
    const { lastIndex } = replica.raftState.log;
    replica.handle(input);
    checkers.afterRequest(node, replica, input.request as Operation, lastIndex);
  }

  #mix(node: SimNode, { raftState: raft }: Replica, { messages, answers }: Effects): void {
    this.#mixNumber(this.#world.nowMs * 1000);
    this.#mixNumber(node.index * 8 + messages.length);
    this.#mixNumber(raft.currentTerm * 64 + answers.length);
    this.#mixNumber(raft.log.lastIndex);
    this.#mixNumber(raft.commitIndex);
  }

  #mixNumber(value: number): void {
    this.hash = Math.imul(this.hash ^ value, 0x01000193);
  }

  /**
   * Carries out writes, messages and answers in a random order, because the replica must not rely
   * on any order.
   */
  #carryOut(node: SimNode, effects: Effects): boolean {
    switch (this.#world.prng.below(3)) {
      case 0:
        return (
          this.#write(node, effects) && this.#send(node, effects) && this.#answer(node, effects)
        );
      case 1:
        return (
          this.#send(node, effects) && this.#answer(node, effects) && this.#write(node, effects)
        );
      default:
        return (
          this.#answer(node, effects) && this.#write(node, effects) && this.#send(node, effects)
        );
    }
  }

  /** Returns false when the node crashes before its next effect. */
  #survives(node: SimNode): boolean {
    if (node.effectsUntilCrash < 0) return true;
    node.effectsUntilCrash -= 1;
    if (node.effectsUntilCrash >= 0) return true;
    this.#world.crash(node);
    return false;
  }

  #write(node: SimNode, { persist }: Effects): boolean {
    if (persist === null) return true;
    if (!this.#survives(node)) return false;
    const { prng, nowMs, disk, trace } = this.#world;
    trace?.add(nowMs, node.id, persistText(persist));
    const writeMs = node.writeDelayMs + disk.writeMsMin + exponential(prng, disk.writeMsMean);
    this.#keepDiskBusy(node, writeMs * node.diskSlowness);
    this.#world.write(node, persist, writeMs * node.diskSlowness);
    if (persist.snapshot?.install && node.crashesAtInstall) this.#crashAtInstall(node, writeMs);
    return true;
  }

  /** Schedules a crash shortly before or after the disk write that installs a snapshot completes. */
  #crashAtInstall(node: SimNode, writeMs: number): void {
    const { prng, queue, nowMs } = this.#world;
    node.crashesAtInstall = false;
    const untilMs = prng.next() * writeMs * node.diskSlowness * 1.5;
    queue.add(nowMs + untilMs, 'crash', node, node.incarnation);
  }

  #send(node: SimNode, { messages, chunkRequests }: Effects): boolean {
    for (const request of chunkRequests) {
      if (!this.#survives(node)) return false;
      this.#read(node, request);
    }
    for (const message of messages) {
      if (!this.#survives(node)) return false;
      this.#world.checkers.beforeMessage(node, message);
      this.#post(node, message);
    }
    return true;
  }

  #read(node: SimNode, request: ChunkRequest): void {
    const { prng, disk } = this.#world;
    const readMs = node.readDelayMs + disk.writeMsMin + exponential(prng, disk.writeMsMean);
    this.#keepDiskBusy(node, readMs * node.diskSlowness);
    this.#world.read(node, request, readMs * node.diskSlowness);
  }

  #keepDiskBusy(node: SimNode, ms: number): void {
    node.diskBusyUntilMs = Math.max(node.diskBusyUntilMs, this.#world.nowMs + ms);
  }

  #post(node: SimNode, message: Message): void {
    const { network, nowMs, trace } = this.#world;
    const to = this.#world.nodeOf(message.to);
    if (!to) return;
    this.#maybeRepeatLate(node, to, message);
    const arrivals = network.isDuplicated() ? 2 : 1;
    for (let copy = 0; copy < arrivals; copy += 1) {
      // If the node has just run a slow command, the message leaves only after that command has finished.
      const atMs = network.arrivalMs(node.index, to.index, nowMs + node.longTurnMs, message);
      trace?.add(nowMs, node.id, `-> ${messageText(message)}${atMs === null ? ' LOST' : ''}`);
      if (atMs !== null) this.#scheduleArrival(atMs, node, to, message);
    }
  }

  #scheduleArrival(atMs: number, from: SimNode, to: SimNode, message: Message): void {
    if (message.type === 'TimeoutNow') to.lastTimeoutNowMs = Math.max(to.lastTimeoutNowMs, atMs);
    this.#world.queue.add(atMs, 'message', to, from.index, message);
  }

  /**
   * Duplicates some messages with a long delay, so that the copy arrives in a later term or after a
   * restart.
   */
  #maybeRepeatLate(node: SimNode, to: SimNode, message: Message): void {
    const { nowMs, prng } = this.#world;
    const lateMsMax = this.#world.lateCopyMsMax(message);
    if (lateMsMax === 0) return;
    const atMs = this.#world.network.arrivalMs(node.index, to.index, nowMs, message);
    if (atMs === null) return;
    this.#scheduleArrival(atMs + prng.next() * lateMsMax, node, to, message);
  }

  #answer(node: SimNode, { answers, adminAnswers }: Effects): boolean {
    for (const answer of answers) {
      if (!this.#survives(node)) return false;
      this.#answerClient(node, answer);
    }
    for (const answer of adminAnswers) {
      if (!this.#survives(node)) return false;
      this.#answerOperator(node, answer);
    }
    return true;
  }

  #answerOperator(node: SimNode, answer: AdminAnswer): void {
    const { checkers, trace, nowMs } = this.#world;
    const text =
      trace && `answers ${adminRequestText(answer.request)}: ${JSON.stringify(answer.outcome)}`;
    if (text) trace.add(nowMs, node.id, text);
    checkers.afterAdminAnswer(node, answer);
    node.openAdminRequests.delete(answer.request as SimAdminRequest);
  }

  #answerClient(node: SimNode, answer: Answer): void {
    const { checkers, trace, nowMs } = this.#world;
    const operation = answer.request as Operation;
    const text = trace && `answers ${operationText(operation)}: ${outcomeText(answer.outcome)}`;
    if (text) trace.add(nowMs, node.id, text);
    checkers.afterAnswer(node, answer);
    node.openOperations.delete(operation);
    this.#world.answered(operation);
  }
}

function isTick({ type }: Input): boolean {
  return type === 'tick';
}
