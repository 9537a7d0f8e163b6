/**
 * The messages between the supervisor (engines/cluster/threads/incarnation.ts) and a node's thread (node/runtime/worker.ts).
 * Raft's own messages are in core/raft/messages.ts.
 */

import type { ErrorData } from '../../base/index.ts';
import type { AdminCommand, AdminOutcome, NodeId } from '../../raft/index.ts';
import type { NodeEvent } from '../events/events.ts';
import type { FaultyLink } from '../events/link-fault.ts';
import type { TrafficReport } from '../events/message-note.ts';
import type { Address } from '../setup/node-settings.ts';
import type { NodeReport } from '../shared/node-report.ts';
import type { ClientSide } from '../view/client-side.ts';
import type { WatchLevel } from '../view/cluster-handle.ts';
import type { NodeAnswer, NodeQuestion } from '../view/questions.ts';
import type { ForcedEvent, StepReport } from './step-report.ts';

/** A message from the supervisor to a node's thread. `Port` is MessagePort, a type that src/core cannot import. */
export type ToNode<Port> =
  /** A MessagePort connected to a peer. It replaces any previous port to that peer. */
  | { readonly type: 'link'; readonly peer: NodeId; readonly port: Port }
  /** A peer's addresses, for client redirects and TCP links. Null for a protocol that the peer does not offer. */
  | {
      readonly type: 'peerAddress';
      readonly peer: NodeId;
      readonly resp: Address;
      readonly raft: Address | null;
      readonly http: Address | null;
    }
  /**
   * Sets the faults of this node's outgoing links; unlisted links are healthy. Acknowledged by `linkFaultsObeyed` with
   * the same number.
   */
  | {
      readonly type: 'linkFaults';
      readonly number: number;
      readonly links: readonly FaultyLink[];
    }
  /** Pauses the node's thread until the supervisor stores `number` (1 or more) in `NodeTask.pauseCell`. */
  | { readonly type: 'pause'; readonly number: number }
  /** Submits an admin command; `adminAnswered` with the same number is the answer. */
  | { readonly type: 'admin'; readonly number: number; readonly command: AdminCommand }
  /** Asks the leader to restore the login and permissions of the default user. `defaultUserRestored` is the answer. */
  | { readonly type: 'restoreDefaultUser'; readonly number: number }
  /** Asks the node to answer with `clientsDrained` once it has run the commands that it has received so far. */
  | { readonly type: 'drainClients'; readonly number: number }
  /** Asks the node to remove what a test has left besides keys and scripts. `cleared` is the answer. */
  | { readonly type: 'clear'; readonly number: number; readonly isLeader: boolean }
  /** Asks the leader to tell the followers its commit index now, and not with the next heartbeat. */
  | { readonly type: 'announceCommit' }
  /** The cluster's clock changed speed. The node reschedules timers, and handles queued messages if time now runs. */
  | { readonly type: 'clockChanged' }
  /**
   * Single-steps the node while the cluster's clock is stopped; a null `event` only asks for its state. The node
   * replies with a `stepReport` of the same number once it has fully processed the event, including any disk write.
   */
  | { readonly type: 'forceEvent'; readonly number: number; readonly event: ForcedEvent | null }
  /** Queries the node's log or keys. The reply is `questionAnswered` with the same number. */
  | { readonly type: 'question'; readonly number: number; readonly question: NodeQuestion }
  /** Says whether a UI or other watcher is attached. If so, the node also reports its messages and election timer. */
  | { readonly type: 'watch'; readonly level: WatchLevel }
  /**
   * Shuts the node down gracefully. With `handsOver`, a leader first transfers leadership, and in-flight requests are
   * answered. With `keepsData`, a node with a long log takes a snapshot to speed up its next start.
   */
  | { readonly type: 'stop'; readonly handsOver: boolean; readonly keepsData: boolean };

/** The ports on which a node listens. Null when it does not offer that protocol. */
export interface NodePorts {
  readonly respPort: number;
  readonly raftPort: number | null;
  readonly httpPort: number | null;
}

/** A message from a node's thread to the supervisor. */
export type FromNode =
  /** The first message after a node starts. It identifies the node's thread. */
  | { readonly type: 'thread'; readonly threadId: number }
  /** The node has loaded its log and serves clients. */
  | ({ readonly type: 'running' } & NodePorts)
  | { readonly type: 'report'; readonly report: NodeReport }
  /** The node is about to pause, as requested. `order` is this event's cluster-wide sequence number. */
  | { readonly type: 'paused'; readonly number: number; readonly order: number }
  /** The node's thread runs again after the `pause` request with this `number`. */
  | { readonly type: 'resumed'; readonly number: number; readonly order: number }
  /**
   * New events of the node. `order` is the sequence number of the first; the rest follow consecutively. `atMs` is
   * `performance.timeOrigin + performance.now()`, which is comparable across threads.
   */
  | {
      readonly type: 'events';
      readonly events: readonly NodeEvent[];
      readonly order: number;
      readonly atMs: number;
    }
  /** Acknowledges `linkFaults`: the faults apply to every message that the node sends from now on. */
  | { readonly type: 'linkFaultsObeyed'; readonly number: number }
  | { readonly type: 'adminAnswered'; readonly number: number; readonly outcome: AdminOutcome }
  | { readonly type: 'defaultUserRestored'; readonly number: number; readonly isDone: boolean }
  | { readonly type: 'clientsDrained'; readonly number: number }
  | { readonly type: 'cleared'; readonly number: number; readonly isDone: boolean }
  /** The node has caught up, and knows of ACL users. Sent once. */
  | { readonly type: 'hasUsers' }
  | { readonly type: 'stepReport'; readonly number: number; readonly report: StepReport }
  /** While the cluster's clock is stopped, reports that a new Raft message is waiting or the next timeout moved. */
  | { readonly type: 'heldChanged' }
  | { readonly type: 'questionAnswered'; readonly number: number; readonly answer: NodeAnswer }
  /** Samples and counts of the node's outgoing Raft messages. Sent only while someone watches the cluster. */
  | { readonly type: 'traffic'; readonly report: TrafficReport }
  /** Samples of client requests and keys. Sent while someone watches the cluster, and once more when they stop. */
  | { readonly type: 'clientSide'; readonly change: ClientSide }
  /** New lines of the node's diagnostic output, oldest first. */
  | { readonly type: 'lines'; readonly lines: readonly string[] }
  /** The node's last message, unless it is killed. `error` is null after a requested `stop`. */
  | { readonly type: 'ended'; readonly error: ErrorData | null };
