/** What the library needs of a cluster, whether it runs in this process or in another. */

import type {
  AnswerTo,
  ClientAccess,
  ClusterEvent,
  ClusterView,
  FollowerMode,
  Intent,
  NodeId,
  Question,
  Telemetry,
} from '../../core/control/index.ts';
import type { Departures } from './departures.ts';
import type { FaultAddress } from './primary/fault-socket.ts';
import type { Board } from './watch/board.ts';

export interface DispatchedIntent {
  readonly nodes: readonly string[];
  /** Reverts the fault that this action injected, even if other actions have followed. Null if it injected none. */
  readonly undo: (() => Promise<void>) | null;
}

/** What the view does not say about how to reach a cluster. */
export interface ClientSettings {
  readonly access: ClientAccess;
  readonly follower: FollowerMode;
  readonly faultAddress: FaultAddress;
  /** The port of the relay through which `client()` connects. */
  readonly followingPort: number;
}

/** `LocalCluster` documents the members. */
export interface TestCluster {
  readonly board: Board;
  readonly dataDir: string;
  readonly isTemporary: boolean;
  readonly isStartedByTest: boolean;
  readonly isClosed: boolean;
  readonly departures?: Departures | undefined;
  nowMs(): number;
  dispatchFault(intent: Intent): Promise<DispatchedIntent>;
  endFaults(): Promise<void>;
  restoreDefaultUser(): Promise<boolean>;
  drainClients(): Promise<void>;
  clearNode(id: NodeId, isLeader: boolean): Promise<void>;
  isAlone(waitMsMax: number): Promise<boolean>;
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>>;
  waitForReady(timeoutMs?: number): Promise<void>;
  waitUntil(
    predicate: (view: ClusterView) => boolean,
    timeoutMs: number,
    what: string,
  ): Promise<void>;
  watch(listener: (telemetry: Telemetry) => void): () => void;
  onEvent(listener: (event: ClusterEvent) => void): () => void;
  onLines(node: string, listener: (lines: readonly string[]) => void): () => void;
  close(options?: { readonly force?: boolean }): Promise<void>;
}
