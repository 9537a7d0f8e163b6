/**
 * The interface of an engine, the backend that runs a cluster in real time: our node threads, Redis with Sentinel, or
 * remote `leto` processes. `LocalCluster` (local-cluster.ts) plans each user action as orders, which the engine
 * executes. The engine publishes the cluster's state on its `board`, and only gets requests listed in `view.supports`.
 */

import type {
  Answers,
  NodeId,
  Order,
  Question,
  StateLookup,
  Telemetry,
} from '../../core/control/index.js';
import type { Board } from './watch/board.js';

export interface ClusterEngine {
  readonly board: Board;
  /** Empty when the data is not on this host. */
  readonly dataDir: string;
  /** True when closing the engine deletes its data. */
  readonly isTemporary: boolean;
  /** Executes an order. Resolves with the affected nodes for a `MemberIntent`, and with `[]` otherwise. */
  carryOut(order: Order): Promise<readonly NodeId[]>;
  answer(question: Question): Promise<Answers[Question['type']]>;
  /** Stops the engine; `board` is already closed. A second call with `isForced` cuts a graceful close short. */
  close(isForced: boolean): Promise<void>;

  readonly stateOf?: StateLookup;
  /** Resolves when all earlier orders have taken effect and show in the view. Omitted if that is immediate. */
  settle?(): Promise<void>;
  /** Subscribes to telemetry, if the engine collects extra data for watchers. Returns a function that unsubscribes. */
  watch?(listener: (telemetry: Telemetry) => void): () => void;
  /** Subscribes to a node's log output, if the engine has it. Returns a function that unsubscribes. */
  onLines?(node: NodeId, listener: (lines: readonly string[]) => void): () => void;
  /** Advances the stopped clock by at most `ms`. Omitted if the engine cannot stop time. */
  passTime?(ms: number): Promise<void>;
}
