/**
 * A running node. It wires a Replica, which makes all decisions, to the components that carry them out: disk, peers,
 * clients and clock.
 */

import type { MessagePort } from 'node:worker_threads';
import { assertPresent, type LetoError, unreachable } from '../../core/base/index.ts';
import {
  type Address,
  type ClusterClock,
  ClusterCounters,
  type ClusterRows,
  type FromNode,
  formatAddress,
  type Ledger,
  memoryBudget,
  type NodePorts,
  type NodeSettings,
  type NodeStatus,
  type ToNode,
  toNodeStatus,
} from '../../core/control/index.ts';
import { findCommand } from '../../core/kv/index.ts';
import {
  beforeLog,
  bestTransferTarget,
  type Entry,
  isMember,
  type NodeId,
  noTerm,
  type Persist,
  type RaftEvent,
  type SnapshotDrop,
} from '../../core/raft/index.ts';
import {
  type AdminAnswer,
  defaultReplicaOptions,
  type Effects,
  Replica,
  type ReplicaOptions,
} from '../../core/replica/index.ts';
import {
  describeEntry,
  LedgerWriter,
  RowWriter,
  toNodeReport,
} from '../../core/telemetry/index.ts';
import {
  answerRequests,
  ClientService,
  clearNode,
  drainClients,
  type HttpModules,
  HttpServer,
  Metrics,
  type NodeAdminRequest,
  type NodeObserver,
  type NodeRequest,
  ownRequest,
  type Passwords,
  RespServer,
  restoreDefaultUser,
} from '../server/index.ts';
import { DiskClient } from '../storage/index.ts';
import type { Hello, HistoryClaim } from '../transport/index.ts';
import { type AccessHandlers, AccessReports } from './access-reports.ts';
import { answerQuestion } from './answer-question.ts';
import { Driver, type EffectHandlers } from './driver.ts';
import { forceEvent, nextTimerAtMs } from './force-event.ts';
import { oldPeerError } from './founder.ts';
import { HeardRuleSets } from './heard-rule-sets.ts';
import { HeldMessages } from './held-messages.ts';
import { IdleCollector } from './idle-collector.ts';
import { openPeerNetwork, type PeerNetwork } from './peer-network.ts';
import { eventNowMs } from './real-time.ts';
import { type Recovered, recover } from './recover.ts';
import { checkNoOriginalRuns } from './running-original.ts';
import { peerRuleSetMin } from './tcp-options.ts';
import { ClientWatch } from './telemetry/client-watch.ts';
import { NodeTelemetry } from './telemetry/node-telemetry.ts';
import { timerReadingMs } from './telemetry/timer-reading.ts';

/** How long a shutdown waits for its snapshot, in real time. The next start discards an unfinished snapshot. */
const stopSnapshotMsMax = 2000;

interface NodeOptions {
  readonly post: (message: FromNode) => void;
  /** Called when the disk fails. The node acknowledges no writes after that. */
  readonly onDiskFailed: (error: LetoError) => void;
  readonly observer?: NodeObserver;
  readonly onOpen?: AccessHandlers['onOpen'];
  /** The id of a standalone node's data. A thread needs none, because its supervisor never uses a node's id twice. */
  readonly storeId?: string;
  /** Called with the error to stop with, should this node have founded its cluster by mistake (founder.ts). */
  readonly onOldPeer?: (error: LetoError) => void;
  /** The source of sequence numbers for events and messages, shared by all nodes of a cluster in one process. */
  readonly counters?: ClusterCounters;
  /** Shared memory in which the node publishes its Raft state to other threads. A standalone node has none. */
  readonly rows?: ClusterRows | null;
  readonly ledger?: Ledger;
  readonly clock: ClusterClock;
  /** The lazily loaded HTTP modules (see `loadHttp`). Null if the node serves no HTTP. */
  readonly http: HttpModules | null;
}

/**
 * Starts a node whose disk thread is at the other end of `diskPort`; resolves when it serves clients.
 * @throws {LetoError} the disk's error, or LETO_PORT_TAKEN when a port is taken
 */
export async function startNode(
  settings: NodeSettings,
  diskPort: MessagePort,
  options: NodeOptions,
): Promise<Node> {
  const disk = new DiskClient(diskPort, options.onDiskFailed);
  let node: Node | undefined;
  try {
    node = new Node(settings, disk, await recover(disk), options);
    await node.start();
    return node;
  } catch (error) {
    // Neither a failure of this cleanup nor the end of a disk that is still connected may hide the first cause.
    if (node) await node.stop().catch(() => {});
    else disk.close();
    throw error;
  }
}

export class Node {
  /** All components share this object, so that they see a new password or certificates set by `protect`. */
  readonly #settings: NodeSettings;
  readonly #post: (message: FromNode) => void;
  readonly #disk: DiskClient;
  readonly #clock: ClusterClock;
  readonly #replica: Replica;
  readonly #driver: Driver;
  readonly #clients: ClientService;
  readonly #accessReports: AccessReports;
  readonly #server: RespServer;
  readonly #http: HttpServer | null;
  readonly #metrics: Metrics | null;
  readonly #telemetry: NodeTelemetry;
  readonly #ledgerWriter: LedgerWriter | null;
  readonly #rowWriter: RowWriter | null;
  readonly #idleCollector = new IdleCollector();
  /** Null in a cluster of threads, whose nodes all run the same version. */
  readonly #heard: HeardRuleSets | null;
  readonly #onOldPeer: NodeOptions['onOldPeer'];
  #network: PeerNetwork | null = null;
  #ports: NodePorts = { respPort: 0, raftPort: null, httpPort: null };

  constructor(
    settings: NodeSettings,
    disk: DiskClient,
    recovered: Recovered,
    options: NodeOptions,
  ) {
    const { post, observer, clock, rows, ledger, http, counters = new ClusterCounters() } = options;
    this.#settings = { ...settings };
    this.#disk = disk;
    this.#post = post;
    this.#clock = clock;
    this.#onOldPeer = options.onOldPeer;
    this.#heard = settings.advertised && new HeardRuleSets(settings.dataDir);
    this.#replica = new Replica(
      toReplicaOptions(settings, options.storeId),
      recovered.durable,
      this.#clock.nowMs,
      recovered.machine,
    );
    const clientWatch = new ClientWatch(post, this.#replica, settings.hideValues);
    this.#telemetry = new NodeTelemetry(
      post,
      () => this.#report(),
      observer,
      counters,
      clientWatch,
    );
    const { raftState } = this.#replica;
    const describe = (entry: Entry) => describeEntry(entry, settings.hideValues);
    this.#ledgerWriter = ledger ? new LedgerWriter(ledger, raftState, eventNowMs, describe) : null;
    this.#rowWriter = rows ? new RowWriter(rows) : null;
    disk.onShortage = () =>
      this.#telemetry.warn('the disk waits: too many files are open; raise ulimit -n');
    this.#clients = this.#newClientService();
    this.#accessReports = new AccessReports(this.#clients.access, {
      warn: (message) => this.#telemetry.warn(message),
      onUsers: () => post({ type: 'hasUsers' }),
      onOpen: options.onOpen,
    });
    this.#server = new RespServer(this.#clients);
    this.#metrics = http && new Metrics(this.#clients, http);
    this.#http = http && this.#newHttpServer(http);
    const held = new HeldMessages(
      () => counters.takeArrival(),
      () => this.#telemetry.heldNotice.messageHeld(),
    );
    this.#driver = this.#newDriver(held);
  }

  #newClientService(): ClientService {
    return new ClientService({
      settings: this.#settings,
      replica: this.#replica,
      clock: this.#clock,
      submit: (command) => this.#submit(command),
      runLong: (estimatedUs, run) => this.#driver.runLong(estimatedUs, run),
      promptly: (submitAll) => this.#driver.promptly(submitAll),
      admin: (request) => this.#driver.push({ type: 'admin', request }),
      readSnapshotChunk: (snapshotIndex, number) => {
        this.#driver.push({ type: 'snapshotRead' });
        return this.#disk.readSnapshotChunk(snapshotIndex, number);
      },
      warn: (reason) => this.#telemetry.warn(reason),
      observer: this.#telemetry,
      raftCounters: this.#telemetry,
      sendToPeers: (publications) => this.#network?.transport.send(publications),
    });
  }

  #newHttpServer(modules: HttpModules): HttpServer {
    return new HttpServer(this.#clients, {
      modules,
      port: assertPresent(this.#settings.httpPort, 'HTTP was loaded without a port for it'),
      status: () => this.#status(),
      metrics: async () => (await this.#metrics?.text()) ?? '',
    });
  }

  #submit(request: NodeRequest): void {
    this.#metrics?.requestSubmitted(request);
    this.#telemetry.requestSubmitted(request);
    this.#driver.request(request);
  }

  #newDriver(held: HeldMessages): Driver {
    const disk = this.#disk;
    const handlers: EffectHandlers = {
      turnTaken: (effects) => this.#turnTaken(effects),
      persist: (persist: Persist, onPersisted, clockMark) => {
        const onSynced = this.#telemetry.timedSync((ms) => this.#metrics?.observeSync(ms));
        const onWritten = (drop: SnapshotDrop | null) => {
          onSynced();
          if (drop === 'failed')
            this.#telemetry.warn('a snapshot was dropped: the disk is full or failing');
          this.#driver.promptly(() => onPersisted(drop));
        };
        disk.persist(persist, onWritten, clockMark);
      },
      send: (messages) => this.#network?.transport.send(messages),
      answer: (answers) => {
        this.#metrics?.requestsAnswered(answers);
        answerRequests(answers);
        this.#telemetry.requestsAnswered(answers);
      },
      answerAdmin: (answers) => settleAdminRequests(answers),
      readChunk: ({ snapshotIndex, number }, onRead) => {
        // A rejection is ignored here because DiskClient reports the disk failure itself, which stops the node.
        disk.readSnapshotChunk(snapshotIndex, number).then(onRead, () => {});
      },
      turnEnded: () => this.#turnEnded(),
    };
    return new Driver(this.#replica, this.#clock, held, handlers, this.#settings.trustClocks);
  }

  /**
   * Opens all ports and begins to serve peers and clients.
   * @throws {LetoError} as `listen` in `transport` does: LETO_PORT_TAKEN, for example
   */
  async start(): Promise<void> {
    this.#accessReports.checkStart();
    await checkNoOriginalRuns(this.#settings, this.#replica.raftState.configuration);
    await this.#heard?.load();
    for (const [peer, ruleSetMax] of this.#heard?.byPeer ?? [])
      this.#replica.handle({ type: 'peerRuleSet', peer, ruleSetMax });
    const respPort = await this.#server.listen();
    const httpPort = (await this.#http?.listen()) ?? null;
    // Open the peer network last, because it announces the client ports to the peers.
    this.#network = await this.#openNetwork({ respPort, httpPort });
    this.#ports = { respPort, raftPort: this.#network.raftPort, httpPort };
    this.#network.updateConfiguration(this.#replica.raftState.configuration);
    this.#rowWriter?.write(this.#replica.raftState);
    this.#driver.start(this.#disk.clockMark);
    const { id, advertised } = this.#settings;
    if (advertised)
      this.#driver.push({ type: 'nodeAddress', node: id, address: formatAddress(advertised.raft) });
    this.#post({ type: 'running', ...this.#ports });
    this.#telemetry.start();
    if (this.#disk.wasTorn)
      this.#telemetry.warn('dropped its last write, which a crash had left incomplete');
    this.#accessReports.passwordRead();
  }

  #openNetwork(clientPorts: Omit<NodePorts, 'raftPort'>): Promise<PeerNetwork> {
    return openPeerNetwork({
      settings: this.#settings,
      clock: this.#clock,
      telemetry: this.#telemetry,
      clientPorts,
      clientAddresses: {
        resp: this.#clients.addresses,
        http: this.#http?.addresses ?? new Map(),
      },
      historyClaim: () => this.#historyClaim,
      clients: this.#clients,
      replica: this.#replica,
      onMessage: (message) => {
        if (message.type === 'Publish') {
          this.#clients.subscriptions.deliver(message);
          return;
        }
        this.#telemetry.messageReceived(message);
        this.#driver.receive(message);
      },
      onPeerLost: (peer) => {
        this.#network?.checkHealthSoon();
        this.#driver.push({ type: 'peerLost', peer });
      },
      onPeerHello: (peer, hello) => this.#handleHello(peer, hello),
      onOldPeer: (hello) => this.#onOldPeer?.(oldPeerError(this.#settings, hello, true)),
    });
  }

  #handleHello(peer: NodeId, hello: Hello | null): void {
    this.#network?.checkHealthSoon();
    const raft = hello?.advertisedAddresses?.raft ?? null;
    this.#driver.push({ type: 'nodeAddress', node: peer, address: raft && formatAddress(raft) });
    this.#driver.push({ type: 'peerStore', peer, storeId: hello?.store?.storeId ?? null });
    if (!hello) return;
    this.#heard?.note(peer, hello.ruleSetMax);
    this.#driver.push({ type: 'peerRuleSet', peer, ruleSetMax: hello.ruleSetMax });
  }

  /** The addresses at which the members, including this node, are known to serve clients. */
  get clientAddresses(): ReadonlyMap<NodeId, Address> {
    return this.#clients.addresses;
  }

  /** True when the node has neither a term nor a log: it has never heard of a cluster. */
  get isBlank(): boolean {
    return this.#historyClaim.isBlank;
  }

  /**
   * True if the latest configuration in the log is this node's removal, or may be: a snapshot does not show who was a
   * member before it.
   */
  get mayHaveLeft(): boolean {
    const { id, log } = this.#replica.raftState;
    if (isMember(log.configuration, id)) return false;
    const previous = log.previousConfiguration;
    return previous ? isMember(previous, id) : log.base.index > beforeLog;
  }

  /** Replaces the password and certificates. Open connections are kept. It cannot turn TLS on or off. */
  protect(protection: Pick<NodeSettings, 'password' | 'tls' | 'asksForNoPassword'>): void {
    Object.assign(this.#settings, protection);
    for (const part of [this.#server, this.#http, this.#network]) part?.renewCertificates();
    this.#accessReports.passwordRead();
  }

  /** True if the client ports would be unprotected, were this the node's configured password. */
  isUnprotectedWith(configured: Passwords): boolean {
    return this.#clients.access.isUnprotectedWith(configured);
  }

  /** Adds Raft addresses at which to try to reach members, which may have moved while this node was down. */
  lookForMembers(addresses: ReadonlyMap<NodeId, Address>): void {
    this.#network?.lookForMembers(addresses);
  }

  handle(message: Exclude<ToNode<MessagePort>, { type: 'pause' | 'stop' }>): void {
    switch (message.type) {
      case 'link':
        this.#network?.link(message);
        break;
      case 'peerAddress':
        this.#clients.addresses.set(message.peer, message.resp);
        if (message.http) this.#http?.addresses.set(message.peer, message.http);
        this.#network?.checkHealthSoon();
        this.#network?.link(message);
        break;
      case 'linkFaults':
        this.#network?.transport.setFaults(new Map(message.links.map((link) => [link.to, link])));
        this.#post({ type: 'linkFaultsObeyed', number: message.number });
        break;
      case 'admin':
        this.#admin(message.command, (outcome) =>
          this.#post({ type: 'adminAnswered', number: message.number, outcome }),
        );
        break;
      case 'restoreDefaultUser':
        void restoreDefaultUser(this.#clients).then((isDone) =>
          this.#post({ type: 'defaultUserRestored', number: message.number, isDone }),
        );
        break;
      case 'drainClients':
        void drainClients(this.#clients.connections).then(() =>
          this.#post({ type: 'clientsDrained', number: message.number }),
        );
        break;
      case 'clear':
        void clearNode(this.#clients, message.isLeader).then((isDone) =>
          this.#post({ type: 'cleared', number: message.number, isDone }),
        );
        break;
      case 'announceCommit':
        this.#announceCommit();
        break;
      case 'clockChanged':
        this.#driver.clockChanged();
        this.#telemetry.clockChanged();
        this.#network?.transport.clockChanged();
        break;
      case 'forceEvent':
        this.#forceEvent(message);
        break;
      case 'question':
        void this.#answer(message);
        break;
      case 'watch':
        this.#telemetry.watch(message.level);
        break;
      default:
        unreachable(message);
    }
  }

  /** A linearizable read makes a leader send a round of heartbeats, which carry its commit index. */
  #announceCommit(): void {
    const spec = assertPresent(findCommand('dbsize'), 'no command counts the keys');
    if (this.#replica.raftState.leadership)
      this.#driver.request(ownRequest({ spec, args: [] }, () => {}));
  }

  #admin(command: NodeAdminRequest['command'], settle: NodeAdminRequest['settle']): void {
    const request: NodeAdminRequest = { command, settle };
    this.#driver.push({ type: 'admin', request });
  }

  #forceEvent({ number, event }: Extract<ToNode<MessagePort>, { type: 'forceEvent' }>): void {
    const { transport } = assertPresent(this.#network, 'the node has not started');
    const [driver, replica] = [this.#driver, this.#replica];
    const timed = { driver, replica, transport, counts: this.#telemetry.counts };
    forceEvent(timed, event, (report) => {
      this.#telemetry.stepped();
      this.#post({ type: 'stepReport', number, report });
    });
  }

  async #answer({ number, question }: Extract<ToNode<MessagePort>, { type: 'question' }>) {
    const answer = await answerQuestion(this.#replica, question, this.#settings.hideValues);
    this.#post({ type: 'questionAnswered', number, answer });
  }

  /**
   * Prepares a graceful stop: a leader transfers its leadership (dissertation 3.10), and in-flight requests are
   * answered. Does nothing while the clock is stopped.
   */
  async handOver(): Promise<void> {
    if (this.#clock.isStopped) return;
    this.#server.stopListening();
    this.#http?.stopListening();
    const target = bestTransferTarget(this.#replica.raftState);
    if (target !== null) await this.#transferTo(target);
    await Promise.all([this.#server.finishRequests(), this.#http?.untilClientsLeave()]);
  }

  /** Resolves when the clients have had time to move to the new leader. */
  async #transferTo(target: NodeId): Promise<void> {
    await new Promise((resolve) => this.#admin({ type: 'transfer', target }, resolve));
    await Promise.all([this.#server.untilClientsLeave(), this.#http?.untilClientsLeave()]);
  }

  /** Prepares a graceful stop: takes a snapshot if the log is long, so that the next start has little to apply. */
  async shortenLog(): Promise<void> {
    if (!this.#replica.wantsSnapshotAtStop) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, stopSnapshotMsMax);
      this.#admin({ type: 'snapshot' }, () => {
        clearTimeout(timer);
        resolve();
      });
    });
  }

  async stop(): Promise<void> {
    this.#driver.stop();
    this.#telemetry.stop();
    this.#idleCollector.stop();
    await Promise.all([this.#server.close(), this.#http?.close(), this.#network?.close()]);
    await this.#heard?.written;
    this.#disk.close();
  }

  #turnTaken(effects: Effects): void {
    const { raftState } = this.#replica;
    this.#ledgerWriter?.turnTaken(this.#replica, effects);
    this.#rowWriter?.write(raftState);
    this.#telemetry.turnTaken(raftState, effects);
    const { persist, answers, events } = effects;
    if (persist || answers.length + events.length > 0) this.#network?.checkHealthSoon();
    if (events.length > 0) this.#follow(events);
  }

  #follow(events: readonly RaftEvent[]): void {
    if (events.some(({ type }) => type === 'configurationChanged')) {
      this.#network?.updateConfiguration(this.#replica.raftState.configuration);
    }
    if (events.some(({ type }) => type === 'steppedDown')) this.#clients.leadershipLost();
  }

  #turnEnded(): void {
    const { speed } = this.#clock;
    this.#clients.turnEnded();
    this.#telemetry.turnEnded(this.#replica.raftState, speed);
    if (speed === 0 && this.#network) {
      const timed = { replica: this.#replica, transport: this.#network.transport };
      this.#telemetry.heldNotice.nextTimerIsAt(nextTimerAtMs(timed));
    }
  }

  /**
   * Tells peers in the handshake whether this node has a term or a log. A member with an empty data folder starts only
   * if no peer has either, because it may otherwise have lost its data (first-start.ts).
   */
  get #historyClaim(): HistoryClaim {
    const { currentTerm, log } = this.#replica.raftState;
    return {
      isBlank: currentTerm === noTerm && log.lastIndex === beforeLog,
      isAwaitingClaim: false,
    };
  }

  #status(): NodeStatus {
    const { id, host, dataDir } = this.#settings;
    const { startedAtMs, uptimeMs } = this.#clients;
    const running = { state: 'running', error: null, startedAtMs, report: this.#report() } as const;
    return toNodeStatus({ id, host, dataDir, ...this.#ports, ...running }, startedAtMs + uptimeMs);
  }

  #report() {
    const { store, sessions } = this.#replica.machine;
    const { raftState } = this.#replica;
    const counts = {
      keys: store.size,
      usedBytes: store.usedBytes,
      clients: this.#clients.connections.size,
      sessions: sessions.size,
      syncMsP99: this.#telemetry.syncMsP99,
    };
    const nowMs = timerReadingMs(raftState, this.#clock);
    return toNodeReport(raftState, counts, nowMs, this.#clock.isStopped);
  }
}

function toReplicaOptions(settings: NodeSettings, storeId: string | undefined): ReplicaOptions {
  const { id, prngSeed, maxMemoryBytes } = settings;
  const { preVote, checkQuorum, fastFailover, campaignsFirst } = settings;
  const { electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs } = settings;
  return {
    ...defaultReplicaOptions,
    id,
    ...(storeId !== undefined && { storeId }),
    prngSeed,
    electionTimeoutMsMin,
    electionTimeoutMsMax,
    heartbeatIntervalMs,
    preVote,
    checkQuorum,
    fastFailover,
    campaignsFirst,
    ...(settings.oneEntryPerMessage ? { appendBytesMax: 1 } : {}),
    ...(settings.logTail === false ? { trailingBytesMax: 0 } : {}),
    maxMemoryBytes,
    // Writing a key to a snapshot costs a good part of what a SET costs, so frequent snapshots would cost throughput.
    snapshotLogEntriesPerKey: 5,
    logBytesMax: memoryBudget(maxMemoryBytes).logBytes,
    // A node without an advertised address shares a process with its peers, so they all run the same version.
    peersRunSameVersion: !settings.advertised,
    peerRuleSetMin,
  };
}

function settleAdminRequests(answers: readonly AdminAnswer[]): void {
  for (const { request, outcome } of answers) (request as NodeAdminRequest).settle(outcome);
}
