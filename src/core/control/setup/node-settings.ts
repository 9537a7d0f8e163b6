/**
 * The settings that a node is started with, by a cluster's supervisor or by the standalone `leto` command. The
 * user-facing options of a whole cluster are in options.ts.
 */

import type { NodeId, ReadMode } from '../../raft/index.ts';

/**
 * How a follower answers a write: `error` names the leader, `readonly` replies like a Redis replica, `moved` redirects
 * like Redis Cluster, and `proxy` forwards the write and relays the leader's reply.
 */
export const followerModes = ['error', 'readonly', 'moved', 'proxy'] as const;
export type FollowerMode = (typeof followerModes)[number];

/** How nodes exchange Raft messages. */
export type TransportKind = 'message-port' | 'tcp';

export const transportKinds: readonly TransportKind[] = ['message-port', 'tcp'];
export const readModes: readonly ReadMode[] = ['linearizable', 'lease', 'local'];

/** The settings for one run of a node. The MessagePorts of its thread are passed separately. */
export interface NodeSettings {
  readonly id: NodeId;
  readonly cluster: string;
  /** Identifies the cluster on the wire and on disk; it does not depend on the cluster's name. */
  readonly clusterId: string;
  readonly host: string;
  /** Zero uses any free port. */
  readonly respPort: number;
  readonly transport: TransportKind;
  /** The host on which the node listens for peers. Used by the transport `tcp` only. */
  readonly raftHost: string;
  /** Used by the transport `tcp` only. Zero uses any free port. */
  readonly raftPort: number;
  readonly httpHost: string;
  /** Zero uses any free port. Null when HTTP is off. */
  readonly httpPort: number | null;
  /** The names of the port options, for error messages that suggest another port. */
  readonly portFlags: { readonly resp: string; readonly raft: string; readonly http: string };
  /** The addresses that the node advertises. Null in a single-process cluster, which connects its nodes itself. */
  readonly advertised: {
    readonly raft: Address;
    /** The host names advertised to Redis and HTTP clients. The advertised ports are the listening ports. */
    readonly respHost: string;
    readonly httpHost: string;
  } | null;
  readonly follower: FollowerMode;
  /** An additional name by which Sentinel clients can ask for the master. Null for none. */
  readonly masterName: string | null;
  /** The value of `notify-keyspace-events` until CONFIG SET changes it. */
  readonly notifyKeyspaceEvents: string;
  readonly reads: ReadMode;
  readonly electionTimeoutMsMin: number;
  readonly electionTimeoutMsMax: number;
  readonly heartbeatIntervalMs: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly fastFailover: boolean;
  readonly oneEntryPerMessage?: boolean;
  readonly logTail?: boolean;
  readonly trustClocks?: boolean;
  /** True for the one node of a new cluster that starts an election without waiting for a timeout. */
  readonly campaignsFirst: boolean;
  readonly maxMemoryBytes: number;
  readonly password: string | null;
  /** @internal True if the user has asked for no password in so many words. */
  readonly asksForNoPassword?: boolean;
  /** @internal True if other machines can reach a client port, and neither TLS nor `-insecure` excuses an open one. */
  readonly needsLogin?: boolean;
  /** @internal True unless the data is deleted when the cluster stops. */
  readonly keepsData?: boolean;
  /** @internal True for a new member of a cluster that has ACL users. It admits no client until it knows them. */
  readonly joinsClusterWithUsers?: boolean;
  /** @internal The memory of `ConnectionMarks`, if the cluster has the option `keepConnections`. */
  readonly connectionMarksMemory?: ArrayBufferLike | undefined;
  /** Hides the values of Redis keys wherever log entries or keys are displayed. */
  readonly hideValues: boolean;
  /** The secret that each peer must prove it knows, with the transport `tcp`. Null for none. */
  readonly secret: string | null;
  /** @internal True if only the handshake proves the secret, and later frames have no MAC. */
  readonly skipsSeals?: boolean;
  readonly tls: TlsSettings | null;
  readonly prngSeed: number;
  /** The node's data folder. The node only reports it; its disk thread uses it. */
  readonly dataDir: string;
}

/** A certificate, its private key, and the CA that signed the certificates of all nodes and clients, all as PEM. */
export interface TlsSettings {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
}

export interface Address {
  readonly host: string;
  readonly port: number;
}
