/**
 * The interface of an engine, the backend that runs a cluster in real time: our node threads, Redis with Sentinel, or
 * remote `leto` processes. `LocalCluster` (local-cluster.ts) plans each user action as orders, which the engine
 * executes. The engine publishes the cluster's state on its `board`, and only gets requests listed in `view.supports`.
 */

import type {
  Answers,
  ConnectionMarks,
  NodeId,
  Order,
  Question,
  StateLookup,
  Telemetry,
  WatchLevel,
} from '../../core/control/index.ts';
import type { Departures } from './departures.ts';
import type { Board } from './watch/board.ts';

export interface ClusterEngine {
  readonly board: Board;
  /** The path of the cluster's data folder. Empty when the data is not on this host. */
  readonly dataDir: string;
  /** True when closing the engine deletes its data. */
  readonly isTemporary: boolean;
  /**
   * Executes a validated action. For a membership change, leadership transfer or snapshot, resolves with the ids of the
   * nodes concerned. For any other action, resolves with `[]`.
   */
  carryOut(order: Order): Promise<readonly NodeId[]>;
  answer(question: Question): Promise<Answers[Question['type']]>;
  /** Shuts down the engine, whose `board` must already be closed. `isForced` also cuts short an earlier `close`. */
  close(isForced: boolean): Promise<void>;

  readonly stateOf?: StateLookup;
  /** Only an engine that stops the nodes that have left the cluster has this. */
  readonly departures?: Departures;
  /** Where the primary port notes the connections that it keeps, if the nodes need to know. */
  readonly connectionMarks?: ConnectionMarks | undefined;
  /** Waits until `board` reflects all earlier `carryOut` calls. Engines that update it at once omit this method. */
  settle?(): Promise<void>;
  /** Waits until `board` shows a node's state as of this call or later. Only engines that poll need it. */
  refresh?(node: NodeId): Promise<unknown>;
  /** Subscribes to telemetry, some of which is collected only while subscribed. Returns the unsubscribe function. */
  watch?(listener: (telemetry: Telemetry) => void, level?: WatchLevel): () => void;
  /** Subscribes to a node's log output, if the engine has it. Returns a function that unsubscribes. */
  onLines?(node: NodeId, listener: (lines: readonly string[]) => void): () => void;
  /** See `LocalCluster.restoreDefaultUser`. Only an engine that owns its nodes has this. */
  restoreDefaultUser?(): Promise<boolean>;
  /** Waits until the nodes have run the commands that they hold. Only an engine that owns its nodes has this. */
  drainClients?(): Promise<void>;
  /** See `LocalCluster.clearNode`. Only an engine that owns its nodes has this. */
  clearNode?(id: NodeId, isLeader: boolean): Promise<void>;
  /** Makes the leader tell its followers now what is committed, if they would otherwise wait for a heartbeat. */
  announceCommit?(leader: NodeId): void;
  /** Advances the stopped clock by at most `ms`. Omitted if the engine cannot stop time. */
  passTime?(ms: number): Promise<void>;
}
