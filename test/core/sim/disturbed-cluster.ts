/**
 * A whole simulation: the nodes of cluster.ts with the clients, admin commands and faults that act on them. All
 * randomness comes from one seed.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import type { Command } from '../../../src/core/kv/index.ts';
import type { ReadMode } from '../../../src/core/raft/index.ts';
import { newAdminRequest, type SimAdminRequest } from './admin-request.ts';
import { Cluster, type SimOptions } from './cluster.ts';
import { Faults } from './faults.ts';
import { exponential } from './network.ts';
import type { SimNode } from './node.ts';
import { newOperation, type Operation, SimClient } from './operation.ts';
import { Operators } from './operators.ts';
import type { Settings } from './settings.ts';
import { Workload } from './workload.ts';

/** A cluster with clients, operators and faults. */
export class DisturbedCluster extends Cluster {
  readonly #workload: Workload;
  readonly #operators: Operators;
  readonly #faults: Faults;
  #quietUntilMs = 0;
  #hasClients = true;

  constructor(settings: Settings, prng: Prng, options: SimOptions) {
    super(settings, prng, options);
    this.#workload = new Workload(this.nodes, settings.workload, prng);
    this.#operators = new Operators(this.nodes, settings.operators, prng);
    this.#faults = new Faults(settings.faults, prng);
    for (let client = 0; client < settings.workload.clientCount; client += 1) {
      this.#scheduleClient(client);
    }
    if (settings.operators.kinds.length > 0) this.#scheduleOperator();
    this.#scheduleFault();
  }

  /** Runs the next event. */
  advance(): void {
    const event = this.queue.take();
    if (!event) return;
    this.nowMs = event.atMs;
    if (event.node) this.dispatch(event, event.node);
    else if (event.kind === 'client') this.#letClientSend(event.detail);
    else if (this.isCalm) return;
    else if (event.kind === 'echo') this.#letEchoRead();
    else if (event.kind === 'operator') this.#letOperatorAct();
    else if (event.kind === 'trap') this.#faults.runDueSteps(this);
    else this.#injectFault();
  }

  /** Ends the workload. */
  stopClients(): void {
    this.#hasClients = false;
  }

  /**
   * Ends all faults, and repairs every node. Clients keep sending until `stopClients` is called.
   */
  calm(): void {
    this.isCalm = true;
    this.network.calm();
    const { writeMsMin, writeMsMean } = this.disk;
    this.disk = { writeMsMin, writeMsMean: Math.min(writeMsMean, writeMsMin * 5) };
    for (const node of this.nodes) this.repair(node);
    this.time?.setSpeed(1);
  }

  /** Sends one request on a new connection. */
  send(node: SimNode, command: Command, readMode: ReadMode): Operation {
    const client = new SimClient(readMode);
    const connection = { node, incarnation: node.incarnation, client, operations: [] };
    const operation = newOperation(0, connection, command, this.checkers.clients.observedIndex);
    this.#request(operation);
    this.maybeTakeTurn(node);
    return operation;
  }

  override answered(operation: Operation): void {
    if (this.isCalm || !this.#workload.willEcho(operation)) return;
    const delayMs = exponential(this.prng, this.settings.network.delayMsMean);
    this.queue.add(this.nowMs + delayMs, 'echo', null);
  }

  mayWipe(node: SimNode): boolean {
    // An old snapshot or entry that still names the node can be on its way to an empty disk.
    const mayLearnOfIt = (other: SimNode) =>
      other !== node && other.disk.lastIndex === 0 && this.#hasMoreToStore(other);
    return this.checkers.committed.isForgotten(node) && !this.nodes.some(mayLearnOfIt);
  }

  #hasMoreToStore(node: SimNode): boolean {
    if (node.hasInput || node.disk.writing !== null) return true;
    return this.network.hasMessagesFor(node.index) || this.time?.holdsMessagesFor(node) === true;
  }

  loseTail(node: SimNode): void {
    this.crash(node);
    const countMax = this.checkers.committed.countSpareEntries(node);
    if (countMax === 0) return;
    const count = 1 + this.prng.below(countMax);
    this.trace?.add(this.nowMs, node.id, `loses its last ${count} entries`);
    node.loseTail(count);
  }

  transferAndCut(leader: SimNode, target: SimNode): void {
    this.leaderToCutOff = leader;
    this.sendAdmin(newAdminRequest(leader, { type: 'transfer', target: target.id }));
  }

  suspendFaults(untilMs: number): void {
    this.#quietUntilMs = untilMs;
  }

  scheduleDelayedStep(atMs: number): void {
    this.queue.add(atMs, 'trap', null);
  }

  #scheduleClient(client: number): void {
    const meanMs = this.settings.workload.thinkMsMean * this.#workload.delayFactor(client);
    this.queue.add(this.nowMs + exponential(this.prng, meanMs), 'client', null, client);
  }

  #letClientSend(client: number): void {
    if (!this.#hasClients) return;
    this.#scheduleClient(client);
    const operations = this.#workload.drawBurst(client, this.checkers.clients.observedIndex);
    const isOneByOne = this.prng.chance(0.5);
    for (const operation of operations) {
      this.#request(operation);
      if (isOneByOne) this.maybeTakeTurn(operation.connection.node);
    }
    const last = operations.at(-1);
    if (last && !isOneByOne) this.maybeTakeTurn(last.connection.node);
  }

  #letEchoRead(): void {
    const operation = this.#workload.drawEcho(this.checkers.clients.observedIndex);
    if (!operation) return;
    this.#request(operation);
    this.maybeTakeTurn(operation.connection.node);
  }

  #request(operation: Operation): void {
    const { node, incarnation } = operation.connection;
    if (node.replica === null || node.incarnation !== incarnation) {
      operation.status = 'unknown';
      return;
    }
    node.openOperations.add(operation);
    node.offer({ type: 'request', request: operation });
  }

  #scheduleOperator(): void {
    const waitMs = exponential(this.prng, this.settings.operators.everyMsMean);
    this.queue.add(this.nowMs + waitMs, 'operator', null);
  }

  #letOperatorAct(): void {
    this.#scheduleOperator();
    for (const request of this.#operators.draw(this.checkers.committed.configuration)) {
      this.sendAdmin(request);
    }
  }

  sendAdmin(request: SimAdminRequest): void {
    const { node, incarnation } = request;
    if (node.replica === null || node.incarnation !== incarnation) return;
    node.openAdminRequests.add(request);
    node.offer({ type: 'admin', request });
    this.maybeTakeTurn(node);
  }

  #scheduleFault(): void {
    const waitMs = exponential(this.prng, this.settings.faults.everyMsMean);
    this.queue.add(Math.max(this.nowMs, this.#quietUntilMs) + waitMs, 'fault', null);
  }

  #injectFault(): void {
    this.steps += 1;
    const kind = this.#faults.draw();
    this.trace?.add(this.nowMs, '--', `fault ${kind}`);
    this.#faults.strike(kind, this);
    this.#scheduleFault();
  }
}
