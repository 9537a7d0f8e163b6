/**
 * What runs behind a cluster: our own nodes, Redis with Sentinel, or `leto` processes elsewhere. An engine publishes
 * what it sees on its board, and lists in the view what it supports. local-cluster.ts adds all that engines have in
 * common, and refuses the rest, so an engine is only given what it supports.
 */

import type {
  Answers,
  Intent,
  NodeId,
  Question,
  Telemetry,
  Undo,
} from '../../core/control/index.js';
import type { Board } from './watch/board.js';

/** The history of faults is the same for every engine, so `undo` arrives as what takes the fault back. */
export type EngineOrder =
  | Exclude<Intent, { readonly type: 'undo' }>
  | Exclude<Undo, { readonly type: 'intents' }>;

export interface ClusterEngine {
  readonly board: Board;
  /** Empty when the data is not on this host. */
  readonly dataDir: string;
  /** True when closing the engine deletes its data. */
  readonly isTemporary: boolean;
  /** Resolves with the nodes that the order named or affected. */
  carryOut(order: EngineOrder): Promise<readonly NodeId[]>;
  answer(question: Question): Promise<Answers[Question['type']]>;
  /** The board is closed before this is called. A second call, with `isForced`, hurries the first. */
  close(isForced: boolean): Promise<void>;

  /** Resolves when the orders so far are in force and in the view, for an engine that needs time for that. */
  settle?(): Promise<void>;
  /** For an engine that reports more while somebody watches. Returns a function that unsubscribes. */
  watch?(listener: (telemetry: Telemetry) => void): () => void;
  /** For an engine that has the nodes' log lines. Returns a function that unsubscribes. */
  onLines?(node: NodeId, listener: (lines: readonly string[]) => void): () => void;
  /** For an engine that can stop time: moves it on by at most `ms`. */
  passTime?(ms: number): Promise<void>;
}
