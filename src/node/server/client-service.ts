/**
 * The state shared by a node's RESP and HTTP ports: the connections, the routing of commands to the replica, and
 * everything that commands read. The ports themselves only listen (resp-server.ts, http/http-server.ts).
 */

import type { Socket } from 'node:net';
import {
  type Address,
  type ClusterClock,
  ConnectionMarks,
  memoryBudget,
  type NodeSettings,
} from '../../core/control/index.ts';
import { findCommand } from '../../core/kv/index.ts';
import { isCaughtUp, type NodeId, type RaftState } from '../../core/raft/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import { AccessControl } from './access/access-control.ts';
import { BackupReads, type ReadSnapshotChunk } from './backup-reads.ts';
import { ClientPause } from './client/client-pause.ts';
import { ClientState } from './client/client-state.ts';
import { Connection, type ConnectionHandlers } from './client/connection.ts';
import { DemotedPrimary } from './client/demoted-primary.ts';
import type { PendingCommand } from './client/pending-command.ts';
import { ReplicaWaits } from './client/replica-waits.ts';
import { WaitingClients } from './client/waiting-clients.ts';
import { CommandRouter } from './command-router.ts';
import { commandTable, findServerCommand } from './commands/server-commands.ts';
import { dispatch } from './dispatch.ts';
import { MemberHealth } from './forward/member-health.ts';
import { SentinelEvents, switchMasterChannel } from './forward/sentinel-events.ts';
import { masterNamesOf, topologyOf } from './forward/topology.ts';
import { type NodeObserver, toCommandActivity } from './node-activity.ts';
import type { Counters, NodeContext, RaftCounters } from './node-context.ts';
import { KeyNotifications } from './pubsub/key-notifications.ts';
import { Subscriptions } from './pubsub/subscriptions.ts';
import { clientsMax } from './server-limits.ts';
import { ClientMemory, smallBytesMax } from './sockets/client-memory.ts';
import { ConnectionTurns } from './sockets/connection-turns.ts';
import { LastSave } from './statistics/last-save.ts';
import { Monitors } from './statistics/monitors.ts';
import { Statistics } from './statistics/statistics.ts';

type GivenContext =
  'settings' | 'replica' | 'submit' | 'admin' | 'raftCounters' | 'sendToPeers' | 'runLong';

interface ClientServiceOptions extends Pick<NodeContext, GivenContext> {
  readonly clock: ClusterClock;
  /** Calls `submitAll`, which submits client requests. Unless the node is busy, they are processed right away. */
  promptly(submitAll: () => void): void;
  readonly readSnapshotChunk: ReadSnapshotChunk;
  warn(reason: string): void;
  readonly observer: NodeObserver;
}

/** The minimum time between warnings about HTTP requests on the RESP port, so they do not crowd out other events. */
const warningIntervalMs = 60_000;

export class ClientService implements NodeContext, ConnectionHandlers {
  readonly settings: NodeSettings;
  readonly replica: Replica;
  readonly addresses = new Map<NodeId, Address>();
  readonly health: MemberHealth;
  readonly connections = new Set<Connection>();
  connectionsMax = clientsMax;
  readonly clientMemory: ClientMemory;
  readonly access: AccessControl;
  readonly startedAtMs = Date.now();
  readonly counters: Counters = {
    connectionsReceived: 0,
    connectionsRejected: 0,
    commandsProcessed: 0,
    closedInputBytes: 0,
    closedOutputBytes: 0,
  };
  readonly statistics: Statistics;
  readonly monitors: Monitors;
  readonly subscriptions = new Subscriptions();
  readonly keyNotifications = new KeyNotifications(this.subscriptions);
  readonly waitingClients: WaitingClients;
  readonly demotedPrimary = new DemotedPrimary(this, (command) => this.#router.submit(command));
  readonly replicaWaits: ReplicaWaits;
  readonly lastSave = new LastSave();
  readonly clientPause = new ClientPause(this, findServerCommand);
  readonly backupReads: BackupReads;
  readonly submit: NodeContext['submit'];
  readonly admin: NodeContext['admin'];
  readonly sendToPeers: NodeContext['sendToPeers'];
  readonly runLong: NodeContext['runLong'];
  readonly raftCounters: RaftCounters;
  readonly #options: ClientServiceOptions;
  readonly #startedMs = performance.now();
  readonly #router: CommandRouter;
  readonly #marks: ConnectionMarks | undefined;
  readonly #sentinelEvents = new SentinelEvents();
  readonly turns = new ConnectionTurns(() => performance.now());
  /** Bound once, to avoid allocating a closure per request. */
  readonly #submitCommand = (command: PendingCommand) => this.#router.submit(command);
  #latestSenderId = 0;
  #nextWarningMs = 0;
  #hasCaughtUp = false;
  #seen: Pick<RaftState, 'lastApplied' | 'leaderId' | 'snapshot'> | null = null;
  /** True if a client has been connected at any time since the latest `turnEnded`. */
  #hadClients = false;

  constructor(options: ClientServiceOptions) {
    this.#options = options;
    this.settings = options.settings;
    this.replica = options.replica;
    this.submit = options.submit;
    this.admin = options.admin;
    this.sendToPeers = options.sendToPeers;
    this.runLong = options.runLong;
    this.raftCounters = options.raftCounters;
    this.health = new MemberHealth(this.replica.raftState, options.clock, this.settings);
    this.#router = new CommandRouter(this, this.turns);
    const { connectionMarksMemory } = this.settings;
    this.#marks = connectionMarksMemory && new ConnectionMarks(connectionMarksMemory);
    this.statistics = new Statistics(this.settings.hideValues);
    this.monitors = new Monitors(this.settings.hideValues);
    this.backupReads = new BackupReads(options.readSnapshotChunk);
    this.access = new AccessControl({
      ...options,
      connections: this.connections,
      commands: commandTable,
    });
    const { clientBytes } = memoryBudget(this.settings.maxMemoryBytes);
    this.clientMemory = new ClientMemory(clientBytes, () => closeSlowest(this.connections));
    this.waitingClients = new WaitingClients({
      keyspace: () => this.replica.machine.keyspace,
      submit: (command) => this.#router.submitHere(command),
    });
    this.replicaWaits = new ReplicaWaits(options.replica);
    this.keyNotifications.choose(this.settings.notifyKeyspaceEvents);
  }

  get uptimeMs(): number {
    return performance.now() - this.#startedMs;
  }

  /**
   * Call when this node stops being the leader. Disconnects clients in `readonly` mode, after sending the replies that
   * are due, because Sentinel-style clients look for the new leader only when their connection closes. The
   * connections that the primary port keeps stay open.
   */
  leadershipLost(): void {
    this.waitingClients.tryAll();
    setImmediate(() => {
      for (const connection of this.connections) {
        const { client } = connection;
        if (
          client.followerMode !== 'readonly' ||
          isSentinelClient(connection) ||
          this.#isKept(client)
        )
          continue;
        connection.closeSoon();
        connection.proceed();
      }
    });
  }

  #isKept({ isKept, port }: ClientState): boolean {
    return isKept || (this.#marks?.has(this.settings.id, port) ?? false);
  }

  /** Wakes blocked clients and publishes pending events. Call after the replica has processed each batch of inputs. */
  turnEnded(): void {
    this.statistics.slowLog.settle();
    this.access.turnEnded();
    const { lastApplied, leaderId, snapshot } = this.replica.raftState;
    const seen = this.#seen;
    const isSame =
      lastApplied === seen?.lastApplied && leaderId === seen.leaderId && snapshot === seen.snapshot;
    if (!isSame || !this.#hasCaughtUp) this.#followReplica();
    else if (!this.#hadClients) return;
    this.#hadClients = this.connections.size > 0;
    this.replicaWaits.turnEnded();
    this.clientPause.turnEnded();
    const { published } = this.replica.machine.keyspace.scripts;
    if (published.count > 0)
      for (const message of published.take()) this.subscriptions.deliver(message);
  }

  /** Does what only a change of the state machine, the leader or the snapshot can call for. */
  #followReplica(): void {
    const {
      machine: { keyspace },
      raftState,
    } = this.replica;
    const { lastApplied, leaderId, snapshot } = raftState;
    this.#seen = { lastApplied, leaderId, snapshot };
    if (this.health.followLeader()) this.#publishSentinelEvents();
    this.demotedPrimary.followLeader();
    this.#router.scriptSharing.followReplica();
    this.waitingClients.turnEnded();
    this.lastSave.follow(snapshot.index);
    // Drop messages and keyspace events from log entries replayed after a restart: they predate the subscribers.
    this.#hasCaughtUp ||= isCaughtUp(raftState);
    keyspace.scripts.published.isHeard = this.#hasCaughtUp;
    if (this.#hasCaughtUp) this.keyNotifications.follow(keyspace);
  }

  /** Updates which members count as down, and publishes the changes as Sentinel events. Call it periodically. */
  checkHealth(): void {
    this.health.check();
    this.#publishSentinelEvents();
  }

  #publishSentinelEvents(): void {
    const { currentTerm } = this.replica.raftState;
    for (const { channel, text } of this.#sentinelEvents.take(topologyOf(this), currentTerm)) {
      for (const message of new Set(masterNamesOf(this.settings).map(text)))
        this.subscriptions.deliver({ isSharded: false, channel, text: message });
    }
  }

  /**
   * Handles bytes from a client. If the previous bytes came from the same client, it is probably the only active one,
   * so its requests are processed at once instead of waiting to be batched with those of other clients.
   */
  onBytes(connection: Connection): void {
    // The mark ends with the client's connection to the primary port, perhaps before its last command has run.
    if (this.#marks) connection.client.isKept = this.#isKept(connection.client);
    const isAlone = connection.client.id === this.#latestSenderId;
    this.#latestSenderId = connection.client.id;
    if (isAlone) this.#options.promptly(() => connection.proceed());
    else connection.proceed();
  }

  onRequest(connection: Connection, request: readonly string[]): void {
    this.counters.commandsProcessed += 1;
    connection.client.lastActiveMs = this.turns.latestMs;
    const { observer } = this.#options;
    if (observer.wantsCommands) observer.observe(toCommandActivity(connection.client.id, request));
    dispatch(this, connection, request, this.#submitCommand);
  }

  awaitsRules(connection: Connection, request: readonly string[]): boolean {
    const { known, gate } = this.access;
    // This spares most requests a second check: `dispatch` asks the gate too.
    if (known.state === 'confirmed') return false;
    return gate.judge(connection.client, request, connection).type === 'wait';
  }

  readsState(request: readonly string[]): boolean {
    const name = request[0] ?? '';
    // Most pipelined requests are data commands, which are found without converting their name to lower case.
    if (findCommand(name)) return false;
    return findServerCommand(name)?.readsState?.(request.slice(1)) ?? false;
  }

  onAttack({ socket }: Connection): void {
    const from = socket.remoteAddress ?? 'an unknown address';
    socket.destroy();
    const nowMs = performance.now();
    if (nowMs < this.#nextWarningMs) return;
    this.#nextWarningMs = nowMs + warningIntervalMs;
    this.#options.warn(`closed a connection from ${from}: HTTP on the RESP port may be an attack`);
  }

  stopPushes(connection: Connection): void {
    this.monitors.delete(connection);
    this.subscriptions.forget(connection);
  }

  onClose(connection: Connection): void {
    const wasListed = this.connections.delete(connection);
    this.stopPushes(connection);
    this.waitingClients.remove(connection);
    this.replicaWaits.remove(connection);
    connection.client.watch.end();
    connection.routes.close();
    if (!wasListed) return;
    this.counters.closedInputBytes += connection.socket.bytesRead;
    this.counters.closedOutputBytes += connection.socket.bytesWritten;
    this.#options.observer.observe({ type: 'clientDisconnected', client: connection.client.id });
  }

  /** Ends the requests that this node makes in its own name. Those of a client end with its connection. */
  close(): void {
    this.#router.scriptSharing.close();
  }

  /** Serves a RESP client that the port has admitted and counted. */
  connect(socket: Socket): void {
    const id = this.counters.connectionsReceived;
    const client = new ClientState(
      id,
      performance.now(),
      socket.remotePort ?? 0,
      this.settings,
      this.access.logins,
    );
    const connection = new Connection(socket, client, this.#router, this);
    this.connections.add(connection);
    this.#hadClients = true;
    this.#options.observer.observe({
      type: 'clientConnected',
      client: id,
      from: connection.address,
    });
  }
}

/** True for a client that uses this node as a Sentinel. Such clients are not disconnected on a failover. */
function isSentinelClient({ client }: Connection): boolean {
  return (
    client.subscribed.channel.has(switchMasterChannel) || client.lastCommand.startsWith('sentinel|')
  );
}

/** Closes the client with the most unsent reply bytes, as Redis does beyond `maxmemory-clients`. */
function closeSlowest(connections: Iterable<Connection>): void {
  let slowest: Connection | null = null;
  let owedBytes = smallBytesMax;
  for (const connection of connections) {
    if (connection.socket.destroyed || connection.owedBytes <= owedBytes) continue;
    slowest = connection;
    ({ owedBytes } = connection);
  }
  slowest?.closeNow();
}
