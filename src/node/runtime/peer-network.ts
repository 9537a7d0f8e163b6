/**
 * Connects a node to its peers over MessagePorts or TCP, and applies injected link faults. Without a supervisor, peer
 * addresses come from the configuration and from handshakes (see MemberLinks). The wire protocols are in
 * node/transport.
 */

import type { MessagePort } from 'node:worker_threads';
import { Prng } from '../../core/base/index.ts';
import type {
  Address,
  ClusterClock,
  NodePorts,
  NodeSettings,
  ToNode,
} from '../../core/control/index.ts';
import { longCopyUs } from '../../core/kv/index.ts';
import {
  type Configuration,
  type NodeId,
  peersOf,
  storeClaim,
  storeConflict,
} from '../../core/raft/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import { type ClientService, healthCheckIntervalMs } from '../server/index.ts';
import {
  type DigestReport,
  FaultyTransport,
  type Hello,
  type HistoryClaim,
  isOfRaft,
  type PeerMessage,
  PortTransport,
  type TcpHandlers,
  TcpTransport,
  type TcpTransportOptions,
  type Transport,
} from '../transport/index.ts';
import { AdaptiveTimer } from './adaptive-timer.ts';
import { PeerPasswords } from './kept-login.ts';
import { type ClientAddresses, MemberLinks } from './member-links.ts';
import { comparisonIntervalMs, StateComparison } from './state-comparison.ts';
import { toTcpOptions } from './tcp-options.ts';
import type { NodeTelemetry } from './telemetry/node-telemetry.ts';
import { UnreachedMembers } from './unreached-members.ts';

type LinkMessage = Extract<ToNode<MessagePort>, { type: 'link' | 'peerAddress' }>;

const reachCheckIntervalMs = 1000;

interface PeerNetworkOptions {
  readonly settings: NodeSettings;
  readonly replica: Replica;
  readonly clock: ClusterClock;
  readonly telemetry: NodeTelemetry;
  /** The ports on which this node serves clients; the node announces them to its peers. */
  readonly clientPorts: Omit<NodePorts, 'raftPort'>;
  /** The addresses at which the members serve clients, updated here from the peers' handshakes. */
  readonly clientAddresses: ClientAddresses;
  /** The service for Redis clients. It is told of peer messages and lost peers, to track the members' health. */
  readonly clients: Pick<ClientService, 'access' | 'health' | 'checkHealth' | 'runLong'>;
  /** Tells whether this node has any Raft state (a term or a log), which it reports in every peer handshake. */
  historyClaim(): HistoryClaim;
  onMessage(message: Exclude<PeerMessage, DigestReport>): void;
  onPeerLost(peer: NodeId): void;
  /** Called when a peer that advertises its addresses connects, and with null when it disconnects. */
  onPeerHello(peer: NodeId, hello: Hello | null): void;
  /** Called when a peer shows that this node's id and address belong to a cluster that its data does not know. */
  onOldPeer(hello: Hello): void;
}

export interface PeerNetwork extends PeerLinks {
  /** Must be called while the node is busy, and when the leader, the members or their addresses may have changed. */
  checkHealthSoon(): void;
}

interface PeerLinks {
  readonly transport: FaultyTransport;
  /** Null when peers are connected by MessagePorts. */
  readonly raftPort: number | null;
  /** Connects to a peer by the port or address that the supervisor sent. */
  link(message: LinkMessage): void;
  /** Connects to the members of the current configuration. Only needed without a supervisor. */
  updateConfiguration(configuration: Configuration): void;
  /** Also tries to reach members at these Raft addresses, which another member reported. */
  lookForMembers(addresses: ReadonlyMap<NodeId, Address>): void;
  /** Must be called when the certificates in the settings have changed. */
  renewCertificates(): void;
  close(): Promise<void>;
}

/** @throws {LetoError} as `TcpTransport.listen` does: LETO_PORT_TAKEN, for example */
export async function openPeerNetwork(options: PeerNetworkOptions): Promise<PeerNetwork> {
  const { settings, replica, telemetry, clients } = options;
  const comparison = new StateComparison(replica, (message) => telemetry.warn(message));
  const onMessage = (message: PeerMessage) => {
    clients.health.heard(message);
    if (message.type === 'Digests') comparison.receive(message);
    else options.onMessage(message);
  };
  const open = settings.transport === 'tcp' ? openTcp : openPorts;
  const network = await open(options, onMessage);
  const timer = setInterval(
    () => network.transport.sendAside(comparison.reports()),
    comparisonIntervalMs,
  );
  const healthTimer = new AdaptiveTimer(healthCheckIntervalMs, (isIdle) => {
    // While all is well on an idle node, there are no Sentinel events to look for.
    if (isIdle) clients.health.check();
    else clients.checkHealth();
    if (!clients.health.isSettled) healthTimer.wake();
  });
  healthTimer.start();
  return {
    ...network,
    checkHealthSoon: () => healthTimer.wake(),
    close: () => {
      clearInterval(timer);
      healthTimer.stop();
      return network.close();
    },
  };
}

type OnMessage = TcpHandlers['onMessage'];

function openPorts(options: PeerNetworkOptions, onMessage: OnMessage): PeerLinks {
  const { peers } = options.clients.access;
  const ports = new PortTransport(options.settings.id, {
    onMessage,
    onPeerConnected: (peer, tokenHash) => peers.peerConnected(peer, tokenHash),
    onPeerLost: (peer) => handlePeerLost(options, transport, peer),
  });
  const transport = withFaults(options, ports);
  return {
    transport,
    raftPort: null,
    link: (message) => {
      if (message.type === 'link') ports.link(message.peer, message.port, peers.tokenHash);
    },
    updateConfiguration: () => {},
    lookForMembers: () => {},
    renewCertificates: () => {},
    close: () => transport.close(),
  };
}

async function openTcp(options: PeerNetworkOptions, onMessage: OnMessage): Promise<PeerLinks> {
  const { settings, replica, telemetry, clientPorts, clientAddresses, historyClaim } = options;
  // Peers may connect as soon as the port is open, before `listen` has returned.
  let links: MemberLinks | null = null;
  let transport: FaultyTransport | null = null;
  const { peers } = options.clients.access;
  const passwords = new PeerPasswords(settings, replica, (text) => telemetry.warn(text));
  const handlers: TcpHandlers = {
    onMessage: (message) => {
      passwords.heard(message);
      onMessage(message);
    },
    maybeDefer: (frameBytes, decode) => maybeDefer(options, frameBytes, decode),
    onPeerLost: (peer) => handlePeerLost(options, transport, peer),
    onPeerToken: (peer, tokenHash) => peers.peerConnected(peer, tokenHash),
    onPeerPassword: (peer, hasPassword) => passwords.peerConnected(peer, hasPassword),
    onPeerConnected: (peer, addresses, hello) => {
      links?.handlePeerConnected(peer, addresses);
      options.onPeerHello(peer, hello);
      telemetry.observe({ type: 'peerConnected', peer });
    },
    onPeerDisconnected: (peer) => options.onPeerHello(peer, null),
    onMistaken: (hello) => {
      // Within a cluster that has other members, the caller may simply be behind.
      const isAlone = peersOf(replica.raftState.configuration, settings.id).length === 0;
      if (isAlone || hello.clusterId !== settings.clusterId) options.onOldPeer(hello);
    },
    onPeerUnreachable: (reason) => telemetry.warn(reason),
  };
  const ruleSet = () => replica.machine.keyspace.rules.number;
  const tcpOptions = toTcpOptions(settings, clientPorts, historyClaim, ruleSet);
  const tcp = await TcpTransport.listen(
    { ...tcpOptions, ...storeOptions(replica), tokenHash: peers.tokenHash },
    handlers,
  );
  links = new MemberLinks(settings.id, tcp, clientAddresses);
  transport = withFaults(options, tcp);
  const stopChecking = checkReach(options, links);
  return {
    transport,
    raftPort: tcp.port,
    link: (message) => {
      if (message.type === 'peerAddress' && message.raft) tcp.link(message.peer, message.raft);
    },
    updateConfiguration: (configuration) => links.updateConfiguration(configuration),
    lookForMembers: (addresses) => links.handleNamedAddresses(addresses),
    renewCertificates: () => tcp.renewCertificates(),
    close: () => {
      stopChecking();
      return transport.close();
    },
  };
}

function storeOptions({ raftState }: Replica): Pick<TcpTransportOptions, 'storeId' | 'stores'> {
  return {
    storeId: raftState.options.storeId ?? null,
    stores: {
      claimTo: (peer) => storeClaim(raftState, peer),
      conflictWith: (peer, claim, grantsVote) => storeConflict(raftState, peer, claim, grantsVote),
    },
  };
}

/** Warns about members that cannot be reached. Returns a function that stops the checks. */
function checkReach({ telemetry, replica }: PeerNetworkOptions, links: MemberLinks): () => void {
  const unreached = new UnreachedMembers();
  const timer = setInterval(() => {
    const hasLeader = replica.raftState.leaderId !== null;
    const reason = unreached.check(performance.now(), links.members, hasLeader);
    if (reason !== null) telemetry.warn(reason);
  }, reachCheckIntervalMs);
  return () => clearInterval(timer);
}

/**
 * Handles a peer's closed connection. If an injected fault has cut the link to that peer, Raft is not told, because in
 * a real network partition the node would not see the connection close.
 */
function handlePeerLost(
  { telemetry, clients, onPeerLost }: PeerNetworkOptions,
  transport: FaultyTransport | null,
  peer: NodeId,
): void {
  if (!transport?.isCut(peer)) {
    clients.health.lost(peer);
    onPeerLost(peer);
  }
  telemetry.observe({ type: 'peerLost', peer });
}

function withFaults(
  { settings, clock, telemetry }: PeerNetworkOptions,
  inner: Transport,
): FaultyTransport {
  const prng = new Prng(settings.prngSeed);
  return new FaultyTransport(inner, clock, prng, (message, isLost) => {
    if (isOfRaft(message)) telemetry.messageSent(message, isLost);
  });
}

/** Decoding a frame joins it, checks it and converts it to a string. */
const passesPerFrame = 3;

/** Decodes a long frame in a turn that is announced to the peers. Returns false for any other frame. */
function maybeDefer(
  { clients }: PeerNetworkOptions,
  frameBytes: number,
  decode: () => void,
): boolean {
  const estimatedUs = longCopyUs(passesPerFrame * frameBytes);
  if (estimatedUs > 0) clients.runLong(estimatedUs, decode);
  return estimatedUs > 0;
}
