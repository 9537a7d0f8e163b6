/**
 * The transport between nodes in separate processes. A node dials each peer to send, and receives
 * on the connections that peers make to its Raft port. For nodes in one process see
 * port-transport.ts.
 */

import { once } from 'node:events';
import type { Server, Socket } from 'node:net';
import type { Address } from '../../core/control/index.ts';
import type { NodeId, StoreClaim, StoreConflict } from '../../core/raft/index.ts';
import { ByteWriter } from '../codec/index.ts';
import { listen } from '../platform/index.ts';
import { withLeanReads } from './lean-reads.ts';
import type { PeerMessage } from './peer-message.ts';
import type { AdvertisedAddresses, Hello, HistoryClaim, ReceivedHello } from './tcp-hello.ts';
import { TcpInboundConnection } from './tcp-inbound-connection.ts';
import { TcpLink } from './tcp-link.ts';
import { refusals } from './tcp-outbound-connection.ts';
import { PendingHandshakes } from './tcp-pending-handshakes.ts';
import { createServer, type Protection, renewCertificates } from './tls.ts';
import type { Transport, TransportHandlers } from './transport.ts';
import { encodeFrames } from './wire.ts';

export interface TcpTransportOptions extends Pick<Hello, 'tokenHash'> {
  readonly id: NodeId;
  readonly clusterId: string;
  readonly host: string;
  /** The port, or 0 for any free port. */
  readonly port: number;
  /** The command-line flag that sets the port, for error messages. */
  readonly flag: string;
  /** The addresses to announce to peers; null when the process that manages the cluster distributes them instead. */
  readonly advertisedAddresses: AdvertisedAddresses | null;
  readonly protection: Protection;
  /** Returns the handshake fields that tell `peer` whether this node has any Raft state. Called on each dial. */
  historyClaim(peer: NodeId): HistoryClaim;
  /** The newest rule set (version of the state machine's limits and costs) that this node supports. */
  readonly ruleSetMax: number;
  /** Returns the rule set that a peer must support in order to connect. */
  ruleSetMin(): number;
  /** The id of this node's data. Null or absent without data, and in a thread. */
  readonly storeId?: string | null;
  /** Compares store ids with the membership. Absent while the node sends no Raft messages. */
  readonly stores?: {
    claimTo(peer: NodeId): StoreClaim | undefined;
    conflictWith(peer: NodeId, claim: StoreClaim, grantsVote: boolean): StoreConflict | null;
  };
}

export interface TcpHandlers extends TransportHandlers {
  /** Returns true if decoding a frame of this size would stall the node. It then calls `decode` later. */
  maybeDefer?(frameBytes: number, decode: () => void): boolean;
  /** Called when a peer that advertises its addresses has connected to this node. */
  onPeerConnected?(peer: NodeId, addresses: AdvertisedAddresses, hello: Hello): void;
  /** Called when a node with Raft state takes this one for a member of another cluster, or for one with other data. */
  onMistaken?(hello: Hello): void;
  /** Called when any peer has connected, with the hash of the token with which it logs in to the client port. */
  onPeerToken?(peer: NodeId, tokenHash: string): void;
  /** Called first when any peer has connected, with whether it has a password for its clients. */
  onPeerPassword?(peer: NodeId, hasPassword: boolean): void;
  /** Called when an inbound connection that `onPeerConnected` reported has closed. */
  onPeerDisconnected?(peer: NodeId): void;
  /** Called with the sentence "cannot connect to <peer>: <reason>". */
  onPeerUnreachable?(reason: string): void;
}

/** The idle time before TCP keep-alive probes start. If they go unanswered, the connection closes 10 s later. */
const keepAliveDelayMs = 5000;

/** A running peer sends at least its digests every second. After this much silence, it may have been restarted elsewhere. */
const peerSilenceMsMax = 3000;

interface InboundPeer extends Pick<Hello, 'tokenHash'> {
  readonly socket: Socket;
  readonly connection: TcpInboundConnection;
}

export class TcpTransport implements Transport {
  readonly #options: TcpTransportOptions;
  readonly #handlers: TcpHandlers;
  readonly #server: Server;
  readonly #links = new Map<NodeId, TcpLink>();
  readonly #pendingHandshakes = new PendingHandshakes();
  /** Each peer's inbound connection, once its handshake has succeeded. */
  readonly #inbound = new Map<NodeId, InboundPeer>();
  /** The peers that have been reported as too old since they were last admitted. */
  readonly #tooOld = new Set<NodeId>();
  readonly #writer = new ByteWriter();
  #port = 0;
  #hasPassword: boolean;

  private constructor(options: TcpTransportOptions, handlers: TcpHandlers) {
    this.#options = options;
    this.#handlers = handlers;
    this.#hasPassword = Boolean(options.protection.password);
    const socketOptions = {
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: keepAliveDelayMs,
    };
    const { tls } = options.protection;
    this.#server = createServer(tls, socketOptions, (accepted) => {
      const socket = withLeanReads(accepted);
      if (!tls) this.#pendingHandshakes.add(socket);
      this.#accept(socket);
    });
    // With TLS, track the raw connection, so that the limits also cover the TLS handshake.
    if (tls) this.#server.on('connection', (socket) => this.#pendingHandshakes.add(socket));
  }

  /** Listens for peers on the Raft port. @throws {LetoError} LETO_PORT_TAKEN or LETO_BAD_OPTION */
  static async listen(options: TcpTransportOptions, handlers: TcpHandlers): Promise<TcpTransport> {
    const transport = new TcpTransport(options, handlers);
    transport.#port = await listen(transport.#server, options);
    return transport;
  }

  get port(): number {
    return this.#port;
  }

  /** Connects to a peer, or updates the addresses of a known one. The addresses are tried in order. */
  link(peer: NodeId, ...addresses: readonly [Address, ...Address[]]): void {
    const existing = this.#links.get(peer);
    if (existing) {
      existing.redirect(addresses);
      return;
    }
    const link = new TcpLink(this.#helloTo(peer), addresses, this.#options.protection, {
      onLost: () => this.#handlers.onPeerLost(peer),
      onUnreachable: (reason) =>
        this.#handlers.onPeerUnreachable?.(`cannot connect to ${peer}: ${reason}`),
    });
    this.#links.set(peer, link);
  }

  /** Must be called when the certificates or the password in `protection` have changed. */
  renewCertificates(): void {
    const { tls, password } = this.#options.protection;
    renewCertificates(this.#server, tls);
    const isFirstPassword = Boolean(password) && !this.#hasPassword;
    this.#hasPassword = Boolean(password);
    if (isFirstPassword) for (const link of this.#links.values()) link.redial();
  }

  /** True while messages to the peer can be sent. */
  isLinked(peer: NodeId): boolean {
    return this.#links.get(peer)?.isOpen ?? false;
  }

  /** Closes the connection to a peer and dials again, so that the peer gets up-to-date handshake data. */
  reconnect(peer: NodeId, address: Address): void {
    this.#links.get(peer)?.close();
    this.#links.delete(peer);
    this.link(peer, address);
  }

  #helloTo(to: NodeId): Hello {
    const { clusterId, id: from, advertisedAddresses, ruleSetMax, tokenHash } = this.#options;
    const claim = () => this.#options.historyClaim(to);
    const { stores } = this.#options;
    const hasPassword = () => this.#hasPassword;
    return {
      ...{ clusterId, from, to, advertisedAddresses, ruleSetMax, tokenHash },
      get hasPassword() {
        return hasPassword();
      },
      get isBlank() {
        return claim().isBlank;
      },
      get isAwaitingClaim() {
        return claim().isAwaitingClaim;
      },
      get store() {
        return stores?.claimTo(to);
      },
    };
  }

  /** Keeps the connection to a peer that has left the cluster, but does not dial it again. */
  stopRedialing(peer: NodeId): void {
    this.#links.get(peer)?.stopRedialing();
  }

  send(messages: readonly PeerMessage[]): void {
    for (const [peer, link] of this.#links) {
      if (link.hasRoom) link.send(encodeFrames(this.#writer, messages, peer));
    }
  }

  async close(): Promise<void> {
    for (const link of this.#links.values()) link.close();
    for (const { socket } of this.#inbound.values()) socket.destroy();
    this.#pendingHandshakes.destroyAll();
    const closed = once(this.#server, 'close');
    this.#server.close();
    await closed;
  }

  #accept(socket: Socket): void {
    const { id, clusterId, protection, ruleSetMin, stores } = this.#options;
    const { secret, skipsSeals = false } = protection;
    const storeConflict = ({ from, store }: Hello, grantsVote: boolean) =>
      stores && store ? stores.conflictWith(from, store, grantsVote) : null;
    const hasTwin = (hello: Hello) => this.#hasTwin(hello);
    const connection: TcpInboundConnection = new TcpInboundConnection(
      socket,
      { id, clusterId, secret, skipsSeals, ruleSetMin, storeConflict, hasTwin },
      {
        onCalled: (hello) => this.#reportIfMistaken(hello),
        onAdmitted: (hello) => this.#admit(socket, connection, hello),
        onTooOld: (peer) => this.#reportTooOld(peer),
        onMessage: (message) => this.#handlers.onMessage(message),
        maybeDefer: (bytes, decode) => this.#handlers.maybeDefer?.(bytes, decode) ?? false,
      },
    );
  }

  /** Each process has a token of its own. A thread has no twin, because its supervisor starts it only once. */
  #hasTwin({ from, tokenHash, advertisedAddresses }: Hello): boolean {
    const other = this.#inbound.get(from);
    if (!advertisedAddresses || !other?.tokenHash || other.tokenHash === tokenHash) return false;
    return performance.now() - other.connection.heardAtMs < peerSilenceMsMax;
  }

  #reportIfMistaken(hello: Hello): void {
    const { clusterId, storeId } = this.#options;
    const expected = hello.store?.receiverStoreId ?? storeId;
    const isMistaken = hello.clusterId !== clusterId || expected !== storeId;
    if (isMistaken && !hello.isBlank) this.#handlers.onMistaken?.(hello);
  }

  /** Such a peer may accept this node's own connection, which then has no failure to report. */
  #reportTooOld(peer: NodeId): void {
    if (!this.#links.has(peer) || this.#tooOld.has(peer)) return;
    this.#tooOld.add(peer);
    this.#handlers.onPeerUnreachable?.(`cannot connect to ${peer}: ${refusals.version}`);
  }

  /** Registers a peer's inbound connection, and closes any older connection, which the peer has abandoned. */
  #admit(socket: Socket, connection: TcpInboundConnection, hello: ReceivedHello): void {
    const { from, advertisedAddresses, tokenHash } = hello;
    this.#handlers.onPeerPassword?.(from, hello.hasPassword ?? false);
    this.#pendingHandshakes.release(socket);
    this.#inbound.get(from)?.socket.destroy();
    this.#inbound.set(from, { socket, connection, tokenHash });
    this.#tooOld.delete(from);
    socket.once('close', () => {
      if (this.#inbound.get(from)?.socket !== socket) return;
      this.#inbound.delete(from);
      if (advertisedAddresses) this.#handlers.onPeerDisconnected?.(from);
    });
    if (tokenHash) this.#handlers.onPeerToken?.(from, tokenHash);
    if (advertisedAddresses) this.#handlers.onPeerConnected?.(from, advertisedAddresses, hello);
  }
}
