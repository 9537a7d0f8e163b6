/** The node state and services that the RESP and HTTP handlers can use. ClientService implements the interface. */

import type { AdminOutcome } from '../../core/raft/index.ts';
import type { AdminRequest } from '../../core/replica/index.ts';
import type { Publication } from '../transport/index.ts';
import type { AccessControl } from './access/access-control.ts';
import type { BackupReads } from './backup-reads.ts';
import type { ClientPause } from './client/client-pause.ts';
import type { Connection } from './client/connection.ts';
import type { DemotedPrimary } from './client/demoted-primary.ts';
import type { ReplicaWaits } from './client/replica-waits.ts';
import type { WaitingClients } from './client/waiting-clients.ts';
import type { MemberContext } from './forward/known-leader.ts';
import type { NodeRequest } from './node-request.ts';
import type { KeyNotifications } from './pubsub/key-notifications.ts';
import type { Subscriptions } from './pubsub/subscriptions.ts';
import type { ClientMemory } from './sockets/client-memory.ts';
import type { RunLong } from './sockets/long-copies.ts';
import type { LastSave } from './statistics/last-save.ts';
import type { Monitors } from './statistics/monitors.ts';
import type { CommandCounters, Statistics } from './statistics/statistics.ts';

export interface NodeContext extends MemberContext {
  readonly connections: ReadonlySet<Connection>;
  readonly connectionsMax: number;
  readonly clientMemory: ClientMemory;
  readonly access: AccessControl;
  readonly startedAtMs: number;
  /** The time since the node started, on a monotonic clock, so changes to the system time do not affect it. */
  readonly uptimeMs: number;
  readonly counters: Counters;
  readonly statistics: Statistics;
  readonly raftCounters: RaftCounters;
  readonly subscriptions: Subscriptions;
  readonly keyNotifications: KeyNotifications;
  readonly waitingClients: WaitingClients;
  readonly demotedPrimary: DemotedPrimary;
  readonly replicaWaits: ReplicaWaits;
  readonly lastSave: LastSave;
  readonly clientPause: ClientPause;
  readonly monitors: Monitors;
  /** Sends what a client published to the other nodes. */
  sendToPeers(publications: readonly Publication[]): void;
  /** Submits a request to the replica, which answers it later. */
  readonly submit: (request: NodeRequest) => void;
  /** Starts a membership change, leadership transfer or snapshot. The result goes to `request.settle` later. */
  admin(request: NodeAdminRequest): void;
  readonly backupReads: BackupReads;
  readonly runLong: RunLong;
}

export interface NodeAdminRequest extends AdminRequest {
  settle(outcome: AdminOutcome): void;
}

/** Statistics on client commands and traffic since the node last started. */
export interface Counters extends CommandCounters {
  /** The bytes that closed connections had received and sent. */
  closedInputBytes: number;
  closedOutputBytes: number;
}

/** Raft I/O counters since the node last started. Compared with the write count, they show the effect of batching. */
export interface RaftCounters {
  readonly syncedWrites: number;
  readonly messagesSent: number;
  readonly messagesReceived: number;
}
