/** Listens on the relay's addresses while any node runs, and connects each client to the leader. */

import { once } from 'node:events';
import type { Socket } from 'node:net';
import { badOption, type SharedMemory } from '../../../core/base/index.ts';
import {
  ClusterRows,
  type ClusterView,
  ConnectionMarks,
  isSupported,
  type NodeView,
  type RowsMemory,
  servingLeaderOf,
  type TlsSettings,
} from '../../../core/control/index.ts';
import { RelayQueue } from '../../../node/platform/index.ts';
import { Board } from '../watch/board.ts';
import { askSentinels } from './ask-sentinels.ts';
import { KeptConnections } from './kept-connections.ts';
import { connectToLeader, delay } from './leader-connection.ts';
import { RelayAddress } from './relay-address.ts';
import { relayConnection, untilPassedOn } from './relayed-connection.ts';
import { ReplyLoss } from './reply-loss.ts';
import { Tap } from './tap.ts';

/** How long a new connection waits for a leader before it is closed. */
export const primaryWaitMsMax = 5000;
export const endpointsMax = 4000;
const redialMs = 10;
const sentinelIntervalMs = 50;
/** How often open connections look for a change of leader that a blocked main thread cannot report. */
const refreshIntervalMs = 250;

export interface RelaySettings {
  readonly view: ClusterView;
  /** With the nodes' shared memory, the relay finds a new leader while the main thread is blocked. */
  readonly rows: RowsMemory;
  readonly masterName: string;
  readonly keepConnections: boolean;
  /** The memory of `ConnectionMarks`, if the nodes have one. */
  readonly marks: SharedMemory | undefined;
  readonly tls: TlsSettings | null;
}

type Connect = (node: NodeView) => Socket;

export class RelayServer {
  readonly loss = new ReplyLoss();
  /** This thread's copy of the cluster's view. */
  readonly #board: Board;
  readonly #masterName: string;
  /** The relay ends TLS, with the nodes' own settings, so that faults can be aimed at commands. */
  readonly #tls: TlsSettings | null;
  readonly #addresses = new Set<RelayAddress>();
  /** All waiting clients share one question to the Sentinels. */
  #sentinelsAnswer: Promise<NodeView | null> | null = null;
  /** Null without the option `keepConnections`. */
  readonly #kept: KeptConnections | null;
  /** One promise for each client that waits for a leader. */
  readonly #dials = new Set<Promise<unknown>>();
  readonly #queue = new RelayQueue();

  constructor({ view, rows, masterName, keepConnections, marks, tls }: RelaySettings) {
    const board = new Board(view, undefined, new ClusterRows(rows));
    this.#board = board;
    this.#masterName = masterName;
    this.#tls = tls;
    this.#kept = keepConnections
      ? new KeptConnections(board, marks ? new ConnectionMarks(marks) : null, tls)
      : null;
    setInterval(() => board.refreshRows(), refreshIntervalMs);
  }

  /** Opens an address for applications. @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  openPrimary(port: number): Promise<RelayAddress> {
    const route = { tls: this.#tls, takesShortcut: true };
    return this.#open(
      port,
      (node) => this.#kept?.connect(node) ?? connectToLeader(this.#board, node, route),
    );
  }

  /** Opens the address of `client()`, whose connections always close when the leader changes. */
  openFollowing(): Promise<RelayAddress> {
    const route = { tls: this.#tls, takesShortcut: false };
    return this.#open(0, (node) => connectToLeader(this.#board, node, route));
  }

  async openEndpoint(): Promise<RelayAddress> {
    if (this.#addresses.size < endpointsMax) return this.openPrimary(0);
    throw badOption(
      `a cluster has at most ${endpointsMax} addresses; use the same endpoints in several tests`,
    );
  }

  closeEndpoint(address: RelayAddress): Promise<void> {
    this.#addresses.delete(address);
    return address.close();
  }

  async endFaults(): Promise<void> {
    this.loss.disarmAll();
    await Promise.all([...this.#addresses].map((address) => address.heal()));
  }

  /** Passes on what waiting clients have sent, and closes the connections that were left on a former leader. */
  async drain(): Promise<void> {
    this.#board.refreshRows();
    await Promise.all([...this.#dials, this.#kept?.closeLeftBehind()]);
    const relayed = [...this.#addresses].flatMap((address) => [...address.relayed]);
    await Promise.all(relayed.map(([client, leader]) => untilPassedOn(client, leader)));
  }

  /** @throws {LetoError} LETO_PORT_TAKEN if another program took a port during an outage */
  async follow(nodes: readonly NodeView[]): Promise<void> {
    const board = this.#board;
    for (const { id } of board.view.nodes)
      if (!nodes.some((node) => node.id === id)) board.publish({ type: 'nodeRemoved', id });
    for (const node of nodes) {
      const { id, report, ...facts } = node;
      if (!board.node(id)) board.publish({ type: 'nodeAdded', node });
      board.change(id, { ...facts, report: null });
      if (report) board.report(id, report);
    }
    await Promise.all([...this.#addresses].map((address) => address.update()));
  }

  async #open(port: number, connect: Connect): Promise<RelayAddress> {
    const serve = (client: Socket) => void this.#serve(address, client, connect);
    const address: RelayAddress = new RelayAddress(this.#tls, () => this.#isAnyNodeUp(), serve);
    await address.listen(port);
    this.#addresses.add(address);
    await address.update();
    return address;
  }

  /** A paused node counts, because a Redis that is frozen still accepts connections. */
  #isAnyNodeUp(): boolean {
    return this.#board.view.nodes.some(({ state }) => state === 'running' || state === 'paused');
  }

  async #serve(address: RelayAddress, client: Socket, connect: Connect): Promise<void> {
    const dial = this.#dial(connect);
    this.#dials.add(dial);
    const leader = await dial;
    this.#dials.delete(dial);
    if (!leader) return void client.destroy();
    address.add(client, leader);
    relayConnection(client, leader, {
      address,
      tap: new Tap(this.loss, address.port),
      queue: this.#queue,
    });
  }

  async #dial(connect: Connect): Promise<Socket | null> {
    const deadlineMs = performance.now() + primaryWaitMsMax;
    while (this.#isAnyNodeUp() && performance.now() < deadlineMs) {
      const leader = await this.#findLeader();
      const socket = leader && (await untilConnected(connect(leader)));
      if (socket) return socket;
      await delay(redialMs);
    }
    // A name in DNS would still lead to the frozen Redis, so the client must find out by itself that it hangs.
    const frozen = this.#kept && pausedLeaderOf(this.#board.view);
    return frozen && untilConnected(connect(frozen));
  }

  async #findLeader(): Promise<NodeView | null> {
    this.#board.refreshRows();
    const { view } = this.#board;
    const leader = servingLeaderOf(view);
    if (leader || isSupported(view, 'raft')) return leader;
    this.#sentinelsAnswer ??= askSentinels(view, this.#masterName).finally(() => {
      setTimeout(() => {
        this.#sentinelsAnswer = null;
      }, sentinelIntervalMs);
    });
    return this.#sentinelsAnswer;
  }
}

/** Resolves with null if the node has died, and the view does not show it yet. */
async function untilConnected(socket: Socket): Promise<Socket | null> {
  await Promise.race([once(socket, 'connect'), once(socket, 'close')]).catch(() => {});
  return socket.destroyed ? null : socket;
}

function pausedLeaderOf({ nodes }: ClusterView): NodeView | null {
  const termOf = ({ report }: NodeView) => report?.term ?? 0;
  const leaders = nodes.filter(
    ({ state, report }) => state === 'paused' && report?.role === 'leader',
  );
  return leaders.sort((a, b) => termOf(b) - termOf(a))[0] ?? null;
}
