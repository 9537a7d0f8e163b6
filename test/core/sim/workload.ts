/** The clients of a simulation: which requests they send, to which node and when. */

import { Prng } from '../../../src/core/base/prng.ts';
import type { Command } from '../../../src/core/kv/index.ts';
import type { ReadMode } from '../../../src/core/raft/index.ts';
import { drawCommand, maybeReplace, readOf } from './commands.ts';
import type { SimNode } from './node.ts';
import { type Connection, newOperation, type Operation, SimClient } from './operation.ts';
import { SessionClient } from './session-client.ts';
import type { WorkloadSettings } from './settings.ts';
import { Watcher } from './watcher.ts';

/** The most requests on one connection, after which its client opens another. */
const connectionOperationsMax = 30;

/** While this many requests are unanswered in the cluster, no more are sent. */
const openOperationsMax = 100;

/** After a rejected request, a client waits this many times longer than usual before it sends the next. */
const refusedDelayFactor = 4;

/** Generates random bursts of client commands, most of which are sent to the leader. */
export class Workload {
  readonly #prng: Prng;
  readonly #rarePrng: Prng;
  readonly #settings: WorkloadSettings;
  readonly #nodes: readonly SimNode[];
  readonly #connections: (Connection | null)[];
  readonly #sessions: readonly SessionClient[];
  readonly #echoes: Operation[] = [];
  readonly #watcher = new Watcher();
  #lastNumber = 0;

  constructor(nodes: readonly SimNode[], settings: WorkloadSettings, prng: Prng) {
    this.#nodes = nodes;
    this.#settings = settings;
    this.#prng = prng;
    this.#rarePrng = new Prng(settings.rareSeed);
    this.#connections = new Array(settings.clientCount).fill(null);
    this.#sessions = Array.from(
      { length: settings.sessionCount },
      (_, client) => new SessionClient(`session ${client}`, prng),
    );
  }

  /** Returns the next requests of one client. There are none while no node is alive. */
  drawBurst(client: number, observedIndex: number): Operation[] {
    const prng = this.#prng;
    if (this.#openOperations() >= openOperationsMax) return [];
    let connection = this.#connections[client] ?? null;
    if (connection === null || !this.#isKept(connection)) connection = this.#connect();
    this.#connections[client] = connection;
    if (connection === null) return [];
    const session = this.#sessions[client];
    if (session) return this.#drawOfSession(session, connection, observedIndex);
    const count = prng.between(1, this.#settings.pipelineMax + 1);
    const operations: Operation[] = [];
    for (let at = 0; at < count; at += 1) {
      operations.push(
        newOperation(this.#lastNumber, connection, this.#draw(connection), observedIndex),
      );
    }
    return operations;
  }

  #draw({ node }: Connection): Command {
    this.#lastNumber += 1;
    const drawn = drawCommand(this.#prng, this.#settings, this.#lastNumber);
    const command = this.#watcher.complete(drawn, node);
    return maybeReplace(command, this.#rarePrng, this.#settings, this.#lastNumber);
  }

  /** Returns the next request of a client that uses a session. Such a client has only one write outstanding at a time. */
  #drawOfSession(
    session: SessionClient,
    connection: Connection,
    observedIndex: number,
  ): Operation[] {
    const unfinished = session.unfinished();
    const command = unfinished?.command ?? this.#draw(connection);
    if (session.waits || command.spec.kind === 'read') {
      const read = command.spec.kind === 'read' ? command : readOf(command);
      return [newOperation(this.#lastNumber, connection, read, observedIndex)];
    }
    const attempt = unfinished ?? session.begin(command);
    const { session: serial } = attempt;
    this.#lastNumber += 1;
    const operation = newOperation(this.#lastNumber, connection, command, observedIndex, serial);
    session.sent(operation);
    return [operation];
  }

  /**
   * Returns the multiplier for the client's delay before its next requests. It is above 1 if the last request failed or
   * none was sent.
   */
  delayFactor(client: number): number {
    const last = this.#connections[client]?.operations.at(-1);
    return last === undefined || last.status === 'failed' ? refusedDelayFactor : 1;
  }

  /**
   * Decides whether another client will immediately read this acknowledged write at another node.
   */
  willEcho(operation: Operation): boolean {
    const isWritten = operation.status === 'done' && operation.command.spec.kind === 'write';
    if (!isWritten || !this.#prng.chance(this.#settings.echoChance)) return false;
    this.#echoes.push(operation);
    return true;
  }

  drawEcho(observedIndex: number): Operation | null {
    const written = this.#echoes.shift();
    const others = this.#nodes.filter(
      (node) => node.replica !== null && node !== written?.connection.node,
    );
    if (!written || this.#openOperations() >= openOperationsMax) return null;
    const connection = this.#connectTo(others);
    if (!connection) return null;
    this.#lastNumber += 1;
    return newOperation(this.#lastNumber, connection, readOf(written.command), observedIndex);
  }

  #openOperations(): number {
    let open = 0;
    for (const node of this.#nodes) open += node.openOperations.size;
    return open;
  }

  #isKept({ node, incarnation, operations }: Connection): boolean {
    if (node.replica === null || node.incarnation !== incarnation) return false;
    if (operations.length >= connectionOperationsMax) return false;
    const wasRefused = operations.at(-1)?.status === 'failed';
    return !this.#prng.chance(wasRefused ? 0.7 : 0.05);
  }

  #connect(): Connection | null {
    return this.#connectTo(this.#nodes.filter((node) => node.replica !== null));
  }

  #connectTo(alive: readonly SimNode[]): Connection | null {
    const prng = this.#prng;
    if (alive.length === 0) return null;
    // Clients also pick deposed leaders that still believe they lead, because those are the source
    // of stale reads.
    const leaders = alive.filter(({ replica }) => replica?.raftState.leadership);
    const isFound = leaders.length > 0 && prng.chance(this.#settings.findsLeaderChance);
    const node = prng.pick(isFound ? leaders : alive);
    const client = new SimClient(this.#drawReadMode());
    return { node, incarnation: node.incarnation, client, operations: [] };
  }

  #drawReadMode(): ReadMode {
    const { leaseShare, localShare } = this.#settings;
    const drawn = this.#prng.next();
    if (drawn < localShare) return 'local';
    return drawn < localShare + leaseShare ? 'lease' : 'linearizable';
  }
}

/** The leader of the highest term, if any node leads. */
export function leaderOf(nodes: readonly SimNode[]): SimNode | null {
  let leader: SimNode | null = null;
  let term = -1;
  for (const node of nodes) {
    const raft = node.replica?.raftState;
    if (!raft || raft.leadership === null || raft.currentTerm <= term) continue;
    leader = node;
    term = raft.currentTerm;
  }
  return leader;
}
