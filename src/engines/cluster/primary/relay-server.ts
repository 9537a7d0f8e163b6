/** Listens on the primary port while any node runs, and connects each client to the leader. */

import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import {
  type ClusterView,
  isSupported,
  type NodeView,
  servingLeaderOf,
} from '../../../core/control/index.ts';
import { listen, RelayQueue } from '../../../node/platform/index.ts';
import { loopback } from '../threads/node-settings.ts';
import type { Board } from '../watch/board.ts';
import { askSentinels } from './ask-sentinels.ts';
import type { KeptConnections } from './kept-connections.ts';
import { connectToLeader, delay } from './leader-connection.ts';
import { relayConnection, untilPassedOn } from './relayed-connection.ts';
import type { ReplyLoss } from './reply-loss.ts';
import { EncryptedTap, RespTap } from './taps.ts';

/** How long a new connection waits for a leader before it is closed. */
export const primaryWaitMsMax = 5000;
const redialMs = 10;
const sentinelIntervalMs = 50;
const connectionsMax = 10_000;
/** How often open connections look for a change of leader that a blocked main thread cannot report. */
const refreshIntervalMs = 250;

type Connect = (node: NodeView) => Socket;

export class RelayServer {
  readonly #board: Board;
  readonly #loss: ReplyLoss;
  readonly #masterName: string;
  /** The port of each server, which it takes again after an outage. */
  readonly #ports = new Map<Server, number>();
  /** All waiting clients share one question to the Sentinels. */
  #sentinelsAnswer: Promise<NodeView | null> | null = null;
  readonly #server: Server;
  readonly #kept: KeptConnections | null;
  /** One promise for each client that waits for a leader. */
  readonly #dials = new Set<Promise<unknown>>();
  readonly #queue = new RelayQueue();
  /** For each client, its connection to a node. */
  readonly #relayed = new Map<Socket, Socket>();

  /** `board` is this thread's copy of the cluster's view. `kept` is null without the option `keepConnections`. */
  constructor(board: Board, loss: ReplyLoss, masterName: string, kept: KeptConnections | null) {
    this.#board = board;
    this.#loss = loss;
    this.#masterName = masterName;
    this.#kept = kept;
    this.#server = this.#createServer((node) =>
      kept ? kept.connect(node) : connectToLeader(board, node, { takesShortcut: true }),
    );
    setInterval(() => board.refreshRows(), refreshIntervalMs);
  }

  /** Listens, and returns the port. @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  open(port: number): Promise<number> {
    return this.#listen(this.#server, port);
  }

  /** Opens a second port, whose connections close when the leader changes. Returns null if the first one's do. */
  async openFollowingPort(): Promise<number> {
    const server = this.#createServer((node) => connectToLeader(this.#board, node, {}));
    return this.#listen(server, 0);
  }

  /** Passes on what waiting clients have sent, and closes the connections that were left on a former leader. */
  async drain(): Promise<void> {
    this.#board.refreshRows();
    await Promise.all([...this.#dials, this.#kept?.closeLeftBehind()]);
    await Promise.all([...this.#relayed].map(([client, leader]) => untilPassedOn(client, leader)));
  }

  /** @throws {LetoError} LETO_PORT_TAKEN if another program took the port during an outage */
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
    for (const [server, port] of this.#ports) {
      if (this.#isAnyNodeUp() === server.listening) continue;
      if (server.listening) server.close();
      else await this.#listen(server, port);
    }
  }

  async #listen(server: Server, wanted: number): Promise<number> {
    server.removeAllListeners('error');
    const port = await listen(server, { host: loopback, port: wanted, flag: '--primary-port' });
    this.#ports.set(server, port);
    return port;
  }

  /** A paused node counts, because a Redis that is frozen still accepts connections. */
  #isAnyNodeUp(): boolean {
    return this.#board.view.nodes.some(({ state }) => state === 'running' || state === 'paused');
  }

  #createServer(connect: Connect): Server {
    const options = { noDelay: true, allowHalfOpen: true, pauseOnConnect: true };
    const server = createServer(options, (client) => void this.#serve(client, connect));
    server.maxConnections = connectionsMax;
    return server;
  }

  async #serve(client: Socket, connect: Connect): Promise<void> {
    client.on('error', () => {});
    const dial = this.#dial(connect);
    this.#dials.add(dial);
    const leader = await dial;
    this.#dials.delete(dial);
    if (!leader) return void client.destroy();
    this.#relayed.set(
      client,
      leader.once('close', () => this.#relayed.delete(client)),
    );
    const isEncrypted = this.#board.view.nodes.some(({ tls }) => tls);
    relayConnection(
      client,
      leader,
      new (isEncrypted ? EncryptedTap : RespTap)(this.#loss),
      this.#queue,
    );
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
