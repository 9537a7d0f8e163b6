/** Passes everything that happens in a simulation to the checkers of its invariants. */

import type {
  AppendEntries,
  Configuration,
  Message,
  Persist,
  RequestVoteReply,
} from '../../../../src/core/raft/index.ts';
import type { AdminAnswer, Answer, Effects, Replica } from '../../../../src/core/replica/index.ts';
import type { SimAdminRequest } from '../admin-request.ts';
import type { SimNode } from '../node.ts';
import type { Operation } from '../operation.ts';
import { firstMachine, type Settings } from '../settings.ts';
import { AdminRequests } from './admin-requests.ts';
import { Bounds } from './bounds.ts';
import { Clients } from './clients.ts';
import { Committed } from './committed.ts';
import { Dates } from './dates.ts';
import { Durability } from './durability.ts';
import { Elections } from './elections.ts';
import { HardStates } from './hard-state.ts';
import { Heartbeats } from './heartbeats.ts';
import { Leases } from './leases.ts';
import { Lifetimes } from './lifetimes.ts';
import { LogTimes } from './log-times.ts';
import { Logs } from './logs.ts';
import { Memberships } from './memberships.ts';
import { ProgressChecker } from './progress.ts';
import { SnapshotProgressChecker } from './snapshot-progress.ts';
import { Snapshots } from './snapshots.ts';
import { StateMachines } from './state-machine.ts';

/** Describes how the nodes' clocks behave in this run. */
export interface Clocks {
  /** True when clocks may jump forward. */
  readonly jump: boolean;
  /** The largest fraction by which a clock runs faster or slower than the simulator's time. */
  readonly driftMax: number;
  /** How late a node may handle a timer that is due. */
  readonly timerLateMsMax: number;
  /**
   * Returns the time on the clock that all nodes share, or the simulator's time if they share none.
   */
  readonly nowMs: () => number;
}

/**
 * All checkers of one run. They keep their records outside the nodes, so a crash cannot erase them.
 */
export class Checkers {
  readonly elections: Elections;
  readonly committed: Committed;
  readonly clients: Clients;
  readonly snapshots: Snapshots;
  readonly adminRequests: AdminRequests;
  readonly heartbeats: Heartbeats;
  readonly #memberships: Memberships;
  readonly #logs: Logs;
  readonly #hardStates: HardStates;
  readonly #durability: Durability;
  readonly #progress: ProgressChecker;
  readonly #machines: StateMachines;
  readonly #bounds: Bounds;
  readonly #snapshotProgress = new SnapshotProgressChecker();
  readonly #logTimes = new LogTimes();
  readonly #dates = new Dates();
  /** Null when clocks may jump, because leases assume that they do not (6.4.1). */
  readonly #leases: Leases | null;
  /** Null when clocks may jump, because keys then do not expire on time. */
  readonly #lifetimes: Lifetimes | null;

  /** `first` is the cluster's membership at the start of the simulation. */
  constructor(nodes: readonly SimNode[], first: Configuration, settings: Settings, clocks: Clocks) {
    const { replica: limits } = settings;
    this.elections = new Elections(nodes);
    this.committed = new Committed(nodes, first, firstMachine(settings));
    this.clients = new Clients(this.committed);
    this.snapshots = new Snapshots(this.committed);
    this.adminRequests = new AdminRequests(
      nodes,
      this.committed,
      this.elections,
      limits.adminTimeoutMs,
    );
    this.#memberships = new Memberships(this.committed);
    const { elections, committed } = this;
    this.#logs = new Logs(nodes.length, { elections, committed, memberships: this.#memberships });
    this.#hardStates = new HardStates(nodes.length);
    this.#durability = new Durability(nodes);
    this.#progress = new ProgressChecker(nodes);
    this.#machines = new StateMachines(nodes.length, this.committed);
    this.#bounds = new Bounds(limits);
    this.heartbeats = new Heartbeats(settings);
    this.#leases = clocks.jump ? null : new Leases(this.committed);
    this.#lifetimes = clocks.jump ? null : new Lifetimes(this.committed, clocks);
  }

  afterStart(node: SimNode, replica: Replica): void {
    const { raftState: raft } = replica;
    this.#hardStates.afterStart(node);
    this.#durability.afterStart(node, raft);
    this.#logs.afterStart(node, raft);
    this.snapshots.afterStart(node, replica);
    this.committed.afterStart(node, raft);
    this.#machines.afterStart(node, raft);
    this.#logTimes.afterStart(node, replica);
  }

  afterCrash(node: SimNode): void {
    this.elections.afterCrash(node);
    this.committed.afterCrash();
  }

  /** `lastIndexBefore` is the end of the node's log before it handled the request. */
  afterRequest(
    node: SimNode,
    replica: Replica,
    operation: Operation,
    lastIndexBefore: number,
  ): void {
    const { raftState: raft } = replica;
    const logged = this.clients.afterRequest(node, operation, raft, lastIndexBefore);
    this.#afterStep(node, replica, logged);
  }

  /** Called after a node has handled any input other than a client request, such as a message or a completed disk write. */
  afterInput(node: SimNode, replica: Replica): void {
    this.#afterStep(node, replica, []);
    this.#logTimes.afterInput(node, replica);
  }

  #afterStep(node: SimNode, replica: Replica, logged: readonly Operation[]): void {
    const { raftState: raft } = replica;
    for (const operation of logged) this.#bounds.afterLogged(node, raft, operation);
    this.#hardStates.afterInput(node, raft);
    const isElected = this.elections.afterInput(node, raft);
    this.#logs.afterInput(node, raft, logged);
    if (isElected) this.committed.afterElection(node, raft);
    this.committed.afterInput(node, raft);
    this.#dates.afterInput(node, replica);
    this.#lifetimes?.afterInput(raft);
  }

  /**
   * Called after `takeEffects` has returned the node's pending work (disk writes, messages and replies), before any of
   * it is carried out. `lastIndexBefore` is the node's last log index before that call.
   */
  afterEffects(node: SimNode, replica: Replica, effects: Effects, lastIndexBefore: number): void {
    const { raftState: raft } = replica;
    const logged = this.clients.afterAppends(node, raft, lastIndexBefore, effects.answers);
    this.#afterStep(node, replica, logged);
    this.#progress.afterEffects(node, raft);
    this.#snapshotProgress.afterEffects(node, raft, effects.persist);
    this.#machines.afterEffects(node, replica);
    this.#memberships.afterEffects(node, raft);
    this.adminRequests.afterEffects(node, raft, lastIndexBefore);
    this.#bounds.afterEffects(node, raft, effects);
  }

  afterAppendEntries(node: SimNode, replica: Replica, message: AppendEntries): void {
    this.#logTimes.afterAppendEntries(node, replica, message);
  }

  afterVote(node: SimNode, replica: Replica, message: RequestVoteReply): void {
    this.#logTimes.afterVote(node, replica, message);
  }

  /** Called after a node has run its timers, and has sent the replies that were due. */
  afterTick(node: SimNode, replica: Replica): void {
    const { raftState: raft } = replica;
    this.#logTimes.afterTick(node, replica);
    this.#bounds.afterTick(node, raft);
    this.adminRequests.afterTick(node, raft);
  }

  /**
   * Called after one pass of a node's event loop. `isDisturbed` is true if the node learned in that pass that its
   * timing cannot be trusted, for example because of a pause or a change of clock speed.
   */
  afterTurn(node: SimNode, replica: Replica, isDisturbed: boolean): void {
    this.#leases?.afterTurn(node, replica.raftState, isDisturbed);
    this.#logTimes.afterTurn(node, replica);
  }

  /** Runs the checks that compare all nodes. Called each time one node has finished a pass of its event loop. */
  afterStep(nodes: readonly SimNode[], nowMs: number): void {
    this.#leases?.afterStep(nodes, nowMs);
  }

  beforeMessage(node: SimNode, message: Message): void {
    this.#durability.beforeMessage(node, message);
    this.#logTimes.beforeMessage(node, message);
    this.elections.afterMessage(node, message);
  }

  beforeWritten(node: SimNode, persist: Persist): void {
    this.#durability.beforeWritten(node, persist);
    this.committed.beforeWritten(node, persist);
    this.snapshots.beforeWritten(node, persist);
  }

  beforeAdminRequest(replica: Replica, request: SimAdminRequest): void {
    this.adminRequests.beforeHandled(replica, request);
  }

  afterAdminAnswer(node: SimNode, answer: AdminAnswer): void {
    this.adminRequests.afterAnswer(node, answer);
  }

  afterAnswer(node: SimNode, answer: Answer): void {
    this.clients.afterAnswer(node, answer);
  }

  /** Runs the checks that are too slow for every step. */
  checkWhole(nodes: readonly SimNode[]): void {
    for (const node of nodes) {
      if (!node.replica) continue;
      this.#logs.checkWhole(node, node.replica.raftState);
      this.#machines.check(node, node.replica);
      this.#bounds.checkUncommitted(node, node.replica.raftState);
    }
  }
}
