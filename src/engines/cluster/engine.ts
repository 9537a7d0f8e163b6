/**
 * The interface of an engine that runs in real time: our node threads, Redis with Sentinel, or `leto` processes
 * elsewhere. An engine carries out the planner's orders, and publishes what it sees on its board. Its view lists what it
 * supports, and it is given nothing else. `LocalCluster` in local-cluster.ts connects it to the planner.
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
  /** Resolves with the nodes that a `MemberIntent` affected, and with none for any other order. */
  carryOut(order: Order): Promise<readonly NodeId[]>;
  answer(question: Question): Promise<Answers[Question['type']]>;
  /** The board is closed before this is called. A second call, with `isForced`, hurries the first. */
  close(isForced: boolean): Promise<void>;

  readonly stateOf?: StateLookup;
  /** Resolves when the orders so far are in force and in the view, for an engine that needs time for that. */
  settle?(): Promise<void>;
  /** For an engine that reports more while somebody watches. Returns a function that unsubscribes. */
  watch?(listener: (telemetry: Telemetry) => void): () => void;
  /** For an engine that has the nodes' log lines. Returns a function that unsubscribes. */
  onLines?(node: NodeId, listener: (lines: readonly string[]) => void): () => void;
  /** For an engine that can stop time: moves it on by at most `ms`. */
  passTime?(ms: number): Promise<void>;
}
